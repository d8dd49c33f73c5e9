/**
 * Collects facts from log lines in a form that's the same for every program. The "writer" is the server that logged a
 * line, and a "peer" is another server that the line names.
 *
 * Repeated facts are merged, and problems such as a slow disk are kept only if they happen near a Raft event. As a
 * result, memory use grows with the number of elections and not with the size of the files.
 */
import type { LogTimestamp } from './timestamps';

export type LogFactKind =
  /** A process started. With term 0, the server had no state. */
  | 'began'
  /** A process printed its startup banner, which may come after its first election. */
  | 'banner'
  | 'stopped'
  | 'crashed'
  /** The writer deleted its copy of a group, with its term and its log. */
  | 'deleted'
  /**
   * The server became a follower or already was one. If the line names a peer, the server learned of a newer term from
   * that peer.
   */
  | 'follows'
  /** The server started a pre-vote. */
  | 'probed'
  | 'timedOut'
  /** The writer granted a peer's pre-vote request. */
  | 'grantedPreVote'
  /** The writer refused or ignored a request for a vote or pre-vote, and stayed in its term. */
  | 'deniedKeepingTerm'
  /** The writer's pre-vote failed to win a majority. The line doesn't say which servers denied it. */
  | 'outnumbered'
  | 'stood'
  /** The writer learned that a peer started an election. */
  | 'sawCandidate'
  | 'voted'
  | 'deniedVote'
  /** The writer asked a peer for a vote or a pre-vote. */
  | 'requestedVote'
  | 'requestedPreVote'
  /** The writer received a peer's response to a vote or pre-vote request. */
  | 'gotVote'
  | 'gotVoteDenial'
  | 'gotPreVote'
  | 'gotPreVoteDenial'
  /** The writer received a peer's response to a request from an earlier election. */
  | 'answeredLate'
  /** The writer's election timed out without a response from a peer. */
  | 'unanswered'
  /** The server says that it was elected. */
  | 'led'
  /** The application says that its server gained or lost leadership. Its Raft library may have logged that already. */
  | 'tookOffice'
  | 'leftOffice'
  /** The writer names the leader of a term. */
  | 'heard'
  /** The writer names a leader that may belong to the previous term. */
  | 'rumoured'
  /** The writer couldn't send its vote request to a peer. */
  | 'unreachable'
  /** The writer, or the server that it names, is the leader. The line doesn't say since when. */
  | 'leads'
  /**
   * The writer lost the named leader (or its own leadership, if no leader is named) in or before the given term. If the
   * line has no term, this happened just before the writer started an election.
   */
  | 'lostLeader'
  /** The writer lost its connection to its leader, and does not name it. */
  | 'leaderDown'
  /** The leader says why it stepped down. */
  | 'lostQuorum'
  | 'resigned'
  /** The leader started transferring leadership to a peer. The transfer may still fail. */
  | 'transferBegan'
  /** The leader asked the writer to take over. */
  | 'toldToStand'
  /** The named server (by default, the writer) was removed from the cluster. */
  | 'removed'
  /** The named server is a member of the cluster, even if it was removed earlier. */
  | 'added'
  /** The named server (by default, the writer) is a non-voting member. */
  | 'learner'
  /** The writer exited because entries that it had persisted are missing. */
  | 'lostData';

/** Why a vote was denied. With `lease`, the voter has a leader and doesn't even respond. */
export type VoteRefusalReason =
  'lease' | 'hasLeader' | 'logBehind' | 'votedOther' | 'newerTerm' | 'notMember' | 'notVoter' | 'priority';

/** The kinds of trouble, ordered so that causes come before their effects. */
export const TROUBLE_KINDS = ['slowDisk', 'lateHeartbeat', 'slowWork', 'slowApply', 'lostPeer'] as const;
export type TroubleKind = (typeof TROUBLE_KINDS)[number];

/** Messages that describe a server's situation rather than a step in an election. */
export const NOTICE_KINDS = [
  /** A peer has a different cluster ID. */
  'otherCluster',
  'noPeers',
  'noVoters',
  /** The writer isn't a voter, so it doesn't start an election. */
  'cannotStand',
  /** The writer's address isn't in its own configuration. */
  'unlisted',
  /** A leader was announced under a name that Raft doesn't use. */
  'announced',
  'cannotReach',
  /** A request failed because there was no leader to handle it. */
  'noLeader',
] as const;
export type NoticeKind = (typeof NOTICE_KINDS)[number];

/** All occurrences of the same notice in one section of a log. */
export interface LogNotice {
  readonly kind: NoticeKind;
  readonly program: LoggingProgram;
  readonly section: LogFileSection;
  readonly group: string | null;
  readonly server: string | null;
  readonly other: string | null;
  readonly term: number | null;
  /** The first network error that the lines state. */
  error: string | null;
  /** The periods in which the notice kept repeating, each with one of its lines. */
  readonly bursts: { from: number; to: number; readonly line: number }[];
  readonly at: number | null;
  /** The line numbers of the first occurrences, up to `MAX_COUNTED_LINES`. */
  readonly lines: number[];
  lastLine: number;
  times: number;
}

