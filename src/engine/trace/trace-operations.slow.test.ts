import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  ARBITRARY_RUN_ACTIVE_DURATION,
  actionArbitrary,
  runArbitrary,
  timeArbitrary,
} from '../../testing/arbitrary/arbitrary-actions';
import { ms, quietTestRun, stringifyState, testRun } from '../../testing/runs/simulator-test-helpers';
import {
  type Action,
  hashCluster,
  type Microseconds,
  type Run,
  type SimulatedCluster,
  simulateRaftRun,
  type Transition,
  withRecordedAction,
} from '../sim';
import type { TraceObserver } from './trace-observer';
import {
  attachTraceObserver,
  causalChain,
  clusterAt,
  clusterHashAt,
  createTrace,
  extendTrace,
  forkTrace,
  traceObserverAt,
  transitionAfter,
  transitionAt,
  transitionBefore,
  transitionByNumber,
  transitionsBetween,
} from './trace-operations';
import type { Trace } from './trace-types';

const END = ARBITRARY_RUN_ACTIVE_DURATION + ms(500);
const some = { numRuns: 15 };
const times = fc.array(timeArbitrary, { minLength: 1, maxLength: 8 });

/** A trace with a keyframe every few transitions, so that short runs have many. */
function traceOf(run: Run, until: Microseconds = END, interval = 25): Trace {
  const trace = createTrace(run);
  trace.interval = interval;
  extendTrace(trace, until);
  return trace;
}

function transitionsOf(run: Run, until: Microseconds): Transition[] {
  const transitions: Transition[] = [];
  simulateRaftRun(run, until, (transition) => transitions.push(transition));
  return transitions;
}

const digestOf = (run: Run, time: Microseconds) => hashCluster(simulateRaftRun(run, time));

describe('seeking', () => {
  test('to any time, in any order, gives the same as playing there', async () => {
    await fc.assert(
      fc.property(runArbitrary, times, (run, seeks) => {
        const trace = traceOf(run);
        for (const time of seeks) expect(clusterHashAt(trace, time)).toBe(digestOf(run, time));
        expect(clusterHashAt(trace, END)).toBe(digestOf(run, END));
      }),
      some,
    );
  });

  test('beyond the horizon simulates on', async () => {
    await fc.assert(
      fc.property(runArbitrary, times, (run, seeks) => {
        const trace = traceOf(run, 0);
        for (const time of seeks) {
          expect(clusterHashAt(trace, time)).toBe(digestOf(run, time));
          expect(trace.horizon).toBeGreaterThanOrEqual(time);
        }
      }),
      some,
    );
  });

  test('to the start gives the same before and after simulating', () => {
    const run = testRun();
    const trace = createTrace(run);
    const before = clusterHashAt(trace, 0);
    extendTrace(trace, ms(1000));

    expect(clusterHashAt(trace, 0)).toBe(before);
    expect(clusterAt(trace, 0).hosts.every(({ electionAt }) => electionAt < Number.POSITIVE_INFINITY)).toBe(true);
  });

  test('does not change the simulated part', () => {
    const trace = traceOf(testRun({ clients: { interval: ms(20) } }));
    const head = hashCluster(trace.head);
    const keyframes = trace.keyframes.map((one) => hashCluster(one));

    for (const time of [ms(2000), ms(10), ms(2900), ms(1500), 0]) clusterAt(trace, time);

    expect(hashCluster(trace.head)).toBe(head);
    expect(trace.keyframes.map((one) => hashCluster(one))).toEqual(keyframes);
  });
});

