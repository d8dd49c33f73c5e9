/**
 * Parses the table of logs, whether it was typed or pasted. Each line must be a row, a header, a separator, or a
 * heading, and anything else is an error. Lines are classified by comparing them with each other, and an ambiguous one
 * gets a note.
 */
import { RUN_LIMITS } from '../../share/run-limits';
import { groupBy } from '../../utils';
import { atLine, attempt, excerpt, refuse, withinLimit } from '../scenario-errors';
import type { LogTable, ReadingNote } from '../scenario-types';
import { serverNamed, splitOutsideQuotes } from '../syntax/words';
import { withoutIndexLabels } from './labeled-entries';
import { countOf, NAMELESS, type RawRow, ROLE, rowOf, splitName, tokenize } from './parse-row';
import { byColumns, countsUp, isRule, numbersIn, type SourceLine, withoutMarkdown, withoutPairs } from './table-layout';

/** What spreadsheets call the row that they add below a table. */
const SUM_ROW = /^(?:(?:sub)?totals?|sum|average|合计|总计|小计|总和|汇总|平均值?)$/i;
const INDEX_WORD = /(?:\b|log_?)(?:index(?:es)?|indices|idx)(?![a-z])|索引|下标/i;
/** Matches a line of only numbers, optionally followed by an arrow and a label. */
const BARE_INDEXES = /^[\d\s,]+(?:(?:<-|←)\D*)?$/;
const HEADER_LABEL =
  /^(?:(?:servers?|nodes?|replica|peer|machine|host|member|id|副本|机器|names?|log|entry|entrie|role|position|pos|slot|no\.|#|节点|服务器|日志|条目|角色|序号|位置|编号)s?[\s:,/\\]*)+(?:(?<=[\s:,])\d|\t|$)/i;
/** Matches the variable names in the paper's Figure 2. */
const VARIABLE =
  /^(?:(?:commit|next|match|(?:last|prev)[ _]?(?:log)?)[ _]?(?:index|idx|term)|current[ _]?term|voted[ _]?for|last[ _]?applied|leader[ _]?(?:commit|id)|提交索引|当前任期)(?![a-z])/i;
/** Words that describe the cluster. They're rejected as server names if the table has enough servers without them. */
const OF_CLUSTER = /^(?:terms?|commit(?:s|ted)?|applied|majority|quorum|votes?|任期|已?提交|多数派)$/i;
const CAPTION =
  /^(?:exercise|question|problem|case|example|fig(?:ure|\.)?|table|scenario|situation|part|task|step|slide|page|quiz|exam|homework|lab|第|题目?|例题?|图|表|问题|练习|习题|情况|场景) ?(?:\d[\d.]*[a-z]?|(?<= )[a-z]\b)(?! ?:? ?[\d[|-]|\t|,)/i;

/** Whether a line looks like part of a table. */
export const isTableLine = (line: string): boolean =>
  line.startsWith('|') || beginsTableLine(withoutMarkdown(line.slice(0, 100))) || isRule(line);

const beginsTableLine = (text: string): boolean =>
  /^\(?[^\s:"]+(?: [^\s:"]+)?(?: ?\([^)]*\))? ?:|^\S+\t/.test(text) ||
  /^\S+(?: \S+)?(?: \([^)]*\))?[\s,|]+[[(<{]{0,2}(?:t|term ?)?\d/i.test(text) ||
  /^[^\s,]+(?:, ?[^,]+){2}|^[^\s;]+;|^\S+ \| /.test(text) ||
  [NAMELESS, INDEX_WORD, CAPTION].some((pattern) => pattern.test(text));

export interface ReadTable {
  readonly table: LogTable;
  readonly notes: readonly ReadingNote[];
}

/**
 * @param firstIndex the value of the `first entry` line, or null
 * @param count how many servers the `servers` line gives, or null. Servers without a row get an empty log.
 * @param names the names in that line, if it has any
 */
export function parseTable(
  typed: readonly SourceLine[],
  firstIndex: number | null,
  count: number | null,
  names: readonly string[] | null,
): ReadTable {
  const reader = new TableReader(firstIndex, count, names);
  const table = reader.read(typed);
  return { table, notes: reader.notes.toSorted((a, b) => a.line - b.line) };
}

export const checkedFirstIndex = (index: number): number =>
  index === 0 ? refuse({ type: 'firstIndexZero' }) : withinLimit('firstIndex', index);

/** One server's part of a line. */
interface Part extends SourceLine {
  readonly name: string | null;
  readonly rest: string;
}

class TableReader {
  readonly notes: ReadingNote[] = [];
  private firstIndex: number | null;
  private readonly count: number | null;
  private readonly names: readonly string[] | null;

  constructor(firstIndex: number | null, count: number | null, names: readonly string[] | null) {
    this.firstIndex = firstIndex;
    this.count = count;
    this.names = names;
  }

  read(source: readonly SourceLine[]): LogTable {
    const { lines: typed, notes, first } = withoutIndexLabels(source, this.firstIndex);
    this.notes.push(...notes);
    if (first !== null) this.setFirstIndex(notes[0].line, [first]);
    const ruled = typed.find((_, i) => isRule(typed[i + 1]?.text ?? '') && !isRule(typed[i].text));
    // A two-column Markdown table may have just one `|` per line, which must not be read as a log's commit marker.
    const isMarkdown = typed.some(({ text }) => isRule(text) && /^[^|]+\|[^|]+$/.test(text));
    const plain = typed
      .filter(({ text }) => !isRule(text))
      .map((one) => ({ ...one, text: withoutMarkdown(isMarkdown ? `|${one.text}` : one.text) }));
    const uncaptioned = this.withoutCaptions(plain);
    if (first === null) refuseStatusTable(uncaptioned);
    const layout = byColumns(uncaptioned);
    const lines = this.withoutHeaders(layout.lines, ruled?.line);
    const pairs = withoutPairs(this.serversAmong(lines.flatMap(partsOf)), this.firstIndex);
    this.notes.push(...layout.notes, ...pairs.notes);
    if (pairs.first !== null) this.setFirstIndex(pairs.notes[0].line, [pairs.first]);
    const rows = pairs.lines.map(({ line, text }) => atLine(line, () => rawRowOf(line, text)));
    checkColumns(rows);
    const counting = first === null && pairs.notes.length === 0 ? rowThatMayListIndexes(rows) : undefined;
    const labelsTerms = typed.some(({ text }) => /[[( ](?:t|term ?|任期 ?)\d+[:\]]/i.test(text));
    if (counting && !labelsTerms) this.note('termsCountUp', counting);
    return this.tableOf(rows);
  }

  private note(type: ReadingNote['type'], { line, text }: SourceLine): void {
    this.notes.push({ type, line, text: excerpt(text) });
  }

  /** Whether this many rows are enough for a cluster. */
  private areEnough(rows: number): boolean {
    return rows >= (this.count === null ? RUN_LIMITS.serversLeast : 1);
  }

  /** Removes captions, such as "Exercise 3" above the table or "Figure 7" below it. */
  private withoutCaptions(lines: readonly SourceLine[]): readonly SourceLine[] {
    const isRow = ({ text }: SourceLine) => !CAPTION.test(text);
    const rest = lines.slice(lines.findIndex(isRow), lines.findLastIndex(isRow) + 1);
    if (!this.areEnough(rest.flatMap(({ text }) => splitOutsideQuotes(text, /[/;]/)).length)) return lines;
    for (const line of lines) if (!rest.includes(line)) this.note('heading', line);
    return rest;
  }

  /** Removes header rows of indexes. A row labeled as indexes can be anywhere, but others must be first or last. */
  private withoutHeaders(lines: readonly SourceLine[], ruled: number | undefined): readonly SourceLine[] {
    const rows = lines.flatMap(({ text }) => splitOutsideQuotes(text, /[/;]/)).length;
    return lines.filter(({ line, text }, i) => {
      if (VARIABLE.test(text)) refuseRow({ line, text });
      // The line counts as a row if the table would have too few servers without it.
      if (/^\S+: /.test(text) && !this.areEnough(rows - 1)) return true;
      const neighbor = (lines[i + 1] ?? lines[i - 1])?.text ?? '';
      const isEdge = i === 0 || i === lines.length - 1;
      const numbers = numbersIn(text);
      const isIndexHeading =
        INDEX_WORD.test(text.slice(0, 200).split(/[\d"]/)[0]) ||
        (i === 0 && line === ruled && !/^\S{0,16}[a-z]\d|^\p{L}[\s:,]/iu.test(text) && !/:.*\d/.test(text));
      const isLabeled =
        HEADER_LABEL.test(text.slice(0, 60)) &&
        !/^\S+ \d(?: ?[:(]|[\t,] ?[^\d\s]|$)/.test(text) &&
        !HEADER_LABEL.test(neighbor.slice(0, 60));
      // Above rows S1, S2 and so on, another word in the top left cell of a grid is a label, not a server.
      const isCorner =
        i === 0 && /^[^\d:]{2,40}?[\t,] ?\d+[\t,]/.test(text) && /^[a-z]\d/i.test(neighbor) && !IS_ROLE.test(text);
      const isLetterI = /^i:? 1 2/.test(text) && /^[a-z]\d/i.test(neighbor);
      const isBare = BARE_INDEXES.test(text) && neighbor !== '' && !NAMELESS.test(neighbor);
      if (!isIndexHeading && !(isEdge && countsUp(numbers) && (isLabeled || isCorner || isLetterI || isBare)))
        return true;
      // A single number counts as a line of indexes only if it has just a label, or if it heads a ruled table.
      if (numbers.length === 1 && line !== ruled && !/^(?:log ?|日志)?\p{L}+:?\s?\d+$/iu.test(text))
        refuseRow({ line, text });
      if (!isIndexHeading && !isLabeled) this.note('indexes', { line, text });
      if (numbers.length === 0 && line !== ruled && !text.includes('\t')) this.note('heading', { line, text });
      this.setFirstIndex(line, numbers);
      return false;
    });
  }

  private setFirstIndex(line: number, indexes: readonly number[]): void {
    if (indexes.length === 0) return;
    atLine(line, () => {
      if (!countsUp(indexes) || (this.firstIndex ?? indexes[0]) !== indexes[0]) refuse({ type: 'badHeader' });
      this.firstIndex = checkedFirstIndex(indexes[0]);
    });
  }

  /** Decides which parts are servers. A part counts as one unless it is written differently from the others. */
  private serversAmong(parts: readonly Part[]): readonly Part[] {
    const [family = []] = [...groupBy(parts, ({ name }) => familyOf(name)).values()].sort(
      (a, b) => b.length - a.length,
    );
    const hasFamily = family.length > 1 && this.areEnough(family.length) && familyOf(family[0].name) !== '';
    const isOneLine = parts.every(({ line }) => line === parts[0].line);
    const hasColon = ({ rest }: Part) => rest.replace(/\d:\S/g, '').includes(':');
    return parts.filter((part, i) => {
      const { line, text, name, rest } = part;
      if (name === null) return isOneLine || parts.every((other) => other.name === null) || refuseRow(part);
      if (SUM_ROW.test(name)) atLine(line, () => refuse({ type: 'sumRow', server: name }));
      if (OF_CLUSTER.test(name) && this.areEnough(parts.length - 1)) refuseRow(part);
      if ((hasFamily && family.includes(part)) || IS_ROLE.test(text)) return true;
      const others = hasFamily ? family : parts.filter((other) => other !== part);
      const isUnlike = !hasColon(part) && others.every(hasColon) && this.areEnough(others.length);
      const isHeading = isUnlike ? /^ ?\d*$/.test(rest) : hasFamily && rest === ':' && name.length > 2;
      if (i === 0 && isHeading && !isOneLine) {
        this.note('heading', part);
        return false;
      }
      if (isUnlike && hasFamily) refuseRow(part);
      if (isUnlike || hasFamily) this.note('server', { line, text: name });
      return true;
    });
  }

  private tableOf(typed: readonly RawRow[]): LogTable {
    const { count } = this;
    const raw = this.names ? placedByName(typed, this.names) : count === null ? typed : filledUp(typed, count);
    const refuseCount = (row?: RawRow) =>
      atLine(row?.line ?? 1, () => refuse({ type: 'serverCount', count: raw.length }));
    if (raw.length > RUN_LIMITS.serversMost) refuseCount(raw[RUN_LIMITS.serversMost]);
    if (count !== null && raw.length > count) this.note('moreRows', { line: raw[count].line, text: `${raw.length}` });
    const names = raw.map(({ name }, i) => name ?? `S${i + 1}`);
    const context = { names, firstIndex: this.firstIndex ?? 1, inWords: areEntriesWords(raw) };
    const rows = raw.map(({ line, tokens, numberedName }, i) =>
      atLine(line, () => {
        const row = attempt(() => {
          if (names.indexOf(names[i]) < i) refuse({ type: 'namedTwice', server: names[i] });
          return rowOf(tokens, names[i], context);
        });
        // `S1:1000: 5` is a valid row, so the name is blamed only if the row can't be read.
        if (!row.ok) return refuse(numberedName ? { type: 'badName', text: excerpt(numberedName) } : row.error);
        const [only, more] = tokens.filter(({ type }) => type !== 'colon');
        // No entry can be from term 0, so that term can only be the server's.
        if (only?.type === 'term' && !more && !context.inWords && Number(only.value) > 0)
          this.note('serverTerm', { line, text: only.value });
        return row.value;
      }),
    );
    // Checked last, so that a table with a single impossible log gets that error instead of "too few servers".
    if (raw.length < RUN_LIMITS.serversLeast && raw.length !== count) refuseCount(raw.at(-1));
    return { firstIndex: context.firstIndex, rows };
  }
}

/**
 * Rejects the output of a status command, which prints one index per server, often with a term. Those numbers don't say
 * which entries a log has. A heading such as "log index" above actual logs is still accepted.
 */
function refuseStatusTable(lines: readonly SourceLine[]): void {
  for (const [i, { line, text }] of lines.entries()) {
    const words = text.slice(0, 300).replace(/(?<=[a-z])(?=[A-Z])|_/g, ' ');
    const index = /(?<!commit ?|提交)(?:\b(?:(?:last|raft|log)*index|idx)\b|索引|下标)/i.exec(words)?.[0];
    if (index === undefined || /\d/.test(text)) continue;
    const rows = lines.slice(i + 1).map((row) => row.text);
    const counts = new Set(rows.map((row) => row.match(/(?<=[\s,:])\d+(?![^\s,])/g)?.length ?? 0));
    const hasPairs = rows.some((row) => /[([<{] ?t?\d+[, ]+t?\d+ ?[)\]>}]|\d:\d/.test(row));
    const hasTerm =
      /\b(?:last|raft|log|current)*term\b|任期/i.test(words) && !/\b(?:of|at|each|by|per)\b|每/i.test(words);
    const most = Math.max(...counts);
    const fits = hasTerm ? most > 0 && (counts.size === 1 || most <= 2) : most === 1 && counts.size === 1;
    if (fits && !hasPairs) atLine(line, () => refuse({ type: 'unknownColumn', text: index }));
  }
}

const refuseRow = ({ line, text }: SourceLine): never =>
  atLine(line, () => refuse({ type: 'notRow', text: excerpt(text) }));

const IS_ROLE = new RegExp(`${ROLE}|master|primary`, 'i');

/** The pattern of a name, which S1 and S2 share, and so do A and B. Empty if the name follows no pattern. */
const familyOf = (name: string | null): string =>
  name?.length === 1
    ? 'letter'
    : (/^(\D+?) ?(?:\d|(?<= )\p{L})$/u.exec(name?.slice(0, 20) ?? '')?.[1].toLowerCase() ?? '');

/** Splits a line at `/` or `;` into servers. Between logs without names, an empty part is an empty log. */
function partsOf({ line, text }: SourceLine): Part[] {
  const texts = splitOutsideQuotes(text, /[/;]/).map((part) => part.trim());
  const isNameless = texts.every((part) => part === '' || NAMELESS.test(part));
  return texts
    .filter((part, i) => part !== '' || (isNameless && i > 0 && i < texts.length - 1))
    .map((part) => ({ line, text: part || '-', ...atLine(line, () => splitName(part || '-')) }));
}

/** Matches `Follower (2):` or `host:2380: 1`, whose number is read as an entry. */
const NUMBERED_NAME = /^(?:(?:follower|node|server|跟随者|节点) ?\(\d+\)(?= ?:)|[^\s:]+:\d{4,5}(?=: [\d[]))/i;

function rawRowOf(line: number, text: string): RawRow {
  const { name, rest } = splitName(text);
  withinLimit('name', name?.length ?? 0);
  const tokens = tokenize(rest, text);
  const lists = rest.match(/[([] ?\d+[ ,]+\d[\d ,]*[)\]]/g) ?? [];
  if (lists.length > 1 && countOf(tokens, 'bar') === 0) refuse({ type: 'badPair', text: excerpt(lists[1]) });
  return { line, name, tokens, numberedName: NUMBERED_NAME.exec(text)?.[0] };
}

/**
 * Tutorials often write `[1:x=3] [2:y=7]` for indexes and commands. If every log counts up from the same number, this
 * returns the longest log's numbers. It makes an exception for plain `1 2 3` and for just two entries like `1:x=3
 * 2:y=7`, which are our own notation and too common to warn about.
 */
function rowThatMayListIndexes(rows: readonly RawRow[]): SourceLine | undefined {
  const logs = rows.map(({ line, tokens }) => ({
    line,
    cells: tokens.flatMap(({ type, value, command }, i) =>
      type === 'cell' ? { number: Number(value), command, isBracketed: tokens[i - 1]?.type === 'open' } : [],
    ),
  }));
  const [{ line, cells } = { line: 1, cells: [] }] = logs.toSorted((a, b) => b.cells.length - a.cells.length);
  if (cells.length < 2 || logs.some((log) => log.cells.some(({ number }, i) => number !== cells[0].number + i))) return;
  const isDoubtful = cells.every(({ command }) => command)
    ? cells.length > 2 || cells[0].isBracketed || cells[0].command?.includes(':')
    : cells.every(({ isBracketed }) => isBracketed);
  return isDoubtful ? { line, text: cells.map(({ number }) => number).join(', ') } : undefined;
}

/** Checks that in a grid all logs begin in the same column. */
function checkColumns(rows: readonly RawRow[]): void {
  const starts = rows.map(({ tokens }) => {
    const at = tokens.findIndex(({ type }) => type === 'cell');
    const before = tokens.slice(0, Math.max(0, at));
    const isAfterGap = before.length > 1 && before.slice(-2).every(({ type }) => type === 'column' || type === 'blank');
    return { column: at < 0 ? Number.POSITIVE_INFINITY : countOf(before, 'column'), isAfterGap };
  });
  const least = Math.min(...starts.map(({ column }) => column));
  const late = starts.findIndex(({ column, isAfterGap }) => isAfterGap && least > 0 && column > least);
  const isAligned = (row: RawRow) =>
    row.tokens.some(({ type }) => type === 'blank') || starts.filter(({ column }) => column === least).length > 1;
  if (late < 0 || !isAligned(rows[late])) return;
  atLine(rows[late].line, () => refuse({ type: 'hole', server: rows[late].name ?? `S${late + 1}` }));
}

/** Whether "Term 4" means an entry: a row has it twice, or it fills the cells of a grid that has no other entries. */
function areEntriesWords(rows: readonly RawRow[]): boolean {
  const bare = rows.map(({ tokens }) => tokens).filter((tokens) => countOf(tokens, 'cell') === 0);
  const isInGrid = bare.some((tokens) =>
    tokens.some(({ type }, i) => type === 'term' && tokens[i - 1]?.value === '\t'),
  );
  return bare.some((tokens) => countOf(tokens, 'term') > 1) || (isInGrid && bare.length === rows.length);
}

/**
 * Pads the table to `count` rows with empty servers. If every row has a name like S2 or S5, the names set their
 * positions.
 */
function filledUp(rows: readonly RawRow[], count: number): readonly RawRow[] {
  const usual = Array.from({ length: count }, (_, i): RawRow => ({ line: 1, name: `S${i + 1}`, tokens: [] }));
  const placed = usual.map((empty) => rows.find(({ name }) => name?.toUpperCase() === empty.name) ?? empty);
  return rows.every((row) => placed.includes(row)) ? placed : [...rows, ...usual.slice(rows.length)];
}

/** Gives each named server its row, or an empty log. Rows without names are taken in order. */
function placedByName(rows: readonly RawRow[], names: readonly string[]): readonly RawRow[] {
  const placed = names.map((name): RawRow => ({ line: 0, name, tokens: [] }));
  for (const [i, row] of rows.entries()) {
    atLine(row.line, () => {
      const at = serverNamed(names, row.name ?? names[i] ?? `S${i + 1}`) - 1;
      if (placed[at].line > 0) refuse({ type: 'namedTwice', server: names[at] });
      placed[at] = { ...row, name: names[at] };
    });
  }
  return placed;
}
