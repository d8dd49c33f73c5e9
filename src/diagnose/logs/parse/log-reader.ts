/** Reads logs in chunks and keeps only the facts about Raft, so files can be larger than the available memory. */

import { isJsonTooDeep } from '../../../engine/utils';
import { MultiRunRecordingReader, type RecordedRuns } from '../../recordings';
import { SERVER_LOG_FORMATS } from '../formats';
import { isNotice, type LinePatternMeaning, parseLogLine } from '../formats/log-format';
import { LogFactCollector, type LogFactKind } from './log-facts';
import { splitJoinedRecords } from './split-joined-records';
import { type LogTimestamp, TimestampCompleter, withoutLeadingTimestamps } from './timestamps';
import type { UnpackedTextSink, UnreadableFileReason } from './unpack-archives';
import { LogLineUnwrapper, type UnwrappedLogLine } from './unwrap-log-lines';
import { logSeverityOf, SEVERITY_PATTERN, WarningCollector } from './warning-collector';

/** Longer lines are truncated. Only exports with many records on one line come close. */
const MAX_LINE_CHARS = 1 << 26;
/** How much of a file is kept, to work out what it is if its format isn't recognized. */
const SAMPLE_CHARS = 100_000;

/** How many lines at the start of a file are searched for a table's header row. */
const HEADER_SEARCH_LINES = 5;
/** Longer lines are not parsed a second time just for their timestamp. */
const MAX_REPARSED_LINE_CHARS = 100_000;

const quoted = (text: string): string => text.replace(/[.*+?^${}()|[\]\\]/g, String.raw`\$&`);
const RECORDING = '"raft-trace/';
/**
 * A prefilter, so that only lines that match it are searched for facts. journald's byte arrays could hold anything, so
 * they always match.
 */
const SIGNS = [
  ...new Set([
    ...SERVER_LOG_FORMATS.flatMap(({ sentences, signs = [] }) => [...signs, ...sentences.map(({ sign }) => sign)]),
    '"MESSAGE":[',
    '"MESSAGE" : [',
    RECORDING,
  ]),
]
  .map(quoted)
  .join('|');
/** Since Rust 1.73, a panic's first line ends after its location. */
const RUST_PANIC_HEADING = /\bpanicked at .{1,500}:\d+:\s*$/;
/** Kafka logs the exception behind a fatal error on the next line. */
const JAVA_FAULT_HEADING = /\bERROR .*\bfatal (?:fault|exception).*\([\w.$]+\)\s*$/;
const JAVA_EXCEPTION = /^[\w.$]+(?:Exception|Error)\b/;
const MAY_BE_PANIC = /panic|fatal|memory allocation|SIG[A-Z]+: /;
const HAS_SIGN = new RegExp(SIGNS);

/** Warnings logged near these facts are kept. */
const LEADER_CHANGE_FACTS: ReadonlySet<LogFactKind> = new Set([
  'led',
  'heard',
  'follows',
  'stood',
  'probed',
  'lostLeader',
  'began',
  'stopped',
  'leftOffice',
  'leaderDown',
]);

export interface ParsedLogFile {
  readonly name: string;
  lines: number;
  /** How many lines yielded a new fact or a notice. Repeated facts, trouble, and recordings don't count. */
  raftLines: number;
  /** The newest line that was read, which may have nothing to do with Raft. */
  latest: { readonly line: number; readonly at: number; readonly stamp: LogTimestamp } | null;
  readonly warnings: WarningCollector;
  sample: string;
  /** Why all or part of the file couldn't be read, or null if it could. */
  unread: UnreadableFileReason | null;
  /** The runs in raft-trace/1 that the file holds. */
  recorded: RecordedRuns | null;
}

