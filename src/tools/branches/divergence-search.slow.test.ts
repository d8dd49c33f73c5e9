import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { createRaftRun, defaultRunConfig, type Run, SECOND } from '../../engine/sim';
import { createTrace, extendTrace, forkTrace } from '../../engine/trace/trace-operations';
import { BackgroundDivergenceSearch, searchForDivergence } from './divergence-search';

beforeEach(() => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
});
afterEach(() => {
  vi.useRealTimers();
});

const config = defaultRunConfig();
const run: Run = createRaftRun(11, { ...config, clients: { ...config.clients, interval: SECOND / 50 } });
/** After five minutes, a majority of the servers crash. */
const late: Run = {
  ...run,
  actions: [1, 2, 3].map((server) => ({ at: 300 * SECOND + server, action: { type: 'crash', server } })),
};
/** The client timeout only matters when there is no answer. */
const patient: Run = { ...late, config: { ...late.config, clients: { ...late.config.clients, patience: 4 * SECOND } } };

test('the common past of two runs is not compared, and new parts are simulated in slices', () => {
  const trace = createTrace(run);
  const fresh = new BackgroundDivergenceSearch(trace, createTrace(late));
  fresh.want(302 * SECOND);
  expect(fresh.snapshot()).toMatchObject({ found: null, until: 300 * SECOND, isLooking: true });
  extendTrace(trace, 301 * SECOND);
  const search = new BackgroundDivergenceSearch(trace, forkTrace(trace, late));
  search.want(302 * SECOND);
  expect(search.snapshot()).toMatchObject({ found: { at: 300 * SECOND + 1 }, isLooking: false });
});

test('the search runs in slices while somebody listens', () => {
  const search = new BackgroundDivergenceSearch(createTrace(late), createTrace(patient));
  search.want(400 * SECOND);
  const first = search.snapshot();
  expect(first).toMatchObject({ found: null, isLooking: true });
  expect(vi.getTimerCount()).toBe(0);
  let heard = 0;
  const end = search.subscribe(() => heard++);
  vi.advanceTimersToNextTimer();
  expect(heard).toBe(1);
  expect(search.snapshot().until).toBeGreaterThan(first.until);
  end();
  expect(vi.getTimerCount()).toBe(0);
  search.subscribe(() => heard++);
  while (vi.getTimerCount() > 0) vi.advanceTimersToNextTimer();
  expect(heard).toBeGreaterThan(5);
  expect(search.snapshot().isLooking).toBe(false);
  expect(Math.floor((search.snapshot().found?.at ?? 0) / SECOND)).toBe(303);
});

test('callers that compare the same two runs share one search', () => {
  const [a, b] = [createTrace(run), createTrace(late)];
  expect(searchForDivergence(a, b)).toBe(searchForDivergence(a, b));
  expect(searchForDivergence(a, createTrace(run))).not.toBe(searchForDivergence(a, b));
});
