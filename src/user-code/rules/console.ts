/** Provides the `console` for a reader's function, and formats values as text. */

const MAX_LINE_CHARS = 300;
const MAX_DEPTH = 4;

/** Formats a value like a JavaScript literal, shortening it if it's long or deeply nested. */
export function formatConsoleValue(value: unknown): string {
  const text = literal(value, 0);
  return text.length > MAX_LINE_CHARS ? `${text.slice(0, MAX_LINE_CHARS)}…` : text;
}

function literal(value: unknown, depth: number): string {
  if (typeof value === 'string') return JSON.stringify(value);
  if (typeof value === 'function') return 'function';
  if (typeof value !== 'object' || value === null) return String(value);
  if (depth === MAX_DEPTH) return '…';
  const inner = (part: unknown) => literal(part, depth + 1);
  // Limit the number of elements, because more wouldn't fit on the line.
  const room = MAX_LINE_CHARS >> (2 * depth);
  const listed = <T>(parts: readonly T[], format: (part: T) => string) =>
    [...parts.slice(0, room).map(format), ...(parts.length > room ? ['…'] : [])].join(', ');
  if (Symbol.iterator in value) return `[${listed([...(value as Iterable<unknown>)], inner)}]`;
  const fields = listed(Object.entries(value), ([name, part]) => `${name}: ${inner(part)}`);
  return fields === '' ? '{}' : `{ ${fields} }`;
}

/** @param print receives each line. Without it, nothing is formatted. */
export function createUserConsole(print?: (line: string) => void) {
  const log = (...values: unknown[]) =>
    print?.(
      values
        .map((value) => (typeof value === 'string' ? value.slice(0, MAX_LINE_CHARS) : formatConsoleValue(value)))
        .join(' '),
    );
  return { log, info: log, warn: log, error: log, debug: log, table: log, dir: log };
}

/** A line that a server has printed. */
export interface ConsoleLine {
  /** When the line was printed, in virtual microseconds. */
  readonly at: number;
  /** The server that printed the line, or 0 if the code printed it while loading. */
  readonly server: number;
  readonly text: string;
}
