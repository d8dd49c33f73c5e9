/**
 * Decodes raft-trace/1 in chunks. Instead of throwing, it returns either a recording or the first error and its
 * position.
 */

import { SAFETY_PROPERTY_IDS } from '../../engine/invariants/property-ids';
import type { RecordingCaveat } from '../../engine/trace/trace-types';
import { isJsonTooDeep, isRecord, parseJson } from '../../engine/utils';
import { parseRecordingHeader, type RecordingHeader } from './header-parser';
import type { JsonObject } from './json-field-reader';
import { RecordingLineParser } from './line-parser';
import type { RecordingParseError } from './parse-error';
import { RecordingParserContext } from './parser-context';
import type { ServerStatePatch } from './recorded-step';
import type { Recording } from './recording';
import { RecordingCoverage } from './recording-coverage';

export type RecordingDecodeResult =
  { readonly ok: true; readonly recording: Recording } | { readonly ok: false; readonly problem: RecordingParseError };

/** An unfinished line is rejected once it grows longer than this. */
const MAX_LINE_CHARS = 16_000_000;

export function decodeRecording(text: string): RecordingDecodeResult {
  const decoder = new RecordingDecoder();
  decoder.feed(text);
  return decoder.end();
}

export class RecordingDecoder extends RecordingParserContext {
  private readonly lines = new RecordingLineParser(this);
  private header: RecordingHeader | null = null;
  private initial: (ServerStatePatch | null)[] = [];
  private atFirst = 0;
  /** The start of an incomplete line. */
  private rest = '';
  private readonly more: readonly RecordingCaveat[];

  /**
   * @param more caveats from the converter that produced the text
   * @param before how many lines of the file precede the header
   */
  constructor(more: readonly RecordingCaveat[] = [], before = 0) {
    super();
    this.more = more;
    this.reader.line = before;
  }

  /** Reads the next chunk, and returns the first error or null. After an error, the rest of the input is ignored. */
  feed(text: string): RecordingParseError | null {
    const { reader } = this;
    let from = 0;
    while (reader.problem === null) {
      const end = text.indexOf('\n', from);
      if (end < 0) break;
      this.line(this.rest + text.slice(from, end));
      this.rest = '';
      from = end + 1;
    }
    if (reader.problem !== null) return reader.problem;
    this.rest += text.slice(from);
    if (this.rest.length > MAX_LINE_CHARS) {
      reader.line++;
      reader.refuse(null, { type: 'shorter', most: MAX_LINE_CHARS }, this.rest.slice(0, 100));
    }
    return reader.problem;
  }

  end(): RecordingDecodeResult {
    const { reader } = this;
    if (reader.problem === null && this.rest !== '') this.line(this.rest);
    if (reader.problem === null && this.header === null) {
      reader.line = Math.max(1, reader.line);
      reader.refuse(null, { type: 'header' }, '');
    }
    if (reader.problem === null && this.steps.all.length === 0) {
      reader.refuse(null, { type: 'something' }, '');
    }
    const { header } = this;
    if (reader.problem !== null || header === null) {
      return {
        ok: false,
        problem: reader.problem ?? { line: 0, field: null, expected: { type: 'header' }, found: '' },
      };
    }
    return { ok: true, recording: this.recording(header) };
  }

  private recording({ voters, features, electionTimeout }: RecordingHeader): Recording {
    const { steps, traffic, remarks, logs, lines, reader } = this;
    const { seen } = lines;
    const last = steps.all[steps.all.length - 1].at;
    const isWhole = traffic.isWhole && !lines.startsLate && !remarks.has('actsCrashed');
    const coverage = new RecordingCoverage(steps.all, this.initial, this.commands.all);
    remarks.note('fateUnknown', 0, traffic.settle(steps.all, last));
    remarks.note('noCommands', 0, logs.unnamed);
    if (!seen.disk && !features.autoPersist) remarks.note('noDisk');
    if (traffic.sent === 0) remarks.note('noMessages');
    if (!seen.applied && this.states.hasEntries) remarks.note('noApplied');
    if (!seen.deadline) remarks.note('noTimers');
    return {
      nodes: this.names.nodes,
      atFirst: this.atFirst,
      voters,
      initial: this.initial,
      // If the recording never mentions a disk, treat all state as persisted. Otherwise a crash would seem to erase it.
      features: { ...features, autoPersist: features.autoPersist || !seen.disk },
      electionTimeout,
      zero: lines.zero,
      steps: steps.all,
      lines: reader.line,
      remarks: [...remarks.all(), ...this.more],
      isWhole,
      coverage,
      // If lines are missing, only State Machine Safety can be checked, because it depends only on what was applied.
      unproven: isWhole ? coverage.unproven : SAFETY_PROPERTY_IDS.filter((id) => id !== 'stateMachineSafety'),
    };
  }

  private line(text: string): void {
    const { reader } = this;
    reader.line++;
    // Ignores a byte order mark.
    const line = text.trim();
    if (line === '') return;
    const value = parseJson(line);
    if (value === undefined && isJsonTooDeep(line)) reader.refuse(null, { type: 'shallow' }, line);
    else if (!isRecord(value)) reader.refuse(null, { type: this.header === null ? 'header' : 'json' }, line);
    else if (this.header === null) this.begin(value);
    else {
      this.steps.line = reader.line;
      this.lines.read(value);
    }
  }

  private begin(line: JsonObject): void {
    const { reader, names, states } = this;
    const header = parseRecordingHeader(line, reader, names);
    if (reader.problem !== null) return;
    this.header = header;
    this.atFirst = names.nodes.length;
    this.lines.zero = header.t;
    states.initial = { voters: names.nodes.slice(0, header.voters).map((_, i) => i + 1), next: null };
    for (const [name, state] of Object.entries(header.initial)) {
      const id = names.server(name, `initial.${name}`);
      this.initial[id - 1] = states.patch(id, state, `initial.${name}`, (t) => Math.round((t - header.t) * 1000));
    }
    this.initial = Array.from(names.nodes, (_, i) => this.initial[i] ?? null);
  }
}
