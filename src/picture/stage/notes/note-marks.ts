/** Draws the line of text below the picture, and the marks that illustrate it. */

import { MILLISECOND, type Microseconds } from '../../../engine/sim';
import type { DecisionView } from '../../../engine/trace/decision-evidence';
import { violationsOf } from '../../../engine/trace/trace-violations';
import { entryAtIndex } from '../../logs/log-lookup';
import { faded } from '../../marks/blend-marks';
import { labelMarks, type Words } from '../../marks/label';
import type { Mark } from '../../marks/mark-types';
import { estimateTextWidth } from '../../primitives/geometry';
import { outlineMarks } from '../../table/log-marks';
import { claimMarks } from '../counts/claim-marks';
import { sidesAmong } from '../layout/sides';
import { decisionEvidenceCells } from '../scene/decision-to-show';
import { LINGER } from '../scene/effects';
import type { StageScene } from '../scene/stage-scene';
import { type ViolationLocation, violationToShow } from '../scene/violation-to-show';
import { misappliedIn } from '../servers/machine-marks';
import { disagreementMarks, redCircle, stallMarks } from './harm-marks';

/** If a step isn't about a specific server, it shows only decisions this recent, which belong to its last event. */
const LAST_EVENT: Microseconds = MILLISECOND;

/**
 * The server decisions to explain below the picture, oldest first. Each explanation replaces the previous one.
 * `verdictMarks` skips most of those that are based on a count, since the tallies show them.
 */
function decisionsToTell(scene: StageScene): DecisionView[] {
  const { history, subject, progress, look } = scene;
  const chosen = history.journeys.find(({ flight }) => scene.selects(flight.key));
  if (chosen !== undefined && progress.until === scene.time)
    return chosen.origin?.asker === chosen.flight.packet.to && chosen.origin.evidence?.type !== 'count'
      ? [chosen.origin]
      : [];
  const { selection } = scene.options;
  const named = look.offersDetails && selection?.type === 'server' ? [selection.id] : (subject.servers ?? []);
  const recent = named.length === 0 && look.comesToRest ? LAST_EVENT : LINGER;
  const isBrief = scene.view.explainsOnlyRefusals && look.hasArrows && scene.allowsArrows() && !scene.options.isSpoken;
  return scene.toldDecisions().filter((decision) => {
    const { server, at, question, answer, evidence, isRoutine } = decision;
    if (isRoutine || (named.length > 0 && !named.includes(server))) return false;
    if (isBrief && answer !== 'no') return false;
    if (evidence?.type === 'committed' && !scene.shows('logs')) return false;
    // A decision from before the step's event is shown only if it is the reason for that event.
    const isReason = named.length > 0 && question.type !== 'stand';
    if (progress.until !== null && progress.until >= at && progress.until - at <= recent)
      return subject.claim === undefined && (isReason || at >= (subject.since ?? at));
    // In the middle of an animation, explain only rejections, overwrites, and new candidates. The picture shows the
    // rest.
    const isNews = answer === 'no' || question.type === 'overwrite' || question.type === 'stand';
    return isNews && at > progress.since && evidence?.type !== 'count' && (progress.until ?? 0) - at > LINGER;
  });
}

const showsVerdicts = (scene: StageScene): boolean =>
  scene.shows('verdicts') && !scene.look.hidesAnswers && scene.look.hasVerdicts;

/**
 * Draws the line below the picture. A safety violation or a stuck cluster takes priority, then the tallies or
 * comparisons that a step asks for (its `claim`) and the servers' decisions, then a notice. `isHarmMarked` means that
 * the picture already has a red label for what went wrong.
 */
