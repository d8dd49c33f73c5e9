/** Summarizes what happened in a run as the rows of a short table. */
import type { Log, LogIndex, ServerId, Term } from '../cluster-model';
import type { SAFETY_PROPERTY_IDS } from '../invariants/property-ids';
import { createSafetyMonitor } from '../invariants/safety-monitor';
import { termAt } from '../raft';
import { printCommand } from '../scenario-text/syntax/words';
import {
  advanceCluster,
  createRaftCluster,
  type Flight,
  isLinkCut,
  MILLISECOND,
  type Microseconds,
  type Run,
  type Transition,
} from '../sim';
import { actsAsLeader } from '../trace/explain/detect-server-changes';
import type { EntryId } from './answer-types';
import { type Denial, denialIn } from './vote-denials';

export type Deed =
  | { readonly what: 'timesOut' | 'leads' | 'follows' | 'crashes' | 'restarts' | 'pauses' | 'resumes' | 'losesDisk' }
  | { readonly what: 'votes' | 'ignores' | 'grantsPreVote'; readonly candidate: string }
  | Denial
  | { readonly what: 'commits' | 'takesSnapshot' | 'installsSnapshot'; readonly index: LogIndex }
  /** The server deletes the entries from `index` through `last`, or crashes before they're on its disk. */
  | { readonly what: 'deletes' | 'losesUnsaved'; readonly index: LogIndex; readonly last: LogIndex }
  /** The server rejects AppendEntries because the leader's term is stale, or because it's missing the previous entry. */
  | { readonly what: 'refusesOldLeader'; readonly leader: string }
  | { readonly what: 'refusesEntries'; readonly leader: string; readonly missing: EntryId }
  /** The stages of a leadership transfer, on the leader and then on its successor. */
  | { readonly what: 'beginsTransfer' | 'abandonsTransfer' | 'refusesDuringTransfer' }
  | { readonly what: 'asksToTakeOver'; readonly candidate: string }
  | { readonly what: 'startsElectionFor'; readonly leader: string }
  /** Before a membership change, the leader replicates its log to the new servers. */
  | { readonly what: 'beginsCatchUp' | 'abandonsCatchUp' | 'cancelsCatchUp' }
  /** With check-quorum, the leader hasn't heard from a majority for an election timeout. */
  | { readonly what: 'losesQuorum' }
  /** `next` is the new configuration during joint consensus. */
  | { readonly what: 'hasMembers'; readonly members: readonly string[]; readonly next: readonly string[] | null }
  /** `others` lists the servers that this one can no longer reach. An empty list means that it's fully reconnected. */
  | { readonly what: 'isCutOff'; readonly others: readonly string[] }
  /** A read waits for a majority to confirm the leader, or for the leader to commit an entry from its own term. */
  | { readonly what: 'readAwaitsMajority' | 'readAwaitsOwnTerm' }
  /** A client sends a request. For a read, `command` is the key. */
  | { readonly what: 'isAskedToWrite' | 'isAskedToRead'; readonly client: number; readonly command: string }
  /** The server sends an answer, which reaches the client or is lost. */
  | { readonly what: 'answers'; readonly client: number; readonly value: string | null }
  | { readonly what: 'redirects' | 'losesAnswer'; readonly client: number }
  /** The linearizability check skips a local read, or gives up on a key whose operations have too many orders. */
  | { readonly what: 'uncheckedRead' }
  | { readonly what: 'uncheckedKey'; readonly key: string }
  | { readonly what: 'breaks'; readonly property: (typeof SAFETY_PROPERTY_IDS)[number] };

export type Happening = Deed & { readonly ms: number; readonly server: string; readonly term: Term };

