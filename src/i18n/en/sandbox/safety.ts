/** Safety checks: properties, proofs that one is broken, rules that are off, and what clients saw. */
import { formatInstant, formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server, client, capital } = commonPhrases;

/** A part of a proof. Unused numbers are 0, unused texts are ''. */
export interface ProofStepTextParams {
  readonly server: number;
  readonly other: number;
  readonly client: number;
  readonly term: number;
  readonly index: number;
  readonly entryTerm: number;
  /** An operation, as in x←7. */
  readonly operation: string;
  /** Whether the operation only reads. */
  readonly isRead: boolean;
  /** The value in the reply; null if the key is empty. */
  readonly value: string | null;
}

/** How much has been checked since the start of the run. */
interface CheckedFacts {
  readonly elections: number;
  readonly leaders: number;
  readonly leaderEntries: number;
  readonly entries: number;
  readonly commits: number;
  readonly applied: number;
  readonly operations: number;
  readonly answers: number;
}

/** One client operation, as it is drawn. Times are in microseconds, or null. */
export interface HistoryBarTextParams {
  readonly client: number;
  readonly operation: string;
  readonly isRead: boolean;
  readonly value: string | null;
  readonly status: 'pending' | 'ok' | 'fail' | 'unknown';
  readonly isFault: boolean;
  readonly from: number;
  readonly to: number | null;
  readonly point: number | null;
}

const some = (count: number, one: string, more: string): string => `${formatNumber(count)} ${count === 1 ? one : more}`;

const told = (value: string | null): string => (value === null || value === '' ? 'nothing' : value);

/** What servers decide on in two-phase commit. */
const OUTCOMES: Readonly<Record<string, string>> = { commit: 'do it', abort: 'call it off' };

const entry = ({ index, entryTerm }: ProofStepTextParams): string =>
  `entry ${formatNumber(index)} of term ${entryTerm}`;

const answer = (f: Pick<ProofStepTextParams, 'operation' | 'isRead' | 'value'>): string =>
  f.isRead
    ? `${f.operation} was answered with ${told(f.value)}`
    : `${f.operation} was acknowledged, with the value ${told(f.value)}`;

/** What a protocol promises. */
export interface SafetyPropertyTexts {
  readonly name: string;
  readonly statement: string;
  /** Where the paper says so. */
  readonly section?: string;
  /** How much has been checked, if it is counted. */
  readonly checked?: (facts: CheckedFacts) => string;
  /** The notice when it breaks. Its facts come from the last part of the proof. */
  readonly broken: (facts: ProofStepTextParams, servers: readonly number[]) => string;
}

const properties: Readonly<Record<string, SafetyPropertyTexts>> = {
  electionSafety: {
    name: 'Election Safety',
    statement: 'At most one leader is elected in a term.',
    section: 'Figure 3; §5.2',
    checked: (f) => `${some(f.elections, 'candidacy', 'candidacies')}, ${some(f.leaders, 'leader', 'leaders')}`,
    broken: (f, servers) =>
      `Election Safety is broken: ${commonPhrases.servers(servers)} were both elected in term ${f.term}.`,
  },
  leaderAppendOnly: {
    name: 'Leader Append-Only',
    statement: 'A leader never overwrites or deletes entries of its own log; it only appends.',
    section: 'Figure 3; §5.3',
    checked: (f) => `${some(f.leaderEntries, 'entry', 'entries')} appended by leaders`,
    broken: (f) =>
      `Leader Append-Only is broken: ${server(f.server)}, leader of term ${f.term}, lost entries of its own log.`,
  },
  logMatching: {
    name: 'Log Matching',
    statement: 'If two logs share an entry’s index and term, they are the same up to that entry.',
    section: 'Figure 3; §5.3',
    checked: (f) => `${some(f.entries, 'entry', 'entries')} compared`,
    broken: (f, servers) =>
      `Log Matching is broken: ${commonPhrases.servers(servers)} both have ${entry(f)}, but their logs differ.`,
  },
  leaderCompleteness: {
    name: 'Leader Completeness',
    statement: 'An entry committed in one term is in the log of every later leader.',
    section: 'Figure 3; §5.4',
    checked: (f) => `${some(f.commits, 'entry', 'entries')} committed, ${some(f.leaders, 'leader', 'leaders')}`,
    broken: (f, servers) =>
      `Leader Completeness is broken: ${server(servers[1])} leads without ${entry(f)}, which was committed.`,
  },
  stateMachineSafety: {
    name: 'State Machine Safety',
    statement: 'No two servers apply different commands at the same index.',
    section: 'Figure 3; §5.4.3',
    checked: (f) => `${some(f.applied, 'command', 'commands')} applied`,
    broken: (f, servers) =>
      servers.length < 2
        ? `State Machine Safety is broken: ${server(f.server)} applied two different commands at index ${f.index}.`
        : `State Machine Safety is broken: ${commonPhrases.servers(servers)} applied different commands at index ${f.index}.`,
  },
  linearizability: {
    name: 'Linearizability',
    statement: 'Every client operation takes effect at one instant between its request and its reply.',
    section: '§8',
    checked: (f) => `${some(f.operations, 'operation', 'operations')}, ${some(f.answers, 'reply', 'replies')}`,
    broken: (f) => `Linearizability is broken: no order of the operations explains that ${answer(f)}.`,
  },
};