export class LogFileReader implements UnpackedTextSink {
  readonly evidence = new LogFactCollector();
  readonly files: ParsedLogFile[] = [];
  private readonly signs = new RegExp(`${SIGNS}|${SEVERITY_PATTERN}`, 'g');
  private readonly calendar = new TimestampCompleter();
  private containers = new LogLineUnwrapper();
  private rest = '';
  /** The first and the last line of the file. One of them is usually the newest. */
  private edges: readonly { readonly raw: string; readonly line: number }[] = [];
  /** The time of the last line that had a timestamp. It's used for panics, which don't have one. */
  private lastAt: number | null = null;
  /** For each source, the first line of a Rust panic or a Java fault, until its next line supplies its message. */
  private readonly panics = new Map<
    string | null,
    { heading: string; isJava: boolean; line: number; at: number | null }
  >();
  /** Reads the rest of the file once a recording begins. */
  private runs: MultiRunRecordingReader | null = null;

  open(name: string): void {
    this.close();
    this.files.push(newFile(name, null));
    this.containers = new LogLineUnwrapper();
    this.edges = [];
    this.lastAt = null;
  }

  feed(piece: string): void {
    const file = this.files.at(-1);
    if (file === undefined) return;
    // Restore spaces that a web page or word processor made non-breaking, or that the wrong encoding garbled.
    const text = /[\u00a0\ufffd]/.test(piece) ? piece.replace(/[\u00a0\ufffd]/g, ' ') : piece;
    if (file.sample.length < SAMPLE_CHARS) file.sample += text.slice(0, SAMPLE_CHARS - file.sample.length);
    if (this.runs !== null) {
      this.runs.feed(text);
      return;
    }
    const end = text.lastIndexOf('\n') + 1;
    if (end === 0) {
      if (this.rest.length < MAX_LINE_CHARS) this.rest += text;
      return;
    }
    const whole = this.rest + text.slice(0, end);
    this.rest = text.slice(end);
    this.read(whole, file);
  }

  close(): void {
    const file = this.files.at(-1);
    const { rest } = this;
    this.rest = '';
    if (file !== undefined && rest !== '') this.read(`${rest}\n`, file);
    if (file !== undefined) for (const from of this.panics.keys()) this.finishPanic(file, from);
    if (file !== undefined && this.runs !== null) file.recorded = this.runs.end();
    this.runs = null;
    if (file !== undefined) for (const { raw, line } of this.edges) this.date(raw, file, line);
    this.edges = [];
  }

  skip(name: string, why: UnreadableFileReason): void {
    const file = this.files.at(-1);
    if (file?.name === name) file.unread = why;
    else this.files.push(newFile(name, why));
  }

  /** @param text complete lines */
  private read(text: string, file: ParsedLogFile): void {
    const { signs } = this;
    let line = 0;
    const before = file.lines;
    if (file.lines < HEADER_SEARCH_LINES)
      for (const one of text.split('\n', HEADER_SEARCH_LINES)) this.containers.head(one);
    signs.lastIndex = 0;
    const find = () =>
      this.panics.size > 0 && signs.lastIndex < text.length ? signs.lastIndex : signs.exec(text)?.index;
    for (let found = find(); found !== undefined; found = find()) {
      const begin = found === 0 ? 0 : text.lastIndexOf('\n', found - 1) + 1;
      for (let next = text.indexOf('\n', line); next >= 0 && next < begin; next = text.indexOf('\n', line)) {
        line = next + 1;
        file.lines++;
      }
      const end = text.indexOf('\n', found);
      const raw = text.slice(begin, end);
      if (raw.includes(RECORDING)) {
        this.runs = new MultiRunRecordingReader(file.lines);
        this.runs.feed(text.slice(begin) + this.rest);
        this.rest = '';
        return;
      }
      // A panic takes its time from the line before it, which the prefilter may have skipped.
      if (MAY_BE_PANIC.test(raw))
        this.date(lastLineOf(text.slice(0, begin).trimEnd()) || (this.edges[1]?.raw ?? ''), file, file.lines);
      this.line(raw, file, file.lines + 1);
      signs.lastIndex = end + 1;
    }
    for (let next = text.indexOf('\n', line); next >= 0; next = text.indexOf('\n', next + 1)) file.lines++;
    const whole = text.trim();
    if (whole === '') return;
    const breaksIn = (blank: string) => blank.split('\n').length - 1;
    const first = { raw: whole.split('\n', 1)[0], line: before + 1 + breaksIn(text.slice(0, text.search(/\S/))) };
    const last = {
      raw: lastLineOf(whole),
      line: file.lines + 1 - breaksIn(text.slice(text.trimEnd().length)),
    };
    this.edges = [this.edges[0] ?? first, last];
  }

