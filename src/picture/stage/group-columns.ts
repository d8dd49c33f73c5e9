/** Draws several Raft groups side by side, with a column for each group and a row for each machine. */

import type { ServerId } from '../../engine/cluster-model';
import { textMark } from '../marks/label';
import { boxMark, type Mark } from '../marks/mark-types';
import { lookOf } from './looks';
import { recentHistory } from './scene/recent-history';
import type { StageOptions } from './scene/stage-instant';
import type { StagePicture, StageScene } from './scene/stage-scene';
import type { StageAnimation, StageMoment, StageView } from './stage-view';

type Draw = (moment: StageMoment, animation: StageAnimation | null, options: StageOptions) => StagePicture;

const HEADING_HEIGHT = 42;
const GUTTER = 8;
const MIN_WIDTH = 96;
/** Columns with little or no log stay this close, so that a row still reads as one machine. */
const SPARSE_PITCH = 260;
/** A narrower column has room only for the commands. */
const MIN_WIDTH_FOR_VALUES = 200;

/** Groups are named α, β, γ, and so on, because servers may be named with Latin letters. */
export const raftGroupLetter = (group: number): string => 'αβγδεζηθι'.charAt(group - 1);

/** A server's label that lists the groups it leads, for when only one group is drawn. Empty if it leads none. */
export function groupsLedBy({ groups, time, texts }: StageScene, id: ServerId): string {
  const led = (groups.length > 1 ? groups : []).flatMap((trace, i) => {
    const server = recentHistory(trace, time).frame.servers[id - 1];
    return server?.role === 'leader' && server.status !== 'crashed' ? raftGroupLetter(i + 1) : [];
  });
  return led.length === 0 ? '' : texts.inGroup(led.join(' '), texts.role.leader);
}

/** The prefix shown on a group's keys, which makes it clear that each group stores different data. */
const keyPrefixOf = (group: number): string => `${'abcdefghi'.charAt(group - 1)}/`;

export const hasGroupColumns = ({ groups = [], view }: StageMoment, { size, isSpoken }: StageOptions): boolean =>
  !isSpoken && view.arrangement === 'rows' && groups.length > 1 && size.width / groups.length >= MIN_WIDTH;

interface Column {
  readonly group: number;
  /** Whether this is the group that the reader acts on. The other columns are only for comparison. */
  readonly isActive: boolean;
  readonly left: number;
  readonly width: number;
}

/** Draws each group with `draw` and joins the pictures. The active group is the one whose trace is `moment.trace`. */
export function groupColumns(
  moment: StageMoment,
  animation: StageAnimation | null,
  options: StageOptions,
  draw: Draw,
): StagePicture {
  const { groups = [], time, view } = moment;
  const { selection, broken, size, ...shared } = options;
  const isSparse = view.without?.some((part) => part === 'logs' || part === 'indexes');
  const pitch = Math.min((size.width + GUTTER) / groups.length, isSparse ? SPARSE_PITCH : Infinity);
  const margin = (size.width + GUTTER - pitch * groups.length) / 2;
  const width = Math.floor(pitch - GUTTER);
  const columns = groups.map((trace, i) => {
    const column: Column = { group: i + 1, isActive: trace === moment.trace, left: margin + i * pitch, width };
    const from = animation && { trace, time: animation.from.time, view: viewInColumn(animation.from.view, column) };
    const picture = draw({ trace, time, view: viewInColumn(view, column) }, from && { ...animation, from }, {
      ...shared,
      keyPrefix: keyPrefixOf(column.group),
      ...(column.isActive && { selection, broken }),
      size: { width, height: size.height - HEADING_HEIGHT },
    });
    return { ...column, picture };
  });
  const { picture, left } = columns.find(({ isActive }) => isActive) ?? columns[0];
  const seats = picture.layout.seats.map((seat) => ({ ...seat, x: seat.x + left, y: seat.y + HEADING_HEIGHT }));
  const layout = { ...picture.layout, size, seats };
  const marks = [
    ...machineMarks(layout, margin),
    ...columns.flatMap((column) => [...headingMarks(column, options), ...movedInto(column, column.picture.marks)]),
  ];
  return { ...picture, layout, marks: marks.sort((a, b) => a.layer - b.layer), viewBox: { x: 0, y: 0, ...size } };
}

/** Adapts a view to a column, mostly by leaving out what doesn't fit or only belongs to the active group. */
function viewInColumn(view: StageView, { isActive, width }: Column): StageView {
  const { subject, without = [] } = view;
  const { explainsMessages } = lookOf(view);
  return {
    ...view,
    entries: without.includes('indexes') ? view.entries : view.entries && Math.max(3, view.entries),
    room: undefined,
    notice: undefined,
    playedFrom: isActive ? view.playedFrom : undefined,
    // No server is singled out, and in the other groups' columns, no event is recent enough to be the subject.
    subject: subject && (isActive ? { ...subject, servers: [] } : { since: Infinity }),
    without: [
      ...without,
      'client',
      'verdicts',
      ...(isActive || !explainsMessages ? [] : (['messages'] as const)),
      // A lesson's step with several groups is about their leaders, so tallies would distract from it.
      ...(isActive && !explainsMessages ? [] : (['tallies'] as const)),
      ...(width < MIN_WIDTH_FOR_VALUES ? (['values', 'indexes', 'tallies'] as const) : []),
    ],
  };
}

function headingMarks({ group, isActive, left, width }: Column, { texts }: StageOptions): Mark[] {
  const x = left + width / 2;
  const name = texts.group(raftGroupLetter(group));
  return [
    textMark({ key: `group ${group - 1}`, text: name, look: isActive ? 'strong' : 'plain' }, x, 12, 16),
    textMark({ key: `keys ${group - 1}`, text: texts.groupKeys(keyPrefixOf(group)), look: 'quiet' }, x, 30, 13),
  ];
}

const movedInto = ({ group, isActive, left }: Column, marks: readonly Mark[]): Mark[] =>
  marks.map((mark) => ({
    ...mark,
    key: `${group - 1} ${mark.key}`,
    x: mark.x + left,
    y: mark.y + HEADING_HEIGHT,
    isAside: !isActive,
  }));

/** A band behind each row shows that the row is one machine, which crashes for all groups at once. */
const machineMarks = ({ seats, size, r }: StagePicture['layout'], margin: number): Mark[] =>
  seats.map(({ y }, i) =>
    boxMark(`machine ${i}`, 'ground', {
      x: size.width / 2,
      y,
      r: 10,
      width: size.width - 2 * margin - 2,
      height: 2 * r + 8,
    }),
  );
