/** Strips the formatting of slides, spreadsheets, and Markdown from a table's lines. */
import { atLine, excerpt, refuse } from '../scenario-errors';
import type { ReadingNote } from '../scenario-types';
import { mapOutsideQuotes, splitOutsideQuotes } from '../syntax/words';

/** A normalized line and its number. */
export interface SourceLine {
  readonly line: number;
  readonly text: string;
}

export const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
export const countsUp = (numbers: readonly number[]) => numbers.every((number, i) => number === numbers[0] + i);

/**
 * Normalizes a CSV line to commas without quotes, or to an empty string if its cells are all empty. Other lines are
 * unchanged.
 */
export function withoutCsvMarks(text: string): string {
  const bare = /^"[^"]*"(?:[,;\t](?:"[^"]*")?)+$/.test(text) ? text.replaceAll('"', '') : text;
  if (/^[,;\s]*$/.test(bare)) return '';
  return /^(?:[^\d:;][^:;]*)?(?:; ?\d*)+$/.test(bare)
    ? bare.replaceAll(';', ',').replace(/^,/, '')
    : bare.replace(/^,(?= ?\d)/, '');
}

/** A semicolon usually separates servers on one line. If the header has semicolons, they separate cells instead. */
export function withSemicolonsAsCommas(lines: readonly SourceLine[]): readonly SourceLine[] {
  const heads = lines[0]?.text.split(';') ?? [];
  if (lines.length < 2 || heads.length < 2 || !heads.every(columnOf) || heads.every((head) => /\d/.test(head)))
    return lines;
  return lines.map((one) => ({ ...one, text: mapOutsideQuotes(one.text, (part) => part.replaceAll(';', ',')) }));
}

/**
 * Whether a line is only a separator, such as `|---|:-:|`. A single dash doesn't count, because it means an empty log.
 */
export const isRule = (text: string): boolean =>
  /^[-|:+=\s\u2500-\u257f]+$/.test(text) && /--|==|[\u2500-\u257f]|\|[\s:]{0,3}-|-[\s:]{0,3}\|/.test(text);

