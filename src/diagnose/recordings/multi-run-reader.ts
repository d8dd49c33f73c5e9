/**
 * Finds the recorded runs in a file. A restarted program appends a run with its own header, and tests print other lines
 * in between.
 */
import { COLOR_CODES } from '../../engine/share/text-damage';
import { isRecord, parseJson } from '../../engine/utils';
import { type RecordingDecodeResult, RecordingDecoder } from './decoder';
import { MAX_RECORDING_BYTES, MAX_RECORDING_MEGABYTES } from './recording';

export interface RecordedRuns {
  /** The runs in file order. An error in one doesn't affect the others. */
  readonly runs: readonly RecordingDecodeResult[];
  /** The number of nonblank lines that were skipped because they aren't part of a trace. */
  readonly skipped: number;
}

const HEADER = /"v"\s*:\s*"raft-trace\//;

const TOO_LARGE: RecordingDecodeResult = {
  ok: false,
  problem: { line: 0, field: null, expected: { type: 'smaller', megabytes: MAX_RECORDING_MEGABYTES }, found: '' },
};

export class MultiRunRecordingReader {
  private readonly runs: RecordingDecodeResult[] = [];
  private decoder: RecordingDecoder | null = null;
  private skipped = 0;
  private rest = '';
  private line: number;
  /** Characters in the lines of all runs. Other output does not count. */
  private size = 0;

  /** @param before how many lines of the file precede the text */
  constructor(before = 0) {
    this.line = before;
  }

  feed(text: string): void {
    if (this.isTooLarge) return;
    const lines = text.split('\n');
    lines[0] = this.rest + lines[0];
    this.rest = lines.pop() ?? '';
    for (const line of lines) this.read(line);
  }

  private get isTooLarge(): boolean {
    return this.size + this.rest.length > MAX_RECORDING_BYTES;
  }

  end(): RecordedRuns {
    if (this.isTooLarge) return { runs: [TOO_LARGE], skipped: this.skipped };
    if (this.rest !== '') this.read(this.rest);
    this.rest = '';
    if (this.decoder !== null) this.runs.push(this.decoder.end());
    this.decoder = null;
    return { runs: this.runs, skipped: this.skipped };
  }

  private read(raw: string): void {
    this.line++;
    const line = traceLine(raw);
    if (line !== null) this.size += line.length + 1;
    if (line === null && raw.trim() !== '') this.skipped++;
    if (line !== null && HEADER.test(line)) {
      if (this.decoder !== null) this.runs.push(this.decoder.end());
      this.decoder = new RecordingDecoder([], this.line - 1);
    }
    this.decoder?.feed(`${line ?? ''}\n`);
  }
}

/** The part of a line that may belong to a trace, without any prefix from a log collector. Null if there's none. */
function traceLine(raw: string): string | null {
  const text = raw.replace(COLOR_CODES, '').trim();
  const begin = text.startsWith('{') ? 0 : text.indexOf('{"');
  if (begin < 0 || !text.endsWith('}')) return begin === 0 ? text : null;
  if (begin === 0 && text.includes('"kind"')) return text;
  const value = parseJson(text.slice(begin));
  if (value === undefined) return begin === 0 ? text : null;
  return isRecord(value) && 'kind' in value ? text.slice(begin) : null;
}
