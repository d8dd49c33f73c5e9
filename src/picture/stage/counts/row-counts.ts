/** Draws tallies side by side next to the rows, dividing the space between them. */
import { extent, sum } from 'd3';
import type { ServerId } from '../../../engine/cluster-model';
import { grantedVotersIn } from '../../../engine/trace/decision-evidence';
import { faded } from '../../marks/blend-marks';
import { firstThatFits } from '../../marks/fit-text';
import { labelMarks, type Statement, type Words } from '../../marks/label';
import { boxMark, LAYER, type Mark, type StripMark } from '../../marks/mark-types';
import { MIN_FONT } from '../../marks/sizes';
import type { StageScene } from '../scene/stage-scene';
import { spokenCountMark } from './spoken-count';
import { type Count, isMajority, seatOf, shareOf, stripOf } from './strip-marks';

/**
 * The limits on a seat's radius, as shares of its strip's width and of a server's radius. During a step, `inStep`
 * replaces `server`.
 */
const SHARE = { width: 0.35, server: 0.5, inStep: 0.7 };
/** The margin around the seats on rows, and between a strip and its text. */
const MARGIN = 4;
const MIN_WIDTH_FOR_LARGE_COUNT = 500;

/** The space for one strip: its center, its width, and the centers of the first and last rows. */
type Column = Readonly<Record<'x' | 'width' | 'top' | 'bottom', number>>;

/** A strip, and where its text begins above and below it. */
interface Placed {
  readonly strip: StripMark;
  readonly above: number;
  readonly below: number;
}

function stripOnRows(scene: StageScene, count: Count, half: number, { x, width, top, bottom }: Column): Placed {
  const { layout, look } = scene;
  const { sizes } = layout;
  const row = count.rows[half];
  const r = Math.min(
    look.stressesTallies ? sizes.rowSeat : sizes.seat + 2,
    layout.r * (look.stressesTallies ? SHARE.inStep : SHARE.server),
    width * SHARE.width,
  );
  const voters = row.voters.filter((id) => scene.isSeated(id));
  const y = (top + bottom) / 2;
  // A list of members doesn't count anything, so its seats show names instead of check marks.
  const isRoster = count.isByName && grantedVotersIn(row).length === 0;
  const seats = voters.map((id) => ({
    ...seatOf(scene, count, row, id, isRoster ? r : 0),
    ...(count.supposed?.includes(id) && r > MIN_FONT / 2 && { name: '?' }),
    x: 0,
    y: layout.seats[id - 1].y - y,
  }));
  const size = { width: Math.min(2 * (r + MARGIN), width - 1), height: bottom - top + 2 * (r + MARGIN) };
  // The title keeps clear of a highlighted first row.
  const reach = count.isByName ? Math.max(r, (layout.logs?.cellHeight ?? 0) / 2 - 2) : r;
  return { strip: { ...stripOf(count, half), ...size, x, y, r, seats }, above: top - reach, below: bottom + r };
}

