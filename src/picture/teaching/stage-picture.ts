/** The teaching stage as marks: a pure function of a trace, a time and the progress of a step. */
import type { Trace } from '../../engine/trace/trace-types';
import type { Box } from '../shared/geometry';
import { boxAround } from '../shared/label-placer';
import type { PartitionWallGeometry } from '../stage/partition-walls';
import { claimMarks, sideLabels } from './claim-marks';
import { boxOfText, logBoxes, wallBoxes } from './free-space';
import { logMarks } from './log-marks';
import { blendMarks, ease, LAYER, type Mark } from './marks';
import { messageMarks } from './message-marks';
import { wallMarks, wallsOf } from './network-marks';
import { clientMarks, clockMarks, countdownPlace, serverMarks } from './server-marks';
import { type StageOptions, StageScene } from './stage-scene';
import type { StageMoment, StageMove } from './stage-view';
import { type Tallies, talliesOf, tallyBox, tallyMarks } from './tallies';
import type { TeachingLayout } from './teaching-layout';
import { verdictMarks } from './verdict-marks';

export interface StagePicture {
  /** From the back to the front. */
  readonly marks: readonly Mark[];
  readonly layout: TeachingLayout;
  readonly walls: PartitionWallGeometry;
  /** The index at the left edge of the logs. */
  readonly firstColumn: number;
}

/** @param move the step that is being played; null for a still */
export function stagePicture(moment: StageMoment, move: StageMove | null, options: StageOptions): StagePicture {
  const scene = move === null ? still(moment, options) : moving(moment, move, options);
  const goal = move?.until ?? move?.from.time ?? moment.time;
  let marks = marksOf(scene, () => messageBoxesAt({ ...moment, time: goal }, options));
  if (move !== null && move.lead < 1) {
    const before = marksOf(still(move.from, options), () => messageBoxesAt(move.from, options));
    marks = stacked(blendOf(before, marks, !options.reducedMotion)(ease(move.lead)));
  }
  return {
    marks,
    layout: scene.layout,
    walls: scene.clock.remember('walls', () => wallsOf(scene)),
    firstColumn: scene.firstColumn,
  };
}

const stacked = (marks: readonly Mark[]): Mark[] =>
  marks.filter(({ opacity }) => opacity > 0.004).sort((a, b) => a.layer - b.layer);

const blends = new WeakMap<readonly Mark[], { readonly to: readonly Mark[]; readonly blend: (t: number) => Mark[] }>();

/** Each frame of a lead lies between the same two pictures. */
function blendOf(from: readonly Mark[], to: readonly Mark[], glides: boolean) {
  let known = blends.get(from);
  if (known?.to !== to) {
    known = { to, blend: blendMarks(from, to, glides) };
    blends.set(from, known);
  }
  return known.blend;
}

const still = (moment: StageMoment, options: StageOptions): StageScene =>
  new StageScene(moment, { since: moment.time, until: moment.time, settle: 1, claimed: 1 }, options);

function moving(moment: StageMoment, { from, until, settle }: StageMove, options: StageOptions): StageScene {
  const since = from.trace === moment.trace ? Math.min(from.time, until ?? from.time) : (until ?? from.time);
  // A claim is the consequence of a step, so it comes last; unless the step before has made it already.
  const claim = moment.view.subject?.claim;
  const isClaimed = claim === undefined || JSON.stringify(claim) === JSON.stringify(from.view.subject?.claim);
  return new StageScene(
    moment,
    { since, until: until ?? null, settle, claimed: isClaimed ? 1 : ease(settle) },
    options,
  );
}

const messageBoxes = new WeakMap<Trace, Map<string, readonly Box[]>>();

/** Where the messages will stand when a step has arrived. Its verdict keeps clear of them from the start. */
function messageBoxesAt(moment: StageMoment, options: StageOptions): readonly Box[] {
  const { trace, time, view } = moment;
  if (view.subject === undefined) return [];
  const known = messageBoxes.get(trace) ?? new Map<string, readonly Box[]>();
  const key = JSON.stringify([time, view, options.size]);
  if (!known.has(key)) {
    const scene = still(moment, { ...options, selection: null });
    const boxes = messageMarks(scene, () => talliesIn(scene))
      .filter(({ layer, opacity, type }) => layer > LAYER.lines && opacity > 0.5 && type !== 'path')
      .map((mark) => ('width' in mark ? boxAround(mark, mark.width, mark.height) : boxAround(mark, 26)));
    if (known.size > 100) known.clear();
    messageBoxes.set(trace, known.set(key, boxes));
  }
  return known.get(key) ?? [];
}

/** What is left of tallies and verdicts while a claim takes their place. */
const unclaimed = (scene: StageScene): number =>
  scene.subject.claim === undefined ? 1 : 1 - scene.clock.read('claimed');

const talliesIn = (scene: StageScene): Tallies =>
  scene.clock.remember('tallies', () => talliesOf(scene, unclaimed(scene)));

function marksOf(scene: StageScene, messages: () => readonly Box[]): readonly Mark[] {
  const { since, until } = scene.progress;
  return scene.clock.remember(`marks ${since} ${until}`, () =>
    stacked([
      ...scene.clock.remember(`standing ${since} ${until}`, () => standingMarks(scene, messages)),
      ...scene.clock.remember('timers', () => clockMarks(scene)),
      ...messageMarks(scene, () => talliesIn(scene)),
    ]),
  );
}

/** All that changes only with effects. */
function standingMarks(scene: StageScene, messages: () => readonly Box[]): Mark[] {
  const { since, until } = scene.progress;
  const counting = [...talliesIn(scene).keys()];
  const { sides, walls, taken } = scene.clock.remember(`room ${counting}`, () => roomOf(scene, counting));
  return [
    ...scene.clock.remember('network and clients', () => [...wallMarks(scene), ...clientMarks(scene)]),
    ...serverMarks(scene, counting),
    ...logMarks(scene),
    ...sides.marks,
    ...scene.clock.remember('counts', () => tallyMarks(scene, talliesIn(scene))),
    ...scene.clock.remember(`claim ${counting}`, () => claimMarks(scene, [...walls, ...sides.boxes])),
    ...scene.clock.remember(`verdicts ${since} ${until} ${counting}`, () =>
      verdictMarks(scene, { taken, messages }, unclaimed(scene)),
    ),
  ];
}

/** The labels of a partition's sides, and what verdicts and claims have to keep clear of. */
function roomOf(scene: StageScene, counting: readonly number[]) {
  const { layout, frame } = scene;
  const walls = wallBoxes(wallsOf(scene));
  const fixed = [...walls, ...logBoxes(layout)];
  const boxesOf = (servers: typeof frame.servers) =>
    scene.shows('tallies') ? servers.map(({ id }) => tallyBox(scene, id)) : [];
  const sides = sideLabels(scene, layout.tallyWords === 'right' ? fixed : [...fixed, ...boxesOf(frame.servers)]);
  const counts = boxesOf(frame.servers.filter(({ id, votes }) => votes !== null || counting.includes(id)));
  const timed = scene.subject.timers && layout.arrangement === 'ring' ? frame.servers : [];
  const countdowns = timed.flatMap(({ id }) => boxOfText({ ...countdownPlace(layout, id), width: 46, lines: 1 }));
  return { sides, walls, taken: [...fixed, ...sides.boxes, ...counts, ...countdowns] };
}
