/** Where a step is about one majority, its count is drawn large, in the hub of the ring. */
import { faded } from '../../marks/blend-marks';
import { textMark } from '../../marks/label';
import { LAYER, type Mark } from '../../marks/mark-types';
import { isRoutine } from '../scene/emphasis';
import { remember } from '../scene/remember';
import type { StageScene } from '../scene/stage-scene';
import { type Count, isMajority, shareOf, stripInLine } from './strip-marks';
import { talliesOf } from './tallies';

/** The most that a seat's radius takes of a server's radius and of the hub's, and all seats of the hub's width. */
const SHARE = { server: 0.4, hub: 0.26, width: 0.42 };
/** Between more servers, messages cross the hub. */
const MAX_SERVERS_WITH_MESSAGES = 3;

const seatRadius = ({ layout: { r, hub } }: StageScene, seats: number): number =>
  hub === null ? 0 : Math.min(r * SHARE.server, hub.r * SHARE.hub, (2 * hub.r * SHARE.width) / seats);

/** Whether these counts are a single one, and the hub is free for it when the step has come to rest. */
export function fitsHub(scene: StageScene, counts: readonly Count[]): boolean {
  const { view, layout, cuts, history, emphasis } = scene.atEnd();
  const [count] = counts;
  if (view.subject === undefined || counts.length !== 1 || count.rows.length > 1 || cuts.length > 0) return false;
  const isCrossed =
    layout.seating.length > MAX_SERVERS_WITH_MESSAGES &&
    scene.shows('messages') &&
    history.journeys.some(
      (one) => one.end === undefined && emphasis.atRest(one) * emphasis.message(one) > 0 && !isRoutine(scene, one),
    );
  return !isCrossed && seatRadius(scene, count.rows[0].voters.length) > layout.sizes.seat * 1.3;
}

/** The tallies with which a step ends. */
export function talliesAtEnd(scene: StageScene): readonly Count[] {
  const end = scene.atEnd();
  return scene.view.subject === undefined ? [] : remember(end, 'tallies', () => talliesOf(end));
}

/** Its title, its seats, and whether they are a majority. */
export function hubCountMarks(scene: StageScene, count: Count): readonly Mark[] {
  const { hub, sizes } = scene.layout;
  const [row] = count.rows;
  if (hub === null) return [];
  const { verdicts } = scene.texts;
  const { x, y } = hub;
  const strip = stripInLine(scene, { ...count, key: `${count.key} @hub` }, 0, seatRadius(scene, row.voters.length));
  const remark =
    count.remark ?? (isMajority(row) || count.owner === undefined ? verdicts.majority(isMajority(row)) : '');
  const share = shareOf(scene, count, row);
  const text = remark === '' ? share : verdicts.withReason(share, remark);
  const reach = strip.height / 2 + sizes.line * 0.8;
  return faded(
    [
      textMark(
        { key: `${strip.key} title`, text: count.longTitle ?? count.title, look: 'quiet' },
        x,
        y - reach,
        sizes.note,
      ),
      { ...strip, x, y, layer: LAYER.bodies },
      textMark(
        { key: `${strip.key} words`, text, look: isMajority(row) ? 'strong' : 'plain' },
        x,
        y + reach,
        sizes.word,
      ),
    ],
    count.opacity,
  );
}
