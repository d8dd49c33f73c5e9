/** Reads entries that give both an index and a labeled term, such as `[2:T1]` or `(term=1, index=2)`. */
import { atLine, excerpt, refuse } from '../scenario-errors';
import { QUOTED } from '../syntax/quotes';
import { COMMAND } from '../syntax/words';
import type { Layout, SourceLine } from './table-layout';

const TERM = String.raw`(?:term|t|任期) ?[:=]? ?(\d+)`;
const INDEX_LABEL = '(?:index|idx|i|#|索引) ?[:=]? ?';
const INDEX = String.raw`(?:${INDEX_LABEL})?(\d+)`;
const SEPARATOR = '(?: ?[-:,;|/@] ?| )';
const INDEX_FIRST = new RegExp(`^${INDEX}${SEPARATOR}${TERM}(?:${SEPARATOR}(${COMMAND}))?$`, 'i');
/** Matches an entry whose term comes before its index. It skips `T1:2`, which already means an entry from term 1. */
const TERM_FIRST = new RegExp(`^(?!t\\d+: ?\\d)${TERM}${SEPARATOR}${INDEX}(?:${SEPARATOR}(${COMMAND}))?$`, 'i');
/** Matches `2:cmd:T1`. The command can't be a number or a term, and a final `t=1` isn't read as the term. */
const TERM_LAST = new RegExp(`^${INDEX}${SEPARATOR}(?!\\d+\\W|t\\d)(${COMMAND})${SEPARATOR}(?!t ?=)${TERM}$`, 'i');

/** Anything short in a pair of brackets, which `entryOf` then tries to read. */
const BRACKETED = String.raw`[[({<⟨【]([^[\](){}⟨⟩【】>]{4,100})[\])}>⟩】]`;
/** The three forms that need no brackets, here without their index: `2:T1` or `2@T1:cmd`, `2:cmd:T1`, and `2(T1)`. */
const AFTER_BARE_INDEX = [
  String.raw`(?:: ?|[@/-])(?:term ?|t|任期 ?)\d+(?::${COMMAND})?`,
  String.raw`:[^\s:,|()[\]/;]{1,64}[:@](?:term|t|任期)\d+`,
  String.raw`\(t\d+\)`,
].join('|');
const BARE = String.raw`(?<![\p{L}\d_=←])\d+(?:${AFTER_BARE_INDEX})(?![^\s,|\])/;])`;
/**
 * Matches anything that may be a labeled entry. It also matches quoted text, so that it's skipped, and the separators
 * between servers that share a line. Only a pair's opening bracket is consumed, so that its contents are still scanned
 * if the pair turns out not to be one entry.
 */
const CANDIDATE = new RegExp(`${QUOTED}|${BARE}|(?=${BRACKETED})[^]|[/;]`, 'giu');

interface Entry {
  /** Where the entry starts in its line. */
  readonly at: number;
  readonly typed: string;
  readonly index: number;
  /** The same entry without its index, as `term` or `term:command`. */
  readonly cell: string;
}

interface Log {
  readonly source: SourceLine;
  readonly entries: readonly Entry[];
}

function entryOf(content: string): Pick<Entry, 'index' | 'cell'> | null {
  const entry = (index: string, term: string, command?: string) =>
    // A "command" such as `2:T1` is really the next entry.
    /^\d+:t/i.test(command ?? '') ? null : { index: Number(index), cell: command ? `${term}:${command}` : term };
  const indexFirst = INDEX_FIRST.exec(content);
  if (indexFirst) return entry(indexFirst[1], indexFirst[2], indexFirst[3]);
  const termLast = TERM_LAST.exec(content);
  if (termLast) return { index: Number(termLast[1]), cell: `${termLast[3]}:${termLast[2].replace(/:$/, '')}` };
  const termFirst = TERM_FIRST.exec(content);
  return termFirst && entry(termFirst[2], termFirst[1], termFirst[3]);
}

