/**
 * In all scenarios and chapters, playback never waits long for the next event, and elections are slow enough to follow.
 */
import { describe, expect, test } from 'vitest';
import { stepOfLocated } from '../../activities/chapter/chapter-steps';
import { CHAPTERS, locateSteps, raftGroupOfStep, runOfChapterAct } from '../../content/chapters';
import { nonRaftScenarioById, SCENARIO_PLANS } from '../../content/protocols';
import { SCENARIOS } from '../../content/scenarios';
import { elapsedAt, planAnimation } from '../../steps/step-animation';
import { protocolKitOf } from '../protocols/kit-registry';
import { type AnyRun, type AnyTransition, isServerToServerPacket, type Microseconds, runOfRaftGroup } from '../sim';
import { autoSpeedSlowdownWeight, virtualTimeAtAutoSpeed } from './auto-speed';
import { wonElection } from './explain/detect-server-changes';
import { roundStartAt } from './explain/protocol-rounds';
import { keyMomentOf } from './record-key-moments';
import { createTrace, extendTrace, simulateRun } from './trace-operations';

/** These durations are all in real milliseconds. */
const FRAME = 16;
const SILENCE_MOST = 1500;
/** The longest wait in a step that is about timers, where watching them run down is the point. */
const TIMERS_MOST = 2300;
const ELECTION_LEAST = 3000;
const SENTENCE_LEAST = 1400;
/** The longest step of a chapter. */
const STEP_MOST = 10_000;

interface Period {
  readonly from: Microseconds;
  readonly to: Microseconds;
}

/**
 * The elections in a run, and the periods in which something happens: messages are in flight, or the cluster changes.
 * Unless `countsHeartbeats` is set, heartbeats and servers' replies marked `success` or `rejected` are ignored.
 */
function whatHappens(run: AnyRun, until: Microseconds, countsHeartbeats = false) {
  const busy: Period[] = [];
  const elections: Period[] = [];
  /** When the first candidate started the current election. */
  let stood: Microseconds | null = null;
  let since: Microseconds | null = null;
  const kit = protocolKitOf(run);
  simulateRun(run, until, (transition, { flights }) => {
    const { at } = transition;
    const isBusy = flights.some(
      ({ packet }) =>
        countsHeartbeats ||
        !isServerToServerPacket(packet) ||
        !['heartbeat', 'success', 'rejected'].includes(kit.appearanceOf(packet).mark),
    );
    if (isBusy) since ??= at;
    else if (since !== null || autoSpeedSlowdownWeight(kit, transition) > 0) {
      busy.push({ from: since ?? at, to: at });
      if (since !== null) stood = null;
      since = null;
    }
    if (keyMomentOf(kit, transition) === 'election') stood ??= at;
    if (!wonElection(transition)) return;
    // A single server doesn't need any votes.
    if (stood !== null && at > stood) elections.push({ from: stood, to: at });
    stood = null;
  });
  if (since !== null) busy.push({ from: since, to: until });
  return { busy, elections };
}

/** Maps virtual time to the real millisecond at which it's on screen. `advance` says how far each frame goes. */
function clockOf(from: Microseconds, until: Microseconds, advance: (time: Microseconds) => number) {
  const frames = [{ at: from, real: 0 }];
  for (let { at, real } = frames[0]; at < until;) {
    at = Math.min(until, at + advance(at));
    real += FRAME;
    frames.push({ at, real });
  }
  return (time: Microseconds): number => {
    const next = frames.findIndex(({ at }) => at >= time);
    if (next <= 0) return 0;
    const [one, other] = [frames[next - 1], frames[next]];
    return one.real + (FRAME * (time - one.at)) / (other.at - one.at);
  };
}

/** The longest wait for something to happen, in real milliseconds. */
function longestSilence(busy: readonly Period[], from: Microseconds, clock: (time: Microseconds) => number): number {
  let most = 0;
  let end = from;
  for (const period of busy) {
    if (period.from > end) most = Math.max(most, clock(period.from) - clock(end));
    end = Math.max(end, period.to);
  }
  return most;
}

