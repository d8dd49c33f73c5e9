import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { arbitraryRun } from '../../testing/arbitrary/arbitrary-run';
import { runsOf } from '../../testing/seeded-sample';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Microseconds, type Run } from '../sim';
import {
  findAdjacentRpcPhase,
  findAdjacentServerTransition,
  type RpcExchange,
  rpcExchangeOfTransition,
  rpcExchangePhaseOf,
} from './find-adjacent-event';
import { keyMomentAfter, keyMomentBefore } from './find-transitions';
import { createTrace, extendTrace, transitionAfter, transitionBefore, transitionsBetween } from './trace-operations';
import type { Trace } from './trace-types';

const MS = MILLISECOND;
const config = defaultRunConfig();
const busy: Run = createRaftRun(5, { ...config, clients: { ...config.clients, interval: 60 * MS } });

type TakeStep = (trace: Trace, time: Microseconds, direction: -1 | 1) => { readonly at: Microseconds } | null;

const EXCHANGE: RpcExchange = { from: 1, to: 2 };

const STEPS: Record<string, TakeStep> = {
  event: (trace, time, direction) => (direction > 0 ? transitionAfter(trace, time) : transitionBefore(trace, time)),
  mark: (trace, time, direction) => (direction > 0 ? keyMomentAfter(trace, time) : keyMomentBefore(trace, time)),
  server: (trace, time, direction) => findAdjacentServerTransition(trace, time, direction, 2),
  round: (trace, time, direction) => findAdjacentRpcPhase(trace, time, direction, EXCHANGE),
};

/** The times that steps in one direction lead to, in order. */
function walk(trace: Trace, from: Microseconds, direction: -1 | 1, step: TakeStep, most: number): Microseconds[] {
  const seen: Microseconds[] = [];
  for (let next = step(trace, from, direction); next !== null && seen.length < most;) {
    // Extend the trace, as moving the playhead there would.
    extendTrace(trace, next.at);
    seen.push(next.at);
    next = step(trace, next.at, direction);
  }
  return seen;
}

describe.each(Object.entries(STEPS))('steps by %s', (_name, step) => {
  test('return to the same times in reverse, in any run', async () => {
    await fc.assert(
      fc.property(arbitraryRun(), fc.integer({ min: 0, max: 600 * MS }), (run, from) => {
        const trace = createTrace(run);
        // Simulate most of the way in advance, but perhaps not to the end.
        extendTrace(trace, from + 500 * MS);
        const forth = walk(trace, from, 1, step, 8);
        const last = forth.at(-1);
        if (last === undefined) return;
        const back = walk(trace, last, -1, step, forth.length - 1);
        expect(back).toEqual(forth.slice(0, -1).reverse());
      }),
      { numRuns: runsOf(8) },
    );
  });

  test('do not extend the trace further than necessary', () => {
    const trace = createTrace(busy);
    extendTrace(trace, 200 * MS);
    const next = step(trace, 200 * MS, 1);
    expect(trace.horizon).toBeLessThanOrEqual(Math.max(200 * MS, next?.at ?? 0));
  });
});

test('steps of a server visit every event there', () => {
  const trace = createTrace(busy);
  const all = transitionsBetween(trace, 0, 900 * MS).filter(({ server }) => server === 2);
  const seen = walk(trace, 0, 1, STEPS.server, all.length);
  expect(seen).toEqual(all.map(({ at }) => at));
  expect(walk(trace, 900 * MS, -1, STEPS.server, 10_000).reverse()).toEqual(seen);
});

describe('rounds', () => {
  test('go from a request to its arrival, and to the arrival of its response', () => {
    const trace = createTrace(createRaftRun(5));
    const leader = transitionsBetween(trace, 0, 600 * MS).find(({ after }) => after?.role === 'leader')?.server ?? 0;
    const exchange: RpcExchange = { from: leader, to: (leader % 5) + 1 };
    const phases = walk(trace, 700 * MS, 1, (t, at, d) => findAdjacentRpcPhase(t, at, d, exchange), 60).map((at) => {
      const [transition] = transitionsBetween(trace, at - 1, at);
      return rpcExchangePhaseOf(trace.kit, transition, exchange);
    });
    expect(new Set(phases)).toEqual(new Set(['sent', 'arrived', 'answered']));
    // Messages on this link are neither lost nor pipelined, so the phases follow one another.
    const first = phases.indexOf('sent');
    expect(phases.slice(first, first + 3)).toEqual(['sent', 'arrived', 'answered']);
  });

  test('end when a message is lost', () => {
    const lossy: Run = { ...busy, config: { ...busy.config, network: { ...busy.config.network, loss: 300_000 } } };
    const trace = createTrace(lossy);
    const phases = transitionsBetween(trace, 0, 2000 * MS).flatMap((transition) => {
      const exchange = rpcExchangeOfTransition(trace.kit, transition, null);
      return exchange === null ? [] : [rpcExchangePhaseOf(trace.kit, transition, exchange)];
    });
    expect(phases).toContain('lost');
  });

  test('belong to the requested server', () => {
    const trace = createTrace(busy);
    for (const transition of transitionsBetween(trace, 0, 800 * MS)) {
      const exchange = rpcExchangeOfTransition(trace.kit, transition, 3);
      if (exchange !== null) expect([exchange.from, exchange.to]).toContain(3);
    }
  });
});
