/**
 * Collects errors, unrecognized warnings, and warnings that are notices (`NOTICE_KINDS`). The report shows the ones
 * that are fatal, near a leader change, or near the end of a log.
 */
import { countLeadingMatches, groupBy } from '../../../engine/utils';
import {
  type EvidenceLines,
  type LogFilePosition,
  limitEvidenceLines,
  toEvidenceLines,
} from '../report/evidence-lines';

export type LogSeverity = 'fatal' | 'error' | 'warning';

/** A burst of lines within a few seconds that differ only in their numbers. */
export interface LoggedWarning {
  readonly severity: LogSeverity;
  /** The first of the lines. */
  readonly text: string;
  /** The readable part of `text`, without its timestamp or JSON fields. */
  readonly message: string;
  /** The container, pod, or host that the line came from, if it says. */
  readonly from: string | null;
  readonly key: string;
  readonly line: number;
  readonly at: number | null;
  lastLine: number;
  times: number;
}

export interface ReportedWarning extends LogFilePosition {
  readonly severity: LogSeverity;
  readonly text: string;
  readonly message: string;
  /** The containers, pods, hosts, or files that a fatal error came from. */
  readonly sources: readonly string[];
  readonly times: number;
  readonly proof: EvidenceLines;
}

export const isFatalError = ({ severity }: Pick<LoggedWarning, 'severity'>): boolean => severity === 'fatal';

/** How Rust, the kernel, and systemd report a process that ran out of memory or was killed. These lines have no level. */
const KILLED =
  /memory allocation of \d+ bytes failed|of memory: Killed process |Main process exited, code=(?:dumped|killed, status=9\b)/;

/** A regular expression that prefilters for lines with a severity of warning or worse. */
export const SEVERITY_PATTERN = String.raw`WARN|ERR|FATAL|PANIC|CRIT|[Ww]arn|[Ee]rr(?:or)? ?[\]>"\\\t]|(?:=|level"?: ?)[Ee]rr|[Ff]atal|[Pp]anic|[Cc]rit|SIG[A-Z]+: | [WEC] \| |[WEF]\d{4}(?:\d\d)? \d\d:|${KILLED.source}`;

const LEVELS = 'trace|debug|info(?:rmation)?|notice|warn(?:ing)?|err(?:or)?|crit(?:ical)?|fatal|d?panic';
/** The first pattern that matches gives the level. */
const LEVEL_PATTERNS: readonly RegExp[] = [
  /^(?:\[?\d[\d/:.,+TZ -]{5,40}\]?\s)?(panic|fatal|SIG(?:SEGV|BUS|ILL|ABRT))(?:(?: runtime)? error)?: /,
  /\bthread '[^']*' (?:\(\d+\) )?(panic)ked at /,
  /\b(Panic) occurred in file /,
  new RegExp(String.raw`\blevel"?[=:] ?"?(${LEVELS})\b`, 'i'),
  /(?:^| )([DINWEC]) \| /,
  /(?:^|\s)([IWEF])\d{4}(?:\d\d)? \d\d:/,
  new RegExp(String.raw`[[<\t](${LEVELS}) ?[\]>\t]`, 'i'),
  /(?:^|\s)(TRACE|DEBUG?|INFO|WARN(?:ING)?|ERROR?|CRIT|FATAL|PANIC?)[\s:]/,
  // A Go panic after a prefix that isn't recognized.
  /\s(panic|fatal(?= error))(?: error)?: /,
];
const SEVERITIES: Readonly<Record<string, LogSeverity>> = {
  w: 'warning',
  e: 'error',
  c: 'fatal',
  f: 'fatal',
  p: 'fatal',
  // A signal, such as SIGBUS.
  s: 'fatal',
};

/** Some loggers have no level above error, so only the message says that an error is fatal. */
const SAYS_FATAL =
  /(?<!non-|non |not a )\bfatal (?:fault|error|exception)|\bpanic(?:(?: has)? occurred|ked at)\b| \+panic: /i;

export function logSeverityOf(text: string): LogSeverity | null {
  for (const pattern of LEVEL_PATTERNS) {
    const level = pattern.exec(text)?.[1].toLowerCase();
    if (level === undefined) continue;
    const severity = SEVERITIES[level.replace('dpanic', 'panic')[0]] ?? null;
    return severity === 'error' && SAYS_FATAL.test(text) ? 'fatal' : severity;
  }
  return KILLED.test(text) ? 'fatal' : null;
}

/** Warnings within this window around a change of leader are shown. */
const WINDOW_BEFORE_MS = 15_000;
const WINDOW_AFTER_MS = 5000;
/** To limit memory use, warnings further than this from every leader change in their file may be dropped. */
const KEEP_WINDOW_MS = 60_000;
const BURST_MS = 2000;
const LAST_LINES = 20;
const MAX_RECENT = 200;
const MAX_KEPT = 20_000;
const MAX_TEXT_CHARS = 600;
const MAX_SHOWN = 100;

/** Collects one file's warnings. Memory use grows with the number of leader changes, not with the file's size. */
export class WarningCollector {
  private readonly kept: LoggedWarning[] = [];
  private recent: LoggedWarning[] = [];
  private readonly bursts = new Map<string, LoggedWarning>();
  private changeAt: number | null = null;

