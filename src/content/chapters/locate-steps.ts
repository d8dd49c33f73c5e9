/**
 * Finds the times of a chapter's steps in its runs. A step is at the first transition after the previous step that its
 * matcher accepts, unless the step's `pause` shifts it.
 */

import { protocolIdOf, protocolKitOf } from '../../engine/protocols/kit-registry';
import {
  type AnyCluster,
  type AnyRun,
  type AnyTransition,
  type Microseconds,
  runOfRaftGroup,
  type SimulatedCluster,
  type Transition,
} from '../../engine/sim';
import { simulateRun } from '../../engine/trace/trace-operations';
import { errorResult, okResult, type Result } from '../../engine/utils';
import { fact, on } from '../vocabulary';
import type { Chapter, ChapterAct, ChapterStep, SideBySideRun, StepCaptionValues, StepMatcher } from './chapter-types';
import { ClusterAtStep, EMPTY_TRANSITION } from './cluster-at-step';

export interface LocatedStep {
  readonly step: ChapterStep;
  readonly index: number;
  readonly act: number;
  readonly time: Microseconds;
  /** The time of the transition that the step matched. In an act with several runs, it equals `time`. */
  readonly since: Microseconds;
  /**
   * The number of the transition that the step matched. It's 0 for the start of the run, and Infinity in
   * an act with several runs.
   */
  readonly seq: number;
}

export function runOfChapterAct(chapter: Chapter, act: number): ChapterAct['scenario'] {
  return chapter.acts[act].scenario;
}

/** The runs that an act shows at once, starting with its main run. */
export function sideBySideRunsOfAct({ scenario: { run }, sideBySide = [] }: ChapterAct): readonly SideBySideRun[] {
  return [{ run, shift: 0 }, ...sideBySide];
}

/** The positions of all the steps, in order. Fails with the ID of the first step that can't be found. */
export function locateSteps(chapter: Chapter): Result<readonly LocatedStep[]> {
  const positions: LocatedStep[] = [];
  for (const [index, act] of chapter.acts.entries()) {
    let after = (act.scenario.from ?? 0) - 1;
    const search = searchIn(act.scenario.run);
    const find =
      act.sideBySide === undefined
        ? (step: ChapterStep) => findStep(step, act.scenario.until, after, search)
        : finderIn(act);
    for (const step of act.steps) {
      const found = find(step);
      if (found === null || found.time <= after) return errorResult(`${chapter.id}/${step.id}`);
      positions.push({ step, index: positions.length, act: index, ...found });
      after = found.time;
    }
  }
  return okResult(positions);
}

type StepMatch = Pick<LocatedStep, 'time' | 'since' | 'seq'>;

function findStep(step: ChapterStep, until: Microseconds, after: Microseconds, search: Search): StepMatch | null {
  if (step.when === on.start) return placeAt(0, 0);
  const found = search(raftGroupOfStep(step), until, after, step.when as StepMatcher);
  return found === null ? null : stepMatchOf(found, step);
}

/** Finds a group's first transition after a given time that a matcher accepts, or returns null if there's none. */
type Search = (group: number, until: Microseconds, after: Microseconds, when: StepMatcher) => Transition | null;

/** Caches the simulation of each group, so that searches in ascending order of time continue where the last ended. */
function searchIn(run: AnyRun): Search {
  const reached = new Map<number, AnyCluster>();
  return (group, until, after, when) => {
    const known = reached.get(group) ?? null;
    let found: AnyTransition | null = null;
    const goOn = (transition: AnyTransition, cluster: AnyCluster) => {
      if (transition.at <= after || !when(transition as unknown as Transition, cluster as unknown as SimulatedCluster))
        return true;
      found = transition;
      return false;
    };
    // A step may stop before its transition, so the next search may start before the cached state. Then start over.
    const from = known !== null && known.time > after ? null : known;
    reached.set(group, simulateRun(runOfRaftGroup(run, group), until, goOn, from));
    return found;
  };
}

