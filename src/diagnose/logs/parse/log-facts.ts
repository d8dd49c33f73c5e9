/**
 * Collects the facts that log lines state, whatever program wrote them. Conclusions are drawn elsewhere. Repeated facts
 * are merged, and trouble such as a slow disk is kept only near another fact, so memory grows with the number of
 * elections, not with the size of the files.
 */
import type { LogTimestamp } from './timestamps';

export type LogFactKind =
  /** A process started. With term 0, the server had no state. */
  | 'began'
  /** A starting process printed its banner, perhaps after its first election. */
  | 'banner'
  | 'stopped'
  /** The process exited with a fatal error. */
  | 'crashed'
  /** The writer deleted its copy of a group, with its term and its log. */
  | 'deleted'
  /** The server became a follower. The other one, if named, showed it a newer term. */
  | 'follows'
  /** The server started a pre-vote. */
  | 'probed'
  /** The server's election timer ran out. */
  | 'timedOut'
  /** The writer granted this server a pre-vote. */
  | 'grantedPreVote'
  /** The writer refused or ignored a request for a vote or pre-vote, and stayed in its term. */
  | 'deniedKeepingTerm'
  /** A majority did not grant the writer its pre-vote. The line names nobody. */
  | 'outnumbered'
  | 'stood'
  /** The writer learned that this server started an election. */
  | 'sawCandidate'
  | 'voted'
  | 'deniedVote'
  /** The writer asked this server for a vote or a pre-vote. */
  | 'requestedVote'
  | 'requestedPreVote'
  /** The writer received this server's answer to a request for a vote or a pre-vote. */
  | 'gotVote'
  | 'gotVoteDenial'
  | 'gotPreVote'
  | 'gotPreVoteDenial'
  /** The writer received an answer of this server to a request of an earlier election. */
  | 'answeredLate'
  /** The server says that it was elected. */
  | 'led'
  /** The application says that its server gained or lost leadership. Its Raft library may have logged that already. */
  | 'tookOffice'
  | 'leftOffice'
  /** The writer names the leader of a term. */
  | 'heard'
  /** The writer names a leader that may belong to the previous term. */
  | 'rumoured'
  /** The writer couldn't send its vote request to this server. */
  | 'unreachable'
  /** The writer, or the server that it names, is the leader. The line doesn't say since when. */
  | 'leads'
  /**
   * The writer lost this leader in or before the given term. With no term, it did so just before starting an election.
   */
  | 'lostLeader'
  /** The writer lost its connection to its leader, and does not name it. */
  | 'leaderDown'
  /** The leader says why it stepped down. */
  | 'lostQuorum'
  | 'resigned'
  /** The leader began to transfer its leadership to this server. It may fail. */
  | 'transferBegan'
  /** This leader asked the writer to take over. */
  | 'toldToStand'
  /** This server, or else the writer, was removed from the cluster. */
  | 'removed'
  /** This server is a member, perhaps again. */
  | 'added'
  /** This server, or else the writer, is a member without a vote. */
  | 'learner'
  /** The writer exited because entries that it had persisted are missing. */
  | 'lostData';

/** Why a vote was not given. With `lease`, the voter has a leader and does not even answer. */
export type VoteRefusalReason =
  | 'lease'
  | 'hasLeader'
  | 'logBehind'
  | 'votedOther'
  | 'newerTerm'
  | 'notMember'
  | 'notVoter'
  | 'priority';

export type TroubleKind = 'slowDisk' | 'slowApply' | 'slowWork' | 'lateHeartbeat' | 'lostPeer';

/**
 * Statements that belong to no term: a peer has another cluster's id, the writer knows no peers, or a leader was
 * announced under a name that Raft does not use.
 */
export const NOTICE_KINDS = ['otherCluster', 'noPeers', 'announced'] as const;
export type NoticeKind = (typeof NOTICE_KINDS)[number];

/** All lines of a section with the same notice. */
interface Notice {
  readonly kind: NoticeKind;
  readonly program: LoggingProgram;
  readonly section: LogFileSection;
  readonly other: string | null;
  readonly at: number | null;
  /** The first lines that were counted. */
  readonly lines: number[];
  lastLine: number;
  times: number;
}

