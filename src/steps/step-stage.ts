/** What the stage shows of a step, and of the move to it. */

import { protocolKitOf } from '../engine/protocols/kit-registry';
import { type AnyRun, type Microseconds, runOfRaftGroup } from '../engine/sim';
import { createTrace, simulateRun } from '../engine/trace/trace-operations';
import type { Trace } from '../engine/trace/trace-types';
import type { StageTexts } from '../picture/stage/stage-types';
import type { StageMoment, StageMove, StageView } from '../picture/stage/stage-view';
import type { Step, StepMotion, StepPicture } from './step';

/** The length of the longest log up to an instant. */
export function longestLogUntil(run: AnyRun, until: Microseconds): number {
  const kit = protocolKitOf(run);
  const lengthsIn = (cluster: ReturnType<typeof kit.start>) =>
    cluster.hosts.map((host) => kit.viewOf(host, cluster, cluster.time).log.index);
  let longest = Math.max(1, ...lengthsIn(kit.start(run)));
  const end = simulateRun(run, until, ({ after }) => {
    longest = Math.max(longest, after?.log?.index ?? 0);
  });
  return Math.max(longest, ...lengthsIn(end));
}

/** Entries can be followed down their columns only if the messages of a protocol say which they carry. */
export function pictureOfRun(run: AnyRun, hasLogs = true): StepPicture {
  if (!hasLogs) return { arrangement: 'ring', without: ['logs', 'values'] };
  return { arrangement: protocolKitOf(run).summarizeRequest === undefined ? 'ring' : 'rows' };
}

const groupOf = ({ run, group = 1 }: Step) => runOfRaftGroup(run, group);

const lengths = new WeakMap<Step, number>();

/** In rows, steps of one run have the same columns, so that no entry moves. In a ring, logs grow around their middle. */
export function viewOfStep(step: Step, steps: readonly Step[]): StageView {
  const { picture = pictureOfRun(step.run), about = {} } = step;
  if (picture.without?.includes('logs')) return { ...picture, subject: about };
  const isAlike = ({ run, group = 1 }: Step) =>
    picture.arrangement === 'rows' && run === step.run && group === (step.group ?? 1);
  const last = steps.filter(isAlike).reduce((latest, other) => (other.time > latest.time ? other : latest), step);
  const entries = lengths.get(last) ?? longestLogUntil(groupOf(last), last.time);
  lengths.set(last, entries);
  return { ...picture, subject: about, entries };
}

const traces = new WeakMap<AnyRun, Map<number, Trace>>();

/** A trace of a step's own, for a run that is not on stage. */
export function traceOfStep(step: Step): Trace {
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

/** @param trace that of the step which is being played to */
export function stageMoveOf({ from, to, lead, settle }: StepMotion, steps: readonly Step[], trace: Trace): StageMove {
  const isSameRun = from.run === to.run && (from.group ?? 1) === (to.group ?? 1);
  const before = { trace: isSameRun ? trace : traceOfStep(from), time: from.time, view: viewOfStep(from, steps) };
  return { from: before, until: to.time, lead, settle };
}

/** Without it, a scene with a rule off would pass for Raft. Empty if all rules are on. */
export const ruleOffNoteOf = ({ run, voice }: Step, { labels }: StageTexts): string =>
  run.config.options.off.length === 0 ? '' : (voice?.labels['rule-off'] ?? labels['rule-off']);
