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

function cellsOf(log: Entry | undefined): Cell[] {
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
    events.flatMap((event) => (event.type === 'apply' ? { ...cellOf(event.entry), server } : [])),
  );
  const answers = transitions.flatMap(({ events }) => events.filter((event) => event.type === 'return'));
  const servers = end.hosts.map(({ server, status }) => ({ ...server, status, cells: cellsOf(server.log) }));
  return { transitions, wins, commits, applied, answers, servers };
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

const lostCommits = ({ commits, servers }: RunRecord) =>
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
  ['SERVER wouldn’t vote for SERVER, whose log was behind', vote((one) => isBehind(one) && !hasVote(one))],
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
    .replace(/^Without this, /, '')
    .split(/\.(?: |$)/)
    .filter(Boolean)
    .filter((one) =>
      CHECKS.every(([pattern, check]) => {
        const parts = sentence(pattern).exec(one);
        return parts === null || !check(record, ...parts.slice(1));
      }),
    );
}
