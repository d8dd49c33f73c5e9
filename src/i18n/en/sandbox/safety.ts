/** Safety checks: properties, proofs that one is broken, rules that are off, and what clients saw. */
import type { SafetyCheckCounts } from '../../../engine/invariants/safety-property';
import { formatInstant, formatNumber } from '../../format-numbers';
import { commonPhrases } from '../core/common-phrases';

const { server, client, capital } = commonPhrases;

/** The parameters for one step of a proof. Unused numbers are 0, and unused strings are empty. */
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
  /** The value that a client got in a reply, or that servers accepted or decided on. Null if there's none. */
  readonly value: string | null;
}

/**
 * One client operation, as it's drawn. Times are in microseconds. `to` is null if the operation hasn't ended, and
 * `point` is its linearization point, if it has one.
 */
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
const OUTCOMES: Readonly<Record<string, string>> = { commit: 'commit', abort: 'abort' };

const entry = ({ index, entryTerm }: ProofStepTextParams): string =>
  `entry ${formatNumber(index)} from term ${entryTerm}`;

const answer = (f: Pick<ProofStepTextParams, 'operation' | 'isRead' | 'value'>): string =>
  f.isRead
    ? `${f.operation} returned ${told(f.value)}`
    : `${f.operation} was acknowledged with the value ${told(f.value)}`;

/** The texts for one of a protocol's safety properties. */
export interface SafetyPropertyTexts {
  readonly name: string;
  readonly statement: string;
  /** The section of the paper that states the property. */
  readonly section?: string;
  /** How much has been checked, if it is counted. */
  readonly checked?: (facts: SafetyCheckCounts) => string;
  /** The notice shown when the property is violated. Its facts come from the last step of the proof. */
  readonly broken: (facts: ProofStepTextParams, servers: readonly number[]) => string;
}

const properties: Readonly<Record<string, SafetyPropertyTexts>> = {
  electionSafety: {
    name: 'Election Safety',
    statement: 'At most one leader is elected in a term.',
    section: 'Figure 3; §5.2',
    checked: (f) => `${some(f.elections, 'election', 'elections')}, ${some(f.leaders, 'leader', 'leaders')}`,
    broken: (f, servers) =>
      `Election Safety was violated: ${commonPhrases.servers(servers)} were both elected in term ${f.term}.`,
  },
  leaderAppendOnly: {
    name: 'Leader Append-Only',
    statement: 'A leader never overwrites or deletes entries in its own log; it only appends.',
    section: 'Figure 3; §5.3',
    checked: (f) => `${some(f.leaderEntries, 'entry', 'entries')} appended by leaders`,
    broken: (f) =>
      `Leader Append-Only was violated: ${server(f.server)}, the leader in term ${f.term}, lost entries from its own log.`,
  },
  logMatching: {
    name: 'Log Matching',
    statement: 'If two logs have an entry with the same index and term, they’re identical up through that entry.',
    section: 'Figure 3; §5.3',
    checked: (f) => `${some(f.entries, 'entry', 'entries')} compared`,
    broken: (f, servers) =>
      `Log Matching was violated: ${commonPhrases.servers(servers)} both have ${entry(f)}, but their logs differ.`,
  },
  leaderCompleteness: {
    name: 'Leader Completeness',
    statement: 'An entry committed in one term is in the log of every later leader.',
    section: 'Figure 3; §5.4',
    checked: (f) => `${some(f.commits, 'entry', 'entries')} committed, ${some(f.leaders, 'leader', 'leaders')}`,
    broken: (f, servers) =>
      `Leader Completeness was violated: ${server(servers[1])} became the leader without ${entry(f)}, which was committed.`,
  },
  stateMachineSafety: {
    name: 'State Machine Safety',
    statement: 'No two servers apply different commands at the same index.',
    section: 'Figure 3; §5.4.3',
    checked: (f) => `${some(f.applied, 'command', 'commands')} applied`,
    broken: (f, servers) =>
      servers.length < 2
        ? `State Machine Safety was violated: ${server(f.server)} applied two different commands at index ${f.index}.`
        : `State Machine Safety was violated: ${commonPhrases.servers(servers)} applied different commands at index ${f.index}.`,
  },
  linearizability: {
    name: 'Linearizability',
    statement: 'Every client operation appears to take effect at a single instant between its request and its reply.',
    section: '§8',
    checked: (f) => `${some(f.operations, 'operation', 'operations')}, ${some(f.answers, 'reply', 'replies')}`,
    broken: (f) => `Linearizability was violated: no ordering of the operations explains why ${answer(f)}.`,
  },
};

