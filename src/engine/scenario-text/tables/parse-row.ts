/** Parses one row of the table, which has a name, entries, and attributes such as the server's role. */
import type { LogIndex } from '../../cluster-model';
import { excerpt, refuse, withinLimit } from '../scenario-errors';
import type { TableEntry, TableRow } from '../scenario-types';
import { unsayableTopicOf } from '../syntax/unknown-lines';
import { COMMAND, parseCommand, serverNamed } from '../syntax/words';

export const LEADER = 'leader|领导者|领导人';
export const ROLE = `${LEADER}|follower|candidate|跟随者|候选人|候选者`;
const WORD = String.raw`[^\s:,|()[\]"/;]+`;
/**
 * Matches “Candidate 1” or “候选人 1” before a colon or a tab. The colon needs no space after it, because Chinese has
 * none, but in `Leader 1:x=3` and `Leader 1:1 2:1` the number starts the log.
 */
const NUMBERED_ROLE = String.raw`(?:${ROLE}|\p{sc=Han}{1,4}(?:[者人]|节点)|副本) \d(?=\t| ?(?:\([^)]*\) ?)?:(?:$|[\s[(|-]|(?:t|term ?|任期 ?)?\d+(?!\d| \d+:\d)|空|${ROLE}))`;
/**
 * Matches a name of one word, or two as in "Server 1". In "Follower 1 1 2", the name is one word and the rest is a log.
 */