describe('transitions', () => {
  test('between two times are those of the simulation', async () => {
    await fc.assert(
      fc.property(runArbitrary, timeArbitrary, timeArbitrary, (run, a, b) => {
        const [after, upTo] = [Math.min(a, b), Math.max(a, b)];
        const expected = transitionsOf(run, upTo).filter(({ at }) => at > after);
        const trace = traceOf(run);
        // The first call records only this part, and the second records the whole segments around it.
        for (let i = 0; i < 2; i++)
          expect(stringifyState(transitionsBetween(trace, after, upTo))).toBe(stringifyState(expected));
      }),
      some,
    );
  });

  test('after a time before the start are all of them', () => {
    const run = testRun();

    expect(transitionsBetween(traceOf(run), -1000, END)).toHaveLength(transitionsOf(run, END).length);
  });

  test('can be found at, before and after a time, and by number', async () => {
    await fc.assert(
      fc.property(runArbitrary, times, (run, seeks) => {
        const trace = traceOf(run);
        const all = transitionsOf(run, END);
        for (const time of seeks) {
          const last = all.findLast(({ at }) => at <= time);
          expect(transitionAt(trace, time)?.seq).toBe(last?.seq);
          expect(transitionBefore(trace, time)?.seq).toBe(all.findLast(({ at }) => at < time)?.seq);
          const next = all.find(({ at }) => at > time);
          if (next !== undefined) expect(transitionAfter(trace, time)?.seq).toBe(next.seq);
          if (last !== undefined)
            expect(stringifyState(transitionByNumber(trace, last.seq))).toBe(stringifyState(last));
        }
      }),
      some,
    );
  });

  test('beyond the horizon are simulated', () => {
    const trace = createTrace(testRun());

    const first = transitionAfter(trace, 0);

    expect(first).toMatchObject({ seq: 1, kind: 'electionTimeout' });
    expect(trace.horizon).toBe(first?.at);
  });

  test('after the end of a run do not exist', () => {
    const crashes = [1, 2, 3].map((server) => [server, { type: 'crash', server }] as const);
    const trace = traceOf(testRun({ servers: 3, actions: crashes }), ms(10));

    expect(transitionAfter(trace, ms(10))).toBeNull();
    expect(transitionAt(trace, ms(10))?.at).toBe(ms(3));
  });

  test('before the first one do not exist', () => {
    const trace = traceOf(testRun());

    expect([transitionAt(trace, 0), transitionByNumber(trace, 0), transitionByNumber(trace, 1e9)]).toEqual([
      null,
      null,
      null,
    ]);
  });

  test('lead back through their causes to one without a cause', () => {
    const trace = traceOf(quietTestRun(), ms(60), 4);
    const acknowledged = transitionsBetween(trace, ms(30), ms(60)).find(
      ({ flight }) => flight?.packet.type === 'AppendEntriesResponse',
    );

    const chain = causalChain(trace, acknowledged?.seq ?? 0);

    expect(chain.map(({ kind, flight }) => flight?.packet.type ?? kind)).toEqual([
      'AppendEntriesResponse',
      'AppendEntries',
      'RequestVoteResponse',
      'RequestVote',
      'electionTimeout',
      'action',
    ]);
    expect(causalChain(trace, acknowledged?.seq ?? 0, 2)).toHaveLength(2);
  });
});

