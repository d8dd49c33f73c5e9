/** The stage as marks: a pure function of a trace, a time and the progress of a step. */

import { easeSinInOut } from 'd3';
import { withServerNames } from '../../i18n/server-display-names';
import { type Box, boxesOverlap } from '../primitives/geometry';
import { cameraBetween, cameraOf, inSight, outOfSight } from './camera';
import { claimKey, claimMarks, sideLabels } from './claim-marks';
import { CHANGE_STAYS } from './effects';
import { logBoxes, wallBoxes } from './free-space';
import { gaugeMarks } from './gauge-marks';
import { groupColumns, hasGroupColumns } from './group-columns';
import { logMarks } from './log-marks';
import { blendMarks, type Mark, type StagePicture } from './marks';
import { messageMarks } from './message-marks';
import { wallMarks, wallsOf } from './network-marks';
import { partitionGroups } from './partition-walls';
import { remember } from './remember';
import { boxesOfMark, restOfMessages } from './resting-messages';
import { clientMarks, serverMarks } from './server-marks';
import { boxOfText } from './stage-layout';
import { type StageOptions, StageScene, sceneId } from './stage-scene';
import type { StageMoment, StageMove } from './stage-view';
import { talliesOf, tallyBox, tallyMarks } from './tallies';
import { countsDown, timerMarks } from './timer-marks';
import type { Rest } from './travel';
import { verdictMarks } from './verdict-marks';

/** @param move the step that is being played; null for a still */
export function stagePicture(moment: StageMoment, move: StageMove | null, usual: StageOptions): StagePicture {
  const options = { ...usual, texts: moment.view.wording?.(usual.texts) ?? usual.texts };
  return withServerNames(moment.trace.run.config.names, () =>
    hasGroupColumns(moment, options)
      ? groupColumns(moment, move, options, groupPicture)
      : groupPicture(moment, move, options),
  );
}

function groupPicture(moment: StageMoment, move: StageMove | null, options: StageOptions): StagePicture {
  if (move === null) return pictureOf(still(moment, options), [moment]);
  const goal = { ...moment, time: move.until ?? move.from.time };
  const draw = () =>
    pictureOf(moving(moment, move, options), move.from.trace === moment.trace ? [move.from, goal] : [goal]);
  if (move.lead >= 1) return draw();
  // Time stands still during a lead, so its two pictures do.
  const { selection, broken, detail, reducedMotion } = options;
  const id = JSON.stringify([
    idOf(moment, options),
    idOf(move.from, options),
    move.until,
    move.settle,
    selection,
    broken?.property,
    detail,
    reducedMotion,
  ]);
  const picture = remember(moment.trace, `lead to ${move.from.trace === moment.trace} ${id}`, draw);
  const before = remember(move.from.trace, `lead from ${id}`, () => pictureOf(still(move.from, options), [move.from]));
  const t = easeSinInOut(move.lead);
  if (options.reducedMotion && JSON.stringify(before.camera) !== JSON.stringify(picture.camera)) return picture;
  return {
    ...picture,
    marks: stacked(blendMarks(before.marks, picture.marks, t, !options.reducedMotion)),
    camera: cameraBetween(before.camera, picture.camera, t),
  };
}

const idOf = ({ time, view }: StageMoment, options: StageOptions): string => `${time} ${sceneId(view, options)}`;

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

/** What lies about in a still. Verdicts and messages keep clear of that from the start. */
function restAt(moment: StageMoment, options: StageOptions): Rest & { readonly deleted: readonly Box[] } {
  const { selection, broken } = options;
  return remember(
    moment.trace,
    `rest ${idOf(moment, options)} ${JSON.stringify([selection, broken?.property])}`,
    () => {
      const scene = still(moment, { ...options, detail: 'all' });
      const deleted = logMarks(scene).flatMap((mark) =>
        mark.type === 'entry' && mark.look === 'deleted' ? boxesOfMark(mark) : [],
      );
      // Without a sentence the reader moves the time, and messages stay true to it.
      if (moment.view.subject === undefined) return { time: moment.time, shifts: new Map(), deleted };
      const { marks, barred } = standingMarks(scene, deleted);
      return { ...restOfMessages(scene, marks, barred), deleted };
    },
  );
}

/** A small stage has no other place for a word that a wall would cross. */
const isCrossed = (mark: Mark, walls: readonly Box[]): boolean =>
  mark.type === 'text' && walls.some((wall) => boxesOverlap(wall, boxesOfMark(mark)[0]));

/** @param stills those between which the scene moves; it will rest at the last */
function pictureOf(scene: StageScene, stills: readonly StageMoment[]): StagePicture {
  const { layout, frame, columns, view, progress, options } = scene;
  const rests = view.subject === undefined && progress.until === null ? [] : stills.map((one) => restAt(one, options));
  const { marks: standing, camera, walls, tallies } = standingMarks(scene, rests.at(-1)?.deleted ?? []);
  const all = stacked([...standing, ...messageMarks(scene, tallies, rests)]);
  const marks = view.focus ? inSight(all, layout, camera) : all;
  return { marks, layout, camera, walls, columns, sides: partitionGroups(frame.network) };
}

/** Clients, servers and logs. Between transitions, they change only while an effect is under way. */
function bodyMarks(scene: StageScene, barred: readonly Box[]): readonly Mark[] {
  const { frame, history, layout, time, progress, detail, id } = scene;
  const draw = () => [
    ...clientMarks(scene),
    ...serverMarks(scene).filter((mark) => !(layout.isSmall && isCrossed(mark, barred))),
    ...logMarks(scene),
  ];
  const effects = [
    ...history.events.flat().flatMap(({ at }) => [at, at + CHANGE_STAYS]),
    ...history.decisions.flatMap(({ at, isRoutine }) => (isRoutine ? [] : at)),
  ].map((at) => scene.effect(at));
  if (!effects.every(Number.isInteger)) return draw();
  return remember(frame, `bodies ${effects.join('')} ${time > (progress.until ?? time)} ${detail} ${id}`, draw);
}

/** All but the messages. */
function standingMarks(scene: StageScene, deleted: readonly Box[]) {
  const { layout, frame } = scene;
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
  const marks = [
    ...wallMarks(scene),
    ...bodyMarks(scene, barred),
    ...sides.marks,
    ...tallyMarks(scene, tallies),
    ...gauges.marks,
    ...claim.marks,
    ...verdictMarks(scene, { taken: [...taken, ...claim.boxes], deleted }),
    ...timerMarks(scene, camera),
  ];
  return { marks, camera, walls, tallies, barred };
}
