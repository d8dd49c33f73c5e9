/** The stage as marks: a pure function of a trace, a time and the progress of a step. */

import { easeSinInOut } from 'd3';
import { withServerNames } from '../../i18n/server-display-names';
import { type Box, boxesOverlap, estimateTextWidth } from '../primitives/geometry';
import { cameraBetween, cameraOf, inSight, outOfSight } from './camera';
import { claimKey, claimMarks, sideLabels } from './claim-marks';
import { logBoxes, wallBoxes } from './free-space';
import { gaugeMarks } from './gauge-marks';
import { groupColumns, hasGroupColumns } from './group-columns';
import { logMarks } from './log-marks';
import { blendMarks, type Mark, type StagePicture } from './marks';
import { messageMarks } from './message-marks';
import { wallMarks, wallsOf } from './network-marks';
import { remember } from './remember';
import { boxOfMark, type RestingMessages, restingMessages } from './resting-messages';
import { clientMarks, serverMarks } from './server-marks';
import { boxOfText } from './stage-layout';
import { type StageOptions, StageScene } from './stage-scene';
import type { StageMoment, StageMove } from './stage-view';
import { talliesOf, tallyBox, tallyMarks } from './tallies';
import { countsDown, timerMarks } from './timer-marks';
import { verdictMarks } from './verdict-marks';

/** @param move the step that is being played; null for a still */
export function stagePicture(moment: StageMoment, move: StageMove | null, options: StageOptions): StagePicture {
  return withServerNames(moment.trace.run.config.names, () =>
    hasGroupColumns(moment, options)
      ? groupColumns(moment, move, options, groupPicture)
      : groupPicture(moment, move, options),
  );
}

function groupPicture(moment: StageMoment, move: StageMove | null, options: StageOptions): StagePicture {
  const scene = move === null ? still(moment, options) : moving(moment, move, options);
  const picture = pictureOf(scene, { ...moment, time: move?.until ?? move?.from.time ?? moment.time });
  if (move === null || move.lead >= 1) return picture;
  const before = pictureOf(still(move.from, options), move.from);
  const t = easeSinInOut(move.lead);
  if (options.reducedMotion && JSON.stringify(before.camera) !== JSON.stringify(picture.camera)) return picture;
  return {
    ...picture,
    marks: stacked(blendMarks(before.marks, picture.marks, t, !options.reducedMotion)),
    camera: cameraBetween(before.camera, picture.camera, t),
  };
}

const stacked = (marks: readonly Mark[]): Mark[] =>
  marks.filter(({ opacity }) => opacity > 0.004).sort((a, b) => a.layer - b.layer);

const still = (moment: StageMoment, options: StageOptions): StageScene =>
  new StageScene(moment, { since: moment.time, until: moment.time, settle: 1, claimed: 1 }, options);

function moving(moment: StageMoment, { from, until, settle }: StageMove, options: StageOptions): StageScene {
  const since = from.trace === moment.trace ? Math.min(from.time, until ?? from.time) : (until ?? from.time);
  // A claim is the consequence of a step, so it comes last; unless the step before has made it already.
  const claim = moment.view.subject?.claim;
  const isClaimed = claim === undefined || claimKey(moment.view.subject) === claimKey(from.view.subject);
  const claimed = isClaimed ? 1 : easeSinInOut(settle);
  return new StageScene(moment, { since, until: until ?? null, settle, claimed }, options);
}

/** What will lie about when a step has arrived, or while a run is paused. A verdict keeps clear of that from the start. */
function restOf(
  { options, progress }: StageScene,
  goal: StageMoment,
): RestingMessages & { readonly deleted: readonly Box[] } {
  const { trace, time, view } = goal;
  if (view.subject === undefined && progress.until === null) return { wordless: new Set(), boxes: [], deleted: [] };
  return remember(trace, JSON.stringify([time, view, options.size, options.texts.voted(1)]), () => {
    const scene = still(goal, { ...options, selection: null });
    const deleted = logMarks(scene).filter((mark) => mark.type === 'entry' && mark.look === 'deleted');
    return { ...restingMessages(scene), deleted: deleted.map(boxOfMark) };
  });
}

/** A small stage has no other place for a word that a wall would cross. */
function isCrossed(mark: Mark, walls: readonly Box[]): boolean {
  if (mark.type !== 'text') return false;
  const width = estimateTextWidth(mark.text, mark.font);
  const x = mark.x - width * { start: 0, middle: 0.5, end: 1 }[mark.anchor];
  return walls.some((wall) => boxesOverlap(wall, { x, y: mark.y - mark.font, width, height: mark.font }));
}

/** @param goal the still at which the scene will rest */
function pictureOf(scene: StageScene, goal: StageMoment): StagePicture {
  const { layout, frame, firstColumn } = scene;
  const camera = cameraOf(scene);
  const walls = wallsOf(scene);
  const tallies = talliesOf(scene);
  // What labels and verdicts keep clear of.
  const barred = [...wallBoxes(walls), ...outOfSight(camera, layout.size)];
  const fixed = [...barred, ...logBoxes(layout)];
  const counts = scene.shows('tallies') ? frame.servers.map(({ id }) => tallyBox(scene, id)) : [];
  const shown = counts.filter((_, i) => frame.servers[i].votes !== null || tallies.has(i + 1) || !scene.kit.hasRoles);
  const sides = sideLabels(scene, [...fixed, ...(layout.tallyWords === 'right' ? shown : counts)]);
  const gauges = gaugeMarks(scene, tallies);
  const taken = [
    ...fixed,
    ...gauges.boxes,
    ...sides.boxes,
    ...shown,
    ...(countsDown(scene) ? layout.seats.flatMap(({ countdown }) => boxOfText(countdown)) : []),
  ];
  const claim = claimMarks(scene, [...barred, ...sides.boxes]);
  const rest = restOf(scene, goal);
  const marks = stacked([
    ...wallMarks(scene),
    ...clientMarks(scene),
    ...serverMarks(scene, [...tallies.keys()]).filter((mark) => !(layout.isSmall && isCrossed(mark, barred))),
    ...logMarks(scene),
    ...sides.marks,
    ...tallyMarks(scene, tallies),
    ...gauges.marks,
    ...claim.marks,
    ...verdictMarks(scene, { taken: [...taken, ...claim.boxes], messages: rest.boxes, deleted: rest.deleted }),
    ...timerMarks(scene, camera),
    ...messageMarks(scene, tallies, rest.wordless),
  ]);
  return { marks: scene.view.focus ? inSight(marks, layout, camera) : marks, layout, camera, walls, firstColumn };
}
