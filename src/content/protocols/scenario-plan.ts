/**
 * Describes scenarios as plans that say what happens when. The times come from simulating the run, so load its protocol
 * first.
 */

import type { ServerId } from '../../engine/cluster-model';
import type { NonRaftRunConfig } from '../../engine/protocols/default-config';
import { emptyRun } from '../../engine/protocols/default-config';
import type { NonRaftProtocolId } from '../../engine/protocols/protocol-definition';
import {
  type AnyAction,
  type AnyRun,
  type AnyTransition,
  MILLISECOND,
  type Microseconds,
  plannedBy,
  recordedTogether,
  withActions,
} from '../../engine/sim';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { ms, type on } from '../vocabulary';

export interface ScenarioPlan {
  readonly id: string;
  readonly seed?: number;
  readonly config?: Partial<NonRaftRunConfig>;
  /**
   * Each step performs its action when `when` happens. That's a time in milliseconds, a matcher for a transition, or
   * `then` for the previous action. With a matcher or `then`, `after` adds a delay in milliseconds.
   */
  readonly steps: readonly {
    readonly when: number | 'then' | on.TransitionMatcher;
    readonly after?: number;
    /** One action or several in a row, or a function that chooses them from the transition that `when` matched. */
    readonly act: AnyAction | readonly AnyAction[] | ((transition: AnyTransition) => AnyAction | readonly AnyAction[]);
  }[];
  /** The disabled rule, if the scenario is its counterexample. */
  readonly rule?: string;
  /** The transition that the scenario is about. Playback pauses there, or `climaxAfter` milliseconds later. */
  readonly climax: on.TransitionMatcher;
  readonly climaxAfter?: number;
}

export interface NonRaftScenario {
  readonly id: string;
  readonly protocol: NonRaftProtocolId;
  readonly run: AnyRun;
  readonly climax: Microseconds;
  /** When to start watching, shortly before the climax or the actions that lead up to it (see `startOf`). */
  readonly start: Microseconds;
}

/** The scenario's run, with the steps of its plan resolved to times. */
export function scenarioFromPlan(id: NonRaftProtocolId, plan: ScenarioPlan): NonRaftScenario {
  const carriedOut = executeScenarioPlan(initialRunOfPlan(id, plan), plan);
  return { id: plan.id, protocol: id, ...carriedOut, start: startOf(carriedOut) };
}

export const initialRunOfPlan = (
  protocol: string,
  { seed = 1, config }: Pick<ScenarioPlan, 'seed' | 'config'>,
): AnyRun => emptyRun(protocol, seed, 5, config);

/** How long to play before the climax, if there's no action near it. */
const LEAD_IN = 80 * MILLISECOND;
/** How long the cluster is shown before the first action near the climax. */
const PAUSE_BEFORE_ACTION = 5 * MILLISECOND;

function startOf({ run, climax }: Pick<NonRaftScenario, 'run' | 'climax'>): Microseconds {
  // An early climax without actions, such as the first election, is shown from the start of the run.
  if (climax < 4 * LEAD_IN && run.actions.length === 0) return 0;
  const near = run.actions.find(({ at }) => at >= climax - 4 * LEAD_IN);
  return Math.max(0, (near?.at ?? climax - LEAD_IN) - PAUSE_BEFORE_ACTION);
}

/** The run with the actions of a plan, and the plan's climax. */
export function executeScenarioPlan(first: AnyRun, plan: ScenarioPlan): Pick<NonRaftScenario, 'run' | 'climax'> {
  const { trace, time } = performPlanSteps(first, plan.steps) ?? fail(`${plan.id}: a step is not reached`);
  const found = nextMatchingTransition(trace, time, plan.climax) ?? fail(`${plan.id}: the climax does not come`);
  return { run: trace.run, climax: found.at + ms(plan.climaxAfter ?? 0) };
}

function fail(text: string): never {
  throw new Error(text);
}

/**
 * The run with these steps' actions and the time of the last one, or null if a step waits for something that never
 * happens.
 */
export function performPlanSteps(
  first: AnyRun,
  steps: ScenarioPlan['steps'],
): { readonly trace: Trace; readonly time: Microseconds } | null {
  let trace = createTrace(first);
  let time = 0;
  for (const { when, after = 0.001, act: planned } of steps) {
    const cause = typeof when === 'function' ? nextMatchingTransition(trace, time, when) : null;
    if (cause === null && typeof when === 'function') return null;
    const since = cause?.at ?? (when === 'then' ? time : Number(when) * MILLISECOND);
    const at = typeof when === 'number' ? since : since + ms(after);
    const actions = [typeof planned === 'function' ? planned(cause as AnyTransition) : planned].flat();
    const recorded = recordedTogether(Math.max(time + 1, at), plannedBy('script', actions));
    time = recorded.at(-1)?.at ?? time;
    trace = createTrace(withActions(trace.run, recorded));
  }
  return { trace, time };
}

/** How long to wait for a matching transition. */
const MATCH_TIMEOUT = 10_000 * MILLISECOND;
const STRETCH = 250 * MILLISECOND;

/** The first matching transition after a time, or null if there's none within `timeout`. */
export function nextMatchingTransition(
  trace: Trace,
  time: Microseconds,
  wanted: on.TransitionMatcher,
  timeout = MATCH_TIMEOUT,
): AnyTransition | null {
  for (let at = time; at < time + timeout; at += STRETCH) {
    const found = transitionsBetween(trace, at, at + STRETCH).find(wanted);
    if (found !== undefined) return found;
  }
  return null;
}

export function loseMessagePlanStep(type: string, from: ServerId, to: ServerId): ScenarioPlan['steps'][number] {
  const sentBy = ({ events }: AnyTransition) =>
    events
      .flatMap((event) => (event.type === 'send' ? [event.flight] : []))
      .find(({ packet }) => packet.type === type && packet.from === from && packet.to === to);
  return {
    when: (step) => sentBy(step) !== undefined,
    after: 0.5,
    act: (step) => ({ type: 'drop', message: sentBy(step)?.key ?? 0 }),
  };
}

/** Every message has the same latency, and so does every disk write. */
export const CONSTANT_LATENCY_CONFIG: Partial<NonRaftRunConfig> = {
  network: { latency: { min: 15_000, max: 15_000 }, shape: 'uniform', loss: 0, duplication: 0 },
  disk: { min: 1000, max: 1000 },
};
