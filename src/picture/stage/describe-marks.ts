/** Describes the picture for screen readers. It's built from the marks, so it reveals only what the picture shows. */
import { groups, sort } from 'd3';
import { withServerNames } from '../../i18n/server-display-names';
import type { EntryMark, Mark, ServerMark } from '../marks/mark-types';
import { sidesAmong } from './layout/sides';
import { recentHistory } from './scene/recent-history';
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
  /** Who the leaders are, how the network is divided, and who is down. */
  readonly situation: readonly string[];
  /** Sentences about the latest event, any violation, and the tallies. */
  readonly subject: readonly string[];
  readonly servers: readonly string[];
  /** Each log has a cell for each of `indexes`, or null where it has no entry. */
  readonly logs: readonly { readonly name: string; readonly cells: readonly (SpokenCell | null)[] }[];
  readonly indexes: readonly number[];
  /** Whether the table leaves out entries that the logs still have. */
  readonly isAbridged: boolean;
  /** Sentences about clients and messages in flight. */
  readonly rest: readonly string[];
}

/** A stage size that's large enough that labels aren't shortened or dropped for lack of room. */
const SIZE = { width: 2400, height: 1400 };
/** The table has columns for this many cells from the end of each log. */
const MAX_CELLS = 12;

type SpokenOptions = Omit<StageOptions, 'size'>;
type Spoken = SpokenOptions['texts']['verdicts']['spoken'];

const wordsOn = (mark: Mark): readonly string[] => {
  if (mark.says !== undefined) return [mark.says];
  if (mark.type === 'text') return [mark.text];
  return mark.type === 'pill' ? mark.lines : mark.type === 'entry' ? [mark.label] : [];
};

const wordsIn = (marks: readonly Mark[]): string[] => [
  ...new Set(marks.flatMap(wordsOn).flatMap((words) => words.replaceAll('\u00a0', ' ') || [])),
];

const withKey = (marks: readonly Mark[], pattern: RegExp) => marks.filter(({ key }) => pattern.test(key));

/** What the marks say, as a sentence each, in the order of the patterns that their keys match. */
const sentencesOf = (marks: readonly Mark[], spoken: Spoken, ...patterns: readonly RegExp[]): string[] =>
  patterns.flatMap((pattern) => wordsIn(withKey(marks, pattern))).map(spoken.sentence);

function cellOf({ label, head = '', look, solid, isNeutral }: EntryMark, isUnaware: boolean): SpokenCell {
  // A struck-out entry that's still in its row can only be an aborted transaction.
  if (look === 'deleted') return { label, head, state: 'aborted' };
  const state = solid < 1 ? 'open' : isUnaware ? 'unaware' : 'committed';
  return { label, head, state: look === 'snapshot' ? look : isNeutral ? null : state };
}

/** The marks to describe. They include the verdicts, even if the picture leaves them out. */
function marksOf({ view, ...moment }: StageMoment, options: SpokenOptions): readonly Mark[] {
  const arrangement = view.arrangement === 'ring' ? 'rows' : view.arrangement;
  const full = { ...moment, view: { ...view, arrangement, wording: undefined } };
  return stagePicture(full, null, { ...options, size: SIZE, isSpoken: true }).marks;
}

const discsOf = (marks: readonly Mark[]) => marks.filter((mark) => mark.type === 'server');