export function noteMarks(scene: StageScene, isHarmMarked: boolean): readonly Mark[] {
  const { options, view, texts, time } = scene;
  const hasVerdicts = showsVerdicts(scene) && scene.detail === 'all';
  const owesHarm = view.isHarm === true && !isHarmMarked && time === scene.progress.until;
  const tellsHarm =
    hasVerdicts || owesHarm || scene.look.marksViolation || (options.isSpoken && !scene.look.hidesAnswers);
  const reported = tellsHarm ? reportedViolation(scene) : null;
  const violation = misappliedIn(scene) ?? reported;
  if (violation !== null) return [...claimMarks(scene, null), ...violationMarks(scene, violation)];
  const stall = owesHarm ? stallMarks(scene) : [];
  if (stall.length > 0) return [...claimMarks(scene, null), ...stall];
  if (scene.isVeiled) {
    const note = lineMarks(scene, { key: 'notice', text: texts.verdicts.veil.note(view.you), look: 'quiet' });
    return [...claimMarks(scene, null), ...note];
  }
  const timed = timedCommitsOf(scene);
  const said = [
    ...disagreementMarks(scene),
    ...(view.findings?.wrongServers ?? []).map((id) => redCircle(scene, id)),
    ...(view.findings?.wrongEntries ?? []).flatMap((cell) => outlineMarks(scene, 'violation outline', cell, 'broken')),
    ...claimMarks(scene, view.notice === 'blank' ? null : scene.note),
    ...(hasVerdicts && timed.length === 0 ? verdictMarks(scene) : []),
    ...timed.flatMap(({ at, text }, i) => {
      const shown = 2 * scene.during(at, timed[i + 1]?.at ?? Infinity) - 1;
      return shown > 0 ? faded(lineMarks(scene, { key: `verdict time ${at}`, text, look: 'strong' }), shown) : [];
    }),
  ];
  if (said.length > 0 || view.notice === 'blank') return said;
  if (scene.look.hidesAnswers && scene.shows('logs') && !scene.shows('commit'))
    return lineMarks(scene, { key: 'notice', text: texts.verdicts.commitsHidden, look: 'plain' });
  if (!view.notice) return networkNote(scene);
  return lineMarks(scene, { key: 'notice', text: texts.verdicts.notices[view.notice], look: 'quiet' });
}

/**
 * How long each write in a step took to commit, which is the point of a lesson with sites. It goes in this line because
 * the label in the log often has no room.
 */
function timedCommitsOf(scene: StageScene) {
  const { trace, subject, view } = scene;
  if (!trace.run.config.sites || !scene.look.comesToRest || subject.claim || view.notice) return [];
  return scene.changes.flatMap(({ kind, server, at }) => {
    const write = kind === 'committed' && trace.writes.findLast(({ commit }) => commit?.at === at);
    const entry = write && entryAtIndex(scene.atEnd().frame.servers[server - 1].log, write.index);
    return entry ? { at, text: scene.texts.verdicts.committedIn(scene.labelOf(entry), at - write.appendedAt) } : [];
  });
}

/**
 * A lesson's step marks what broke while it played, and any other picture marks what broke at any time. The latest
 * violation comes first, but it may not be one that the picture can show, as with a wrong answer to a client.
 */
function reportedViolation({
  options: { broken },
  trace,
  frame,
  time,
  playedFrom = -1,
}: StageScene): ViolationLocation | null {
  if (!broken) return null;
  return violationToShow([broken, ...violationsOf(trace)], { ...frame, time }, playedFrom);
}

/** Whether the step's final picture needs the note line, for a decision, a commit's time, or what went wrong. */
export function endsWithNote(scene: StageScene): boolean {
  const { view, options } = scene;
  return (
    view.isHarm === true ||
    timedCommitsOf(scene).length > 0 ||
    (showsVerdicts(scene) && (Boolean(options.broken) || verdictMarks(scene.atEnd()).length > 0))
  );
}

