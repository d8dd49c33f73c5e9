/** Works out what the stage shows for a step and for the animation leading to it. */

import type { Entry } from '../engine/cluster-model';
import { protocolKitOf } from '../engine/protocols/kit-registry';
import { type AnyRun, type Microseconds, PREVIEW_EVENTS, runOfRaftGroup, SECOND } from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import type { StepSubject } from '../engine/trace/step-subject';
import { createTrace, simulateRun } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import { memoize } from '../engine/utils';
import { logCommandLabel } from '../picture/logs/entry-labels';
import type { StageTexts } from '../picture/stage/stage-types';
import type { SceneRoom, StageAnimation, StageMoment, StageView } from '../picture/stage/stage-view';
import { type Step, type StepMotion, type StepPicture, showsStage } from './step';

const lengthWithoutNoops = ({ previous, command }: Entry): number =>
  previous === null ? 0 : lengthWithoutNoops(previous) + Number(command.type !== 'noop');

/** The length of the longest log up to a given time, but at least 1. It's only read from the start of a long run. */
export function longestLogUntil(run: AnyRun, until: Microseconds, lengthOf = (log: Entry) => log.index): number {
  const kit = protocolKitOf(run);
  const lengthsIn = (cluster: ReturnType<typeof kit.start>) =>
    cluster.hosts.map((host) => lengthOf(kit.viewOf(host, cluster, cluster.time).log));
  let longest = Math.max(1, ...lengthsIn(kit.start(run)));
  const end = simulateRun(run, until, ({ after, seq }) => {
    if (after?.log) longest = Math.max(longest, lengthOf(after.log));
    return seq < PREVIEW_EVENTS;
  });
  return Math.max(longest, ...lengthsIn(end));
}

/**
 * A run's default picture. Rows need a protocol whose messages say which entries they carry, so other protocols get a
 * ring.
 */
export function pictureOfRun(run: AnyRun, hasLogs = true): StepPicture {
  // A ring draws one Raft group, so another group's leader would look like a follower.
  if (!hasLogs) return { arrangement: (run.config.groups ?? 1) > 1 ? 'rows' : 'ring', without: ['logs', 'values'] };
  return { arrangement: protocolKitOf(run).summarizeRequest === undefined ? 'ring' : 'rows' };
}

export const pointersOf = ({ nextIndex, matchIndex }: StepSubject = {}): StageView['pointers'] =>
  matchIndex ? 'apart' : nextIndex ? 'named' : undefined;

type RunOfStep = Pick<Step, 'run' | 'group'>;

const groupOf = ({ run, group = 1 }: RunOfStep) => runOfRaftGroup(run, group);

const lengths = new WeakMap<Step, number>();

const continuations = new WeakMap<AnyRun, Map<AnyRun, Microseconds>>();

/** The time at which two runs diverge, or -1 if they start differently. */
function sharedUntil(one: AnyRun, other: AnyRun): Microseconds {
  const known = continuations.get(one) ?? new Map<AnyRun, Microseconds>();
  const startOf = ({ seed, config }: AnyRun) => JSON.stringify([seed, config]);
  const compare = () => {
    if (startOf(one) !== startOf(other)) return -1;
    const [a, b] = [one, other].map(({ actions }) => actions.map((action) => JSON.stringify(action)));
    const i = [...a, ''].findIndex((action, k) => action !== b[k]);
    return Math.min(one.actions[i]?.at ?? Infinity, other.actions[i]?.at ?? Infinity);
  };
  const until = known.get(other) ?? compare();
  continuations.set(one, known.set(other, until));
  return until;
}

/** The terms and logs of a step's servers, as strings to compare. */
const likenessOf = memoize((step: Step): readonly string[] => {
  const logOf = (entry: Entry | null): unknown[] =>
    entry?.previous ? [entry.term, logCommandLabel(entry.command, ''), logOf(entry.previous)] : [];
  return frameAt(traceOfStep(step), step.time)
    .servers.filter(({ membership }) => membership !== 'spare')
    .map(({ term, log }) => JSON.stringify([term, log.index > 40 ? log.index : logOf(log)]));
});

