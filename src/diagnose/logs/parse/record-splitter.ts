/**
 * Puts every log record on its own line. JSON can span several lines or have many objects on one, and table cells can
 * contain line breaks. A record that spanned several lines is followed by empty lines, so that later line numbers stay
 * correct.
 */
import { stripCodeFences } from '../../recordings/detect-file-type';
import { parseLogTableHeader } from './unwrap-log-lines';

/** Matches the start of a JSON array of objects, or of an object that continues on the next line. */
const DOCUMENT = /^\s*(?:\[\s*\{\s*"|\[\s*\n\s*\{|\{\s*\n)/;
const DETECTION_CHARS = 1000;
/** A quoted cell with more line breaks than this is assumed to be missing its closing quote. */
const MAX_BREAKS_IN_CELL = 1000;

const SPECIAL = { document: /["\\{}\n]/g, table: /["\n]/g } as const;

export class LogRecordSplitter {
  private kind: keyof typeof SPECIAL | 'lines' | null = null;
  private rest = '';
  private depth = 0;
  private isQuoted = false;
  /** Line breaks within the current record. */
  private breaks = 0;
  /** Whether an object has already ended on the current line. */
  private isAfter = false;

  next(piece: string, isLast: boolean): string {
    let text = this.rest + piece;
    // Hold back a trailing CR or backslash, because the rest of the line ending or escape may be in the next chunk.
    const end = !isLast && /[\r\\]$/.test(text) ? text.length - 1 : text.length;
    this.rest = text.slice(end);
    text = text.slice(0, end);
    if (text.includes('\r')) text = text.replace(/\r\n?/g, '\n');
    text = stripCodeFences(text);
    if (this.kind === null) {
      if (text.length < DETECTION_CHARS && !isLast) {
        this.rest = text + this.rest;
        return '';
      }
      const isTable = text
        .slice(0, DETECTION_CHARS)
        .split('\n')
        .some((line) => parseLogTableHeader(line) !== null);
      this.kind = DOCUMENT.test(text) ? 'document' : isTable ? 'table' : 'lines';
    }
    return this.kind === 'lines' ? text : this.split(text, SPECIAL[this.kind]) + (isLast ? this.missing() : '');
  }

  private split(text: string, special: RegExp): string {
    let out = '';
    let from = 0;
    special.lastIndex = 0;
    for (let found = special.exec(text); found !== null; found = special.exec(text)) {
      const [sign] = found;
      const at = found.index;
      if (sign === '\\') special.lastIndex = at + 2;
      else if (sign === '"') this.isQuoted = !this.isQuoted;
      else if (sign === '\n') {
        const isWithin = this.depth > 0 || (this.isQuoted && this.breaks < MAX_BREAKS_IN_CELL);
        out += text.slice(from, at) + (isWithin ? ' ' : `\n${this.missing()}`);
        if (isWithin) this.breaks++;
        else this.isQuoted = false;
        from = at + 1;
      } else if (!this.isQuoted && sign === '}') {
        this.depth = Math.max(0, this.depth - 1);
        this.isAfter = this.depth === 0;
      } else if (!this.isQuoted && this.depth++ === 0 && this.isAfter) {
        out += `${text.slice(from, at)}\n${this.missing()}`;
        from = at;
      }
    }
    return out + text.slice(from);
  }

  /** The line breaks removed from the record, to append so that later line numbers stay right. */
  private missing(): string {
    const breaks = '\n'.repeat(this.breaks);
    this.breaks = 0;
    this.isAfter = false;
    return breaks;
  }
}
