/** Reads the table of logs, as typed or as pasted from slides, spreadsheets and Markdown. */
import { RUN_LIMITS } from '../share/run-limits';
import { atLine, excerpt, refuse, withinLimit } from './scenario-errors';
import type { LogTable, TableEntry, TableRow } from './scenario-types';
import { COMMAND, parseCommand, serverNamed, splitOutsideQuotes } from './words';

/** A normalized line and its number. */
export interface SourceLine {
  readonly line: number;
  readonly text: string;
}

const LEADER = 'leader|领导者|领导人';
const ROLE = `${LEADER}|follower|candidate|跟随者|候选人|候选者`;
const WORD = String.raw`[^\s:,|()[\]"/;]+`;
/** One word, or two such as "Server 1". "Follower 1 1 2" is one word and a log. */
const NAME = String.raw`(?:server|node|replica|peer|节点|服务器) [\da-z]\b|follower \d(?= ?[:(\t])|${WORD}`;
const END = String.raw`(?![^\s,|()[\]:])`;
const ROW_START = new RegExp(String.raw`^(?:(${ROLE}) (?=[a-z]\d?${END}(?<!t\d)))?(?:\((${NAME})\)|(${NAME}))`, 'i');
const NAMELESS = /^(?:\[|[-–—_∅](?:\s|$)|\d+(?:$|[\s,|/;]|:\S))/;

const TOKENS = {
  column: /[\t,]/y,
  space: /[ [\]]/y,
  open: /\(/y,
  close: /\)/y,
  colon: /:/y,
  bar: /\|/y,
  role: new RegExp(`(${ROLE})${END}`, 'iy'),
  down: new RegExp(`(?:down|crashed|dead|failed|宕机|崩溃)${END}`, 'iy'),
  vote: new RegExp(`(?:voted ?for|投给) ?[:=]? ?(${NAME})`, 'iy'),
  currentTerm: /(?:current ?term|(?:for|in|of) term|当前任期) ?[:=]? ?(\d+)/iy,
  term: new RegExp(String.raw`(?:term|任期) ?[:=]? ?(\d+)(?:: ?(${COMMAND}))?${END}`, 'iy'),
  cell: new RegExp(String.raw`t?(\d+)(?:: ?(${COMMAND}))?${END}`, 'iy'),
  blank: new RegExp(`(?:[-–—_∅.]+|empty|空)${END}`, 'iy'),
  label: /(?:log|日志)(?: ?[:=]|(?= ?\[))/iy,
};

interface Token {
  readonly type: keyof typeof TOKENS;
  readonly value: string;
  readonly command: string | undefined;
}

interface RawRow {
  readonly line: number;
  readonly name: string | null;
  readonly tokens: readonly Token[];
}

/** What spreadsheets call the row that they add below a table. */
const SUM_ROW = /^(?:(?:sub)?totals?|sum|average|合计|总计|小计|总和|汇总|平均值?)$/i;
const RULE_LINE = /^[|:\s]*--[-|:\s]*$/;
const INDEX_WORD = /\b(?:index(?:es)?|indices|idx)(?![a-z])|索引|下标/i;
/** Numbers only, perhaps with an arrow that says what they are. */
const BARE_INDEXES = /^[\d\s,]+(?:(?:<-|←)\D*)?$/;
const LEADER_OF_TERM = new RegExp(`^(?:${LEADER}) (?:for|in|of) term`, 'i');
const HEADER_LABEL =
  /^(?:(?:servers?|nodes?|names?|logs?|entry|entries|roles?|节点|服务器|日志|角色)[\s:,]*)+(?:\t|[\s:,]\d|$)/i;

/** A line of a CSV file with commas and without quotes; empty if all its cells are. Other lines stay as they are. */
export function withoutCsvMarks(text: string): string {
  const bare = /^"[^"]*"(?:[,;\t](?:"[^"]*")?)+$/.test(text) ? text.replaceAll('"', '') : text;
  if (/^[,;\s]*$/.test(bare)) return '';
  return /^(?:[^\d:;][^:;]*)?(?:; ?\d*)+$/.test(bare)
    ? bare.replaceAll(';', ',').replace(/^,/, '')
    : bare.replace(/^,(?= ?\d)/, '');
}

/** Whether a line can only be meant as a part of a table. */
export const isTableLine = (line: string): boolean => beginsTableLine(line.slice(0, 100));