export interface LoggedLastEntry {
  readonly index: number;
  readonly term: number;
  /** How far the log was committed, if the line tells that. */
  readonly commit?: number;
}

export interface ParsedLogFact {
  readonly kind: LogFactKind;
  readonly program: LoggingProgram;
  readonly section: LogFileSection;
  readonly line: number;
  /** Counts the records that were read. A line may hold several, and a record may state several facts. */
  readonly record: number;
  readonly at: number | null;
  readonly group: string | null;
  /** Null means the writer of the line. */
  readonly server: string | null;
  readonly other: string | null;
  readonly term: number | null;
  /** The last entry of the writer's log. */
  readonly last: LoggedLastEntry | null;
  /** The writer's term before this line. */
  readonly formerTerm: number | null;
  readonly reason: VoteRefusalReason | null;
  /** Whether the time has whole seconds only. */
  readonly isCoarse: boolean;
  /** When and where the fact was last repeated. Repetitions count as one fact. */
  until: number | null;
  lastLine: number;
  times: number;
}

/** Occurrences of one kind of trouble within a few seconds, merged. */
interface Trouble {
  readonly kind: TroubleKind;
  readonly program: LoggingProgram;
  readonly section: LogFileSection;
  readonly server: string | null;
  readonly other: string | null;
  readonly from: number;
  to: number;
  times: number;
  /** In milliseconds, if the lines give a duration. */
  worst: number;
  line: number;
}

export type LoggingProgram =
  | 'trace'
  | 'etcd'
  | 'cockroach'
  | 'tikv'
  | 'fabric'
  | 'hashicorp'
  | 'kafka'
  | 'rabbitmq'
  | 'keeper';

export interface LogLineRange {
  readonly line: number;
  readonly lastLine: number;
}

/** Consecutive lines of one writer in one file, while time runs in one direction. */
export interface LogFileSection {
  readonly index: number;
  readonly file: number;
  readonly from: string | null;
  /** 1: oldest line first; -1: newest line first; 0: unknown. */
  direction: 1 | -1 | 0;
  /** The number of times that the timestamp goes up from one line to the next, minus the times that it goes down. */
  trend: number;
  /** The directions in which time moves from line to line, ignoring steps small enough to come from threads. */
  readonly steps: Set<number>;
  lacks: LogTimestamp['lacks'];
  readonly zone: number;
  first: number | null;
  last: number | null;
  /** Its newest line. */
  latest: { readonly line: number; readonly at: number } | null;
  /**
   * The last time of each precision. Whole seconds are rounded down, so each time is compared only with its own kind.
   */
  readonly lastByPrecision: { coarse?: number; precise?: number };
  /** The servers that wrote its lines, by program and group. */
  readonly writers: Map<string, Set<string>>;
  /** From the first to the last line that names its writer. */
  namedRange: LogLineRange | null;
  /** Names that the writer uses for itself, each with its last line. */
  readonly names: Map<string, number>;
  /** `others` has the servers that are known not to be the writer, and `mentioned` has every member that it names. */
  readonly others: Set<string>;
  readonly mentioned: Set<string>;
  /** The servers in its lists of all members. */
  readonly listed: Set<string>;
  readonly totals: Map<TroubleKind, Total>;
  /** The latest pre-votes and their answers, or the latest leader. Servers repeat them endlessly. */
  readonly repeated: Map<string, ParsedLogFact>;
  /** State that a format's parser keeps between lines, for facts that span two lines. */
  readonly notes: Map<string, string>;
}

/** How often there was trouble, and the worst case. */
interface Total {
  readonly program: LoggingProgram;
  times: number;
  worst: number;
  at: number;
  line: number;
  /** The first lines that were counted. */
  readonly lines: number[];
  lastLine: number;
}

/** How far the clock of another server differs from the writer's, as the writer measured it. */
interface Drift extends Total {
  readonly section: LogFileSection;
  readonly other: string;
}

