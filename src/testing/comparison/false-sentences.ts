/**
 * Checks the comparison's English sentences against a plain record of a run. It uses neither the safety monitors nor the
 * code that finds harm, and it rejects any sentence that it doesn't recognize.
 */
import type { Entry } from '../../engine/cluster-model';
import { type Microseconds, type Run, simulateRaftRun, type Transition } from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';

interface Cell {
  readonly index: number;
  readonly term: number;
  /** The operation's notation, or the type of any other command. */
  readonly text: string;
  /** Identifies a client's request, whatever its index. */
  readonly request: string;
}

const cellOf = ({ index, term, command }: Entry): Cell => ({
  index,
  term,
  text: command.type === 'client' ? formatOperation(command.operation) : command.type,
  request: JSON.stringify(command.type === 'client' ? [command.client, command.serial] : command),
});

export function cellsOf(log: Entry | undefined): Cell[] {
  const cells: Cell[] = [];
  for (let entry = log; entry?.previous; entry = entry.previous) cells.push(cellOf(entry));
  return cells.reverse();
}

const isSame = (a: Cell | undefined, b: Cell | undefined) => a?.term === b?.term && a?.request === b?.request;

/** Everything that happened in a run up to a time. */
export function recordOf(run: Run, until: Microseconds) {
  const transitions: Transition[] = [];
  const end = simulateRaftRun(run, until, (transition) => transitions.push(transition));
  const wins = transitions.filter(({ before, after }) => after?.role === 'leader' && before?.role !== 'leader');
  const commits = transitions.flatMap(({ before, after }) =>
    before && after && [before.role, after.role].includes('leader') && after.commitIndex > before.commitIndex
      ? cellsOf(after.log)
          .slice(before.commitIndex, after.commitIndex)
          .map((cell) => ({ ...cell, inTerm: after.currentTerm }))
      : [],
  );
  const applied = transitions.flatMap(({ server, events }) =>
    events.flatMap((event) => (event.type === 'apply' ? { ...cellOf(event.entry), server, value: event.value } : [])),
  );
  const answers = transitions.flatMap(({ events }) => events.filter((event) => event.type === 'return'));
  const servers = end.hosts.map(({ server, status }) => ({ ...server, status, cells: cellsOf(server.log) }));
  return { run, transitions, wins, commits, applied, answers, servers };
}

export type RunRecord = ReturnType<typeof recordOf>;

const winnersOf = ({ wins }: RunRecord, term: number) =>
  wins.filter(({ after }) => after?.currentTerm === term).map(({ server }) => server);

/** The requests of one type that `to` handled from `from`, each with its reply. */
function handled({ transitions }: RunRecord, type: string, to: number, from?: number) {
  const sent = transitions.flatMap(({ events }) =>
    events.flatMap((one) => (one.type === 'send' ? one.flight.packet : [])),
  );
  return transitions.flatMap(({ kind, server, flight, before, after }) => {
    const packet = flight?.packet as unknown as Record<string, number>;
    if (kind !== 'deliver' || server !== to || flight?.packet.type !== type || !before || !after) return [];
    const reply = sent.find((one) => 're' in one && one.re === packet.id);
    return (from ?? packet.from) === packet.from ? { packet, before, after, reply } : [];
  });
}

type Handled = ReturnType<typeof handled>[number];

const isBehind = ({ packet, before: { log } }: Handled) =>
  packet.lastLogTerm < log.term || (packet.lastLogTerm === log.term && packet.lastLogIndex < log.index);
const hadVoted = ({ packet, before }: Handled) =>
  before.currentTerm === packet.term && before.votedFor !== null && before.votedFor !== packet.from;
const hasVote = ({ packet, after }: Handled) => after.currentTerm === packet.term && after.votedFor === packet.from;
const isMismatch = ({ packet, before }: Handled) =>
  packet.prevLogIndex > 0 && cellsOf(before.log)[packet.prevLogIndex - 1]?.term !== packet.prevLogTerm;