  add(
    severity: LogSeverity,
    whole: string,
    line: number,
    at: number | null,
    message: string,
    from: string | null,
  ): void {
    const text = shortened(whole);
    // The key that merges repeats ignores numbers, except IP addresses, which tell servers apart.
    const key = text
      .replace(/(\d+\.\d+\.\d+\.\d+)|[\d.]+/g, (_, address) => address ?? '#')
      .slice(0, MAX_TEXT_CHARS / 2);
    const burstKey = severity === 'fatal' ? `${from} ${key}` : key;
    const burst = this.bursts.get(burstKey);
    if (burst !== undefined && isWithin(burst.at, at, BURST_MS)) {
      Object.assign(burst, { lastLine: line, times: burst.times + 1 });
      return;
    }
    const warning = {
      severity,
      text: copyOf(text),
      message: copyOf(shortened(message) || text),
      from: from && copyOf(from),
      key,
      line,
      at,
      lastLine: line,
      times: 1,
    };
    if (this.bursts.size > MAX_RECENT) this.bursts.clear();
    this.bursts.set(burstKey, warning);
    // Keep the first lines too, because they're the latest ones if the log is sorted newest first.
    const isKept =
      line <= LAST_LINES || severity === 'fatal' || isWithin(this.changeAt ?? Number.NaN, at, KEEP_WINDOW_MS);
    if (isKept && this.kept.length < MAX_KEPT) this.kept.push(warning);
    else if (this.recent.push(warning) > 2 * MAX_RECENT) this.recent = this.recent.slice(-MAX_RECENT);
  }

  /** Notes that a server started, stopped, or changed its role or its leader. */
  change(at: number | null): void {
    this.changeAt = at;
    if (this.kept.length < MAX_KEPT)
      this.kept.push(...this.recent.filter((one) => isWithin(one.at, at, KEEP_WINDOW_MS)));
    this.recent = [];
  }

  get all(): readonly LoggedWarning[] {
    return [...this.kept, ...this.recent];
  }
}

const shortened = (text: string) =>
  text.length > MAX_TEXT_CHARS ? `${text.slice(0, MAX_TEXT_CHARS).trim()}…` : text.trim();

/** A substring would keep the whole chunk of the file in memory. */
const copyOf = (text: string) => [...text].join('');

const isWithin = (a: number | null, b: number | null, most: number): boolean =>
  a === null || b === null || Math.abs(a - b) <= most;

export interface FileWarnings {
  readonly file: number;
  readonly name: string;
  readonly warnings: readonly LoggedWarning[];
  /** The file's newest line. */
  readonly end: { readonly line: number; readonly at: number } | null;
  /** Corrects a timestamp from this file for clock skew. */
  timeOf(at: number): number;
}

const ORDER: readonly LogSeverity[] = ['fatal', 'error', 'warning'];

/**
 * Selects the warnings to show, sorted by severity and then by how close they are to a leader change.
 *
 * @param changes the times when leaderships ended and when servers began asking for votes
 */
export function warningsNearLeaderChanges(
  files: readonly FileWarnings[],
  changes: readonly number[],
): ReportedWarning[] {
  const times = changes.toSorted((a, b) => a - b);
  const distance = (at: number | null): number => {
    const next =
      at === null ? Number.NaN : times[countLeadingMatches(times, (time) => time < at - WINDOW_AFTER_MS)] - at;
    return next <= WINDOW_BEFORE_MS ? Math.abs(next) : Number.POSITIVE_INFINITY;
  };
  const near = files.flatMap(({ file, name, warnings, end, timeOf }) =>
    warnings.flatMap((one) => {
      const at = one.at === null ? null : timeOf(one.at);
      const from = one.from ?? (files.length > 1 ? name : null);
      const isLast =
        end === null ||
        (one.at !== null && Math.abs(end.line - one.lastLine) < LAST_LINES) ||
        (one.at !== null && one.severity === 'error' && end.at - one.at <= WINDOW_BEFORE_MS);
      return one.severity === 'fatal' || isLast || distance(at) <= WINDOW_BEFORE_MS ? [{ ...one, file, from, at }] : [];
    }),
  );
  const rank = ({ severity, at }: Pick<ReportedWarning, 'severity' | 'at'>) =>
    ORDER.indexOf(severity) * (WINDOW_BEFORE_MS + 2) + Math.min(distance(at), WINDOW_BEFORE_MS + 1);
  return [...groupBy(near, ({ key }) => key).values()]
    .map((all): ReportedWarning => {
      const [first] = all.sort((a, b) => rank(a) - rank(b) || a.file - b.file || a.line - b.line);
      const { severity, text, message, file, line, at } = first;
      const lines = limitEvidenceLines(all).flatMap((one) => [one, { file: one.file, line: one.lastLine }]);
      const count = all.reduce((sum, one) => sum + one.times, 0);
      const sources = [...new Set(all.filter(isFatalError).flatMap(({ from }) => from ?? []))];
      return {
        severity,
        text,
        message,
        sources,
        times: count,
        file,
        line,
        at,
        proof: toEvidenceLines(first, ...lines),
      };
    })
    .sort((a, b) => rank(a) - rank(b))
    .slice(0, MAX_SHOWN);
}