interface FactFields {
  readonly server?: string | null;
  readonly other?: string | null;
  readonly term?: number | null;
  readonly group?: string | null;
  readonly last?: LoggedLastEntry | null;
  readonly formerTerm?: number | null;
  readonly reason?: VoteRefusalReason | null;
}

/** What a server logs again and again while nothing changes. */
const REPEATING_FACTS: ReadonlySet<LogFactKind> = new Set([
  'probed',
  'timedOut',
  'grantedPreVote',
  'requestedPreVote',
  'gotPreVote',
  'gotPreVoteDenial',
  'answeredLate',
  'learner',
  'deniedKeepingTerm',
  'outnumbered',
  'unreachable',
  'leads',
]);

/** The server that these name may be the writer. A candidate may log its own vote. */
const MAY_NAME_WRITER: ReadonlySet<LogFactKind> = new Set(['leads', 'removed', 'learner', 'gotVote', 'gotPreVote']);

/** Just above the longest usual election timeout. A server that pauses for longer has stopped asking. */
export const REQUEST_RETRY_WINDOW_MS = 21_000;
const MAX_REPEATED_FACTS = 500;
const MAX_COUNTED_LINES = 20;

/** The largest difference between the clocks of threads or log collectors. */
const CLOCK_JITTER_MS = 5000;
/** Threads of one process rarely write their lines further out of order. */
const THREAD_JITTER_MS = 50;
/** Trouble is kept only if it is this close to a Raft event. */
const TROUBLE_WINDOW_MS = 60_000;
const TROUBLE_MERGE_MS = 5000;

export class LogFactCollector {
  readonly facts: ParsedLogFact[] = [];
  readonly troubles: Trouble[] = [];
  readonly sections: LogFileSection[] = [];
  /** By section and the other server. */
  readonly drifts = new Map<string, Drift>();
  readonly notices = new Map<string, Notice>();
  /** Members of the cluster, by group. */
  readonly members = new Map<string, Set<string>>();
  /** Servers named in one line belong together. Each points to another one (union-find). */
  readonly together = new Map<string, string>();
  /** Pairs of ids of the same server. */
  readonly same: (readonly [string, string])[] = [];
  /** Names that people gave to servers or addresses. */
  readonly names = new Map<string, Set<string>>();
  readonly addresses = new Map<string, Set<string>>();
  /** Times increase from line to line. */
  isInOrder = true;
  program: LoggingProgram = 'etcd';
  private readonly open = new Map<string, LogFileSection>();
  private section: LogFileSection | null = null;
  private latest = Number.NEGATIVE_INFINITY;
  private line = 0;
  private record = 0;
  /** The first server that the line names. */
  private named: string | null = null;
  private at: number | null = null;
  private isCoarse = false;
  /** Trouble of the last minute, kept if a Raft event follows. */
  private recent: Trouble[] = [];
  private readonly anchors = new Map<LogFileSection, number>();

  /** Starts a line. The facts that follow are from it. */
  begin(file: number, from: string | null, line: number, at: number | null, stamp: LogTimestamp | null): void {
    const key = `${file} ${from ?? ''}`;
    let section = this.open.get(key);
    // A file that was cut within its first line lacks part of that date. Start a new section at the first full date.
    const isCut = section !== undefined && section.lacks !== 'nothing' && stamp?.lacks === 'nothing';
    if (section === undefined || isCut || !fits(section, at)) {
      section = {
        index: this.sections.length,
        file,
        from,
        direction: 0,
        trend: 0,
        lastByPrecision: {},
        steps: new Set(),
        lacks: stamp?.lacks ?? 'nothing',
        zone: stamp?.zone ?? 0,
        first: at,
        last: at,
        latest: null,
        writers: new Map(),
        namedRange: null,
        names: new Map(),
        others: new Set(),
        mentioned: new Set(),
        listed: new Set(),
        totals: new Map(),
        repeated: new Map(),
        notes: new Map(),
      };
      this.open.set(key, section);
      this.sections.push(section);
    }
    if (at !== null) {
      if (at < this.latest - CLOCK_JITTER_MS) this.isInOrder = false;
      this.latest = Math.max(this.latest, at);
      if (at >= (section.latest?.at ?? at)) section.latest = { line, at };
      advance(section, at, stamp?.isCoarse ?? false);
    }
    this.section = section;
    this.line = line;
    this.record++;
    this.named = null;
    this.at = at;
    this.isCoarse = stamp?.isCoarse ?? false;
  }