/** @param owner the name of the server that's counting if several servers are, and otherwise an empty string */
function marksOfHalf(
  scene: StageScene,
  count: Count,
  half: number,
  column: Column,
  owner: string,
  isFirst: boolean,
): Mark[] {
  const { sizes, logs } = scene.layout;
  const { verdicts } = scene.texts;
  const { x, width } = column;
  const row = count.rows[half];
  const { strip, above, below } = stripOnRows(scene, count, half, column);
  const agreed = grantedVotersIn(row);
  const say = (name: string, text: string, look: Words['look'], rank: number, font?: number): Statement => ({
    parts: [{ key: `${strip.key} ${name}`, text, look, font }],
    rank,
    // A narrow strip has no room for a configuration's full name.
    brief: verdicts.shortHalves[verdicts.halves.indexOf(text)],
  });
  const words = (grows: 'up' | 'down', statements: readonly Statement[]) => {
    const reach = MARGIN + 1 + sizes.line / 2;
    // The remark about why a majority isn't enough is wider than a small strip, so the first strip uses the spare room
    // on its left.
    const extra = grows === 'down' && count.remark && isFirst ? sizes.strip / 2 : 0;
    // Two servers' titles would otherwise run together.
    const span = grows === 'up' && owner !== '' && !isNarrow ? width - sizes.note : width;
    const [left, right, lines] = [x - span / 2 - extra, x + span / 2, logs?.table?.strips?.lines ?? 1];
    return labelMarks(
      { left, right, x, y: grows === 'up' ? above - reach : below + reach, lines, grows },
      statements,
      sizes,
    );
  };
  const remark = count.remark ?? (scene.kit.hasRoles ? verdicts.majority(isMajority(row)) : '');
  const isNarrow = width < sizes.note * 4;
  const isLarge = scene.look.stressesTallies;
  const font = isLarge && count.share === undefined && width >= sizes.word * 5 ? sizes.cause : undefined;
  // On a slide, the strips are narrow, but the count that the step is about must be readable from the back of the room.
  const isDecisive =
    count.owner === undefined && count.share === undefined && scene.layout.size.width >= MIN_WIDTH_FOR_LARGE_COUNT;
  const countFont = font ?? (isDecisive && width >= sizes.name * 3 ? sizes.name : undefined);
  const isReached = isLarge && isMajority(row) && count.remark === undefined;
  return [
    { ...strip, layer: LAYER.ground },
    ...words('up', [
      say('half', count.rows.length > 1 ? verdicts.halves[half] : '', 'plain', 2),
      say('title', isNarrow && owner !== '' ? '' : count.title, 'plain', 1),
      say('basis', firstThatFits([count.basis ?? ''], width, sizes.note), 'plain', 0.5),
      say('owner', owner, 'strong', isNarrow ? 3 : 0),
    ]),
    ...words('down', [
      say(
        'words',
        isNarrow ? `${agreed.length}/${row.voters.length}` : shareOf(scene, count, row),
        'strong',
        1,
        countFont,
      ),
      say('remark', isNarrow ? '' : remark, isReached ? 'strong' : 'quiet', 0, isReached ? font : undefined),
    ]),
  ];
}

export function stripsBesideRows(scene: StageScene, counts: readonly Count[]): Mark[] {
  if (scene.options.isSpoken) return counts.map((count) => spokenCountMark(scene, count));
  const { sizes, seats, logs } = scene.layout;
  const place = logs?.table?.strips;
  if (!place) return [];
  const [top = 0, bottom = 0] = extent(scene.servers, ({ id }) => seats[id - 1].y);
  // The tallies that a step asks for (its claim) have no `owner`. They replace the servers' own tallies, so each kind
  // is laid out from the left on its own.
  const kin = (count: Count) => counts.filter(({ owner }) => (owner === undefined) === (count.owner === undefined));
  const presence = ({ opacity, rows }: Count) => Math.min(1, opacity * 3) * rows.length;
  return counts.flatMap((count) => {
    const others = kin(count);
    const { owner: id = 0 } = count;
    const taken = sum(others, presence);
    const width = Math.min(sizes.strip, place.width / Math.max(1, taken));
    const before = sum(others.slice(0, others.indexOf(count)), presence);
    const hasRivals = others.length > 1 && id > 0;
    // The key changes with the number of tallies, so that a tally fades to its new position instead of jumping.
    const keyed = { ...count, key: hasRivals ? `${count.key} @${others.length}` : count.key };
    const marks = count.rows.flatMap((_, half) => {
      const column = { x: place.left - scene.slack + width * (before + half + 0.5), width, top, bottom };
      return marksOfHalf(scene, keyed, half, column, hasRivals ? scene.nameOf(id) : '', before + half === 0);
    });
    return faded(marks, count.opacity);
  });
}

/** Highlights the rows of the servers that two tallies share, from the disc to the last strip. */
export function sharedRowMarks(scene: StageScene, ids: readonly ServerId[], strips: number): Mark[] {
  const { seats, sizes, logs } = scene.layout;
  const place = logs?.table?.strips;
  if (!place) return [];
  const right = place.left - scene.slack + Math.min(place.width, strips * sizes.strip) - 1;
  const height = Math.min(logs.cellHeight + sizes.line / 2, logs.cellHeight + logs.table.gap - 2);
  return ids
    .filter((id) => scene.isSeated(id))
    .map((id) => {
      const { x: left, y } = seats[id - 1];
      return boxMark(`shared row ${id}`, 'shared', {
        x: (left + right) / 2,
        y,
        width: right - left,
        height,
        r: height / 4,
      });
    });
}