/** A note that the network was just partitioned or healed, unless the step has a more important event. */
function networkNote(scene: StageScene): readonly Mark[] {
  const { history, frame, changes, texts, layout } = scene;
  const sides = sidesAmong(layout.seating, frame.network);
  // The state diagram can't draw a partition line, so describe the partition in text.
  if (layout.roles && sides.length > 1)
    return lineMarks(scene, {
      key: 'cut',
      text: texts.partition(sides),
      says: texts.verdicts.spoken.partition(sides),
      look: 'fault',
    });
  const change = history.networkChange;
  if (change === undefined || change.at <= (scene.playedFrom ?? Infinity)) return [];
  const [before, after] = [change.before(), frame.network].map((network) => sidesAmong(layout.seating, network).length);
  if (before === after || scene.look.hidesAnswers || changes.length > 0) return [];
  const text = after > before ? texts.verdicts.network.splits : texts.verdicts.network.heals;
  // A description already starts with the partition and its sides.
  const says = after > before ? '' : text;
  return faded(
    lineMarks(scene, { key: 'change network 0', text, says, look: 'strong', font: layout.sizes.word }),
    scene.effect(change.at),
  );
}

function verdictMarks(scene: StageScene): Mark[] {
  const { texts } = scene;
  const decisions = decisionsToTell(scene);
  return decisions.flatMap((decision, i) => {
    const { at, server, question, answer, evidence, asker } = decision;
    const until = Math.min(at + LINGER + 1, decisions[i + 1]?.at ?? Infinity, scene.endOfRefusal(server, at));
    const shown = scene.emphasis.counts * scene.during(at, until);
    if (shown === 0 || !scene.isSeated(server) || (evidence?.type === 'count' && question.type !== 'adopt')) return [];
    const key = `verdict ${server} ${at}`;
    const isAnswer = !['overwrite', 'commit', 'stepDown', 'read', 'compact', 'stand'].includes(question.type);
    const sign = isAnswer ? { yes: '✓ ', no: '✕ ', open: '' }[answer] : '';
    // For a vote, name the candidate instead of the sender, because in Zab a third server may pass a vote on.
    const reason =
      evidence === null ? '' : texts.verdicts.reason(evidence, question.type === 'vote' ? question.candidate : asker);
    const compared = question.type === 'overwrite' || question.type === 'commit' ? [] : decisionEvidenceCells(decision);
    const { spoken } = texts.verdicts;
    const decided = texts.verdicts.decided(decision);
    const says = spoken.join([spoken.sentence(decided), reason && spoken.reason(reason)]);
    const marks = [
      ...lineMarks(scene, { key, text: sign + decided, says, look: 'strong' }, reason),
      ...compared.flatMap((cell) => outlineMarks(scene, `${key} outline`, cell, 'named')),
    ];
    // Fade one verdict out before the next fades in, so that their text doesn't overlap.
    return faded(marks, Math.max(0, 2 * shown - 1));
  });
}

function violationMarks(scene: StageScene, { property, servers, index, election }: ViolationLocation): Mark[] {
  const { verdicts } = scene.texts;
  const [text, reason] =
    election === null
      ? [verdicts.broken(property), index === 0 ? '' : verdicts.brokenEntry(servers, index)]
      : [
          verdicts.twoLeaders(election.term),
          election.voters.length === 0 ? '' : verdicts.votedForBoth(election.voters),
        ];
  return [
    ...lineMarks(
      scene,
      { key: 'violation', text, says: reason ? verdicts.withReason(text, reason) : text, look: 'fault' },
      reason,
    ),
    ...servers.flatMap((server) => outlineMarks(scene, 'violation outline', { server, index }, 'broken')),
  ];
}

/** Draws the note's title and reason. In a lesson step, they're enlarged if they fit, unless the title is `quiet`. */
function lineMarks({ layout: { sizes }, note, look }: StageScene, title: Words, reason = ''): Mark[] {
  const fits =
    note !== null && estimateTextWidth(`${title.text}  ${reason}`, sizes.cause) + sizes.note < note.right - note.left;
  const font = title.look !== 'quiet' && fits ? sizes[look.labelSize] : undefined;
  const why: Words = { key: `${title.key} reason`, text: reason, says: '', look: 'quiet', font };
  return labelMarks(note, [{ parts: [{ font, ...title }], rank: 1 }, { parts: [why] }], sizes);
}
