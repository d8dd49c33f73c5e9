/** Tests that an exported run looks the same at every transition when it's imported again. */
import { describe, expect, test } from 'vitest';
import { counterexampleScenarioFor, findScenario } from '../../content/scenarios';
import { createSafetyMonitor } from '../../engine/invariants/safety-monitor';
import { type Run, runOfRaftGroup, SECOND } from '../../engine/sim';
import { exportTrace } from '../../engine/trace/export/export-trace';
import { attachTraceObserver, createTrace, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import { allFeaturesChaosRun, chaosRun } from '../../lab';
import { comparableFrameAt, messageArrivalKeys } from '../../testing/runs/comparable-frame';
import { decodeRecording, formatRecordingParseError, traceOfRecording } from '.';

function exported(run: Run, until: number): string {
  const lines: string[] = [];
  exportTrace(run, until, (line) => lines.push(line));
  return lines.join('\n');
}

function imported(text: string): RaftTrace {
  const decoded = decodeRecording(text);
  if (!decoded.ok) throw new Error(formatRecordingParseError(decoded.problem));
  const trace = traceOfRecording(decoded.recording, 'trace', null);
  extendTrace(trace, trace.source.end);
  return trace;
}

/**
 * The first time at which a run and its imported copy look different, and how each looks then. Null if they never do.
 */
function difference(run: Run, until: number) {
  const text = exported(run, until);
  const copy = imported(text);
  const original = createTrace(run);
  const arrivals = messageArrivalKeys(original, until);
  for (const { at } of transitionsBetween(copy, 0, copy.horizon)) {
    const [one, other] = [comparableFrameAt(original, at, arrivals), comparableFrameAt(copy, at, arrivals)];
    const [a, b] = [withTimersOf(one, other), withTimersOf(other, one)];
    if (JSON.stringify(a) !== JSON.stringify(b)) return { at, ...firstPart(a, b) };
  }
  return null;
}

type Look = ReturnType<typeof comparableFrameAt>;

/**
 * Hides the timers that `other` doesn't have. The format records when a timer is set, but not when it stops or when the
 * user changes it.
 */
function withTimersOf(look: Look, other: Look): Look {
  const servers = look.servers.map((one, i) => (other.servers[i].timer === null ? { ...one, timer: null } : one));
  return { ...look, servers };
}

/** A varied sample of the scenarios. */
const SHOWN = [
  'leader-crash',
  'split-vote',
  'figure-7',
  'figure-8',
  'add-server',
  'joint-consensus',
  'remove-leader',
  'install-snapshot',
  'snapshot-keeps-tail',
  'prevote',
  'isolated-returns',
  'exactly-once',
  'break-noTruncate',
];

/** Finds the first field that differs, because the whole objects are too long to read in a failure message. */
function firstPart(a: object, b: object): { path: string; original: unknown; copy: unknown } {
  for (const [key, one] of Object.entries(a)) {
    const other = (b as Record<string, unknown>)[key];
    if (JSON.stringify(one) === JSON.stringify(other)) continue;
    if (typeof one !== 'object' || one === null || typeof other !== 'object' || other === null) {
      return { path: key, original: one, copy: other };
    }
    const { path, ...rest } = firstPart(one, other);
    return { path: `${key}.${path}`, ...rest };
  }
  return { path: '', original: a, copy: b };
}

describe('an exported run looks the same when it is opened again', () => {
  test('with all kinds of failures', () => {
    expect(difference(chaosRun(2, 3, 2 * SECOND), 2 * SECOND)).toBeNull();
    expect(difference(allFeaturesChaosRun(1, 5, 2 * SECOND), 2 * SECOND)).toBeNull();
    expect(difference(allFeaturesChaosRun(3, 7, SECOND), SECOND)).toBeNull();
  });

  test.each(SHOWN)('the scenario %s', (id) => {
    const scenario = findScenario(id);
    if (scenario === null) throw new Error(`there is no scenario ${id}`);
    const { run, until } = scenario;
    expect(difference(runOfRaftGroup(run, 1), Math.min(until, 2 * SECOND))).toBeNull();
  });

  test('with timers and messages', () => {
    const run = chaosRun(1, 5, 2 * SECOND);
    const text = exported(run, 2 * SECOND);
    const copy = imported(text);
    const looks = transitionsBetween(copy, 0, copy.horizon).map(({ at }) =>
      comparableFrameAt(copy, at, messageArrivalKeys(createTrace(run), SECOND)),
    );
    expect(looks.filter(({ messages }) => messages.length > 0).length).toBeGreaterThan(50);
    expect(
      looks.filter(({ servers }) => servers.some(({ granted }) => granted?.includes(true))).length,
    ).toBeGreaterThan(0);
  });

  test('and a single changed vote is detected', () => {
    const run = chaosRun(1, 3, SECOND);
    const text = exported(run, SECOND);
    const vote = text.replace(/"votedFor":"S(\d)"/, (_, n) => `"votedFor":"S${(Number(n) % 3) + 1}"`);
    expect(vote).not.toBe(text);
    const arrivals = messageArrivalKeys(createTrace(run), SECOND);
    const [a, b] = [imported(text), imported(vote)];
    const looks = transitionsBetween(a, 0, SECOND).map(({ at }) => [
      comparableFrameAt(a, at, arrivals),
      comparableFrameAt(b, at, arrivals),
    ]);
    expect(looks.some(([one, other]) => JSON.stringify(one) !== JSON.stringify(other))).toBe(true);
  });
});

describe('a recording is checked like the original run', () => {
  const verdicts = (trace: RaftTrace) => {
    attachTraceObserver(trace, createSafetyMonitor);
    const monitor = trace.companion as ReturnType<typeof createSafetyMonitor>;
    return monitor.violations().map(({ property, at, servers, proof }) => ({
      property,
      at,
      servers,
      proof: proof.map(({ role, at: when, server, index }) => [role, when, server, index]),
    }));
  };

  test.each(['voteTwice', 'noElectionRestriction', 'commitOldTerm', 'noTruncate', 'commitNoMin', 'readLocal'] as const)(
    '%s violates the same property, with the same proof',
    (rule) => {
      const { run, until } = counterexampleScenarioFor(rule);
      const original = createTrace(run);
      extendTrace(original, until);
      const expected = verdicts(original);
      expect(expected).not.toEqual([]);
      expect(verdicts(imported(exported(run, until)))).toEqual(expected);
    },
  );
});