const beginsTableLine = (text: string): boolean =>
  /^\||^\(?[^\s:"]+(?: [^\s:"]+)?(?: ?\([^)]*\))? ?:|^\S+\t/.test(text) ||
  /^\S+(?: \S+)?(?: \([^)]*\))?[\s,|]+[[(]?(?:t|term ?)?\d/i.test(text) ||
  NAMELESS.test(text) ||
  RULE_LINE.test(text) ||
  INDEX_WORD.test(text);

/**
 * @param firstIndex what `first entry` says, or null
 * @param count what `servers` says, or null; servers without a row are empty
 */
export function parseTable(lines: readonly SourceLine[], firstIndex: number | null, count: number | null): LogTable {
  const plain = lines.map(({ line, text }) => ({ line, text: withoutMarkdown(text) }));
  const hasHeader = plain.length > 0 && isHeader(plain[0].text, lines[1]?.text, plain[1]?.text);
  const first = hasHeader ? atLine(plain[0].line, () => firstIndexOf(plain[0].text)) : null;
  const typed = plain
    .filter((_, i) => !RULE_LINE.test(lines[i].text) && !(hasHeader && i === 0))
    .flatMap(({ line, text }) =>
      splitOutsideQuotes(text, /[/;]/)
        .filter((part) => part.trim() !== '')
        .map((part) => atLine(line, () => readRow(line, part.trim()))),
    );
  const raw = count === null ? typed : filledUp(typed, count);
  const refuseCount = (row?: RawRow) =>
    atLine(row?.line ?? 1, () => refuse({ type: 'serverCount', count: raw.length }));
  if (raw.length > RUN_LIMITS.serversMost) refuseCount(raw[RUN_LIMITS.serversMost]);
  const names = raw.map(({ name }, i) => name ?? `S${i + 1}`);
  const inWords = areCellsWords(raw);
  const rows = raw.map(({ line, tokens }, i) =>
    atLine(line, () => {
      if (names.indexOf(names[i]) < i) refuse({ type: 'namedTwice', server: names[i] });
      const row = rowOf(names, names[i], tokens, inWords);
      if (row.candidate && row.votedFor !== undefined && row.votedFor !== i + 1)
        refuse({ type: 'notCandidate', server: row.name });
      return checked(row);
    }),
  );
  // Last, so that one log alone is told why it cannot happen.
  if (raw.length < RUN_LIMITS.serversLeast && raw.length !== count) refuseCount(raw.at(-1));
  return { firstIndex: firstIndex ?? first ?? 1, rows };
}

/** Adds empty servers. Rows that are called S2 or S5 keep those places. */
function filledUp(rows: readonly RawRow[], count: number): readonly RawRow[] {
  const usual = Array.from({ length: count }, (_, i): RawRow => ({ line: 1, name: `S${i + 1}`, tokens: [] }));
  const placed = usual.map((empty) => rows.find(({ name }) => name?.toUpperCase() === empty.name) ?? empty);
  return rows.every((row) => placed.includes(row)) ? placed : [...rows, ...usual.slice(rows.length)];
}

/** Markdown's bars become tabs. A bar of the log is written `\|` there. */
function withoutMarkdown(text: string): string {
  const columns = splitOutsideQuotes(text, /(?<!\\)\|/);
  const isMarkdown = text.startsWith('|') || (columns.length > 2 && splitOutsideQuotes(text, /[/;]/).length === 1);
  if (!isMarkdown) return text;
  const cells = columns.map((cell) => cell.trim().replace(/^(\*\*|`)(.*)\1/, '$2'));
  return cells.join('\t').replaceAll('\\|', '|').trim();
}

const numbersIn = (text: string): number[] => (text.match(/\d+/g) ?? []).map(Number);
const countsUp = (numbers: readonly number[]) => numbers.every((number, i) => number === numbers[0] + i);

function isHeader(text: string, typedNext = '', next = ''): boolean {
  if (RULE_LINE.test(typedNext) && !/^\S*[a-z]\d/i.test(text)) return true;
  if (INDEX_WORD.test(splitOutsideQuotes(text, /:\S/)[0].replace(/".*/, ''))) return true;
  const isLabelled =
    HEADER_LABEL.test(text) && !/^\S+ \d(?: ?[:(]|[\t,] ?[^\d\s])/.test(text) && !HEADER_LABEL.test(next);
  // Above S1, S2 and so on, another word is no server.
  const isCorner =
    /^[^\d:]{2,}?[\t,] ?\d+[\t,]/.test(text) && /^[a-z]\d/i.test(next) && !new RegExp(ROLE, 'i').test(text);
  return (
    countsUp(numbersIn(text)) &&
    (isLabelled || isCorner || (BARE_INDEXES.test(text) && next !== '' && !NAMELESS.test(next)))
  );
}

function firstIndexOf(header: string): number | null {
  const numbers = numbersIn(header);
  if (!countsUp(numbers)) refuse({ type: 'badHeader' });
  return numbers.length === 0 ? null : checkedFirstIndex(numbers[0]);
}

export const checkedFirstIndex = (index: number): number =>
  index === 0 ? refuse({ type: 'firstIndexZero' }) : withinLimit('firstIndex', index);

function readRow(line: number, text: string): RawRow {
  if (NAMELESS.test(text)) return { line, name: null, tokens: tokenize(text) };
  const [head, role, bracketed, bare] = ROW_START.exec(text) ?? refuse({ type: 'badCell', text: excerpt(text) });
  const name = bracketed ?? bare;
  withinLimit('name', name.length);
  if (SUM_ROW.test(name)) refuse({ type: 'sumRow', server: name });
  const said = LEADER_OF_TERM.test(text) ? name : role;
  return { line, name, tokens: tokenize(`${said === undefined ? '' : `(${said})`}${text.slice(head.length)}`) };
}

function tokenize(text: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length; ) {
    const start = at;
    for (const [type, pattern] of Object.entries(TOKENS) as [Token['type'], RegExp][]) {
      pattern.lastIndex = at;
      const found = pattern.exec(text);
      if (found === null) continue;
      at = pattern.lastIndex;
      if (type !== 'space' && type !== 'label') tokens.push({ type, value: found[1] ?? found[0], command: found[2] });
      break;
    }
    if (at === start) refuse({ type: 'badCell', text: excerpt(text.slice(at).split(/[\s,]/)[0]) });
  }
  return tokens;
}

/** Whether the table writes its cells as "Term 4". Elsewhere those words are a server's term. */
function areCellsWords(rows: readonly RawRow[]): boolean {
  if (rows.some(({ tokens }) => tokens.some(({ type }) => type === 'cell'))) return false;
  return rows.some(
    ({ tokens }) =>
      tokens.filter(({ type }) => type === 'term').length > 1 ||
      tokens.some(({ type }, i) => type === 'term' && tokens[i - 1]?.value === '\t'),
  );
}

function rowOf(names: readonly string[], name: string, tokens: readonly Token[], inWords: boolean): TableRow {
  const log: TableEntry[] = [];
  const row: { -readonly [K in keyof TableRow]: TableRow[K] } = { name, log, committed: 0, leader: false, down: false };
  const colon = tokens.findIndex(({ type }) => type === 'colon');
  let inBrackets = false;
  let hasBar = false;
  let hasGap = false;
  let isPastLog = false;
  tokens.forEach(({ type, value, command }, i) => {
    const besideRole = tokens[i - 1]?.type === 'role' && tokens[i + 1]?.type !== 'term';
    const isOfServer = command === undefined && (!inWords || inBrackets || i < colon || besideRole || isPastLog);
    if (type === 'currentTerm' || (type === 'term' && isOfServer)) {
      row.term = withinLimit('term', Number(value));
    } else if (type === 'cell' || type === 'term') {
      if (hasGap) refuse({ type: 'hole', server: name });
      const term = withinLimit('term', Number(value));
      withinLimit('entries', log.push({ term, command: command === undefined ? null : parseCommand(command) }));
    } else if (type === 'bar') {
      if (hasBar) refuse({ type: 'twoBars', server: name });
      hasBar = true;
      row.committed = log.length;
    } else if (type === 'role' || type === 'down' || type === 'vote') {
      isPastLog = log.length > 0;
      if (type === 'down') row.down = true;
      else if (type === 'role' && /^(?:candidate|候选)/i.test(value)) row.candidate = true;
      else if (type === 'role') row.leader ||= new RegExp(LEADER, 'i').test(value);
      else row.votedFor = /^(?:nobody|none|null|-)$/i.test(value) ? null : serverNamed(names, value);
    } else if (type === 'open' || type === 'close') {
      inBrackets = type === 'open';
    } else if (type === 'blank' || (type === 'column' && tokens[i - 1]?.type === 'column')) {
      hasGap ||= log.length > 0;
    }
  });
  return row;
}

function checked(row: TableRow): TableRow {
  const { name: server, log, term } = row;
  if (log.some((entry) => entry.term === 0) || (row.leader && term === 0)) refuse({ type: 'termZero', server });
  const fall = log.findIndex((entry, i) => i > 0 && entry.term < log[i - 1].term);
  if (fall > 0) refuse({ type: 'termsFall', server, term: log[fall].term, later: log[fall - 1].term });
  const later = log.at(-1)?.term ?? 0;
  if (row.candidate && (row.leader || term === later)) refuse({ type: 'notCandidate', server });
  return term !== undefined && term < later ? refuse({ type: 'termBehindLog', server, term, later }) : row;
}