/**
 * Whether two steps show different clusters. They do not if the second run continues the first, or begins with the
 * terms and logs that the first has reached. A single server may also turn into several copies of itself, and the proof
 * tries all of its ways on one cluster.
 */
export function isNewCluster(from: Step, to: Step): boolean {
  if (from.run === to.run || (from.proof && to.proof)) return false;
  const isTurn = from.picture?.you !== undefined && to.picture?.you !== undefined;
  if (sharedUntil(from.run, to.run) >= (isTurn ? 0 : from.time)) return false;
  const [fewer, more] = [from, to].map(likenessOf).sort((a, b) => a.length - b.length);
  return fewer.length === 1 ? more.some((one) => one !== fewer[0]) : fewer.join() !== more.join();
}

const hasRuleOff = ({ run }: Step) => run.config.options.off.length > 0;

function noticeOf(step: Step, steps: readonly Step[]): StageView['notice'] {
  const before = steps[steps.indexOf(step) - 1];
  if (step.isCustom || before === undefined || !showsStage(before) || !isNewCluster(before, step)) return undefined;
  // The screen that sums up a part reuses an earlier picture, so it isn't a new example.
  if (step.standsAt === before.id) return undefined;
  // Treat this as a replay with the rule back on, unless it starts a new part or has the reader play a server.
  const isAgain = hasRuleOff(before) && !hasRuleOff(step) && step.part === undefined && step.picture?.you === undefined;
  if (isAgain && protocolKitOf(step.run).hasRoles) return 'byTheRules';
  // Don't announce a story's closing picture as a new example.
  const isFinale = steps.slice(steps.indexOf(step)).every(({ run, time }) => run === step.run && time === step.time);
  return isFinale || step.isSequel ? undefined : 'newExample';
}

/** Steps that are further apart than this cut from one to the other, because there's too much in between to read. */
const LONGEST_PLAY = 300 * SECOND;

export const isLeap = (from: Microseconds, to: Microseconds): boolean => Math.abs(to - from) > LONGEST_PLAY;

/**
 * The time that a step plays from, which is the previous step's time if this step continues its run. Text slides and
 * the screens that open and close a part don't move the story along, so they don't count as the previous step.
 */
export function playedFrom(step: Step, steps: readonly Step[]): Microseconds | undefined {
  if (step.playsFrom !== undefined) return step.playsFrom;
  if (step.beganAt !== undefined) return step.beganAt ?? undefined;
  const index = steps.findIndex(({ id, run }) => id === step.id && run === step.run);
  const before = steps.findLast(({ heading, standsAt }, i) => i < index && heading === undefined && !standsAt);
  const goesOn = before !== undefined && before.time < step.time && sharedUntil(before.run, step.run) >= before.time;
  return goesOn && !isLeap(before.time, step.time) ? before.time : undefined;
}

const pictureOf = ({ picture, run }: Step): StepPicture => picture ?? pictureOfRun(run);

/** The author's labels in each step that has any. */
export const labelsOfSteps = (steps: readonly Step[]): string[][] =>
  steps.map(({ about }) => about?.points?.flatMap(({ words }) => words || []) ?? []).filter(({ length }) => length > 0);

/** @param scene the steps that share this step's run */
function roomOf(step: Step, scene: readonly Step[]): SceneRoom {
  const { arrangement, without = [] } = pictureOf(step);
  // A closing screen that modifies the picture it reuses is laid out separately.
  const isApart =
    step.standsAt !== undefined && !scene.some(({ id, picture }) => id !== step.id && picture === step.picture);
  const alike = (isApart ? [step] : scene).filter(
    (other) => showsStage(other) && pictureOf(other).arrangement === arrangement,
  );
  const isAbout = (field: 'timers' | 'disk' | 'serials' | 'value') =>
    alike.some(({ about }) => about?.[field]) || undefined;
  return {
    parts: without.filter((part) => alike.some((other) => !pictureOf(other).without?.includes(part))),
    claims: alike.flatMap(({ about }) => about?.claim ?? []),
    subject: {
      timers: isAbout('timers'),
      disk: isAbout('disk'),
      serials: isAbout('serials'),
      value: isAbout('value'),
      variables: alike.find(({ about }) => about?.variables)?.about?.variables,
    },
    labels: labelsOfSteps(scene),
    you: alike.find(({ picture }) => picture?.you)?.picture?.you,
  };
}