export const safetyTexts = {
  intro: 'Checked after every event, up to the instant you see.',
  waiting: 'Loading the checks…',
  properties,
  /** @param breaks when it breaks later, if that has been seen */
  holds: (breaks: number | null): string => (breaks === null ? 'holds' : `holds until ${formatInstant(breaks)}`),
  broke: (name: string, at: number): string => `${name} broke at ${formatInstant(at)}.`,
  rulesWereOff: (names: readonly string[]): string =>
    `The cause: ${commonPhrases.list(names.map((name) => `“${name}”`))} ${names.length === 1 ? 'was' : 'were'} off.`,
  brokenAt: (at: number): string => `broken at ${formatInstant(at)}`,
  /** The notice about a promise that has only a name, because a reader wrote it. */
  broken: (promise: string): string => `This promise is broken: ${promise}.`,
  /** The notice of two leaders where one of them was not elected. */
  bothLed: (f: ProofStepTextParams, servers: readonly number[]): string =>
    `Election Safety is broken: ${commonPhrases.servers(servers)} both led term ${f.term}.`,
  /** What each part of a proof shows. */
  proof: {
    voted: (f: ProofStepTextParams): string =>
      `${server(f.server)} voted for ${f.other === f.server ? 'itself' : server(f.other)} in term ${f.term}`,
    elected: (f: ProofStepTextParams): string => `${server(f.server)} was elected leader of term ${f.term}`,
    ledOn: (f: ProofStepTextParams): string => `${server(f.server)} led, took term ${f.term} and went on leading`,
    electedWithout: (f: ProofStepTextParams): string =>
      `${server(f.server)} was elected leader of term ${f.term} without ${entry(f)}`,
    committed: (f: ProofStepTextParams): string =>
      f.term === 0
        ? `${server(f.server)} knew from the start that ${entry(f)} is committed`
        : `${server(f.server)}, leader of term ${f.term}, committed ${entry(f)}`,
    wiped: (f: ProofStepTextParams): string => `${server(f.server)} lost its disk`,
    overwrote: (f: ProofStepTextParams): string => `${server(f.server)}, leader of term ${f.term}, lost ${entry(f)}`,
    appended: (f: ProofStepTextParams): string => `${server(f.server)} stored ${entry(f)}`,
    appendedOther: (f: ProofStepTextParams): string =>
      `${server(f.server)} stored ${entry(f)} too, but its log differs up to there`,
    applied: (f: ProofStepTextParams): string => `${server(f.server)} applied ${entry(f)}`,
    appliedOther: (f: ProofStepTextParams): string =>
      `${server(f.server)} applied another command at index ${f.index}, of term ${f.entryTerm}`,
    chosen: (f: ProofStepTextParams): string => `With ${server(f.server)}, a majority had accepted ${told(f.value)}`,
    decided: (f: ProofStepTextParams): string =>
      `${server(f.server)} decided: ${OUTCOMES[f.value ?? ''] ?? told(f.value)}`,
    ledWithout: (f: ProofStepTextParams): string => `${server(f.server)} began to lead without that write`,
    asked: (f: ProofStepTextParams): string => `${capital(client(f.client))} asked for ${f.operation}`,
    answered: (f: ProofStepTextParams): string => `${capital(client(f.client))}: ${answer(f)}`,
    answeredBefore: (f: ProofStepTextParams): string => `${capital(client(f.client))}: ${answer(f)}`,
  },
  lostDisks: (ids: readonly number[]): string =>
    `${commonPhrases.servers(ids)} lost ${ids.length === 1 ? 'its disk' : 'their disks'}. No rule is at fault: Raft assumes disks that last.`,
  withCause: (what: string, cause: string): string => `${what} ${cause}`,
  proofTitle: 'Proof',
  open: 'Show the proof',
  /** On the timeline. */
  markTitle: 'Proof that a property is broken',
  off: {
    title: 'Rules switched off',
  },
  history: {
    title: 'What clients saw',
    hint: 'Each bar is an operation from request to reply; the ticks give an order that explains all replies, not when servers acted. A hatched one was refused.',
    lane: (id: number): string => `C${id}`,
    laneName: (id: number): string => capital(client(id)),
    /** @param from where the time shown begins */
    empty: (from: number): string =>
      from === 0 ? 'No client requests yet.' : `No client requests since ${formatInstant(from)}.`,
    operation: (f: HistoryBarTextParams): string => {
      const who = `${capital(client(f.client))}, ${f.operation}`;
      const when =
        f.to === null ? `since ${formatInstant(f.from)}` : `${formatInstant(f.from)} to ${formatInstant(f.to)}`;
      const effect = f.point === null ? '' : `, fits the order at ${formatInstant(f.point)}`;
      if (f.isFault) return `${who}, ${when}, answered with ${told(f.value)}, which no order explains`;
      if (f.status === 'fail') return `${who}, ${when}, refused${f.isRead ? `, found ${told(f.value)}` : ''}`;
      if (f.status === 'ok') return `${who}, ${when}${f.isRead ? `, answered with ${told(f.value)}` : ''}${effect}`;
      return `${who}, ${when}, ${f.status === 'pending' ? 'no reply yet' : f.isRead ? 'no answer' : 'outcome unknown'}${effect}`;
    },
  },
};