  /** Gives a continuation line, which has no timestamp, the time of its record. */
  continueRecord(): void {
    this.at ??= this.section?.last ?? null;
  }

  /** Notes on the earlier lines of this writer. */
  get notes(): Map<string, string> {
    return this.section?.notes ?? new Map();
  }

  tell(kind: LogFactKind, fields: FactFields): void {
    const { section, at, line } = this;
    if (section === null) return;
    const { server = null, other = null, term = null, group = null, reason = null } = fields;
    if (other !== null && server === null && !MAY_NAME_WRITER.has(kind)) section.others.add(other);
    const key = `${kind} ${server} ${other} ${term} ${group} ${reason}`;
    const same = section.repeated.get(key);
    if (
      same !== undefined &&
      (kind === 'heard' || Math.abs((at ?? 0) - (same.until ?? 0)) <= REQUEST_RETRY_WINDOW_MS)
    ) {
      Object.assign(same, { until: at, lastLine: line, times: same.times + 1 });
      return;
    }
    const fact = this.factOf(kind, section, fields);
    const repeats = REPEATING_FACTS.has(kind);
    const known = [...section.repeated.values()];
    // The first pre-vote starts a new round, so later facts must not be merged with earlier ones.
    const isFirst = kind === 'probed' && !known.some((one) => one.kind === kind);
    if (!repeats || isFirst || known[0]?.kind === 'heard' || known.length > MAX_REPEATED_FACTS)
      section.repeated.clear();
    if (repeats || kind === 'heard') section.repeated.set(key, fact);
    this.facts.push(fact);
    if (at === null) return;
    this.anchors.set(section, at);
    this.troubles.push(
      ...this.recent.filter((one) => one.section === section && Math.abs(one.to - at) <= TROUBLE_WINDOW_MS),
    );
    this.recent = this.recent.filter((one) => one.section !== section);
  }

  private factOf(kind: LogFactKind, section: LogFileSection, fields: FactFields): ParsedLogFact {
    const { program, isCoarse, record, line, at } = this;
    const { group = null, server = null, other = null, term = null } = fields;
    const { last = null, formerTerm = null, reason = null } = fields;
    return {
      kind,
      program,
      section,
      line,
      record,
      at,
      isCoarse,
      group,
      server,
      other,
      term,
      last,
      formerTerm,
      reason,
      until: at,
      lastLine: line,
      times: 1,
    };
  }

  trouble(kind: TroubleKind, lasted: number | null, { server = null, other = null }: FactFields = {}): void {
    const { section, at, line } = this;
    if (section === null || at === null) return;
    const total = section.totals.get(kind);
    if (total === undefined)
      section.totals.set(kind, {
        program: this.program,
        times: 1,
        worst: lasted ?? 0,
        at,
        line,
        lines: [line],
        lastLine: line,
      });
    else count(total, lasted ?? 0, at, line);
    const anchor = this.anchors.get(section);
    const isNear = anchor !== undefined && Math.abs(at - anchor) <= TROUBLE_WINDOW_MS;
    const list = isNear ? this.troubles : this.recent;
    const worst = lasted ?? 0;
    for (let i = list.length - 1; i >= Math.max(0, list.length - 8); i--) {
      const one = list[i];
      const isOf = one.kind === kind && one.section === section && one.server === server && one.other === other;
      if (!isOf || Math.abs(at - one.from) > TROUBLE_MERGE_MS) continue;
      one.times++;
      one.to = at;
      if (worst > one.worst) Object.assign(one, { worst, line });
      return;
    }
    list.push({ kind, program: this.program, section, server, other, from: at, to: at, times: 1, worst, line });
    if (this.recent.length > 1000)
      this.recent = this.recent.filter((one) => Math.abs(one.to - at) <= TROUBLE_WINDOW_MS).slice(-500);
  }