  /**
   * Updates the file's newest line from this line's timestamp. Timestamps without a date are skipped, because in a long
   * log their day would be a guess.
   */
  private date(raw: string, file: ParsedLogFile, line: number): void {
    if (raw.length > MAX_REPARSED_LINE_CHARS) return;
    for (const { stamp } of splitJoinedRecords(raw).flatMap((record) => this.containers.read(record)))
      if (stamp !== null && stamp.lacks !== 'date') this.noteTime(stamp, file, line);
  }

  private noteTime(stamp: LogTimestamp, file: ParsedLogFile, line: number, hasSign = false): number {
    const at = this.calendar.timeOf(stamp);
    this.lastAt = at;
    if ((hasSign || stamp.lacks !== 'date') && at >= (file.latest?.at ?? at)) file.latest = { line, at, stamp };
    return at;
  }

  private line(raw: string, file: ParsedLogFile, number: number): void {
    for (const record of splitJoinedRecords(raw)) {
      if (SERVER_LOG_FORMATS.some((format) => format.ignores?.(record))) continue;
      if (isJsonTooDeep(record)) {
        file.unread = 'tooDeep';
        continue;
      }
      const hasSign = HAS_SIGN.test(record);
      for (const one of this.containers.read(record)) {
        const message = one.message ?? withoutLeadingTimestamps(one.text);
        const isRust = RUST_PANIC_HEADING.test(message);
        if (message !== '') this.finishPanic(file, one.from, isRust ? '' : message);
        const at = one.stamp === null ? null : this.noteTime(one.stamp, file, number, hasSign);
        const says = hasSign ? this.sentence(one, at, file, number) : null;
        const severity = logSeverityOf(one.text);
        const isJava = severity === 'fatal' && JAVA_FAULT_HEADING.test(message);
        if (isJava || isRust) {
          this.panics.set(one.from, { heading: message.trim(), line: number, at: this.lastAt, isJava });
          continue;
        }
        // Keep errors even if they were recognized, because their details may name the cause and their writer may never
        // be identified.
        if (severity !== null && (says === null || isNotice(says) || severity !== 'warning'))
          file.warnings.add(
            severity,
            one.json || one.text,
            number,
            severity === 'fatal' ? this.lastAt : at,
            message,
            one.from,
          );
      }
    }
  }

  private finishPanic({ warnings }: ParsedLogFile, from: string | null, reason = ''): void {
    const panic = this.panics.get(from);
    if (panic === undefined) return;
    const { heading, isJava, line, at } = panic;
    const text = isJava && !JAVA_EXCEPTION.test(reason) ? heading : `${heading} ${reason}`;
    warnings.add('fatal', text, line, at, text, from);
    this.panics.delete(from);
  }

  /** Collects the facts in a line. Returns the meaning of the pattern that matched, or null if none did. */
  private sentence(
    { text, stamp, from }: UnwrappedLogLine,
    at: number | null,
    file: ParsedLogFile,
    number: number,
  ): LinePatternMeaning | null {
    const { evidence } = this;
    evidence.begin(this.files.length - 1, from, number, at, stamp);
    const before = evidence.facts.length;
    let says: LinePatternMeaning | null = null;
    for (const format of SERVER_LOG_FORMATS) says ??= parseLogLine(format, text, evidence);
    const facts = evidence.facts.slice(before);
    if (facts.length > 0 || isNotice(says)) file.raftLines++;
    if (facts.some(({ kind }) => LEADER_CHANGE_FACTS.has(kind))) file.warnings.change(at);
    return says;
  }
}

const lastLineOf = (text: string): string => text.slice(text.lastIndexOf('\n') + 1);

function newFile(name: string, unread: UnreadableFileReason | null): ParsedLogFile {
  const warnings = new WarningCollector();
  return { name, lines: 0, raftLines: 0, latest: null, warnings, sample: '', unread, recorded: null };
}