describe('a fork', () => {
  const forkedRun = fc
    .tuple(runArbitrary, fc.integer({ min: 1, max: END }), actionArbitrary)
    .map(([run, time, action]) => [run, withRecordedAction(run, time, action), time] as const);

  test('equals the trace of its run in everything that can be read', async () => {
    await fc.assert(
      fc.property(forkedRun, times, ([run, other], seeks) => {
        const forked = forkTrace(traceOf(run), other);
        const fresh = traceOf(other);
        extendTrace(forked, END);

        for (const time of [...seeks, END]) expect(clusterHashAt(forked, time)).toBe(clusterHashAt(fresh, time));
        expect(forked.marks).toEqual(fresh.marks);
        expect(forked.spans).toEqual(fresh.spans);
        expect(stringifyState(transitionsBetween(forked, 0, END))).toBe(
          stringifyState(transitionsBetween(fresh, 0, END)),
        );
      }),
      some,
    );
  });

  test('leaves the original trace unchanged', async () => {
    await fc.assert(
      fc.property(forkedRun, ([run, other]) => {
        const trace = traceOf(run);
        const before = [clusterHashAt(trace, END), stringifyState(trace.marks), stringifyState(trace.spans)];
        extendTrace(forkTrace(trace, other), END + ms(500));
        expect([clusterHashAt(trace, END), stringifyState(trace.marks), stringifyState(trace.spans)]).toEqual(before);
      }),
      some,
    );
  });

  test('shares the keyframes of the common past, and is simulated up to the difference', () => {
    const run = testRun({ clients: { interval: ms(20) } });
    const trace = traceOf(run);
    const crash: Action = { type: 'crash', server: 1 };

    const forked = forkTrace(trace, withRecordedAction(run, ms(2000), crash));

    const common = trace.keyframes.filter(({ time }) => time < ms(2000));
    expect(common.length).toBeGreaterThan(10);
    expect(common.every((keyframe, i) => forked.keyframes[i] === keyframe)).toBe(true);
    expect(forked.horizon).toBe(ms(2000) - 1);
  });

  test('to a run with fewer actions goes back to the first missing one', () => {
    const run = testRun({
      actions: [
        [500, { type: 'crash', server: 1 }],
        [1000, { type: 'crash', server: 2 }],
      ],
    });

    const forked = forkTrace(traceOf(run), { ...run, actions: run.actions.slice(0, 1) });

    expect(forked.horizon).toBe(ms(1000) - 1);
    expect(clusterHashAt(forked, END)).toBe(digestOf({ ...run, actions: run.actions.slice(0, 1) }, END));
  });

  test('to an equal run keeps everything', () => {
    const run = testRun({ actions: [[500, { type: 'crash', server: 1 }]] });
    const trace = traceOf(run);

    expect(forkTrace(trace, structuredClone(run)).horizon).toBe(trace.horizon);
  });

  test.each([
    ['seed', { seed: 2 }],
    ['configuration', { config: testRun({ servers: 3 }).config }],
  ])('to a run with another %s starts from scratch', (_, other) => {
    const run = { ...testRun(), ...other };

    const forked = forkTrace(traceOf(testRun()), run);

    expect(forked.horizon).toBe(0);
    expect(clusterHashAt(forked, END)).toBe(digestOf(run, END));
  });
});

describe('thinning', () => {
  // With a keyframe after each transition, this run has so many keyframes that they're thinned.
  const run = testRun({ clients: { count: 3, interval: ms(5) }, servers: 3 });
  const until = ms(4000);
  const all = transitionsOf(run, until);

  test('keyframes changes nothing that can be read', () => {
    const thinned = traceOf(run, until, 1);

    expect(all.length).toBeGreaterThan(3200);
    expect(thinned.keyframes.length).toBeLessThan(3000);
    expect(thinned.interval).toBe(2);
    for (const time of [ms(3990), ms(5), ms(2000), ms(1000), 0, ms(3500)]) {
      expect(clusterHashAt(thinned, time)).toBe(digestOf(run, time));
    }
    expect(transitionsBetween(thinned, 0, until).map(({ seq }) => seq)).toEqual(all.map(({ seq }) => seq));
    for (const { seq, at } of all.filter((_, i) => i % 100 === 0)) {
      expect(transitionByNumber(thinned, seq)).toMatchObject({ seq, at });
      expect(transitionAt(thinned, at)?.seq).toBe(seq);
    }
  });

  test('drops the cached segments between the old keyframes', () => {
    const trace = createTrace(run);
    trace.interval = 1;
    extendTrace(trace, all[2998].at);

    const before = transitionsBetween(trace, 0, all[4].at).map(({ seq }) => seq);
    extendTrace(trace, all[3001].at);

    expect(trace.interval).toBe(2);
    expect([before, transitionByNumber(trace, 5)?.seq]).toEqual([[1, 2, 3, 4, 5], 5]);
  });

  test('keeps the most recent transitions', () => {
    const trace = createTrace(run);
    trace.interval = 1;
    const latest = all.slice(2980, 3020).map(({ at, seq }) => {
      extendTrace(trace, at);
      return [transitionAt(trace, at)?.seq, transitionByNumber(trace, seq - 1)?.seq, transitionBefore(trace, at)?.seq];
    });

    expect(trace.interval).toBe(2);
    expect(latest).toEqual(all.slice(2980, 3020).map(({ seq }) => [seq, seq - 1, seq - 1]));
  });
});