  notice(kind: NoticeKind, other: string | null): void {
    const { section, at, line, program } = this;
    if (section === null) return;
    const key = `${section.index} ${kind} ${other}`;
    const notice = this.notices.get(key) ?? { kind, program, section, other, at, lines: [], lastLine: line, times: 0 };
    this.notices.set(key, notice);
    notice.times++;
    notice.lastLine = line;
    if (notice.lines.length < MAX_COUNTED_LINES) notice.lines.push(line);
  }

  drift(other: string | null, apart: number | null): void {
    const { section, at, line, program } = this;
    if (section === null || at === null || other === null || apart === null) return;
    const key = `${section.index} ${other}`;
    const known = this.drifts.get(key);
    if (known !== undefined) count(known, apart, at, line);
    else
      this.drifts.set(key, {
        program,
        section,
        other,
        times: 1,
        worst: apart,
        at,
        line,
        lines: [line],
        lastLine: line,
      });
  }

  /** Sets the writer's id, for one group or for the whole program. */
  isMe(id: string, group: string | null = null): void {
    if (this.section === null) return;
    this.section.namedRange = { line: this.section.namedRange?.line ?? this.line, lastLine: this.line };
    addToSetMap(this.section.writers, `${this.program} ${group ?? ''}`, id);
    this.join(id);
  }

  /** Adds a name that the writer uses for itself. */
  isCalled(name: string): void {
    this.section?.names.set(name, this.line);
  }

  /** Records that this server isn't the writer. */
  isOther(id: string): void {
    this.section?.others.add(id);
  }

  isMember(id: string, group: string | null = null): void {
    addToSetMap(this.members, `${this.program} ${group ?? ''}`, id);
    this.section?.mentioned.add(id);
    this.join(id);
  }

  listsMembers(ids: readonly string[]): void {
    for (const id of ids) this.section?.listed.add(id);
  }

  private join(id: string): void {
    const root = (one: string): string => {
      const next = this.together.get(one);
      return next === undefined ? one : root(next);
    };
    const [a, b] = [root(id), root(this.named ?? id)];
    this.named ??= id;
    if (a !== b) this.together.set(a, b);
  }

  isSame(id: string, other: string): void {
    if (id !== other && !this.same.some(([a, b]) => a === id && b === other)) this.same.push([id, other]);
  }

  isNamed(idOrAddress: string, name: string): void {
    addToSetMap(this.names, idOrAddress, name);
  }

  isAt(id: string, address: string): void {
    addToSetMap(this.addresses, id, address);
  }
}

function count(total: Total, worst: number, at: number, line: number): void {
  total.times++;
  total.lastLine = line;
  if (total.lines.length < MAX_COUNTED_LINES) total.lines.push(line);
  if (worst > total.worst) Object.assign(total, { worst, at, line });
}

export function addToSetMap(sets: Map<string, Set<string>>, key: string, value: string): void {
  const set = sets.get(key);
  if (set === undefined) sets.set(key, new Set([value]));
  else set.add(value);
}

/** Notes the time of a section's next line. */
function advance(section: LogFileSection, at: number, isCoarse: boolean): void {
  section.first ??= at;
  if (section.direction === 0 && Math.abs(at - section.first) > CLOCK_JITTER_MS)
    section.direction = at > section.first ? 1 : -1;
  const precision = isCoarse ? 'coarse' : 'precise';
  const step = at - (section.lastByPrecision[precision] ?? at);
  // A large jump back may be the start of another server's log, so it doesn't count toward the trend.
  if (step >= -CLOCK_JITTER_MS) section.trend += Math.sign(step);
  if (Math.abs(step) > (isCoarse ? 1000 : THREAD_JITTER_MS)) section.steps.add(Math.sign(step));
  section.lastByPrecision[precision] = at;
  section.last = at;
}

/** Whether a line continues the section's direction of time. */
function fits({ direction, trend, last }: LogFileSection, at: number | null): boolean {
  if (at === null || last === null) return true;
  return (at - last) * (direction || Math.sign(trend)) > -CLOCK_JITTER_MS;
}
