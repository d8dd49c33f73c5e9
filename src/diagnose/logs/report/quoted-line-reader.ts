/** Rereads specific log lines on request, so that the files don't have to stay in memory. */

import type { UnpackedTextSink } from '../parse/unpack-archives';
import type { LogLineReference } from './evidence-lines';

export interface QuotedLogLine extends LogLineReference {
  readonly text: string;
}

/** Longer lines are truncated. */
const MAX_QUOTE_CHARS = 2000;

/** Feed this reader the same files as the `LogFileReader`, in the same order, so that it numbers them the same way. */
export class QuotedLogLineReader implements UnpackedTextSink {
  readonly lines: QuotedLogLine[] = [];
  private readonly wanted: Set<string>;
  private file = -1;
  private name: string | null = null;
  private line = 1;
  private rest = '';

  constructor(wanted: readonly LogLineReference[]) {
    this.wanted = new Set(wanted.map(({ file, line }) => `${file} ${line}`));
  }

  get isDone(): boolean {
    return this.wanted.size === 0;
  }

  open(name: string): void {
    this.file++;
    this.name = name;
    this.line = 1;
    this.rest = '';
  }

  feed(text: string): void {
    if (this.isDone) return;
    const lines = text.split('\n');
    lines[0] = this.rest + lines[0];
    this.rest = (lines.pop() ?? '').slice(0, MAX_QUOTE_CHARS);
    for (const line of lines) this.read(line);
  }

  close(): void {
    this.read(this.rest);
  }

  skip(name: string): void {
    if (name !== this.name) this.open(name);
  }

  private read(text: string): void {
    const { file, line } = this;
    if (this.wanted.delete(`${file} ${line}`))
      this.lines.push({ file, line, text: text.replaceAll('\0', '').slice(0, MAX_QUOTE_CHARS) });
    this.line++;
  }
}