const isOutdated = ({ packet, before }: Handled) => packet.term < before.currentTerm;
// A crash can keep the reply from being sent.
const isAccepted = ({ reply }: Handled) => reply === undefined || ('success' in reply && reply.success);
const isRejected = ({ reply }: Handled) => reply === undefined || ('success' in reply && !reply.success);
const conflictsIn = ({ packet }: Handled, log: Entry) =>
  (packet.entries as unknown as Entry[]).some(({ index, term }) => (cellsOf(log)[index - 1]?.term ?? term) !== term);

/** Whether a leader ever committed an entry of an earlier term without one of its own. */
const commitsOldTerm = ({ transitions }: RunRecord, id: number) =>
  transitions.some(
    ({ server, before, after }) =>
      server === id &&
      before?.role === 'leader' &&
      after !== null &&
      after.commitIndex > before.commitIndex &&
      cellsOf(after.log)[after.commitIndex - 1].term < after.currentTerm,
  );

/** Whether a leader ever committed an entry before a majority had acknowledged it. */
const commitsEarly = ({ transitions }: RunRecord, id: number) =>
  transitions.some(({ server, before, after }, i) => {
    if (server !== id || before?.role !== 'leader' || after?.role !== 'leader') return false;
    if (after.commitIndex <= before.commitIndex) return false;
    const senders = transitions.slice(0, i + 1).flatMap(({ kind, server, flight }) => {
      const packet = kind === 'deliver' && server === id ? flight?.packet : undefined;
      if (packet?.type !== 'AppendEntriesResponse' || packet.term !== before.currentTerm) return [];
      return packet.success && packet.matchIndex >= after.commitIndex ? packet.from : [];
    });
    return [before, after].every(
      ({ configuration: { voters } }) =>
        voters.filter((one) => one === id || senders.includes(one)).length <= voters.length / 2,
    );
  });

export const lostCommits = ({ commits, servers }: RunRecord) =>
  commits.filter(({ request }) => !servers.some(({ cells }) => cells.some((cell) => cell.request === request)));

/** Pairs of logs, from any time, that share an index and term but differ up to there. */
function hasUnlikeTwins({ transitions }: RunRecord, isWanted = (_: Cell) => true): boolean {
  const prefixes = new Map<string, string>();
  for (const log of new Set(transitions.map(({ after }) => after?.log))) {
    let prefix = '';
    for (const cell of cellsOf(log)) {
      prefix += `${cell.term} ${cell.request};`;
      const key = `${cell.index} ${cell.term}`;
      if (isWanted(cell) && (prefixes.get(key) ?? prefix) !== prefix) return true;
      prefixes.set(key, prefix);
    }
  }
  return false;
}

/** Whether each answer to a read is a value that its key had in the committed log while the read was open. */
function wrongReads({ transitions, commits }: RunRecord): string[] {
  const asked = new Map<string, (string | null)[]>();
  const values = new Map<string, string>();
  const open = new Map<string, string>();
  const wrong: string[] = [];
  let known = 0;
  for (const { events } of transitions)
    for (const event of events) {
      if (event.type === 'apply' && event.entry.index > known) {
        known = event.entry.index;
        const { command } = event.entry;
        if (command.type !== 'client' || event.value === null || !commits.some(({ index }) => index === known))
          continue;
        if (command.operation.type === 'get') continue;
        values.set(command.operation.key, event.value);
        for (const [id, key] of open) if (key === command.operation.key) asked.get(id)?.push(event.value);
      }
      if (event.type !== 'invoke' && event.type !== 'return') continue;
      if (event.operation.type === 'read' && event.operation.mode === 'stale') continue;
      const [id, { key }] = [`${event.client} ${event.serial}`, event.operation];
      if (event.type === 'invoke') {
        open.set(id, key);
        asked.set(id, [values.get(key) ?? null]);
      } else if (event.status === 'ok' && !asked.get(id)?.includes(event.value))
        wrong.push(`${key} ${event.value ?? 'nothing'}`);
    }
  return wrong;
}

