/** The picture in words, read from the marks that draw it. So it says all that they say, and nothing that they hide. */
import { groups, range, sort } from 'd3';
import type { ServerId } from '../../engine/cluster-model';
import type { EntryMark, Mark } from '../marks/mark-types';
import type { StageOptions } from './scene/stage-instant';
import { stagePicture } from './stage-picture';
import type { StageMoment, StageView } from './stage-view';

export interface SpokenCell {
  readonly label: string;
  /** Its term or its serial number, in words; empty if the picture shows neither. */
  readonly head: string;
  readonly state: 'open' | 'unaware' | 'committed' | 'snapshot';
}

export interface SpokenPicture {
  /** What has just happened, what is broken, and what is counted. */
  readonly subject: readonly string[];
  readonly servers: readonly string[];
  /** A cell for each index from `firstIndex`; null where a log has none. */
  readonly logs: readonly { readonly name: string; readonly cells: readonly (SpokenCell | null)[] }[];
  readonly firstIndex: number;
  /** The clients, and the messages on their way. */
  readonly rest: readonly string[];
}

/** Room for every word. */
const SIZE = { width: 2400, height: 1400 };

const wordsOn = (mark: Mark): readonly string[] => {
  if (mark.says !== undefined) return [mark.says];
  if (mark.type === 'text') return [mark.text];
  return mark.type === 'pill' ? mark.lines : mark.type === 'entry' ? [mark.label] : [];
};

const sentenceOf = (words: readonly string[]) =>
  [...new Set(words.filter(Boolean))].join(', ').replaceAll('\u00a0', ' ');

/** A sentence for each thing whose marks a pattern finds. Its first group names the thing. */
function sentencesOf(marks: readonly Mark[], pattern: RegExp): string[] {
  const found = marks.filter(({ key }) => pattern.test(key));
  return groups(found, ({ key }) => pattern.exec(key)?.[1]).flatMap(
    ([, own]) => sentenceOf(own.flatMap(wordsOn)) || [],
  );
}

function cellOf({ label, head = '', look, solid, filled }: EntryMark): SpokenCell {
  const state = solid < 1 ? 'open' : filled < 1 ? 'unaware' : 'committed';
  return { label, head, state: look === 'snapshot' ? look : state };
}

export function describeMarks(moment: StageMoment, options: Omit<StageOptions, 'size'>): SpokenPicture {
  const draw = (view: StageView) =>
    stagePicture({ ...moment, view: { ...view, arrangement: 'rows' } }, null, {
      ...options,
      size: SIZE,
      isSpoken: true,
    }).marks;
  const { view } = moment;
  const marks = draw(view);
  // The logs have their table, so the servers are described without them.
  const discs = draw({ ...view, without: [...(view.without ?? []), 'logs'] }).filter((mark) => mark.type === 'server');
  const cells = marks.flatMap((mark) => {
    const place = mark.type === 'entry' ? /^(?:cell|snapshot) (\d+) (\d+)(?: \d+)?$/.exec(mark.key) : null;
    return mark.type === 'entry' && place ? { id: Number(place[1]), index: Number(place[2]), cell: cellOf(mark) } : [];
  });
  const indexes = sort(cells.map(({ index }) => index));
  const columns = range(indexes[0] ?? 0, (indexes.at(-1) ?? -1) + 1);
  const notesOn = (id: ServerId) =>
    sentencesOf(marks, new RegExp(`^(you|waits|standing|progress|commitIndex|skipped) ${id}\\b`));
  const flights = groups(marks, ({ flight }) => flight).filter(([flight]) => flight !== undefined);
  return {
    subject: [/^(violation|harm)/, /^((?:beat \w+|deleted) \d+)/, /^(verdict)/, /^((?:tally|claim) \w+)/].flatMap(
      (pattern) => sentencesOf(marks, pattern),
    ),
    servers: discs.map(({ id, description }) => sentenceOf([description, ...notesOn(id)])),
    logs: (cells.length === 0 ? [] : discs).map(({ id, name }) => ({
      name,
      cells: columns.map((index) => cells.find((one) => one.id === id && one.index === index)?.cell ?? null),
    })),
    firstIndex: indexes[0] ?? 1,
    rest: [
      ...sentencesOf(marks, /^(?:client|client name|request|result) (\d+)/),
      ...flights.flatMap(
        ([, parts]) =>
          sentenceOf([parts.find(({ message }) => message)?.message?.description ?? '', ...parts.flatMap(wordsOn)]) ||
          [],
      ),
    ],
  };
}