/** Lists each server's changes, the clients' requests and answers, and the safety violations, up to `until`. */
export function happeningsOf(run: Run, until: Microseconds): Happening[] {
  const nameOf = (id: ServerId) => run.config.names?.[id - 1] ?? `S${id}`;
  const terms = run.config.initial?.map(({ currentTerm }) => currentTerm) ?? [];
  const all: { readonly at: Microseconds; readonly row: Happening }[] = [];
  /** The term in which each response to a client was sent, by the message's ID. */
  const termsOfAnswers = new Map<number, Term>();
  const cluster = createRaftCluster(run);
  const monitor = createSafetyMonitor(cluster);
  const unreached: string[] = [];
  const isCut = (from: ServerId, to: ServerId) => from !== to && isLinkCut(cluster.network, from, to);
  advanceCluster(cluster, run, until, (transition) => {
    const { at, server, after, flight } = transition;
    const tell = (id: ServerId, deed: Deed, time = at, term = terms[id - 1] ?? 0) =>
      all.push({ at: time, row: { ms: Math.round(time / MILLISECOND), server: nameOf(id), term, ...deed } });
    if (server !== null && after !== null) {
      terms[server - 1] = after.currentTerm;
      for (const deed of deedsIn(transition, nameOf)) tell(server, deed);
    }
    if (transition.kind === 'action') {
      for (const { id } of cluster.hosts) {
        const others = cluster.hosts.flatMap((other) => (isCut(id, other.id) ? nameOf(other.id) : []));
        if (`${others}` !== (unreached[id - 1] ?? '')) tell(id, { what: 'isCutOff', others });
        unreached[id - 1] = `${others}`;
      }
    }
    for (const { packet } of flightsIn(transition, 'send'))
      if (packet.type === 'ClientResponse') termsOfAnswers.set(packet.id, terms[packet.from - 1]);
    // A response is listed where it was sent, because its server may have crashed by the time it arrives.
    for (const [id, deed, answer] of clientDeedsIn(transition))
      tell(id, deed, answer?.sentAt, answer && termsOfAnswers.get(answer.packet.id));
    const skipped = monitor.gaps();
    for (const { property, servers } of monitor.observe(transition, cluster)) {
      tell(server ?? flight?.packet.from ?? servers[0], { what: 'breaks', property });
    }
    const { localReads, abandonedKeys } = monitor.gaps();
    // A client that gives up gets no reply, so the row goes to the server that it last asked.
    const asked = () => cluster.clients[(transition.client ?? 1) - 1].recent.at(-1)?.target ?? 1;
    if (localReads > skipped.localReads) tell(asked(), { what: 'uncheckedRead' });
    for (const key of abandonedKeys)
      if (!skipped.abandonedKeys.includes(key)) tell(asked(), { what: 'uncheckedKey', key });
  });
  return all.sort((a, b) => a.at - b.at).map(({ row }) => row);
}

const flightsIn = ({ events }: Transition, type: 'send' | 'lose'): Flight[] =>
  events.flatMap((event) => (event.type === type ? event.flight : []));

/** The rules that cause a change of role or a refusal, which would otherwise be listed with no cause. */
const DEEDS_OF_RULES: Partial<Record<Transition['rules'][number], Deed>> = {
  beginTransfer: { what: 'beginsTransfer' },
  abandonTransfer: { what: 'abandonsTransfer' },
  holdForTransfer: { what: 'refusesDuringTransfer' },
  catchUp: { what: 'beginsCatchUp' },
  giveUpCatchUp: { what: 'abandonsCatchUp' },
  cancelCatchUp: { what: 'cancelsCatchUp' },
  quorumLost: { what: 'losesQuorum' },
};