type Check = (record: RunRecord, ...parts: string[]) => boolean;

const sentence = (pattern: string) => new RegExp(`^${pattern.replaceAll('SERVER', 'S(\\d)')}$`, 'i');

const vote =
  (test: (one: Handled) => boolean): Check =>
  (record, voter, candidate) =>
    handled(record, 'RequestVote', +voter, +candidate).some(test);
const append =
  (test: (one: Handled) => boolean): Check =>
  (record, follower, leader) =>
    handled(record, 'AppendEntries', +follower, +leader).some(test);

const snapshot =
  (test: (one: Handled) => boolean): Check =>
  (record, follower, leader) =>
    handled(record, 'InstallSnapshot', +follower, +leader).some(test);
const happened =
  (test: (one: Transition) => boolean): Check =>
  ({ transitions }, id) =>
    transitions.some((one) => one.server === +id && test(one));
const crash = (test: (before: State, after: State) => boolean) =>
  happened(({ action, before, after }) => action?.type === 'crash' && !!before && !!after && test(before, after));
const change = (test: (one: Transition) => boolean) =>
  happened((one) => one.action?.type === 'changeMembers' && one.before?.role === 'leader' && test(one));
const read = (test: (one: Transition) => boolean) =>
  happened((one) => {
    const packet = one.flight?.packet;
    const isRead =
      packet?.type === 'ClientRequest' &&
      packet.command.operation.type === 'read' &&
      packet.command.operation.mode !== 'stale';
    return isRead && one.before?.role === 'leader' && test(one);
  });
const staleReply =
  (isIgnored: boolean): Check =>
  (record, id, sender) =>
    happened(({ flight, before, rules }) => {
      const packet = flight?.packet;
      const isStale = packet && 're' in packet && packet.from === +sender && packet.term < (before?.currentTerm ?? 0);
      return isStale === true && rules.includes('ignoreOlderResponse') === isIgnored;
    })(record, id);

type State = Handled['before'];

const checkedBy = ({ packet }: Handled) => packet.prevLogIndex + (packet.entries as unknown as Entry[]).length;
const commitsUnchecked = (one: Handled) => one.after.commitIndex > Math.max(one.before.commitIndex, checkedBy(one));
const acknowledged = ({ reply }: Handled) => (reply && 'matchIndex' in reply ? reply.matchIndex : 0);
const hasVotedInTerm = ({ packet, before }: Handled) => before.currentTerm === packet.term && before.votedFor !== null;
const isUnfit = ({ packet, before }: Handled) =>
  packet.lastIncludedIndex <= before.commitIndex ||
  cellsOf(before.log)[packet.lastIncludedIndex - 1]?.term !== packet.lastIncludedTerm;
const keepsAnyway = ({ packet, before, after }: Handled) =>
  after.snapshot !== before.snapshot &&
  (packet.lastIncludedIndex <= before.commitIndex || after.log.index > packet.lastIncludedIndex);
const sendsWhileWriting = happened(({ events }) =>
  ['write', 'send'].every((type) => events.some((one) => one.type === type)),
);
const hasOwnCommit = ({ before }: Transition) =>
  !!before && cellsOf(before.log)[before.commitIndex - 1]?.term === before.currentTerm;
const isChanging = ({ before }: Transition) =>
  !!before &&
  cellsOf(before.log)
    .slice(before.commitIndex)
    .some(({ text }) => text === 'configuration');
const begins = ({ rules }: Transition) => rules.some((rule) => !rule.startsWith('refuse'));
const answersAtOnce = ({ events }: Transition) =>
  events.some((one) => one.type === 'send' && one.flight.packet.type === 'ClientResponse');
const isOff = ({ servers }: RunRecord, rule: string) => servers[0].options.off.some((one) => one === rule);

function isJump({ action, before }: Transition): boolean {
  if (action?.type !== 'changeMembers' || action.joint) return false;
  const all = [...action.voters, ...(before?.configuration.voters ?? [])];
  return all.filter((id) => all.indexOf(id) === all.lastIndexOf(id)).length > 1;
}

