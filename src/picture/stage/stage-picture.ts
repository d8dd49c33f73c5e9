/** Computes the shapes to draw on the stage, as a pure function of a trace, a time, and the animation's progress. */

import { easeSinInOut } from 'd3';
import { clamp } from '../../engine/utils';
import { withServerNames } from '../../i18n/server-display-names';
import { blendMarks, faded } from '../marks/blend-marks';
import { textMark } from '../marks/label';
import { boxOfMark } from '../marks/mark-box';
import { LAYER, type Mark } from '../marks/mark-types';
import { type Box, boxAround, overlapDepth } from '../primitives/geometry';
import { roleMarks } from '../roles/role-marks';
import { deletedMarks } from '../table/deleted-marks';
import { logMarks } from '../table/log-marks';
import { variableMarks } from '../table/variable-marks';
import { claimKey } from './counts/claim-marks';
import { largeCountMarks, placeOfCounts, rivalCountMarks, talliesAtEnd } from './counts/ring-count';
import { stripsBesideRows } from './counts/row-counts';
import { talliesOf } from './counts/tallies';
import { groupColumns, hasGroupColumns } from './group-columns';
import { blendBoxes } from './layout/framing';
import { partitionGroups } from './layout/sides';
import { lookOf } from './looks';
import { withArrows } from './network/arrow-marks';
import { clientMarks, replyMarks } from './network/client-marks';
import { messageMarks } from './network/message-marks';
import { networkMarks } from './network/network-marks';
import { serverOfInterest } from './network/site-marks';
import { changeMarks } from './notes/change-marks';
import { endsWithNote, noteMarks } from './notes/note-marks';
import { runningMarks } from './notes/running-marks';
import { withVeil } from './notes/veil-marks';
import { heightOfFootnotes } from './points/footnotes';
import { withPoints } from './points/point-marks';
import { atRest, type SceneProgress } from './scene/effects';
import { remember } from './scene/remember';
import { type StageOptions, sceneId } from './scene/stage-instant';
import { type StagePicture, StageScene } from './scene/stage-scene';
import { captionMarks } from './servers/caption-marks';
import { machineMarks, revealsMachines } from './servers/machine-marks';
import { serverMarks } from './servers/server-marks';
import { timerMarks } from './servers/timer-marks';
import type { StageAnimation, StageMoment } from './stage-view';

/** @param animation the animation in progress, or null for a static picture */
export function stagePicture(moment: StageMoment, animation: StageAnimation | null, usual: StageOptions): StagePicture {
  const options = { ...usual, texts: moment.view.wording?.(usual.texts) ?? usual.texts };
  return withServerNames(moment.trace.run.config.names, () =>
    hasGroupColumns(moment, options)
      ? groupColumns(moment, animation, options, groupPicture)
      : groupPicture(moment, animation, options),
  );
}

function groupPicture(moment: StageMoment, animation: StageAnimation | null, options: StageOptions): StagePicture {
  if (animation === null) return pictureOf(moment, atRest(moment.time), options);
  // While a run keeps playing, as in the sandbox, there's no previous picture to blend from, only a start time.
  if (animation.until === undefined && animation.lead >= 1)
    return pictureOf(moment, progressOf(moment, animation), options);
  const { from, lead, isNewCluster, isAsked } = animation;
  const { selection, broken, detail, reducedMotion } = options;
  const id = JSON.stringify([idOf(from, options), selection, broken?.property, detail, reducedMotion]);
  // The violation belongs to the new cluster, so the previous picture does not show it.
  const earlier = isNewCluster ? { ...options, broken: null } : options;
  const before = remember(from.trace, `lead from ${isNewCluster} ${id}`, () =>
    withServerNames(from.trace.run.config.names, () => pictureOf(from, atRest(from.time), earlier)),
  );
  const draw = () => pictureOf(moment, progressOf(moment, animation, before), options);
  if (lead >= 1) return draw();
  // Simulated time is frozen during an animation's lead-in, so the picture can be cached.
  const key = `lead to ${from.trace === moment.trace} ${idOf(moment, options)} ${animation.until} ${animation.settle} ${id}`;
  const picture = remember(moment.trace, key, draw);
  const notice =
    moment.view.notice && moment.view.notice !== 'blank' ? options.texts.verdicts.notices[moment.view.notice] : '';
  const isParted = isNewCluster && !isAsked;
  const marks = isParted
    ? changeOfCluster(before, picture, lead, notice)
    : blendMarks(before.marks, picture.marks, easeSinInOut(lead), !reducedMotion && !isNewCluster);
  const zoomed = isParted
    ? Number(lead >= (notice === '' ? 0.5 : FADE))
    : reducedMotion
      ? Math.round(lead)
      : easeSinInOut(lead);
  return { ...picture, marks: stacked(marks), viewBox: blendBoxes(before.viewBox, picture.viewBox, zoomed) };
}

/** The fraction of the transition that each cluster spends fading when a notice appears between them. */
const FADE = 0.22;

/**
 * Unrelated clusters never morph into each other. The old one fades out, any notice appears, and the new one fades in.
 */