/** Finds steps in an act with several runs. A step is at the latest of its matches in these runs. */
function finderIn(act: ChapterAct): (step: ChapterStep) => StepMatch | null {
  /** The time up to which each run has been searched, by its protocol. */
  const searched = new Map<string, Microseconds>();
  const { from = 0, until } = act.scenario;
  const runs = sideBySideRunsOfAct(act).map((beside) => ({ ...beside, search: searchIn(beside.run) }));
  return (step) => {
    for (const { run, shift, search } of runs) {
      const protocol = protocolIdOf(run);
      const when = typeof step.when === 'object' ? step.when[protocol] : undefined;
      if (when === undefined) continue;
      const after = (searched.get(protocol) ?? from - 1) + shift;
      const found = search(1, until + shift, after, when);
      if (found === null) return null;
      searched.set(protocol, found.at - shift);
    }
    return placeAt(Math.max(...searched.values()) + Number(step.pause ?? 0), Number.POSITIVE_INFINITY);
  };
}

const placeAt = (time: Microseconds, seq: number, since = time): StepMatch => ({ time, seq, since });

function stepMatchOf(transition: Transition, { pause = 0 }: ChapterStep): StepMatch {
  const { at, seq, events } = transition;
  if (pause !== 'midway') return placeAt(at + pause, seq, at);
  const sent = events.find((event) => event.type === 'send');
  const half = sent === undefined ? 0 : Math.round((sent.flight.arrivesAt - sent.flight.sentAt) / 2);
  return placeAt(at + half, seq, at);
}

/** The Raft group that a step is about, counting from 1. */
export function raftGroupOfStep({ group = 1 }: ChapterStep): number {
  return group;
}

/** The step whose state the sandbox opens with when the reader takes over at the given step. */
export const stepToOpenInSandbox = (positions: readonly LocatedStep[], position: LocatedStep): LocatedStep =>
  positions.find(({ step }) => step.id === position.step.tryAt) ?? position;

export function clusterAtStep(chapter: Chapter, { act, step, time, seq }: LocatedStep): ClusterAtStep {
  return raftGroupClusterAt(
    runOfChapterAct(chapter, act).run,
    raftGroupOfStep(step),
    time,
    seq,
    sideBySideRunsOfAct(chapter.acts[act]),
  );
}

/**
 * A Raft group's state at a given time.
 *
 * @param seq the number of the result's `transition`, by default the latest one
 * @param runs the runs that are shown side by side
 */
export function raftGroupClusterAt(
  run: AnyRun,
  group: number,
  time: Microseconds,
  seq = Number.POSITIVE_INFINITY,
  runs: readonly SideBySideRun[] = [],
): ClusterAtStep {
  let found: AnyTransition | null = null;
  const cluster = simulateRun(runOfRaftGroup(run, group), time, (transition) => {
    if (transition.seq <= seq) found = transition;
  });
  return new ClusterAtStep(
    time,
    found ?? EMPTY_TRANSITION,
    cluster as unknown as SimulatedCluster,
    protocolKitOf(run),
    {
      groups: run.config.groups ?? 1,
      group: (other) => raftGroupClusterAt(run, other, time),
      of: (protocol) => {
        const other = runs.find((each) => protocolIdOf(each.run) === protocol);
        if (other === undefined) throw new Error(`no run of ${protocol}`);
        return raftGroupClusterAt(other.run, 1, time + other.shift);
      },
    },
  );
}

/** The values for a caption's placeholders, including both the common ones and the step's own. */
export function captionValuesAt(step: ChapterStep, at: ClusterAtStep): StepCaptionValues {
  return { ...commonFacts(at), ...step.facts?.(at) };
}

export function tryItValuesAt(
  chapter: Chapter,
  positions: readonly LocatedStep[],
  position: LocatedStep,
): StepCaptionValues {
  const taken = stepToOpenInSandbox(positions, position);
  return captionValuesAt(taken.step, clusterAtStep(chapter, taken));
}

function commonFacts(at: ClusterAtStep): StepCaptionValues {
  const [leader] = at.leaders;
  const { server } = at.transition;
  const led = leader === undefined ? null : at.view(leader);
  return {
    all: fact.count(at.ids.length),
    majority: fact.count(at.majority),
    term: fact.number(at.term),
    ...(server === null ? {} : { actor: fact.servers(server), actorTerm: fact.number(at.view(server).term) }),
    ...(led === null
      ? {}
      : {
          leader: fact.servers(leader),
          leaderTerm: fact.number(led.term),
          last: fact.number(led.log.index),
          commit: fact.number(led.commitIndex),
        }),
  };
}