function situationOf({ trace, time, view }: StageMoment, marks: readonly Mark[], spoken: Spoken): string[] {
  const discs = discsOf(marks).filter(({ termText }) => termText !== '?');
  const ids = discs.map(({ id }) => id);
  const { network, servers } = recentHistory(trace, time).frame;
  const partition = sentencesOf(marks, spoken, /^cut/);
  const sides = partition.length > 0 ? sidesAmong(ids, network) : [];
  const showsRoles = trace.kit.hasRoles && !view.without?.includes('roles');
  const leaders = showsRoles ? discs.filter(({ look }) => look === 'leader') : [];
  // A server that's hidden or unknown could be a leader, so count the leaders only if every voter is in view.
  const isWhole = !view.isVeiled && !view.focus && ids.length === discsOf(marks).length;
  const isCounted = leaders.length > 1 || (leaders.length === 0 && showsRoles && isWhole);
  const leads = sort(leaders, ({ id }) => -servers[id - 1].term).map(({ id, termNumber }) => {
    const side = leaders.length > 1 ? sides.find((one) => one.includes(id)) : undefined;
    return spoken.leader(id, termNumber === '' ? null : Number(termNumber), side?.filter((one) => one !== id) ?? null);
  });
  const down = discs.flatMap(({ id, status }) => (status === 'crashed' ? id : []));
  const sentences = [
    isCounted ? spoken.leaders(leaders.length) : '',
    ...leads,
    ...sentencesOf(marks, spoken, /^site \d/),
    ...partition,
    ...sentencesOf(marks, spoken, /^link \d+ \d+( \w+)?$/),
    down.length > 0 ? spoken.down(down) : '',
  ];
  return [spoken.join(sentences)].filter(Boolean);
}

const subjectOf = (marks: readonly Mark[], spoken: Spoken): string[] =>
  sentencesOf(
    marks,
    spoken,
    /^(violation|harm)/,
    /^point \d/,
    /^arrow (?:\d|earlier)/,
    /^(change \w+|deleted) \d/,
    /^cause /,
    /^verdict/,
    /^count /,
    /^claim note/,
    /^notice/,
  );

/** A server's description, followed by any labels next to it. */
function serverOf(marks: readonly Mark[], { id, says = '' }: ServerMark, spoken: Spoken): string {
  const labels = wordsIn(
    withKey(marks, new RegExp(`^(waits|nextIndex|progress|commitIndex|skipped|variable) ${id}\\b`)),
  );
  return spoken.join([says, labels.length > 0 ? spoken.labeled(labels) : '']);
}

function restOf(marks: readonly Mark[], spoken: Spoken): string[] {
  const flights = groups(marks, ({ flight }) => flight).flatMap(([flight, parts]) => {
    if (flight === undefined) return [];
    const description = parts.find(({ message }) => message)?.message?.description;
    const words = wordsIn(parts);
    return (
      spoken.join([
        description ? spoken.sentence(description) : '',
        words.length > 0 ? spoken.carries(words, Boolean(description)) : '',
      ]) || []
    );
  });
  return [
    ...sentencesOf(marks, spoken, /^client \d/),
    ...(flights.length > 0 ? [spoken.inFlight(flights.length), ...flights] : []),
  ];
}

function tableOf(marks: readonly Mark[], hasIndexes: boolean): Pick<SpokenPicture, 'logs' | 'indexes' | 'isAbridged'> {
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
  const isAbridged = groups(cells, ({ id }) => id).some(([, own]) => {
    const entries = own.filter(({ mark }) => mark.look !== 'snapshot');
    const isCutOff = entries.length === own.length && own.every(({ from }) => from > 1) && hasIndexes;
    return isCutOff || entries.some(({ from, to }) => from < to || !indexes.includes(to));
  });
  return { logs, indexes, isAbridged };
}

/** Describes the picture for an HTML page, with the logs as a table. */
export function describeMarks(moment: StageMoment, options: SpokenOptions): SpokenPicture {
  const marks = marksOf(moment, options);
  const { spoken } = options.texts.verdicts;
  return withServerNames(moment.trace.run.config.names, () => ({
    situation: situationOf(moment, marks, spoken),
    subject: subjectOf(marks, spoken),
    servers: discsOf(marks).map((disc) => serverOf(marks, disc, spoken)),
    ...tableOf(marks, !moment.view.without?.includes('indexes')),
    rest: restOf(marks, spoken),
  }));
}

/** Describes the picture as plain text, with each log listed after its server. */
export function describeInLines(moment: StageMoment, options: SpokenOptions): string[] {
  const marks = marksOf(moment, options);
  const { spoken } = options.texts.verdicts;
  return withServerNames(moment.trace.run.config.names, () => [
    ...situationOf(moment, marks, spoken),
    ...subjectOf(marks, spoken),
    ...discsOf(marks).map((disc) => spoken.join([serverOf(marks, disc, spoken), disc.saysOfLog ?? ''])),
    ...restOf(marks, spoken),
  ]);
}