/** A step's view settings. Steps in the same run share their bounds and columns, so servers and entries stay put. */
export function viewOfStep(step: Step, steps: readonly Step[]): StageView {
  const scene = steps.filter(({ run, group = 1 }) => run === step.run && group === (step.group ?? 1));
  const room = roomOf(step, scene);
  const view = {
    ...pictureOf(step),
    subject: step.about ?? {},
    room,
    notice: noticeOf(step, steps),
    playedFrom: playedFrom(step, steps),
    ...(step.proof?.failed && { notice: 'blank' as const }),
  };
  if (view.without?.includes('logs') && !room.parts.includes('logs')) return view;
  const last = scene.reduce((latest, other) => (other.time > latest.time ? other : latest), step);
  const hidesNoops = scene.every(({ picture }) => picture?.without?.includes('indexes'));
  const entries =
    lengths.get(last) ?? longestLogUntil(groupOf(last), last.time, hidesNoops ? lengthWithoutNoops : undefined);
  lengths.set(last, entries);
  return { ...view, entries };
}

const traces = new WeakMap<AnyRun, Map<number, Trace>>();

/** A cached trace of a step's run, which is separate from the trace that's being played. */
export function traceOfStep(step: RunOfStep): Trace {
  const groups = traces.get(step.run) ?? new Map<number, Trace>();
  const trace = groups.get(step.group ?? 1) ?? createTrace(groupOf(step));
  traces.set(step.run, groups.set(step.group ?? 1, trace));
  return trace;
}

export const groupTracesOf = (step: Step): readonly Trace[] =>
  Array.from({ length: step.run.config.groups ?? 1 }, (_, i) => traceOfStep({ ...step, group: i + 1 }));

export const stillOfStep = (step: Step, steps: readonly Step[]): StageMoment => ({
  trace: traceOfStep(step),
  time: step.time,
  view: viewOfStep(step, steps),
  groups: groupTracesOf(step),
});

/** @param trace the trace of the destination step */
export function stageAnimationOf(
  { to, lead, settle, hold, ...motion }: StepMotion,
  steps: readonly Step[],
  trace: Trace,
): StageAnimation {
  // A text slide has no picture to animate from.
  const from = motion.from.heading === undefined ? motion.from : to;
  const isSameRun = from.run === to.run && (from.group ?? 1) === (to.group ?? 1);
  const before = { trace: isSameRun ? trace : traceOfStep(from), time: from.time, view: viewOfStep(from, steps) };
  return {
    from: before,
    since: to.playsFrom,
    until: to.time,
    lead,
    settle,
    hold,
    isNewCluster: isNewCluster(from, to),
    isAsked: to.question !== undefined,
  };
}

/** The text that replaces a disabled rule's name in its warning, or null if the rule can be named. */
export function unnamedRuleOf(
  { voice, hidesRules }: Pick<Step, 'voice' | 'hidesRules'>,
  { labels }: StageTexts,
): string | null {
  return voice?.labels['rule-off'] ?? (hidesRules || voice?.isForeign ? labels['rule-off'] : null);
}

/** The warning that a rule is off, so that the scene is not mistaken for correct Raft. Empty if all rules are on. */
export function ruleOffNoteOf(step: Pick<Step, 'run' | 'voice' | 'hidesRules'>, texts: StageTexts): string {
  const { off } = step.run.config.options;
  if (off.length === 0) return '';
  return (
    unnamedRuleOf(step, texts) ?? (protocolKitOf(step.run).hasRoles ? texts.rulesOff(off) : texts.labels['rule-off'])
  );
}