function changeOfCluster(before: StagePicture, after: StagePicture, lead: number, text: string): readonly Mark[] {
  const fade = text === '' ? 0.5 : FADE;
  if (lead < fade) return faded(before.marks, 1 - lead / fade);
  if (lead >= 1 - fade) return faded(after.marks, 1 - (1 - lead) / fade);
  const { x, y, width, height } = after.viewBox;
  const font = (after.layout.sizes.name * width) / after.layout.size.width;
  const words = textMark({ key: 'another cluster', text, look: 'quiet' }, x + width / 2, y + height / 2, font);
  return faded([words], clamp((Math.min(lead, 1 - lead) - FADE) * 12));
}

const idOf = ({ time, view }: StageMoment, options: StageOptions): string => `${time} ${sceneId(view, options)}`;

const stacked = (marks: readonly Mark[]): Mark[] =>
  marks.filter(({ opacity }) => opacity > 0.004).sort((a, b) => a.layer - b.layer);

function progressOf(
  moment: StageMoment,
  { from, since: start, until, settle, hold }: StageAnimation,
  before?: StagePicture,
): SceneProgress {
  const since = from.trace === moment.trace ? Math.min(from.time, until ?? from.time) : (start ?? until ?? from.time);
  // The step's conclusion (`claim`) fades in after the animation, unless the previous step already showed it.
  const claim = moment.view.subject?.claim;
  const isClaimed = claim === undefined || claimKey(moment.view.subject) === claimKey(from.view.subject);
  const isOnward = from.trace === moment.trace && from.time === since && lookOf(moment.view).comesToRest;
  const wasDrawn = (flight: number) => !isOnward || before?.marks.some((mark) => mark.flight === flight) !== false;
  const revealed = from.trace === moment.trace && revealsMachines(from.view, moment.view) ? easeSinInOut(settle) : 1;
  return {
    since,
    revealed,
    until: until ?? null,
    settle,
    hold,
    wasDrawn,
    claimed: isClaimed ? 1 : easeSinInOut(settle),
  };
}

function pictureOf(moment: StageMoment, progress: SceneProgress, whole: StageOptions): StagePicture {
  const { width, height } = whole.size;
  const below = heightOfFootnotes(moment.view.room?.labels ?? [], width);
  const options = below === 0 ? whole : { ...whole, size: { width, height: height - below } };
  const scene = new StageScene(moment, progress, options);
  const { layout, viewBox, columns, cuts, history, frame } = scene;
  const change = history.networkChange;
  const changed = change === undefined ? 1 : scene.effect(change.at);
  // A partition line fades in or out while the servers move to their new positions.
  const marks =
    change === undefined || changed === 1
      ? withVeil(scene, marksOf(scene))
      : blendMarks(marksOf(new StageScene(moment, progress, options, change.before())), marksOf(scene), changed);
  const shown = below === 0 ? viewBox : { ...viewBox, height: viewBox.height + (below * viewBox.width) / width };
  return { marks: stacked(marks), layout, viewBox: shown, columns, cuts, sides: partitionGroups(frame.network) };
}

/** The opacity of the messages in flight while the server whose code is shown (`running`) is outlined. */
const OTHER_MESSAGES = 0.35;

const marksOf = (scene: StageScene): Mark[] => withPoints(scene, (one) => withArrows(one, marksWithoutArrows));

function marksWithoutArrows(scene: StageScene): Mark[] {
  const clocks = scene.clocks().filter(({ server }) => scene.isSeated(server.id));
  const { roles } = scene.layout;
  if (roles !== undefined)
    return [
      ...roleMarks(scene, roles),
      ...serverMarks(scene),
      ...timerMarks(scene, clocks),
      ...noteMarks(scene, false),
      ...runningMarks(scene),
    ];
  const tallies = talliesOf(scene);
  const last = talliesAtEnd(scene);
  const place = last.length === 0 ? null : placeOfCounts(scene, last, endsWithNote(scene));
  const large = place === null ? [] : tallies.filter(({ owner }) => last.some((one) => one.owner === owner));
  const deleted = deletedMarks(scene);
  const bodies = bodyMarks(scene);
  const isHarmMarked = [...bodies, ...deleted].some((mark) => mark.type === 'text' && mark.look === 'fault');
  const changes = changeMarks(scene, isHarmMarked);
  const standing = [
    ...withoutSlotsUnder([...changes, ...deleted], bodies),
    ...deleted,
    ...machineMarks(scene),
    ...variableMarks(scene),
    ...timerMarks(scene, clocks),
    // Leave the tallies out of the servers' labels while a large tally is drawn.
    ...captionMarks(scene, clocks, place === null ? tallies : []),
    ...large.flatMap((tally) =>
      last.length > 1
        ? rivalCountMarks(scene, tally, place ?? 'hub', tally.owner === last[0].owner)
        : largeCountMarks(scene, tally, place ?? 'hub'),
    ),
    ...changes,
    ...stripsBesideRows(scene, tallies),
    ...(place === 'below' && !scene.layout.countAboveNote ? [] : noteMarks(scene, isHarmMarked)),
  ];
  const messages = messageMarks(scene);
  if (scene.options.isSpoken) return [...standing, ...messages];
  const running = runningMarks(scene);
  const others = running.length === 0 ? messages : faded(messages, OTHER_MESSAGES);
  // A step is composed so that its messages stay readable, but in a narrated run, such as the sandbox's, they can pass
  // over servers' names.
  const names = scene.look.favorsRing ? bodies.flatMap(boxOfServerName) : [];
  const shown = scene.look.isFirstSight ? messages : withoutCoveredWords([...others, ...running], names, scene);
  return [...givingWay(standing, [...standing, ...shown]), ...shown];
}

