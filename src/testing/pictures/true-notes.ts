/** What each English note on a sequence diagram's lifelines claims. A note that isn't listed here is false. */
import { entryAt, isMember, type Log } from '../../engine/cluster-model';
import { type AnyTransition, type Flight, isLinkCut, type Transition } from '../../engine/sim';
import { clusterAt } from '../../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../../engine/trace/trace-types';
import { type Claims, holds, namesEntries, numbersIn, type RunFacts, wordsFor } from './true-labels';

/** Whether a server commits entries in this transition, as opposed to learning that they're committed. */
export const isLeading = ({ before, after }: Transition): boolean =>
  after?.role === 'leader' || (before?.role === 'leader' && before.currentTerm === after?.currentTerm);

/** Whether this entry of a log was committed in the initial state, or by a leader before a transition. */
function wasCommitted(log: Log, index: number, seq: number, { transitions, start, shared }: RunFacts): boolean {
  if (index <= shared) return true;
  const { term, command } = entryAt(log, index) ?? {};
  const states = [...start, ...transitions.flatMap((one) => (one.seq < seq && isLeading(one) && one.after) || [])];
  return states.some((state) => {
    const other = state.commitIndex >= index ? entryAt(state.log, index) : null;
    return other !== null && other.term === term && JSON.stringify(other.command) === JSON.stringify(command);
  });
}

/** The first entry that a leader commits in this transition, rather than inheriting it from an earlier leader. */
export function firstCommittedIn({ seq, before, after }: Transition, facts: RunFacts): number {
  const { log, commitIndex, currentTerm } = after!;
  for (let index = before!.commitIndex + 1; index <= commitIndex; index++)
    if (entryAt(log, index)?.term === currentTerm || !wasCommitted(log, index, seq, facts)) return index;
  return before!.commitIndex + 1;
}

function claimsOfAnyProtocol({ before, after, kind, action, events }: AnyTransition): Claims {
  const became = (from: string, to: string) => before?.status === from && after?.status === to;
  const decided = events.flatMap((event) => (event.type === 'decide' ? event.value : []));
  return [
    [
      /gives up on (.+)/,
      (text) =>
        events.some((one) => one.type === 'return' && one.status === 'unknown' && wordsFor(one.operation) === text),
    ],
    [/crashes/, () => before?.status !== 'crashed' && after?.status === 'crashed'],
    [/pauses/, () => became('up', 'paused')],
    [/resumes/, () => became('paused', 'up')],
    [/loses its disk/, () => action?.type === 'wipe'],
    [/times out/, () => kind === 'electionTimeout' || action?.type === 'expireTimer'],
    [/starts ballot (\d+)/, (ballot) => after !== null && 'ballot' in after && after.ballot === +ballot],
    [/(?:decides|learns) (.+)/, (text) => text === decided.join(', ') || text === `${decided.length} values`],
    [
      /((?:commits|aborts)(?:, (?:commits|aborts))*)/,
      (text) => text === decided.map((value) => `${value}s`).join(', '),
    ],
  ];
}