export function* deedsIn(transition: Transition, nameOf: (id: ServerId) => string): Generator<Deed> {
  const { kind, before, after, rules, events, flight } = transition;
  if (before === null || after === null) return;
  if (transition.action?.type === 'wipe') {
    yield { what: 'losesDisk' };
    return;
  }
  if ((before.status === 'crashed') !== (after.status === 'crashed')) {
    yield { what: after.status === 'crashed' ? 'crashes' : 'restarts' };
    const index = firstDeletedIndex(before.log, after.log);
    if (index <= before.log.index) yield { what: 'losesUnsaved', index, last: before.log.index };
    return;
  }
  if (before.status !== after.status) yield { what: after.status === 'paused' ? 'pauses' : 'resumes' };
  if (kind === 'electionTimeout') yield { what: 'timesOut' };
  for (const rule of rules) {
    const deed = DEEDS_OF_RULES[rule];
    if (deed) yield deed;
    if (rule === 'electAtOnce' && flight) yield { what: 'startsElectionFor', leader: nameOf(flight.packet.from) };
  }
  if (after.role !== before.role && after.role === 'leader') yield { what: 'leads' };
  if (actsAsLeader(transition) && after.commitIndex > before.commitIndex)
    yield { what: 'commits', index: after.commitIndex };
  if (after.role !== before.role && after.role === 'follower') yield { what: 'follows' };
  for (const event of events) {
    if (event.type === 'takeSnapshot') yield { what: 'takesSnapshot', index: event.snapshot.last.index };
    if (event.type === 'restore') yield { what: 'installsSnapshot', index: event.snapshot.last.index };
  }
  const index = firstDeletedIndex(before.log, after.log);
  if (index <= before.log.index) yield { what: 'deletes', index, last: before.log.index };
  const { voters, next } = after.configuration;
  if (`${voters} ${next}` !== `${before.configuration.voters} ${before.configuration.next}`) {
    yield { what: 'hasMembers', members: voters.map(nameOf), next: next?.map(nameOf) ?? null };
  }
  if (rules.includes('readAwaitsOwnTerm')) yield { what: 'readAwaitsOwnTerm' };
  else if (rules.includes('beginRead') && !rules.includes('serveRead')) yield { what: 'readAwaitsMajority' };
  if (flight !== null) {
    const { type, from } = flight.packet;
    if (rules.includes('ignoreWhileLed') && type === 'RequestVote') yield { what: 'ignores', candidate: nameOf(from) };
    if (rules.includes('failConsistencyCheck') && type === 'AppendEntries') {
      const { prevLogIndex: index, prevLogTerm: term } = flight.packet;
      yield { what: 'refusesEntries', leader: nameOf(from), missing: { index, term } };
    }
    if (rules.includes('refuseOlderTerm') && (type === 'AppendEntries' || type === 'InstallSnapshot')) {
      yield { what: 'refusesOldLeader', leader: nameOf(from) };
    }
  }
  for (const { packet } of flightsIn(transition, 'send')) {
    const candidate = nameOf(packet.to);
    if (packet.type === 'TimeoutNow') yield { what: 'asksToTakeOver', candidate };
    if (packet.type === 'RequestVoteResponse' && packet.voteGranted) yield { what: 'votes', candidate };
    if (packet.type === 'PreVoteResponse' && packet.voteGranted) yield { what: 'grantsPreVote', candidate };
  }
  const denial = denialIn(transition, nameOf);
  if (denial) yield denial;
}

/**
 * The index of the first deleted entry, or one past the end of the old log if nothing was deleted. Entries compacted
 * into a snapshot don't count as deleted.
 */
function firstDeletedIndex(before: Log, after: Log): LogIndex {
  const isDeleted = (index: LogIndex) =>
    index > after.index ||
    (termAt(after, index) >= 0 && termAt(before, index) > 0 && termAt(after, index) !== termAt(before, index));
  let index = before.index;
  while (index > 0 && isDeleted(index)) index--;
  return index + 1;
}

export function* clientDeedsIn(transition: Transition): Generator<[ServerId, Deed, answer?: Flight]> {
  const heard = transition.kind === 'deliver' ? transition.flight : null;
  if (heard?.packet.type === 'ClientResponse') {
    const { from, to: client, answer } = heard.packet;
    yield [
      from,
      answer.type === 'done' ? { what: 'answers', client, value: answer.value } : { what: 'redirects', client },
      heard,
    ];
  }
  for (const lost of flightsIn(transition, 'lose')) {
    const { type, from, to } = lost.packet;
    if (type === 'ClientResponse') yield [from, { what: 'losesAnswer', client: to }, lost];
  }
  for (const { packet } of flightsIn(transition, 'send')) {
    if (packet.type !== 'ClientRequest') continue;
    const { operation, client } = packet.command;
    const isRead = operation.type === 'read' || operation.type === 'get';
    const command = isRead ? operation.key : printCommand(operation).replace(/^""$/, '');
    yield [packet.to, { what: isRead ? 'isAskedToRead' : 'isAskedToWrite', client, command }];
  }
}