/** Draws partitions, clients, servers, and logs. Between simulator events, these change only while animating. */
function bodyMarks(scene: StageScene): readonly Mark[] {
  const { frame, history, detail, id } = scene;
  const draw = () => [
    ...networkMarks(scene),
    ...clientMarks(scene),
    ...replyMarks(scene),
    ...serverMarks(scene),
    ...logMarks(scene),
  ];
  const effects = [
    ...history.events
      .flat()
      .flatMap(({ type, at }) => (type === 'truncate' || type === 'append' || type === 'commit' ? at : [])),
    ...history.decisions.flatMap(({ at, question, answer }) =>
      question.type === 'compact' || question.type === 'install' || answer === 'no' ? at : [],
    ),
  ].map((at) => scene.effect(at));
  const site = scene.layout.trips && serverOfInterest(scene);
  return effects.every(Number.isInteger)
    ? remember(frame, `bodies ${effects.join('')} ${detail} ${scene.slack} ${scene.changes.length} ${site} ${id}`, draw)
    : draw();
}

/** Dims any empty log slot under a label, so that the label isn't mistaken for an entry. */
function withoutSlotsUnder(marks: readonly Mark[], bodies: readonly Mark[]): readonly Mark[] {
  const words = marks.filter(({ type }) => type === 'text');
  if (words.length === 0) return bodies;
  return bodies.map((mark) => {
    if (mark.type !== 'box' || !mark.key.includes(' slot ')) return mark;
    const word = words.find(({ x, y }) => y === mark.y && Math.abs(x - mark.x) < mark.width * 0.7);
    return word === undefined ? mark : { ...mark, opacity: mark.opacity * (1 - 0.7 * word.opacity) };
  });
}

/**
 * Fades out a label while something overlaps it, such as a message or an overwritten entry, since partly covered text
 * is unreadable.
 */
function givingWay(standing: readonly Mark[], all: readonly Mark[]): readonly Mark[] {
  const covers = all.flatMap((mark) => {
    const box = mark.layer === LAYER.messages ? boxOfMark(mark) : null;
    if (box === null) return [];
    // A tilted entry reaches beyond its box.
    const reach = mark.type === 'entry' && mark.degrees ? boxAround(mark, box.width + 6, box.height + 6) : box;
    return { box: reach, opacity: Math.min(1, mark.opacity * 3), isMessage: mark.flight !== undefined };
  });
  if (covers.length === 0) return standing;
  return standing.map((mark) => {
    const own = mark.type === 'text' ? boxOfMark(mark) : null;
    if (own === null) return mark;
    // A decisive event's label hides other labels, and only a message can hide it.
    const isOnTop = mark.layer === LAYER.messages;
    const over = covers.filter(({ isMessage }) => !isOnTop || (isMessage && mark.key.startsWith('change ')));
    const covered = Math.max(0, ...over.map(({ box, opacity }) => opacity * clamp(overlapDepth(own, box) / 3)));
    return covered === 0 ? mark : { ...mark, opacity: mark.opacity * (1 - covered) };
  });
}

/** How many pixels two messages can overlap before one covers the other's text. */
const COVERED = 7;

const boxOfServerName = (mark: Mark): Box[] =>
  mark.type === 'server' ? [boxAround(mark, 1.3 * mark.r, 1.6 * mark.r)] : [];

/** When messages overlap, only the top one keeps its label. A message that passes over one of `names` has none. */
function withoutCoveredWords(messages: readonly Mark[], names: readonly Box[], scene: StageScene): readonly Mark[] {
  const { sign } = scene.layout.sizes;
  const boxes = messages.map((mark) => (mark.layer === LAYER.messages && mark.opacity > 0.25 ? boxOfMark(mark) : null));
  return messages.map((mark, i) => {
    const own = boxes[i];
    const isCovered =
      own !== null &&
      (boxes.some((box, k) => k > i && box !== null && overlapDepth(own, box) > COVERED) ||
        (mark.flight !== undefined && names.some((name) => overlapDepth(own, name) > 2)));
    if (!isCovered) return mark;
    // A covered vote response keeps its size, because it's so small that shrinking would look like flicker. It also
    // keeps its label, except in a narrated run, whose messages aren't placed to stay readable.
    if (mark.type === 'pill' && mark.ballot === 'vote' && mark.look !== 'ask')
      return scene.look.favorsRing ? { ...mark, lines: [] } : mark;
    if (mark.type === 'pill') return { ...mark, lines: [], width: 2 * sign, height: 2 * sign };
    return mark.type === 'entry' ? { ...mark, label: '' } : mark;
  });
}