/** In `Server 1:T1 T2`, the match `1:T1` starts inside the server's name, so it isn't an entry. */
function startsInName(before: string, after: string): boolean {
  // A name ends at a colon, tab, bracket, or bar, or at a space or comma after `S1`, `(leader)`, or `A`.
  const hasNameEnded = /[:\t[]|\S ?\||(?:\d|\)|^ ?\p{L})[ ,]+$/u.test(before);
  const isLabeledEntryNext = /^[\s,]+\d+[:@/(-]/.test(after);
  return !hasNameEnded && !isLabeledEntryNext;
}

/** The labeled entries of each server on a line. */
function logsIn(source: SourceLine): Log[] {
  const { text } = source;
  const logs: Entry[][] = [[]];
  let logStart = 0;
  let entryEnd = 0;
  for (const { 0: match, 1: bracketed, index: at } of text.matchAll(CANDIDATE)) {
    if (at < entryEnd) continue;
    if (match === '/' || match === ';') {
      logs.push([]);
      logStart = at + 1;
    }
    const isBare = bracketed === undefined;
    const typed = isBare ? match : text.slice(at, at + bracketed.length + 2);
    const entry = entryOf(isBare ? match.replace(/\((.+)\)$/, ':$1') : bracketed.trim());
    if (entry === null || (isBare && startsInName(text.slice(logStart, at), text.slice(at + typed.length)))) continue;
    logs[logs.length - 1].push({ ...entry, at, typed });
    entryEnd = at + typed.length;
  }
  return logs.filter((entries) => entries.length > 0).map((entries) => ({ source, entries }));
}

/** Whether plain terms come before a log's labeled entries, as in `S1: 1 1 3:T2`. */
const startsWithPlainTerms = ({ source, entries }: Log): boolean =>
  /[:|] ?\d+[\s\d,|]* $/.test(source.text.slice(0, entries[0].at).slice(-30));

/** Whether an entry such as `1:T2` could also mean term 1 with a command named T2. */
const couldBeTermAndCommand = ({ typed }: Entry): boolean => /^\d+:(?: |\S+[:@])?t\d+$/i.test(typed);

/** The line and the entry that stop the logs from being numbered consecutively from `first`, if any. */
function badEntryIn(logs: readonly Log[], first: number): { line: number; entry: Entry } | null {
  for (const { source, entries } of logs) {
    const entry = entries.find(({ index }, i) => index !== first + i);
    if (entry) return { line: source.line, entry };
  }
  return logs.some(startsWithPlainTerms) ? { line: logs[0].source.line, entry: logs[0].entries[0] } : null;
}

function withCells(source: SourceLine, logs: readonly Log[]): string {
  return logs
    .flatMap((log) => (log.source === source ? log.entries : []))
    .reduceRight(
      (row, { at, typed, cell }) => `${row.slice(0, at)} ${cell} ${row.slice(at + typed.length)}`,
      source.text,
    )
    .replace(new RegExp(`(${QUOTED})| +(?=[ ,\t])`, 'g'), '$1')
    .trim();
}

/** Removes the index from each labeled entry. `first` is the logs' first index, or null if nothing was removed. */
export function withoutIndexLabels(
  lines: readonly SourceLine[],
  firstIndex: number | null,
): Layout & { first: number | null } {
  const logs = lines.flatMap(logsIn);
  if (logs.length === 0) return { lines, notes: [], first: null };
  const [example] = logs[0].entries;
  const note = { line: logs[0].source.line, text: excerpt(example.typed) };
  const first = firstIndex ?? example.index;
  const bad = badEntryIn(logs, first);

  // If the numbers don't work as indexes, as in `1:T1 1:T2`, read them as terms with commands named T1 and T2.
  // The same goes for logs that each have a single entry, such as `2:T1`, if nothing says that they start past index 1.
  const isLoneEntryPastStart = first !== (firstIndex ?? 1) && logs.every(({ entries }) => entries.length === 1);
  if ((bad || isLoneEntryPastStart) && logs.every(({ entries }) => entries.every(couldBeTermAndCommand)))
    return { lines, notes: [{ type: 'termAndCommand', ...note }], first: null };

  if (bad) atLine(bad.line, () => refuse({ type: 'badIndex', text: excerpt(bad.entry.typed) }));
  return {
    lines: lines.map((source) => ({ ...source, text: withCells(source, logs) })),
    notes: [{ type: 'indexFirst', ...note }],
    first,
  };
}