export const safetyTexts = {
  intro: 'These properties are checked after every event, up to the current moment.',
  waiting: 'Loading the checks…',
  properties,
  /** @param breaks the later time at which the property is violated, or null if no violation has been seen */
  holds: (breaks: number | null): string => (breaks === null ? 'holds' : `holds until ${formatInstant(breaks)}`),
  unchecked: 'not checked',
  partlyChecked: 'partly checked',
  unproven: 'This recording doesn’t have enough data to check this property.',
  localReads: (count: number): string =>
    `The check skipped ${some(count, 'local read', 'local reads')}. Local reads can return stale values, so they aren’t linearizable.`,
  abandoned: (keys: readonly string[]): string =>
    `Too many operations on ${commonPhrases.list(keys)} overlapped to try every order, so the check may have missed a violation.`,
  broke: (name: string, at: number): string => `${name} was violated at ${formatInstant(at)}.`,
  rulesWereOff: (names: readonly string[]): string =>
    `This happened because ${commonPhrases.list(names.map((name) => `“${name}”`))} ${names.length === 1 ? 'was' : 'were'} off.`,
  brokenAt: (at: number): string => `violated at ${formatInstant(at)}`,
  /** The notice for a property that a reader wrote, which has only a name. */
  broken: (promise: string): string => `This property was violated: ${promise}.`,
  /** The notice for two leaders in one term, when one of them wasn't elected. */
  bothLed: (f: ProofStepTextParams, servers: readonly number[]): string =>
    `Election Safety was violated: ${commonPhrases.servers(servers)} were both leaders in term ${f.term}.`,
  /** What each part of a proof shows. */
  proof: {
    voted: (f: ProofStepTextParams): string =>
      `${server(f.server)} voted for ${f.other === f.server ? 'itself' : server(f.other)} in term ${f.term}`,
    elected: (f: ProofStepTextParams): string => `${server(f.server)} was elected leader in term ${f.term}`,
    ledOn: (f: ProofStepTextParams): string =>
      `${server(f.server)} moved to term ${f.term} without stepping down as leader`,
    electedWithout: (f: ProofStepTextParams): string =>
      `${server(f.server)} was elected leader in term ${f.term} without ${entry(f)}`,
    committed: (f: ProofStepTextParams): string =>
      f.term === 0
        ? `${server(f.server)} knew from the start that ${entry(f)} was committed`
        : `${server(f.server)}, the leader in term ${f.term}, committed ${entry(f)}`,
    wiped: (f: ProofStepTextParams): string => `${server(f.server)} lost its disk`,
    overwrote: (f: ProofStepTextParams): string =>
      `${server(f.server)}, the leader in term ${f.term}, lost ${entry(f)}`,
    appended: (f: ProofStepTextParams): string => `${server(f.server)} stored ${entry(f)}`,
    appendedOther: (f: ProofStepTextParams): string =>
      `${server(f.server)} stored ${entry(f)} too, but its log differs at or before that entry`,
    applied: (f: ProofStepTextParams): string => `${server(f.server)} applied ${entry(f)}`,
    appliedOther: (f: ProofStepTextParams): string =>
      `${server(f.server)} applied a different command at index ${f.index}, from term ${f.entryTerm}`,
    chosen: (f: ProofStepTextParams): string =>
      `${server(f.server)} completed a majority that accepted ${told(f.value)}`,
    decided: (f: ProofStepTextParams): string =>
      `${server(f.server)}’s decision was ${OUTCOMES[f.value ?? ''] ?? told(f.value)}`,
    ledWithout: (f: ProofStepTextParams): string => `${server(f.server)} became the leader without that write`,
    asked: (f: ProofStepTextParams): string => `${capital(client(f.client))} requested ${f.operation}`,
    answered: (f: ProofStepTextParams): string => `${capital(client(f.client))}: ${answer(f)}`,
    answeredBefore: (f: ProofStepTextParams): string => `${capital(client(f.client))}: ${answer(f)}`,
  },
  lostDisks: (ids: readonly number[]): string =>
    `${commonPhrases.servers(ids)} lost ${ids.length === 1 ? 'its disk' : 'their disks'}. No rule prevents this, because Raft assumes that disks don’t lose data.`,
  withCause: (what: string, cause: string): string => `${what} ${cause}`,
  proofTitle: 'Proof',
  open: 'Show the proof',
  /** Starts the accessible name of the proof that's drawn over the timeline. */
  markTitle: 'Proof that a property was violated',
  off: {
    title: 'Rules turned off',
  },
  history: {
    title: 'What clients saw',
    hint: 'Each bar runs from a request to its reply, and a hatched bar means it was rejected. The tick marks show one ordering that explains every reply, not when the servers acted.',
    lane: (id: number): string => `C${id}`,
    laneName: (id: number): string => capital(client(id)),
    /** @param from the start of the visible time range */
    empty: (from: number): string =>
      from === 0 ? 'No client requests yet.' : `No client requests since ${formatInstant(from)}.`,
    operation: (f: HistoryBarTextParams): string => {
      const who = `${capital(client(f.client))}, ${f.operation}`;
      const when =
        f.to === null ? `since ${formatInstant(f.from)}` : `${formatInstant(f.from)} to ${formatInstant(f.to)}`;
      const effect = f.point === null ? '' : `, linearized at ${formatInstant(f.point)}`;
      if (f.isFault) return `${who}, ${when}, returned ${told(f.value)}, which no ordering explains`;
      if (f.status === 'fail') return `${who}, ${when}, rejected${f.isRead ? `, found ${told(f.value)}` : ''}`;
      if (f.status === 'ok') return `${who}, ${when}${f.isRead ? `, returned ${told(f.value)}` : ''}${effect}`;
      return `${who}, ${when}, ${f.status === 'pending' ? 'no reply yet' : f.isRead ? 'no reply' : 'outcome unknown'}${effect}`;
    },
  },
};
