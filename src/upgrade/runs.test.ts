import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runFromJson } from '../engine/share/run-json';
import { decodeRun, encodeRun } from '../engine/share/run-link';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  exactly,
  linksBetween,
  movesOf,
  type Run,
  SECOND,
  simulateRaftRun,
} from '../engine/sim';
import { actionArbitrary } from '../testing/arbitrary/arbitrary-actions';
import { runsOf } from '../testing/seeded-sample';
import { upgradeRun } from './runs';

const sites = [
  { name: 'East', servers: [1, 2] },
  { name: 'Middle', servers: [3, 4] },
  { name: 'West', servers: [5] },
];
const network = { ...defaultRunConfig().network, latency: exactly(500) };

/** A run as the release before moves wrote it, with an action for each link between two sites. */
function releasedRun(seed: number, later: readonly (readonly [number, Action])[]): Run {
  const links = [
    [0, 1, 6000],
    [0, 2, 35_000],
    [1, 2, 25_000],
  ].flatMap(([one, other, latency]) =>
    linksBetween(sites[one], sites[other]).map((link) => ({
      ...link,
      quality: { ...network, latency: exactly(latency) },
    })),
  );
  const actions = [
    ...links.map((link, i) => ({ at: i + 1, action: { type: 'setLink' as const, ...link } })),
    ...later.map(([at, action]) => ({ at, action })),
  ];
  return { ...createRaftRun(seed, { ...defaultRunConfig(), network, sites }), actions };
}

/** What happens after the opening, in terms that don't depend on how the run is stored. */
function eventsOf(run: Run): string[] {
  const events: string[] = [];
  simulateRaftRun(run, 2 * SECOND, ({ at, kind, server, flight, after }) => {
    if (at > 100) events.push(`${at} ${kind} ${server} ${flight?.key} ${after?.currentTerm} ${after?.commitIndex}`);
  });
  return events;
}

test('a released run with sites keeps every event, whatever the reader did in it', async () => {
  // The release spaced these timeouts by the latency within a site.
  const asReleased = (action: Action): Action => (action.type === 'spreadTimers' ? { ...action, local: true } : action);
  const released = actionArbitrary.filter(({ type }) => !['resetLink', 'setRoundTrip', 'inGroup'].includes(type));
  const property = fc.property(fc.nat(), fc.array(released, { maxLength: 8 }), (seed, actions) => {
    const timed = actions.map((action, i) => [(i + 2) * 150_000, action] as const);
    const expected = releasedRun(
      seed,
      timed.map(([at, action]) => [at, asReleased(action)]),
    );
    expect(eventsOf(upgradeRun(releasedRun(seed, timed)))).toEqual(eventsOf(expected));
  });
  await fc.assert(property, { numRuns: runsOf(200) });
});

test('a released file gets its round trips in its config, and the crash of a site becomes one move', () => {
  const crashes = [1, 2].map((server, i) => [SECOND + i, { type: 'crash', server }] as const);
  const read = runFromJson(JSON.stringify({ ...releasedRun(1, crashes), version: 10 }));
  const run = read.ok ? read.value : expect.fail(read.error);
  expect(run.config.roundTrips?.map(({ time }) => time.max)).toEqual([12_000, 70_000, 50_000]);
  expect(movesOf(run).map(({ actions, isReaders }) => [actions.length, isReaders])).toEqual([[2, true]]);
  expect(decodeRun(encodeRun(run))).toEqual(read);
});

test('a new run isn’t mistaken for an older one that the guesses would read otherwise', () => {
  const actions = [1, 2].map((server) => ({ at: SECOND + server, action: { type: 'crash', server } as const }));
  const run = { ...createRaftRun(1), actions };
  expect(movesOf(upgradeRun(run))).toHaveLength(1);
  expect(decodeRun(encodeRun(run))).toEqual({ ok: true, value: run });
});