function claimsOfOtherProtocol(transition: AnyTransition, { kit }: Trace): Claims {
  const { before, after } = transition;
  const deleted = kit.deletedIn?.(transition) ?? [];
  return [
    [/restarts/, () => before?.status === 'crashed' && after?.status === 'up'],
    [/becomes the leader/, () => after?.role === 'leader'],
    [/steps down/, () => before?.role === 'leader' && after?.role !== 'leader'],
    [
      /steps down, because it hasn’t heard from a majority/,
      () => before?.role === 'leader' && transition.flight === null,
    ],
    [/deletes #(\d+).*/, (index) => deleted[0]?.index === +index],
  ];
}

function claimsOfRaft(transition: Transition, facts: RunFacts, trace: Trace): Claims {
  const { server, seq, at, before, after, flight, events, recorded } = transition;
  if (server === null || before === null || after === null) return [];
  const own = facts.transitions.filter((one) => one.seq <= seq && one.server === server);
  // A server that forgets its term can reach the same term twice, and only the replies since then count.
  const since = (hasChanged: (one: Transition) => boolean) => own.slice(own.slice(0, -1).findLastIndex(hasChanged) + 1);
  const inTerm = since((one) => one.after?.currentTerm !== one.before?.currentTerm);
  const { voters, next } = before.configuration;
  /** How many of these voters, counting this server, have sent it a matching reply. */
  const backers = (matches: (packet: Flight['packet']) => boolean, ids = voters, received = inTerm) =>
    ids.filter(
      (id) =>
        id === server ||
        received.some((one) => one.kind === 'deliver' && one.flight?.packet.from === id && matches(one.flight.packet)),
    ).length;
  const acks = (index: number, ids = voters) =>
    backers(
      (packet) => 'matchIndex' in packet && packet.term === before.currentTerm && packet.matchIndex >= index,
      ids,
    );
  const staysCandidate = after.role === 'candidate' && after.currentTerm === before.currentTerm;
  const denials = (ids: readonly number[]) =>
    backers(
      (packet) => packet.type === 'RequestVoteResponse' && !packet.voteGranted && packet.term === before.currentTerm,
      ids.filter((id) => id !== server),
    );
  const tally = (isPreVote: boolean) => {
    const round = isPreVote ? since((one) => one.rules.includes('askPreVote')) : inTerm;
    const isYes = (packet: Flight['packet']) =>
      isPreVote
        ? packet.type === 'PreVoteResponse' &&
          packet.voteGranted &&
          packet.nextTerm === before.currentTerm + 1 &&
          (packet.term === before.currentTerm || !cluster().options.off.includes('preVoteIgnoresLowerTerm'))
        : packet.type === 'RequestVoteResponse' && packet.voteGranted && packet.term === before.currentTerm;
    const earlier = round.filter((one) => one.seq < seq || (!isPreVote && staysCandidate));
    return [voters, ...(next ? [next] : [])]
      .map((ids) => `${backers(isYes, ids, earlier)} of ${ids.length}`)
      .join(' and ');
  };
  const stepsDown = before.role === 'leader' && after.role !== 'leader';
  const isOpen = (named: string, index = numbersIn(named)[0]) =>
    after.role === 'leader' &&
    namesEntries(named, after.log, index, index) &&
    !wasCommitted(after.log, index, seq, facts);
  const voteFor = (id: number | null) => `its vote for ${id === server ? 'itself' : `S${id}`}`;
  const forgotten = () => {
    const crash = own.findLast(
      (one) => one.action?.type === 'wipe' || (one.before?.status !== 'crashed' && one.after?.status === 'crashed'),
    );
    const knew = (!recorded && crash?.action?.type !== 'wipe' && crash?.before) || after;
    const words = [
      ...(knew.currentTerm > after.currentTerm ? [`term ${knew.currentTerm}`] : []),
      ...(knew.votedFor !== null && knew.votedFor !== after.votedFor ? [voteFor(knew.votedFor)] : []),
    ];
    return { words, log: knew.log, hasEntries: knew.log.index > after.log.index };
  };
  const restarts = before.status === 'crashed' && after.status === 'up';
  const isRetry = (text: string, index: number, first: number) => {
    const [a, b] = [index, first].map((one) => entryAt(after.log, one)?.command);
    if (a?.type !== 'client' || b?.type !== 'client' || first >= index) return false;
    const isApplied = events.some((event) => event.type === 'apply' && event.entry.index === index);
    return isApplied && a.client === b.client && a.serial === b.serial && wordsFor(a.operation) === text;
  };
  const cluster = () => clusterAt(trace, at);
  const request = flight?.packet.type === 'ClientRequest' ? flight.packet.command.operation : null;
  const answers = events.some((event) => event.type === 'send' && event.flight.packet.type === 'ClientResponse');
  const isReadWaiting =
    after.role === 'leader' && !answers && (request?.type === 'read' || flight?.packet.type === 'ReadIndex');
  const reachable = () => {
    const { hosts, network } = cluster();
    const isLinked = (id: number) => !isLinkCut(network, server, id) && !isLinkCut(network, id, server);
    return voters.filter((id) => id === server || (hosts[id - 1].status === 'up' && isLinked(id))).length;
  };
  return [
    [/restarts/, () => restarts && forgotten().words.length === 0 && !forgotten().hasEntries],
    [
      /restarts and has forgotten (.+), which (?:wasn’t|weren’t) on disk/,
      (list) => {
        const { words, log, hasEntries } = forgotten();
        const [, said, entries] = /^(.*?)(?:,? and |^|$)(#.*)?$/.exec(list) ?? [];
        const areEntriesRight = hasEntries ? namesEntries(entries, log, after.log.index + 1, log.index) : !entries;
        return restarts && said.replace(' and ', ', ') === words.join(', ') && areEntriesRight;
      },
    ],
    [
      /clears (.+)/,
      (vote) =>
        vote === voteFor(before.votedFor) && after.votedFor === null && before.currentTerm === after.currentTerm,
    ],
    [
      /got only (.+) (pre-)?votes(?: in term (\d+))?/,
      (shares, pre, term = `${before.currentTerm}`) =>
        before.role === (pre ? 'precandidate' : 'candidate') &&
        after.role !== 'leader' &&
        (!staysCandidate ||
          flight === null ||
          [voters, next ?? voters].some((ids) => 2 * denials(ids) >= ids.length)) &&
        +term === before.currentTerm &&
        shares === tally(Boolean(pre)),
    ],
    [
      /becomes leader in term (\d+)/,
      (term) => before.role !== 'leader' && after.role === 'leader' && after.currentTerm === +term,
    ],
    [
      /sees term (\d+) and steps down/,
      (term) => stepsDown && after.currentTerm === +term && before.currentTerm < +term,
    ],
    [/steps down/, () => stepsDown && recorded],
    [
      /cancels the membership change without appending an entry/,
      () =>
        transition.action?.type === 'changeMembers' &&
        `${transition.action.voters.toSorted()}` === `${voters.toSorted()}` &&
        clusterAt(trace as RaftTrace, at - 1).hosts[server - 1].server.catchUp !== null &&
        after.log === before.log,
    ],
    [
      /steps down, because it’s not in the new configuration/,
      () => stepsDown && !isMember(after.configuration, server),
    ],
    [
      /steps down, because it hasn’t heard from a majority/,
      () => stepsDown && flight === null && isMember(after.configuration, server),
    ],
    [/starts an election in term (\d+)/, (term) => after.role === 'candidate' && after.currentTerm === +term],
    [/moves to term (\d+)/, (term) => before.currentTerm < +term && after.currentTerm === +term],
    [/votes for S(\d)/, (id) => after.votedFor === +id],
    [
      /ignores the request, because there may still be a leader/,
      () => flight?.packet.type === 'RequestVote' && events.length === 0,
    ],
    [
      /can’t commit (.+) with (\d+) of (\d+) acks/,
      (named, count, all) =>
        isOpen(named) &&
        +count === acks(after.log.index, after.configuration.voters) &&
        +all === after.configuration.voters.length &&
        +count <= +all / 2,
    ],
    [
      /has (#(\d+).*) on a majority, but it’s from term (\d+), so it can’t commit it yet/,
      (named, index, term) =>
        isOpen(named) &&
        acks(+index) > voters.length / 2 &&
        entryAt(after.log, +index)?.term === +term &&
        +term < after.currentTerm,
    ],
    [
      /commits (.+)/,
      (named) =>
        isLeading(transition) && namesEntries(named, after.log, firstCommittedIn(transition, facts), after.commitIndex),
    ],
    [
      /applies (.+) only once, because #(\d+) is a retry of #(\d+)/,
      (text, index, first) => isRetry(text, +index, +first) && !cluster().options.off.includes('noDedup'),
    ],
    [
      /applies (.+) again, although #(\d+) is a retry of #(\d+)/,
      (text, index, first) => isRetry(text, +index, +first) && cluster().options.off.includes('noDedup'),
    ],
    [
      /learns that #(\d+) is committed/,
      (index) => after.role === 'follower' && before.commitIndex < +index && after.commitIndex === +index,
    ],
    [
      /has heard from a majority, so it answers the read/,
      () => answers && isLeading(transition) && 2 * backers((packet) => 'matchIndex' in packet) >= voters.length,
    ],
    [
      /has a lease, so it answers right away/,
      () => request?.type === 'read' && request.mode === 'lease' && after.role === 'leader' && answers,
    ],
    [
      /(has no lease, so it )?needs a majority to answer the read, but reaches only (\d+) of (\d+) servers/,
      (lease, count, all) =>
        isReadWaiting &&
        Boolean(lease) === (request?.type === 'read' && request.mode === 'lease') &&
        +count === reachable() &&
        +all === voters.length &&
        +count <= +all / 2,
    ],
    [
      /can’t answer the read until it commits an entry from term (\d+)/,
      (term) => isReadWaiting && after.currentTerm === +term && entryAt(after.log, after.commitIndex)?.term !== +term,
    ],
    [
      /deletes (#(\d+).*?)(?: from term (\d+))?(?: and stores the new (.+))?/,
      (named, index, term = `${before.log.term}`, stored = '') =>
        (flight?.packet.type === 'AppendEntries' && after.log.index >= +index
          ? namesEntries(stored, after.log, +index, after.log.index)
          : stored === '') &&
        namesEntries(named, before.log, +index, before.log.index) &&
        before.log.term === +term &&
        entryAt(after.log, +index) !== entryAt(before.log, +index),
    ],
    [
      /appends (#(\d+).*)/,
      (named, index) => after.log !== before.log && namesEntries(named, after.log, +index, after.log.index),
    ],
    [
      /takes a snapshot up to #(\d+)/,
      (index) => events.some((one) => one.type === 'takeSnapshot' && one.snapshot.last.index === +index),
    ],
    [
      /installs a snapshot up to #(\d+)/,
      (index) => events.some((one) => one.type === 'restore' && one.snapshot.last.index === +index),
    ],
  ];
}

export const isTrueNote = (text: string, transition: Transition, facts: RunFacts, trace: Trace): boolean =>
  holds(
    [
      ...claimsOfAnyProtocol(transition),
      ...(trace.kit.hasRoles ? claimsOfRaft(transition, facts, trace) : claimsOfOtherProtocol(transition, trace)),
    ],
    text,
  );
