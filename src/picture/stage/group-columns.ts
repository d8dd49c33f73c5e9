/** Several Raft groups at once: a column for each group, and in it the same servers in the same rows. */
import { scaleBand } from 'd3';
import { TIMER_RING_RADIUS_RATIO } from '../primitives/svg-paths';
import { LAYER, type Mark, type StagePicture } from './marks';
import { raftGroupLetter } from './RaftGroupBadges';
import type { StageOptions } from './stage-scene';
import type { StageMoment, StageMove, StageView } from './stage-view';

type Draw = (moment: StageMoment, move: StageMove | null, options: StageOptions) => StagePicture;

const HEAD = 42;
const MIN_WIDTH = 110;
/** A narrower column has room only for the commands. */
const MIN_WIDTH_FOR_VALUES = 200;

/** Each group has keys of its own, as if they began with its letter. */
export const keyPrefixOf = (group: number): string => `${'abcdefghi'.charAt(group - 1)}/`;

export const hasGroupColumns = ({ groups = [], view }: StageMoment, { size }: StageOptions): boolean =>
  view.arrangement === 'rows' && groups.length > 1 && size.width / groups.length >= MIN_WIDTH;

/** The reader acts on the group of `moment.trace`; the others are there to be seen. */
export function groupColumns(
  moment: StageMoment,
  move: StageMove | null,
  options: StageOptions,
  draw: Draw,
): StagePicture {
  const { groups = [], trace: own } = moment;
  const { size, texts } = options;
  const band = scaleBand(groups.keys(), [0, size.width]).paddingInner(0.04);
  const room = { width: Math.floor(band.bandwidth()), height: size.height - HEAD };
  const columns = groups.map((trace, i) => {
    const isOwn = trace === own;
    const viewOf = ({ subject, without = [], ...view }: StageView): StageView => ({
      ...view,
      entries: view.entries && Math.max(3, view.entries),
      keyPrefix: keyPrefixOf(i + 1),
      subject: subject && (isOwn ? { ...subject, servers: [] } : { since: Infinity }),
      without: [
        ...without,
        'client',
        'verdicts',
        ...(isOwn ? [] : (['tallies'] as const)),
        ...(room.width < MIN_WIDTH_FOR_VALUES ? (['values', 'indexes', 'tallies'] as const) : []),
      ],
    });
    const from = move && { ...move, from: { trace, time: move.from.time, view: viewOf(move.from.view) } };
    const { selection, broken, ...shared } = options;
    const chosen = isOwn ? { selection, broken } : null;
    const picture = draw({ trace, time: moment.time, view: viewOf(moment.view) }, from, {
      ...shared,
      ...chosen,
      size: room,
    });
    const left = band(i) ?? 0;
    const head = { type: 'text', layer: LAYER.notes, x: left + room.width / 2, anchor: 'middle', opacity: 1 } as const;
    const marks: Mark[] = [
      {
        ...head,
        key: `group ${i}`,
        y: 17,
        font: 16,
        look: isOwn ? 'strong' : 'plain',
        text: texts.group(raftGroupLetter(i + 1)),
      },
      { ...head, key: `keys ${i}`, y: 34, font: 13, look: 'quiet', text: texts.groupKeys(keyPrefixOf(i + 1)) },
      {
        type: 'path',
        key: `edge ${i}`,
        layer: LAYER.lines,
        x: left - 4,
        y: 0,
        d: `M0 4V${size.height - 4}`,
        look: 'slots',
        opacity: i && 1,
      },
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
      ...{ type: 'box', key: `machine ${i}`, layer: LAYER.bands, look: 'machine', r: 10, opacity: 1 },
      ...{ x: size.width / 2, y, width: size.width - 2 },
      height: Math.min(layout.rowPitch - 6, Math.max(2 * layout.r * TIMER_RING_RADIUS_RATIO, layout.cell.height) + 14),
    }),
  );
  return {
    ...picture,
    marks: [...machines, ...columns.flatMap(({ marks }) => marks)].sort((a, b) => a.layer - b.layer),
    layout: { ...layout, size, seats, places: seats },
    camera: { x: 0, y: 0, ...size },
  };
}