test.each(SCENARIOS)('scenario $id', (scenario) => {
  const run = runOfRaftGroup(scenario.run, 1);
  const { until } = scenario;
  const trace = createTrace(run);
  extendTrace(trace, until);
  const clock = clockOf(0, until, (time) => virtualTimeAtAutoSpeed(trace, time, FRAME));
  const hurried = clockOf(0, until, (time) => virtualTimeAtAutoSpeed(trace, time, FRAME, true));
  const { busy, elections } = whatHappens(run, until);
  expect(longestSilence(busy, 0, hurried)).toBeLessThanOrEqual(SILENCE_MOST);
  for (const { from, to } of elections) expect(clock(to) - clock(from)).toBeGreaterThanOrEqual(ELECTION_LEAST);
});

test.each(Object.entries(SCENARIO_PLANS))('%s is told in rounds that can be read', (protocol, plans) => {
  for (const { id } of plans) {
    const { run, climax, start } = nonRaftScenarioById(protocol as keyof typeof SCENARIO_PLANS, id);
    const trace = createTrace(run);
    const told: { readonly round: AnyTransition | null; frames: number }[] = [];
    for (let exact = start; exact < climax;) {
      const time = Math.floor(exact);
      exact += virtualTimeAtAutoSpeed(trace, time, FRAME);
      extendTrace(trace, time);
      const round = roundStartAt(trace, time);
      if (told.length === 0 || told[told.length - 1].round?.seq !== round?.seq) told.push({ round, frames: 0 });
      told[told.length - 1].frames++;
    }
    // The first round may have begun earlier, and the last one never ends. A scripted crash may also cut a round short.
    for (const [i, { round, frames }] of told.slice(1, -1).entries()) {
      const isCutShort = (told[i + 2].round?.at ?? 0) - (round?.at ?? 0) < 10;
      if (!isCutShort) expect(frames * FRAME, `${id} at ${round?.at}`).toBeGreaterThan(SENTENCE_LEAST);
    }
  }
});

describe.each(CHAPTERS)('chapter $id', (entry) => {
  test('each step', async () => {
    const { chapter } = await entry.load();
    const found = locateSteps(chapter);
    if (!found.ok) throw new Error(found.error);
    for (const [i, { act, step, time }] of found.value.entries()) {
      const before = found.value[i - 1];
      // There's nothing to play between different runs, or to or from a figure.
      if (before?.act !== act || step.showsVerdicts) continue;
      const { run } = runOfChapterAct(chapter, act);
      const group = raftGroupOfStep(step);
      const move = planAnimation(stepOfLocated(chapter, before), stepOfLocated(chapter, found.value[i]));
      const clock = (at: Microseconds) => elapsedAt(move, at) - move.departure;
      expect(clock(time), `the way to ${step.id}`).toBeLessThanOrEqual(STEP_MOST);
      const { elections } = whatHappens(runOfRaftGroup(run, group), time);
      const { busy } = whatHappens(runOfRaftGroup(run, group), time, step.about?.heartbeats);
      // Where several protocols are shown side by side, another one may be busy while this one waits.
      if (chapter.acts[act].sideBySide !== undefined) continue;
      const shown = [...busy.filter(({ to }) => to > before.time), { from: time, to: time }];
      const most = step.about?.timers ? TIMERS_MOST : SILENCE_MOST;
      expect(longestSilence(shown, before.time, clock), `the way to ${step.id}`).toBeLessThanOrEqual(most);
      const own = elections.filter(({ from }) => from > before.time);
      // A step with several elections is about the change of leaders, so each election may be quick.
      for (const { from, to } of own.length > 1 ? [] : own) {
        // Add 1 to include the time for which the animation holds on the win.
        expect(clock(to + 1) - clock(from), `the way to ${step.id}`).toBeGreaterThanOrEqual(ELECTION_LEAST);
      }
    }
  });
});