/** Turns Markdown's column bars into tabs and removes emphasis. A log's own bar is written `\|` in Markdown. */
export function withoutMarkdown(typed: string): string {
  const text = mapOutsideQuotes(typed, (part) => part.replace(/\*\*|`/g, '').replace(/[│┃║]/g, '|'));
  const columns = splitOutsideQuotes(text, /(?<!\\)\|/);
  const isMarkdown = text.startsWith('|') || (columns.length > 2 && splitOutsideQuotes(text, /[/;]/).length === 1);
  if (!isMarkdown) return text;
  const cells = columns.map((cell) => cell.trim());
  return cells.join('\t').replaceAll('\\|', '|').trim();
}

/** The headings that identify each kind of column. */
const COLUMNS = {
  name: /^(?:(?:server|node|replica|peer|machine|host)s?(?:id|name)?|names?|id|节点|服务器|机器|名称|名字)?$/,
  entries: /^(?:logs?(?:entries|terms|contents?)?|entry|entries|terms|日志(?:条目)?|条目)$/,
  index: /^(?:(?:log)?index|idx|entry|slot|i|#|索引|条目)?\d+$/,
  role: /^(?:roles?|state|status|角色|状态)$/,
  currentTerm: /^(?:(?:current|cur)?term|(?:当前)?任期)$/,
  votedFor: /^(?:vote|votedfor|投给|投票)$/,
  commitIndex: /^(?:commit(?:index|idx)?|提交索引)$/,
};
type Column = keyof typeof COLUMNS;

const columnOf = (cell: string) =>
  (Object.keys(COLUMNS) as Column[]).find((column) =>
    COLUMNS[column].test(cell.toLowerCase().replace(/[\s_:[\]]/g, '')),
  );

const isBlank = (cell: string) => /^(?:[-–—_∅]*|n\/a)$/i.test(cell);

export interface Layout {
  /**
   * The table's lines after any rewriting, such as replacing a header with a line of indexes, or labeled entries with
   * their terms.
   */
  readonly lines: readonly SourceLine[];
  readonly notes: readonly ReadingNote[];
}

/** Reads the rows by their header, if the first line names columns of several kinds or has a column for each server. */
export function byColumns(lines: readonly SourceLine[]): Layout {
  const [header, ...rows] = lines;
  const separator = header?.text.includes('\t') ? /\t/ : /,/;
  const cellsOf = ({ text }: SourceLine) => splitOutsideQuotes(text, separator).map((cell) => cell.trim());
  const heads = rows.length === 0 ? [] : cellsOf(header);
  while (heads.at(-1) === '') heads.pop();
  if (heads.length < 2) return { lines, notes: [] };
  const servers = heads.slice(/\d/.test(heads[0]) ? 0 : 1);
  const isTransposed =
    servers.length > 2 &&
    servers.every((cell) => /^(?!t\d|term|任期)(?:\p{L}|(?:\p{L}|server |node )\d)$/iu.test(cell) && !columnOf(cell));
  if (isTransposed) return transposed(header, servers, rows, cellsOf);

  const kinds = heads.map(columnOf);
  const isWord = (kind: Column | undefined, i: number) => i > 0 && kind !== 'index' && kind !== 'name' && !!kind;
  const hasWords = kinds.some(isWord) || (kinds[0] === 'name' && heads.some((cell, i) => i > 0 && !/\d/.test(cell)));
  if (!hasWords && !(kinds[0] === 'name' && rows.every((row) => /^\d+$/.test(cellsOf(row)[0]))))
    return { lines, notes: [] };
  // The top left cell may be empty or hold any text.
  const hasCorner = kinds[0] === 'name' || kinds[0] === undefined;
  const columns = ['name', ...kinds.slice(hasCorner ? 1 : 0)] as const;
  const unknown = kinds.findIndex((kind, i) => i > 0 && (kind === undefined || kind === 'name'));
  if (unknown > 0) atLine(header.line, () => refuse({ type: 'unknownColumn', text: excerpt(heads[unknown]) }));
  const indexes = heads.filter((_, i) => kinds[i] === 'index').flatMap(numbersIn);
  const read = rows.map((row) => ({ ...row, text: atLine(row.line, () => rowByColumns(cellsOf(row), columns)) }));
  return { lines: indexes.length > 0 ? [{ ...header, text: `index ${indexes.join(' ')}` }, ...read] : read, notes: [] };
}

function rowByColumns(cells: readonly string[], columns: readonly (Column | undefined)[]): string {
  // If the last column is the log, it may continue in extra cells, one for each entry.
  const rest = columns.at(-1) === 'entries' || columns.at(-1) === 'index' ? 'index' : undefined;
  const log: string[] = [];
  const said: string[] = [];
  cells.slice(1).forEach((cell, i) => {
    const column = columns[i + 1] ?? rest;
    if (column === 'entries' || column === 'index')
      log.push(isBlank(cell) ? '-' : cell.replace(/(?:term|任期) ?(?=\d)/gi, ''));
    else if (isBlank(cell) || /^(?:up|alive|running)$/i.test(cell)) return;
    else if (column === undefined) refuse({ type: 'strayNumber', server: excerpt(cells[0]), text: excerpt(cell) });
    else said.push(column === 'role' ? cell : `${column} ${cell.replace(/^(?:term ?|t)(?=\d)/i, '')}`);
  });
  return [`${cells[0].replace(/:$/, '')}: ${log.join(' ')}`, ...said].join(', ');
}

/** Converts a table that has a column for each server and a line for each index. */
function transposed(
  header: SourceLine,
  servers: readonly string[],
  rows: readonly SourceLine[],
  cellsOf: (line: SourceLine) => string[],
): Layout {
  const cells = rows.map(cellsOf);
  const wrong = cells.findIndex(
    ([index, ...rest], i) => Number(index) !== Number(cells[0][0]) + i || rest.length > servers.length,
  );
  if (wrong >= 0 || !cells.some((row) => row.length > servers.length)) {
    atLine(rows[Math.max(0, wrong)].line, () => refuse({ type: 'badHeader' }));
  }
  const logs = servers.map((name, i) => `${name}: ${cells.map((row) => row[i + 1] || '-').join(' ')}`);
  const texts = [`index ${cells.map(([index]) => index).join(' ')}`, ...logs];
  return {
    lines: texts.map((text) => ({ line: header.line, text })),
    notes: [{ type: 'transposed', line: header.line, text: '' }],
  };
}

const PAIR = /[([<{⟨] ?t?(\d+) ?[, ] ?t?(\d+) ?[)\]>}⟩]/gi;
/** Matches a pair like `3:2`, which could also be an entry from term 3 whose command is 2. */
const COLON_PAIR = /(?<=[\s,[(])(\d+):(?:(?<=[[(]\d+:) )?(\d+)(?=[\s,\])]|$)/g;

/** Replaces pairs such as `(1,1) (2,1)` with their terms. The number that counts up in every row is the index. */
export function withoutPairs(
  rows: readonly SourceLine[],
  firstIndex: number | null,
): Layout & { first: number | null } {
  for (const pattern of [PAIR, COLON_PAIR]) {
    const pairs = rows.map(({ text }) => [...text.replace(/".*/, '').matchAll(pattern)]);
    const shown = pairs.findIndex((row) => row.length > 1);
    if (shown < 0) continue;
    const starts = [1, 2].map((side) => Number(pairs[shown][0][side]));
    const sides = [1, 2].filter((side) =>
      pairs.every((row) => row.every((pair, i) => Number(pair[side]) === starts[side - 1] + i)),
    );
    const fromFirst = sides.find((side) => starts[side - 1] === (firstIndex ?? 1));
    const side = fromFirst ?? (sides.length === 1 && firstIndex === null ? sides[0] : undefined);
    if (pattern === COLON_PAIR && fromFirst !== 1) continue;
    const { line } = rows[shown];
    const text = excerpt(pairs[shown][pairs[shown].length - 1][0]);
    if (side === undefined) return atLine(line, () => refuse({ type: 'badPair', text }));
    return {
      lines: rows.map((row) => ({ ...row, text: row.text.replace(pattern, side === 1 ? ' $2 ' : ' $1 ').trim() })),
      notes: [{ type: side === 1 ? 'indexFirst' : 'termFirst', line, text }],
      first: starts[side - 1],
    };
  }
  for (const { line, text: row } of rows) {
    const text = /[[(]\d+: ?(?:\d+|t\d[^\s\])]{0,9})[\])]/i.exec(row)?.[0];
    if (text) return { lines: rows, notes: [{ type: 'termAndCommand', line, text: excerpt(text) }], first: null };
  }
  const withEntries = rows.filter(({ text }) => /[\s([]\d/.test(text));
  const isInDoubt = withEntries.length > 0 && withEntries.every(({ text }) => /\(\d+, ?\d+\)/.test(text));
  const notes = isInDoubt ? [{ type: 'twoEntries', line: withEntries[0].line, text: '' } as const] : [];
  return { lines: rows, notes, first: null };
}