export interface LoggedLastEntry {
  readonly index: number;
  readonly term: number;
  /** The commit index, or 0 if the line doesn't include it. */
  readonly commit?: number;
}

export interface ParsedLogFact {
  readonly kind: LogFactKind;
  readonly program: LoggingProgram;
  readonly section: LogFileSection;
  readonly line: number;
  /** The log record's sequence number. A line may hold several records, and a record may state several facts. */
  readonly record: number;
  readonly at: number | null;
  readonly group: string | null;
  /** The server that logged the line, or null if the line doesn't say. */
  readonly server: string | null;
  readonly other: string | null;
  readonly term: number | null;
  /** The last entry in the writer's Raft log, or null if the line doesn't state it. */
  readonly last: LoggedLastEntry | null;
  /** The writer's term before this line. */
  readonly formerTerm: number | null;
  readonly reason: VoteRefusalReason | null;
  /** Whether the timestamp only has whole seconds. */
  readonly isCoarse: boolean;
  /** The time of the fact's last occurrence, which is on `lastLine`. Repetitions count as one fact. */
  until: number | null;
  lastLine: number;
  times: number;
}

/** A problem such as a slow disk. Occurrences within a few seconds of each other are merged. */
interface Trouble {
  readonly kind: TroubleKind;
  readonly program: LoggingProgram;
  readonly section: LogFileSection;
  readonly server: string | null;
  readonly other: string | null;
  readonly from: number;
  to: number;
  times: number;
  /** The longest duration in milliseconds, or 0 if the lines include none. */
  worst: number;
  line: number;
}

export type LoggingProgram =
  'trace' | 'etcd' | 'cockroach' | 'tikv' | 'fabric' | 'hashicorp' | 'kafka' | 'rabbitmq' | 'keeper';

export interface LogLineRange {
  readonly line: number;
  readonly lastLine: number;
}

/** A stretch of one log file whose lines come from the same source and are all oldest first or all newest first. */
export interface LogFileSection {
  readonly index: number;
  readonly file: number;
  readonly from: string | null;
  /** The order of the lines, which is 1 for oldest first, -1 for newest first, and 0 if it's unknown. */
  direction: 1 | -1 | 0;
  /** How many more times the timestamp goes up than down from one line to the next, not counting large jumps back. */
  trend: number;
  /** Has 1 if the timestamps ever go up and -1 if they ever go down, ignoring small jitter between threads. */
  readonly steps: Set<number>;
  lacks: LogTimestamp['lacks'];
  readonly zone: number;
  first: number | null;
  last: number | null;
  /** The line with the section's latest timestamp. */
  latest: { readonly line: number; readonly at: number } | null;
  /**
   * The last whole-second (`coarse`) and sub-second (`precise`) timestamps seen. They're tracked separately, because
   * comparing a rounded-down timestamp with a precise one could make time appear to go backward.
   */
  readonly lastByPrecision: { coarse?: number; precise?: number };
  /** The servers that wrote this section, keyed by program and Raft group. */
  readonly writers: Map<string, Set<string>>;
  /** The range from the first to the last line that says which server logged it. */
  namedRange: LogLineRange | null;
  /** Maps each name that the logging server uses for itself to the last line with that name. */
  readonly names: Map<string, number>;
  /** `others` has the servers known not to have written this section. `mentioned` has every member named in it. */
  readonly others: Set<string>;
  readonly mentioned: Set<string>;
  /** The servers that appear in this section's cluster membership lists. */
  readonly listed: Set<string>;
  readonly totals: Map<TroubleKind, Total>;
  /** Recent facts that servers tend to log repeatedly, such as pre-votes, kept so that repeats can be merged. */
  readonly repeated: Map<string, ParsedLogFact>;
  /** State that a format's parser keeps between lines, for facts that span two lines. */
  readonly notes: Map<string, string>;
}

/** How many times a problem occurred, and its worst occurrence. */
interface Total {
  readonly program: LoggingProgram;
  times: number;
  worst: number;
  at: number;
  line: number;
  /** The line numbers of the first occurrences, up to `MAX_COUNTED_LINES`. */
  readonly lines: number[];
  lastLine: number;
}

/** The clock difference that a server measured between itself and a peer. */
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

/** Facts that a server logs over and over while nothing changes. */
const REPEATING_FACTS: ReadonlySet<LogFactKind> = new Set([
  'probed',
  'timedOut',
  'grantedPreVote',
  'requestedPreVote',
  'gotPreVote',
  'gotPreVoteDenial',
  'answeredLate',
  'unanswered',
  'learner',
  'deniedKeepingTerm',
  'outnumbered',
  'unreachable',
  'leads',
]);