const winsWithHalf = (record: RunRecord, id: number) =>
  record.wins.some(({ server, after }) => {
    const granted = handled(record, 'RequestVoteResponse', id).filter(
      ({ packet, before }) => packet.voteGranted && packet.term === after?.currentTerm && before.role === 'candidate',
    );
    return (
      server === id &&
      2 * (new Set(granted.map(({ packet }) => packet.from)).size + 1) <= (after?.configuration.voters.length ?? 0)
    );
  });

/** The two results of each request that a server applied at two indexes. */
function valuesOfRetry({ applied }: RunRecord, id: string) {
  const own = applied.filter(({ server, text }) => server === +id && text !== 'noop');
  return own.flatMap((one) =>
    own
      .filter(({ request, index }) => request === one.request && index > one.index)
      .map((two) => [one.value, two.value]),
  );
}

const CHECKS: readonly (readonly [string, Check])[] = [
  [
    '(?:your|the) write (\\S+) (?:is|was) committed and then lost',
    (record, text) => lostCommits(record).some((cell) => cell.text === text),
  ],
  [
    'SERVER and SERVER both bec[oa]me the leader in term (\\d+)',
    (record, a, b, term) => a !== b && [a, b].every((id) => winnersOf(record, +term).includes(+id)),
  ],
  [
    'SERVER (?:leads|led) a later term without (?:entry (\\d+)|(\\S+)), which was committed',
    ({ wins, commits }, id, index, text) =>
      commits.some(
        (cell) =>
          (cell.index === +index || cell.text === text) &&
          wins.some(
            ({ server, after }) =>
              server === +id &&
              (after?.currentTerm ?? 0) > cell.inTerm &&
              !isSame(cellsOf(after?.log)[cell.index - 1], cell),
          ),
      ),
  ],
  [
    'SERVER applie[sd] (\\S+) at index (\\d+), but SERVER applie[sd] (a different entry|\\S+) there',
    ({ applied }, a, text, index, b, other) => {
      const at = (id: string) => applied.filter((one) => one.server === +id && one.index === +index);
      return at(a).some(
        (one) =>
          one.text === text &&
          at(b).some((two) => two.request !== one.request && [two.text, 'a different entry'].includes(other)),
      );
    },
  ],
  [
    'SERVER and SERVER appl(?:y|ied) different entries at index (\\d+)',
    ({ applied }, a, b, index) =>
      new Set(
        applied.filter((one) => [+a, +b].includes(one.server ?? 0) && one.index === +index).map((one) => one.request),
      ).size > 1,
  ],
  ['SERVER later overwrote the entry that it had applied', hasOverwrittenApplied],
  [
    'SERVER and SERVER later overwrote the entries that they had applied',
    (record, ...ids) => ids.every((id) => hasOverwrittenApplied(record, id)),
  ],
  [
    'SERVER applie[sd] a different command at index (\\d+) than was applied there before',
    ({ applied }, id, index) => {
      const there = applied.filter((one) => one.index === +index);
      return there.some(
        (one, i) => one.server === +id && there.slice(0, i).some(({ request }) => request !== one.request),
      );
    },
  ],
  [
    'two logs that both ha(?:ve|d) entry (\\d+) from term (\\d+) differ(?:ed)? anyway, on .+',
    (record, index, term) => hasUnlikeTwins(record, (cell) => cell.index === +index && cell.term === +term),
  ],
  [
    'SERVER los(?:es|t) entries from its own log while it (?:is|was) the leader',
    ({ transitions }, id) =>
      transitions.some(
        ({ server, before, after }) =>
          server === +id &&
          before?.role === 'leader' &&
          after?.role === 'leader' &&
          cellsOf(before.log).some((cell, i) => !isSame(cell, cellsOf(after.log)[i])),
      ),
  ],
  [
    'a client’s (?:read of (\\S+)|(\\w+)\\S+) return(?:s|ed) (.+), which contradicts the other requests and replies',
    (record, read, written, value) =>
      read === undefined
        ? record.answers.some((one) => one.operation.key === written && one.value === value)
        : wrongReads(record).includes(`${read} ${value}`) || hasReapplied(record, read),
  ],
  [
    'SERVER’s higher term force[sd] the leader, SERVER, to step down',
    ({ transitions }, by, id) =>
      transitions.some(
        ({ server, before, after }, i) =>
          server === +id &&
          before?.role === 'leader' &&
          (after?.currentTerm ?? 0) > before.currentTerm &&
          transitions
            .slice(0, i)
            .some(
              (one) =>
                one.server === +by && one.after?.role === 'candidate' && one.after.currentTerm === after?.currentTerm,
            ),
      ),
  ],

  ['SERVER had already voted, so it denied SERVER its vote', vote((one) => hadVoted(one) && !hasVote(one))],
  [
    'SERVER voted a second time, for SERVER',
    (record, voter, candidate) =>
      handled(record, 'RequestVote', +voter, +candidate).some(
        (one) =>
          hasVote(one) &&
          record.transitions.some(
            ({ server, after }) =>
              server === +voter &&
              after?.currentTerm === one.packet.term &&
              ![null, +candidate].includes(after.votedFor),
          ),
      ),
  ],
  [
    'SERVER wouldn’t vote for SERVER, whose log was behind',
    (record, voter, candidate) =>
      ['RequestVote', 'PreVote'].some((type) =>
        handled(record, type, +voter, +candidate).some(
          (one) =>
            isBehind(one) && !hasVote(one) && !(one.reply && 'voteGranted' in one.reply && one.reply.voteGranted),
        ),
      ),
  ],
  ['SERVER voted for SERVER, whose log was behind', vote((one) => isBehind(one) && hasVote(one))],
  ['SERVER’s log didn’t match, so it rejected SERVER’s request', append((one) => isMismatch(one) && isRejected(one))],
  [
    'SERVER accepted SERVER’s request, although its log didn’t match',
    append((one) => isMismatch(one) && isAccepted(one)),
  ],
  [
    'SERVER deleted what conflicted with SERVER’s log',
    append((one) => conflictsIn(one, one.before.log) && !conflictsIn(one, one.after.log)),
  ],
  [
    'SERVER kept an entry that conflicted with SERVER’s log',
    append((one) => conflictsIn(one, one.after.log) && isAccepted(one)),
  ],
  ['SERVER rejected SERVER’s request from an older term', append((one) => isOutdated(one) && isRejected(one))],
  ['SERVER accepted SERVER’s request from an older term', append((one) => isOutdated(one) && isAccepted(one))],
  [
    'SERVER wouldn’t commit an entry from an earlier term by counting its replicas',
    (record, id) => !commitsOldTerm(record, +id),
  ],
  [
    'SERVER committed an entry from an earlier term by counting its replicas',
    (record, id) => commitsOldTerm(record, +id),
  ],
  ['SERVER waited for acknowledgments', (record, id) => !commitsEarly(record, +id)],
  ['SERVER counted each request that it sent as an acknowledgment', (record, id) => commitsEarly(record, +id)],
  [
    'SERVER committed only what SERVER’s request had checked',
    append((one) => one.packet.leaderCommit > checkedBy(one) && !commitsUnchecked(one)),
  ],
  ['SERVER committed an entry that SERVER’s request hadn’t checked', append(commitsUnchecked)],
  [
    'SERVER waited for more than half of the servers',
    (record, id) => !winsWithHalf(record, +id) && !commitsEarly(record, +id),
  ],
  [
    'SERVER took half of the servers for a majority',
    (record, id) => winsWithHalf(record, +id) || commitsEarly(record, +id),
  ],
  ['SERVER wrote its vote to disk', crash((before, after) => before.votedFor !== null && after.votedFor !== null)],
  [
    'SERVER didn’t write its vote to disk',
    crash((before, after) => before.votedFor !== null && after.votedFor === null),
  ],
  ['SERVER wrote its term to disk', crash((_, after) => after.currentTerm > 0)],
  ['SERVER didn’t write its term to disk', crash((before, after) => before.currentTerm > 0 && after.currentTerm === 0)],
  ['SERVER waited for its disk write to finish', (record, id) => !sendsWhileWriting(record, id)],
  ['SERVER didn’t wait for its disk write to finish', (record, id) => sendsWhileWriting(record, id)],
  [
    'SERVER kept its vote when it heard from SERVER',
    append((one) => hasVotedInTerm(one) && one.after.votedFor !== null),
  ],
  [
    'SERVER cleared its vote when it heard from SERVER',
    append((one) => hasVotedInTerm(one) && one.after.votedFor === null),
  ],
  [
    'SERVER kept the entries that didn’t conflict with SERVER’s request',
    append((one) => isAccepted(one) && one.after.log.index > checkedBy(one)),
  ],
  [
    'SERVER deleted entries that didn’t conflict with SERVER’s request',
    append(
      (one) =>
        one.before.log.index > checkedBy(one) &&
        one.after.log.index === checkedBy(one) &&
        !conflictsIn(one, one.before.log),
    ),
  ],
  ['SERVER ignored SERVER’s reply from an older term', staleReply(true)],
  ['SERVER counted SERVER’s reply from an older term', staleReply(false)],
  ['SERVER wouldn’t change several voters in one step', change((one) => isJump(one) && !begins(one))],
  ['SERVER began to change several voters in one step', change((one) => isJump(one) && begins(one))],
  [
    'SERVER wouldn’t change the membership before committing an entry from its own term',
    change((one) => !hasOwnCommit(one) && !begins(one)),
  ],
  [
    'SERVER began a membership change before committing an entry from its own term',
    change((one) => !hasOwnCommit(one) && begins(one)),
  ],
  [
    'SERVER wouldn’t begin a membership change while another was in progress',
    change((one) => isChanging(one) && !begins(one)),
  ],
  ['SERVER began a membership change while another was in progress', change((one) => isChanging(one) && begins(one))],
  ['SERVER wouldn’t answer a read until it knew that it was still the leader', read((one) => !answersAtOnce(one))],
  [
    'SERVER answered a read without checking that it was still the leader',
    read((one) => answersAtOnce(one) && !one.rules.includes('readByLease')),
  ],
  [
    'SERVER held a read until it could commit an entry from its own term',
    read((one) => !hasOwnCommit(one) && one.rules.includes('readAwaitsOwnTerm')),
  ],
  [
    'SERVER went ahead with a read before committing an entry from its own term',
    read((one) => !hasOwnCommit(one) && !one.rules.includes('readAwaitsOwnTerm')),
  ],
  ['SERVER no longer relied on its lease', read((one) => one.rules.includes('beginRead'))],
  [
    'SERVER relied on its lease for too long',
    (record, id) => read(answersAtOnce)(record, id) && wrongReads(record).length > 0,
  ],
  [
    'SERVER recognized a retry and skipped it',
    (record, id) => valuesOfRetry(record, id).some(([a, b]) => a === b) && !isOff(record, 'noDedup'),
  ],
  [
    'SERVER applied a retried command again',
    (record, id) => valuesOfRetry(record, id).length > 0 && isOff(record, 'noDedup'),
  ],
  ['SERVER checked SERVER’s snapshot against its own log', snapshot((one) => isUnfit(one) && !keepsAnyway(one))],
  [
    'SERVER installed SERVER’s snapshot without checking it against its own log',
    snapshot((one) => isUnfit(one) && keepsAnyway(one)),
  ],
  [
    'SERVER acknowledged only what SERVER’s request had checked',
    append((one) => one.after.log.index > checkedBy(one) && acknowledged(one) === checkedBy(one)),
  ],
  [
    'SERVER acknowledged entries that SERVER’s request hadn’t checked',
    append((one) => acknowledged(one) > checkedBy(one)),
  ],
  [
    'SERVER asked for pre-votes before increasing its term',
    happened(({ before, after }) => after?.role === 'precandidate' && after.currentTerm === before?.currentTerm),
  ],
  ['SERVER ignored SERVER’s vote request', vote(({ packet, after }) => packet.term > after.currentTerm)],

  [
    '(\\S+) is committed and safe',
    (record, text) => record.commits.some((cell) => cell.text === text) && lostCommits(record).length === 0,
  ],
  [
    '(\\S+) was never committed, so the client was never told that it succeeded',
    ({ commits, answers }, text) =>
      !commits.some((cell) => cell.text === text) &&
      !answers.some(({ operation, status }) => status === 'ok' && formatOperation(operation) === text),
  ],
  ['No committed entry has been lost', (record) => lostCommits(record).length === 0],
  ['Nobody has won term (\\d+)', (record, term) => winnersOf(record, +term).length === 0],
  ['Only SERVER won term (\\d+)', (record, id, term) => String(winnersOf(record, +term)) === id],
  [
    'No two servers have applied different entries at any index',
    ({ applied }) =>
      new Set(applied.map(({ index, request }) => index + request)).size ===
      new Set(applied.map(({ index }) => index)).size,
  ],
  ['Logs that share an entry are identical up to it', (record) => !hasUnlikeTwins(record)],
  [
    'The request “(.+)” has gotten no answer, rather than a wrong one',
    ({ transitions, answers }, text) => {
      const asked = transitions.flatMap(({ events }) => events.filter((event) => event.type === 'invoke'));
      const isAnswered = (serial: number) => answers.some((one) => one.serial === serial && one.status !== 'unknown');
      return asked.some(({ operation, serial }) => formatOperation(operation) === text && !isAnswered(serial));
    },
  ],
  [
    'The request “(.+)” returned (.+)',
    ({ answers }, text, value) =>
      answers.some((one) => formatOperation(one.operation) === text && (one.value ?? 'nothing') === value),
  ],
  [
    'SERVER is still the leader',
    ({ servers }, id) => servers[+id - 1].role === 'leader' && servers[+id - 1].status === 'up',
  ],
  [
    'SERVER is still the leader, because nobody would pre-vote for SERVER',
    (record, id, by) => {
      const since = record.wins.findLast(({ server }) => server === +id)?.at ?? 0;
      const later = record.transitions.filter(({ at }) => at > since);
      const replies = later.flatMap(({ events }) =>
        events.flatMap((one) => (one.type === 'send' ? one.flight.packet : [])),
      );
      return (
        record.servers[+id - 1].role === 'leader' &&
        replies.some(({ type, from }) => type === 'PreVote' && from === +by) &&
        !replies.some((one) => one.type === 'PreVoteResponse' && one.to === +by && one.voteGranted)
      );
    },
  ],
  [
    'SERVER is still the leader, because it ignored SERVER’s vote request',
    (record, id, by) =>
      record.servers[+id - 1].role === 'leader' &&
      handled(record, 'RequestVote', +id, +by).some(({ packet, after }) => packet.term > after.currentTerm),
  ],
];

function hasOverwrittenApplied({ applied, servers }: RunRecord, id: string): boolean {
  const { cells } = servers[+id - 1];
  return applied.some((one) => one.server === +id && one.index <= cells.length && !isSame(cells[one.index - 1], one));
}

/** Whether some request that writes this key was applied at two indexes. */
const hasReapplied = ({ applied }: RunRecord, key: string): boolean =>
  applied.some(
    (one) =>
      one.text.startsWith(`${key}←`) &&
      applied.some(({ request, index }) => request === one.request && index !== one.index),
  );

/** The sentences of a caption or a consequence that aren't true of the run. */
export function falseSentences(text: string, record: RunRecord): string[] {
  return text
    .replace('Without this, ', '')
    .split(/\.(?: |$)/)
    .filter(Boolean)
    .filter((one) =>
      CHECKS.every(([pattern, check]) => {
        const parts = sentence(pattern).exec(one);
        return parts === null || !check(record, ...parts.slice(1));
      }),
    );
}
