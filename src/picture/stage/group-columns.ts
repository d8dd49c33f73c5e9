/** Several Raft groups at once: a column for each group, and in it the same servers in the same rows. */
import type { ServerId } from '../../engine/cluster-model';
import { textMark } from '../marks/label';
import { LAYER, type Mark } from '../marks/mark-types';
import { recentHistory } from './scene/recent-history';
import type { StageOptions } from './scene/stage-instant';
import type { StagePicture, StageScene } from './scene/stage-scene';
import type { StageAnimation, StageMoment, StageView } from './stage-view';

type Draw = (moment: StageMoment, animation: StageAnimation | null, options: StageOptions) => StagePicture;

const HEAD = 42;
const GUTTER = 8;
const MIN_WIDTH = 110;
/** A narrower column has room only for the commands. */
const MIN_WIDTH_FOR_VALUES = 200;

/** α, β, γ …, because Latin letters may be the names of servers. */
export const raftGroupLetter = (group: number): string => 'αβγδεζηθι'.charAt(group - 1);

/** Where only one group is drawn, each server says which groups it leads. Empty if it leads none. */
export function groupsLedBy({ groups, time, texts }: StageScene, id: ServerId): string {
  const led = (groups.length > 1 ? groups : []).flatMap((trace, i) => {
    const server = recentHistory(trace, time).frame.servers[id - 1];
    return server?.role === 'leader' && server.status !== 'crashed' ? raftGroupLetter(i + 1) : [];
  });
  return led.length === 0 ? '' : texts.inGroup(led.join(' '), texts.role.leader);
}

/** Each group has keys of its own, as if they began with its letter. */
export const keyPrefixOf = (group: number): string => `${'abcdefghi'.charAt(group - 1)}/`;

export const hasGroupColumns = ({ groups = [], view }: StageMoment, { size, isSpoken }: StageOptions): boolean =>
  !isSpoken && view.arrangement === 'rows' && groups.length > 1 && size.width / groups.length >= MIN_WIDTH;

/** The reader acts on the group of `moment.trace`; the others are there to be seen. */
export function groupColumns(
  moment: StageMoment,
  animation: StageAnimation | null,
  options: StageOptions,
  draw: Draw,
): StagePicture {
  const { groups = [], trace: own } = moment;
  const { size, texts } = options;
  const pitch = (size.width + GUTTER) / groups.length;
  const room = { width: Math.floor(pitch - GUTTER), height: size.height - HEAD };
  const columns = groups.map((trace, i) => {
    const isOwn = trace === own;
    const viewOf = ({ subject, without = [], ...view }: StageView): StageView => ({
      ...view,
      entries: view.entries && Math.max(3, view.entries),
      keyPrefix: keyPrefixOf(i + 1),
      notice: undefined,
      playedFrom: isOwn ? view.playedFrom : undefined,
      subject: subject && (isOwn ? { ...subject, servers: [] } : { since: Infinity }),
      without: [
        ...without,
        'client',
        'verdicts',
        // A step with several groups is about their leaders.
        ...(isOwn && subject === undefined ? [] : (['tallies'] as const)),
        ...(room.width < MIN_WIDTH_FOR_VALUES ? (['values', 'indexes', 'tallies'] as const) : []),
      ],
    });
    const from = animation && {
      ...animation,
      from: { trace, time: animation.from.time, view: viewOf(animation.from.view) },
    };
    const { selection, broken, ...shared } = options;
    const chosen = isOwn ? { selection, broken } : null;
    const picture = draw({ trace, time: moment.time, view: viewOf(moment.view) }, from, {
      ...shared,
      ...chosen,
      size: room,
    });
    const left = i * pitch;
    const x = left + room.width / 2;
    const marks: Mark[] = [
      textMark(
        { key: `group ${i}`, text: texts.group(raftGroupLetter(i + 1)), look: isOwn ? 'strong' : 'plain' },
        x,
        12,
        16,
      ),
      textMark({ key: `keys ${i}`, text: texts.groupKeys(keyPrefixOf(i + 1)), look: 'quiet' }, x, 30, 13),
      ...picture.marks.map(
        (mark): Mark => ({ ...mark, key: `${i} ${mark.key}`, x: mark.x + left, y: mark.y + HEAD, isAside: !isOwn }),
      ),
    ];
    return { ...picture, marks, left, isOwn };
  });
  const { layout, left, ...picture } = columns.find(({ isOwn }) => isOwn) ?? columns[0];
  const seats = layout.seats.map((seat) => ({ ...seat, x: seat.x + left, y: seat.y + HEAD }));
  // A row is one machine, which crashes for all groups.
  const machines = seats.map(
    ({ y }, i): Mark => ({
      type: 'box',
      key: `machine ${i}`,
      layer: LAYER.ground,
      look: 'ground',
      x: size.width / 2,
      y,
      r: 10,
      width: size.width - 2,
      height: 2 * layout.r + 8,
      opacity: 1,
    }),
  );
  return {
    ...picture,
    marks: [...machines.flat(), ...columns.flatMap(({ marks }) => marks)].sort((a, b) => a.layer - b.layer),
    layout: { ...layout, size, seats },
    viewBox: { x: 0, y: 0, ...size },
  };
}