/** Facts whose `other` server may be the logging server itself, as when a candidate logs its own vote. */
const MAY_NAME_WRITER: ReadonlySet<LogFactKind> = new Set(['leads', 'removed', 'learner', 'gotVote', 'gotPreVote']);

/**
 * This is just over the longest election timeout in common use. After a longer pause, assume that the server stopped
 * requesting votes.
 */
export const REQUEST_RETRY_WINDOW_MS = 21_000;
const MAX_REPEATED_FACTS = 500;
const MAX_COUNTED_LINES = 20;

/** Assume that the clocks of threads or log collectors differ by at most this much. */
const CLOCK_JITTER_MS = 5000;
/** Threads in one process rarely log lines out of order by more than this. */
const THREAD_JITTER_MS = 50;
/**
 * An occurrence of a problem such as a slow disk is kept only if it's this close to a Raft event. Section totals still
 * count all of them.
 */
const TROUBLE_WINDOW_MS = 60_000;
const TROUBLE_MERGE_MS = 5000;
/** A notice that repeats within this time continues the same burst. */
const NOTICE_BURST_MS = 60_000;

export class LogFactCollector {
  readonly facts: ParsedLogFact[] = [];
  readonly troubles: Trouble[] = [];
  readonly sections: LogFileSection[] = [];
  /** Keyed by section index and peer. */
  readonly drifts = new Map<string, Drift>();
  readonly notices = new Map<string, LogNotice>();
  /** The members of each Raft group, keyed by program and group. */
  readonly members = new Map<string, Set<string>>();
  /** A union-find structure that groups servers named in the same line. It maps each server to its parent. */
  readonly together = new Map<string, string>();
  /** Pairs of IDs of the same server. */
  readonly same: (readonly [string, string])[] = [];
  /** The human-readable names of each server ID or address. */
  readonly names = new Map<string, Set<string>>();
  readonly addresses = new Map<string, Set<string>>();
  /** Whether the lines so far are in chronological order, allowing for clock jitter. */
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
  /** Recent problems, which move to `troubles` if a Raft event follows within a minute. */
  private recent: Trouble[] = [];
  private readonly anchors = new Map<LogFileSection, number>();

  /** Starts a new log line. Facts recorded after this call are attributed to that line. */
  begin(file: number, from: string | null, line: number, at: number | null, stamp: LogTimestamp | null): void {
    const key = `${file} ${from ?? ''}`;
    let section = this.open.get(key);
    // A file that starts mid-line may be missing part of its first date, so start a new section at the first full date.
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

  /** State that the parser saved from earlier lines in the current section. */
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

  notice(kind: NoticeKind, fields: FactFields, error: string | null = null): void {
    const { section, at, line, program } = this;
    if (section === null) return;
    const { group = null, server = null, other = null, term = null } = fields;
    const key = `${section.index} ${kind} ${group} ${server} ${other} ${term}`;
    const notice: LogNotice = this.notices.get(key) ?? {
      kind,
      program,
      section,
      group,
      server,
      other,
      term,
      error,
      at,
      bursts: [],
      lines: [],
      lastLine: line,
      times: 0,
    };
    this.notices.set(key, notice);
    notice.times++;
    notice.lastLine = line;
    if (notice.lines.length < MAX_COUNTED_LINES) notice.lines.push(line);
    notice.error ??= error;
    if (at === null) return;
    const burst = notice.bursts.at(-1);
    if (burst === undefined || at < burst.from - NOTICE_BURST_MS || at > burst.to + NOTICE_BURST_MS)
      notice.bursts.push({ from: at, to: at, line });
    else Object.assign(burst, { from: Math.min(burst.from, at), to: Math.max(burst.to, at) });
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

  /** Records the ID of the server that logged this line, for one Raft group or for the whole program. */
  isMe(id: string, group: string | null = null): void {
    if (this.section === null) return;
    this.section.namedRange = { line: this.section.namedRange?.line ?? this.line, lastLine: this.line };
    addToSetMap(this.section.writers, `${this.program} ${group ?? ''}`, id);
    this.join(id);
  }

  /** Records a name that the logging server uses for itself. */
  isCalled(name: string): void {
    this.section?.names.set(name, this.line);
  }

  /** Records that `id` isn't the server that wrote the current section. */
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

/** Updates a section with the timestamp of its next line. */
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

/** Whether a timestamp fits the section's order (oldest first or newest first), allowing for clock jitter. */
function fits({ direction, trend, last }: LogFileSection, at: number | null): boolean {
  if (at === null || last === null) return true;
  return (at - last) * (direction || Math.sign(trend)) > -CLOCK_JITTER_MS;
}