/** Records the numbers of all transitions, and checks that each comes with its cluster. */
class RecordingCompanion implements TraceObserver {
  heard: readonly number[] = [];

  observe({ seq }: Transition, cluster: SimulatedCluster): void {
    this.heard = [...this.heard, cluster.transitions === seq ? seq : -1];
  }

  clone(): RecordingCompanion {
    return Object.assign(new RecordingCompanion(), this);
  }
}

class Counter implements TraceObserver {
  count = 0;

  observe(): void {
    this.count++;
  }

  clone(): Counter {
    return Object.assign(new Counter(), this);
  }
}

describe('a companion', () => {
  const heardAt = (trace: Trace, time: Microseconds) => (traceObserverAt(trace, time) as RecordingCompanion).heard;
  const expected = (run: Run, time: Microseconds) => transitionsOf(run, time).map(({ seq }) => seq);

  test('has seen exactly what happened up to any instant, in any order of access', async () => {
    await fc.assert(
      fc.property(runArbitrary, times, (run, seeks) => {
        const trace = createTrace(run, () => new RecordingCompanion());
        trace.interval = 25;
        for (const time of seeks) expect(heardAt(trace, time)).toEqual(expected(run, time));
        expect(heardAt(trace, END)).toEqual(expected(run, END));
        expect(trace.companions).toHaveLength(trace.keyframes.length);
      }),
      some,
    );
  });

  test('can be added later and has then seen the same', async () => {
    await fc.assert(
      fc.property(runArbitrary, times, (run, seeks) => {
        const trace = traceOf(run, seeks[0]);
        attachTraceObserver(trace, () => new RecordingCompanion());
        for (const time of seeks) expect(heardAt(trace, time)).toEqual(expected(run, time));
        expect(heardAt(trace, END)).toEqual(expected(run, END));
      }),
      some,
    );
  });

  test('follows a fork too, and another run from its start', async () => {
    await fc.assert(
      fc.property(runArbitrary, timeArbitrary, actionArbitrary, times, (run, at, action, seeks) => {
        const trace = createTrace(run, () => new RecordingCompanion());
        trace.interval = 25;
        extendTrace(trace, END);
        const changed = withRecordedAction(run, at, action);
        const forked = forkTrace(trace, changed);
        for (const time of seeks) expect(heardAt(forked, time)).toEqual(expected(changed, time));
        expect(heardAt(trace, END)).toEqual(expected(run, END));
        const other = { ...run, seed: run.seed + 1 };
        expect(heardAt(forkTrace(trace, other), END)).toEqual(expected(other, END));
      }),
      some,
    );
  });

  test('is copied often enough after keyframes were thinned', () => {
    const trace = createTrace(quietTestRun(), () => new Counter());
    trace.interval = 1;
    extendTrace(trace, ms(60_000));
    expect(trace.keyframes.length).toBeLessThan(trace.head.transitions / 2);
    const gaps = trace.companions.map((companion) => (companion === null ? '.' : 'x')).join('');
    expect(gaps).not.toMatch(/\.{8}/);
    expect(gaps).toMatch(/^x/);
    for (const time of [ms(59_000), ms(100), ms(30_000)]) {
      expect((traceObserverAt(trace, time) as Counter).count).toBe(clusterAt(trace, time).transitions);
    }
  });

  test('does not exist unless requested', () => {
    expect(traceObserverAt(traceOf(testRun({})), ms(100))).toBeNull();
  });
});