const NAME = String.raw`(?:server|node|replica|peer|节点|服务器) [\da-z]\b|${NUMBERED_ROLE}|follower \d(?= ?[:(\t])|(?!(?:${ROLE}) )\p{L}+ \d(?=:(?:\s|$))|${WORD}`;
const END = String.raw`(?![^\s,|()[\]:])`;
const ROW_START = new RegExp(
  String.raw`^(?:(${ROLE}) (?=[a-z]\d?${END}(?<!t\d)))?(?:\((${NAME})\)|(${NAME})\)?)`,
  'iu',
);
export const NAMELESS = /^(?:\[|\(\d+ ?,|[-–—_∅](?:\s|$)|\d+(?:$|[\s,|/;]|:\S))/;
const LEADER_OF_TERM = new RegExp(`^(?:${LEADER}) (?:for|in|of) term`, 'i');

const TOKENS = {
  column: /[\t,]/y,
  space: / /y,
  open: /[([]/y,
  close: /[)\]]/y,
  colon: /:|=(?= ?\[)/y,
  bar: /\|/y,
  role: new RegExp(`(${ROLE})${END}`, 'iy'),
  down: new RegExp(`(?:down|crashed|dead|failed|宕机|崩溃)${END}`, 'iy'),
  vote: new RegExp(`(?:voted ?for|投给) ?[:=]? ?(${NAME})`, 'iuy'),
  currentTerm: /(?:current ?term|(?:for|in|of) term|当前任期) ?[:=]? ?(\d+)/iy,
  commitIndex: /(?:commit ?index|提交索引) ?[:=]? ?(\d+)/iy,
  term: new RegExp(String.raw`(?:term|任期) ?[:=]? ?(\d+)(?:: ?(${COMMAND}))?${END}`, 'iy'),
  cell: new RegExp(String.raw`t?(\d+)(?:: ?(${COMMAND}))?${END}`, 'iy'),
  blank: new RegExp(`(?:[-–—_∅.]+|empty|空)${END}`, 'iy'),
  label: /(?:log|日志)(?: ?[:=]|(?= ?\[))/iy,
};

export interface Token {
  readonly type: keyof typeof TOKENS;
  readonly value: string;
  readonly command?: string | undefined;
}

export interface RawRow {
  readonly line: number;
  readonly name: string | null;
  readonly tokens: readonly Token[];
  /** The start of the row, if it may be meant as a name that includes a number. */
  readonly numberedName?: string | undefined;
}

/** The name at the start of a row, and what follows it. */
export function splitName(text: string): { readonly name: string | null; readonly rest: string } {
  if (NAMELESS.test(text)) return { name: null, rest: text };
  const [head, role, bracketed, bare] = ROW_START.exec(text) ?? refuseToken(text, 0, []);
  const name = bracketed ?? bare;
  const said = LEADER_OF_TERM.test(text) ? name : role;
  return { name, rest: `${said === undefined ? '' : `(${said})`}${text.slice(head.length)}` };
}

/** The words that begin a row if they're its name and a role, as in “Lagging Follower” or “Leader A”. */
export function nameWithRoleIn(text: string): { readonly name: string; readonly words: string } | null {
  const [head, role, , name] = ROW_START.exec(text) ?? [];
  if (head === undefined || name === undefined) return null;
  const after = new RegExp(`^ (?:${ROLE})${END}`, 'i').exec(text.slice(head.length))?.[0];
  return role || after ? { name, words: role ? head : head + after } : null;
}

/** Everything in a row before its log, if a colon, a tab, or a closing parenthesis shows where that is. */
const ROW_HEAD = /^[^:\t]+?(?=(?<! \d):|:\s|:$|\t|(?<=\)),? ?[\d[])/;

function refuseToken(row: string, at: number, before: readonly Token[]): never {
  const head = ROW_HEAD.exec(row)?.[0] ?? '';
  const isInName = at < head.length && countOf(before, 'cell') === 0;
  const topic = unsayableTopicOf(isInName ? head : row.slice(at));
  if (topic !== undefined) refuse({ type: 'unsayable', text: excerpt(row), topic });
  if (isInName) refuse({ type: 'badName', text: excerpt(head) });
  return refuse({ type: 'badCell', text: excerpt(row.slice(at).split(/[\s,]/)[0]) });
}

/** @param text the end of `row`, after the name */
export function tokenize(text: string, row: string): Token[] {
  const tokens: Token[] = [];
  for (let at = 0; at < text.length;) {
    const start = at;
    for (const [type, pattern] of Object.entries(TOKENS) as [Token['type'], RegExp][]) {
      pattern.lastIndex = at;
      const found = pattern.exec(text);
      if (found === null) continue;
      at = pattern.lastIndex;
      if (type !== 'space' && type !== 'label') tokens.push({ type, value: found[1] ?? found[0], command: found[2] });
      break;
    }
    if (at === start) refuseToken(row, row.length - text.length + at, tokens);
  }
  return tokens;
}

export const countOf = (tokens: readonly Token[], kind: Token['type']): number =>
  tokens.filter(({ type }) => type === kind).length;

interface RowContext {
  readonly names: readonly string[];
  readonly firstIndex: LogIndex;
  /** Whether the table writes its entries as "Term 4". Otherwise, that phrase gives the server's term. */
  readonly inWords: boolean;
}

/** Decides for each "Term 4" whether it is an entry or the server's term. */
function withTermsClassified(tokens: readonly Token[], inWords: boolean): Token[] {
  const colon = tokens.findIndex(({ type }) => type === 'colon');
  const places = tokens.flatMap(({ type }, i) => (type === 'term' ? i : []));
  const afterComma = places.filter((i) => tokens[i - 1]?.value === ',');
  const mayBeEntries = inWords && countOf(tokens, 'cell') === 0;
  let inParentheses = false;
  let hasEntry = false;
  let isPastLog = false;
  return tokens.map((token, i): Token => {
    const { type, value, command } = token;
    if (type === 'open' || type === 'close') inParentheses = value === '(';
    if (type === 'role' || type === 'down' || type === 'vote') isPastLog = hasEntry;
    if (type !== 'term') return token;
    const besideRole = tokens[i - 1]?.type === 'role' && tokens[i + 1]?.type !== 'term';
    const isSetOff = places.length > 2 && i === places.at(-1) && afterComma.length === 1 && afterComma[0] === i;
    const isOfServer = !mayBeEntries || inParentheses || i < colon || besideRole || isPastLog || isSetOff;
    const isEntry = command !== undefined || !isOfServer;
    hasEntry ||= isEntry;
    return { ...token, type: isEntry ? 'cell' : 'currentTerm' };
  });
}

/**
 * Checks that the entries are contiguous: all after the colon, all inside or outside brackets, with only `|` between.
 */
function checkEntries(tokens: readonly Token[], server: string): void {
  const colon = tokens.findIndex(({ type }) => type === 'colon');
  let depth = 0;
  let depthOfLog: number | null = null;
  let gaps = 0;
  let isPastLog = false;
  tokens.forEach(({ type, value }, i) => {
    if (type === 'open' || type === 'close') {
      depth += type === 'open' ? 1 : -1;
    } else if (type === 'cell') {
      // "S1 - 1 1 2" has a dash in place of a colon.
      if (gaps > (depthOfLog === null && colon < 0 ? 1 : 0)) refuse({ type: 'hole', server });
      depthOfLog ??= depth;
      gaps = 0;
      if (i < colon || isPastLog || depth !== depthOfLog) refuse({ type: 'strayNumber', server, text: excerpt(value) });
    } else if (type === 'blank') {
      if (depthOfLog !== null || !value.includes('.')) gaps++;
    } else if (type === 'column') {
      if (depthOfLog !== null && tokens[i - 1].type === 'column') gaps++;
    } else if (type !== 'bar') {
      isPastLog = depthOfLog !== null;
      if (!isPastLog) gaps = 0;
    }
  });
}

export function rowOf(raw: readonly Token[], name: string, { names, firstIndex, inWords }: RowContext): TableRow {
  const tokens = withTermsClassified(raw, inWords);
  checkEntries(tokens, name);
  const log: TableEntry[] = [];
  const row: { -readonly [K in keyof TableRow]: TableRow[K] } = { name, log, committed: 0, leader: false, down: false };
  if (countOf(tokens, 'bar') + countOf(tokens, 'commitIndex') > 1) refuse({ type: 'twoBars', server: name });
  for (const { type, value, command } of tokens) {
    if (type === 'currentTerm') {
      const term = withinLimit('term', Number(value));
      if ((row.term ?? term) !== term) refuse({ type: 'strayNumber', server: name, text: value });
      row.term = term;
    } else if (type === 'cell') {
      const term = withinLimit('term', Number(value));
      withinLimit('entries', log.push({ term, command: command === undefined ? null : parseCommand(command) }));
    } else if (type === 'bar' || type === 'commitIndex') {
      row.committed = type === 'bar' ? log.length : Math.max(0, Number(value) - firstIndex + 1);
    } else if (type === 'down') {
      row.down = true;
    } else if (type === 'role') {
      if (/^(?:candidate|候选)/i.test(value)) row.candidate = true;
      row.leader ||= new RegExp(LEADER, 'i').test(value);
    } else if (type === 'vote') {
      row.votedFor = /^(?:nobody|none|null|nil|-|无)$/i.test(value) ? null : serverNamed(names, value);
    }
  }
  if (row.committed > log.length) refuse({ type: 'noSuchEntry', server: name, index: firstIndex - 1 + row.committed });
  return checked(row, names.indexOf(name) + 1);
}

function checked(row: TableRow, id: number): TableRow {
  const { name: server, log, term, leader, votedFor = id } = row;
  if (log.some((entry) => entry.term === 0) || (leader && term === 0)) refuse({ type: 'termZero', server });
  const fall = log.findIndex((entry, i) => i > 0 && entry.term < log[i - 1].term);
  if (fall > 0) refuse({ type: 'termsFall', server, term: log[fall].term, later: log[fall - 1].term });
  const later = log.at(-1)?.term ?? 0;
  if (row.candidate && (leader || term === later || votedFor !== id)) refuse({ type: 'notCandidate', server });
  return term !== undefined && term < later ? refuse({ type: 'termBehindLog', server, term, later }) : row;
}
