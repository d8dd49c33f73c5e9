/** Describes the picture for screen readers. It's built from the marks, so it reveals only what the picture shows. */
import { groups, sort } from 'd3';
import type { EntryMark, Mark, ServerMark } from '../marks/mark-types';
import type { StageOptions } from './scene/stage-instant';
import { stagePicture } from './stage-picture';
import type { StageMoment } from './stage-view';

export interface SpokenCell {
  readonly label: string;
  /** A label for the entry, such as its term or serial number. Empty if the picture shows none. */
  readonly head: string;
  /** Null if the picture doesn't show what's committed. */
  readonly state: 'open' | 'unaware' | 'committed' | 'snapshot' | 'aborted' | null;
}

export interface SpokenPicture {
  /** Sentences about the latest event, any violation, and the tallies. */
  readonly subject: readonly string[];
  readonly servers: readonly string[];
  /** Each log has a cell for each of `indexes`, or null where it has no entry. */
  readonly logs: readonly { readonly name: string; readonly cells: readonly (SpokenCell | null)[] }[];
  readonly indexes: readonly number[];
  /** Sentences about network failures, clients, and messages in flight. */
  readonly rest: readonly string[];
}

/** A stage size that's large enough that labels aren't shortened or dropped for lack of room. */
const SIZE = { width: 2400, height: 1400 };
/** The table has columns for this many cells from the end of each log. */
const MAX_CELLS = 12;

type SpokenOptions = Omit<StageOptions, 'size'>;

const wordsOn = (mark: Mark): readonly string[] => {
  if (mark.says !== undefined) return [mark.says];
  if (mark.type === 'text') return [mark.text];
  return mark.type === 'pill' ? mark.lines : mark.type === 'entry' ? [mark.label] : [];
};

/**
 * Joins phrases with commas. The kind of comma depends on the text, because a lesson may not be in the page's language.
 */
const sentenceOf = (words: readonly string[]) =>
  [...new Set(words.filter(Boolean))].join(/\p{sc=Han}/u.test(words.join()) ? '，' : ', ').replaceAll('\u00a0', ' ');

/** Groups the marks whose keys match by the pattern's first capture group, and returns one sentence per group. */
function sentencesOf(marks: readonly Mark[], pattern: RegExp): string[] {
  const found = marks.filter(({ key }) => pattern.test(key));
  return groups(found, ({ key }) => pattern.exec(key)?.[1]).flatMap(
    ([, own]) => sentenceOf(own.flatMap(wordsOn)) || [],
  );
}

function cellOf({ label, head = '', look, solid, isNeutral }: EntryMark, isUnaware: boolean): SpokenCell {
  // A struck-out entry that's still in its row can only be an aborted transaction.
  if (look === 'deleted') return { label, head, state: 'aborted' };
  const state = solid < 1 ? 'open' : isUnaware ? 'unaware' : 'committed';
  return { label, head, state: look === 'snapshot' ? look : isNeutral ? null : state };
}

/**
 * The marks to describe. They include the explanations of servers' decisions, which the picture itself leaves out when
 * `isNarrated` is set.
 */
function marksOf({ view, ...moment }: StageMoment, options: SpokenOptions): readonly Mark[] {
  const arrangement = view.arrangement === 'ring' ? 'rows' : view.arrangement;
  const full = { ...moment, view: { ...view, arrangement, isNarrated: false } };
  return stagePicture(full, null, { ...options, size: SIZE, isSpoken: true }).marks;
}

const discsOf = (marks: readonly Mark[]) => marks.filter((mark) => mark.type === 'server');

const subjectOf = (marks: readonly Mark[]): string[] =>
  [
    /^(violation|harm)/,
    /^((?:change \w+|deleted) \d+)/,
    /^(cause \w+)/,
    /^(verdict)/,
    /^((?:tally|claim) \w+)/,
  ].flatMap((pattern) => sentencesOf(marks, pattern));

/** A server's description, followed by any labels next to it that add something. */
function serverOf(marks: readonly Mark[], { id }: ServerMark, said: string): string {
  const notes = sentencesOf(marks, new RegExp(`^(you|waits|standing|progress|commitIndex|skipped) ${id}\\b`));
  return sentenceOf([said, ...notes.filter((note) => !said.includes(note))]);
}

function restOf(marks: readonly Mark[]): string[] {
  // Leave out clients that have sent no request, whose description would be just a name.
  const idle = sentencesOf(marks, /^client (\d+)/);
  const flights = groups(marks, ({ flight }) => flight).filter(([flight]) => flight !== undefined);
  return [
    ...sentencesOf(marks, /^(cut|link \d+ \d+)/),
    ...sentencesOf(marks, /^(?:client|client name|open requests|request|result) (\d+)/).filter(
      (said) => !idle.includes(said),
    ),
    ...flights.flatMap(
      ([, parts]) =>
        sentenceOf([parts.find(({ message }) => message)?.message?.description ?? '', ...parts.flatMap(wordsOn)]) || [],
    ),
  ];
}

function tableOf(marks: readonly Mark[]): Pick<SpokenPicture, 'logs' | 'indexes'> {
  const bars = marks.filter((mark) => mark.type === 'commitBar');
  const isUnaware = (id: number, index: number) =>
    bars.length > 0 && !bars.some(({ server, from, to }) => server === id && from <= index && index <= to);
  const cells = marks.flatMap((mark) => {
    const place = mark.type === 'entry' ? /^(?:cell|snapshot) (\d+) (\d+)(?: \d+)?$/.exec(mark.key) : null;
    if (mark.type !== 'entry' || place === null) return [];
    const [id, from] = place.slice(1).map(Number);
    // One mark can stand for several merged entries.
    return { id, from, to: from + (mark.count ?? 1) - 1, mark };
  });
  const ends = groups(cells, ({ id }) => id).flatMap(([, own]) => sort(own.map(({ to }) => to)).slice(-MAX_CELLS));
  const indexes = sort(new Set(ends));
  const logs = (cells.length === 0 ? [] : discsOf(marks)).map(({ id, name }) => ({
    name,
    cells: indexes.map((index) => {
      const cell = cells.find((one) => one.id === id && one.from <= index && index <= one.to);
      return cell === undefined ? null : cellOf(cell.mark, isUnaware(id, index));
    }),
  }));
  return { logs, indexes };
}

/** Describes the picture for an HTML page, with the logs as a table. */
export function describeMarks(moment: StageMoment, options: SpokenOptions): SpokenPicture {
  const marks = marksOf(moment, options);
  const servers = discsOf(marks).map((disc) => serverOf(marks, disc, disc.says ?? ''));
  return { subject: subjectOf(marks), servers, ...tableOf(marks), rest: restOf(marks) };
}

/** Describes the picture as plain text, with each log listed after its server. */
export function describeInLines(moment: StageMoment, options: SpokenOptions): string[] {
  const marks = marksOf(moment, options);
  const servers = discsOf(marks).map((disc) => serverOf(marks, disc, disc.description));
  return [...subjectOf(marks), ...servers, ...restOf(marks)];
}
