import { range } from 'd3';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Action, createRaftRun, defaultRunConfig, MILLISECOND, type Run } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { seekSynchronously } from '../../store/playback/seek-synchronously';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { falseClauses } from '../../testing/narration/claims';
import { historyOf } from '../../testing/narration/history';
import { narrationAt } from '../../testing/narration/read-along';
import { runsOf } from '../../testing/seeded-sample';

const talk = (server: number, ...others: (number | null)[]) =>
  others.map((to): Action => ({ type: 'talk', server, to }));
const write = (server: number, value: string): Action => ({
  type: 'submit',
  server,
  operation: { type: 'put', key: 'x', value },
});
const crash = (server: number): Action => ({ type: 'crash', server });
const restart = (server: number): Action => ({ type: 'restart', server });

/** The caption after each move that isn't refused, and then just after Play. Every one on the way is checked. */
function captionsOf(actions: readonly Action[], options = {}, start = 0): string[] {
  const config = defaultRunConfig();
  const { store } = createFakeEnvironment({ reduced: true });
  store.openRun(createRaftRun(1, { ...config, options: { ...config.options, ...options } }), 0);
  seekSynchronously(store, start);
  // The controls don't offer to make a leader time out.
  const isOffered = (action: Action) =>
    action.type !== 'talk' || action.to !== null || store.frame().servers[action.server - 1].role !== 'leader';
  const stops = actions.flatMap((action) =>
    isOffered(action) && store.act(action).ok ? narrationAt(store.getState().session.trace, store.time()).says : [],
  );
  const { trace } = store.getState().session;
  const end = store.time() + 5 * MILLISECOND;
  store.dispose();
  const pastAt = historyOf(trace.run as Run, end);
  const captionAt = (time: number) => {
    const told = narrationAt(trace, time);
    expect(falseClauses(told, pastAt(time)), told.says).toEqual([]);
    if (frameAt(trace, time).isByHand) expect(told.says).not.toMatch(/heartbeat|time out|timer|unavailable|by hand/);
    return told.says;
  };
  for (let time = start; time < end; time += 7 * MILLISECOND) captionAt(time);
  for (const { at } of trace.run.actions) captionAt(Math.max(0, at - 1));
  return [...stops, captionAt(end)];
}

test('Figure 8', () => {
  expect(
    captionsOf([
      ...talk(1, 2, 3),
      write(1, 'jam'),
      ...talk(1, 2),
      crash(1),
      ...talk(5, 3, 3, 4),
      write(5, 'cake'),
      crash(5),
      restart(1),
      ...talk(1, 3, 3, 2, 3),
      crash(1),
      restart(5),
      ...talk(5, 3, 3, 4, 2),
    ]),
  ).toMatchInlineSnapshot(`
    [
      "S2 votes for S1 in term 1. S1 has 2 of the 3 votes it needs.",
      "S1 wins term 1 with S3’s vote.",
      "S1 appends “jam”.",
      "S1 replicates “jam” to S2. S1 has confirmed only two of five replicas in this term, so it can’t commit.",
      "S1 has crashed.",
      "S5 runs in term 1, but S3 votes no because it already voted for S1.",
      "S3 votes for S5 in term 2. S5 has 2 of the 3 votes it needs.",
      "S5 wins term 2 with S4’s vote.",
      "S5 appends “cake”.",
      "S5 has crashed.",
      "S1 has restarted with only what was saved on disk.",
      "S1 runs in term 2, but S3 votes no because it already voted for S5.",
      "S3 votes for S1 in term 3. S1 has 2 of the 3 votes it needs.",
      "S1 wins term 3 with S2’s vote and learns that S2 has “jam”. S1 can’t commit an entry from an earlier term by counting replicas.",
      "“jam” is on three of five servers but isn’t committed. S1 only counts entries from its own term, not term 1.",
      "S1 has crashed.",
      "S5 has restarted with only what was saved on disk.",
      "S5 runs in term 3, but S3 votes no because it already voted for S1.",
      "S3 votes for S5 in term 4. S5 has 2 of the 3 votes it needs.",
      "S5 wins term 4 with S4’s vote and replicates “cake” to S4. S5 can’t commit an entry from an earlier term by counting replicas.",
      "S5 replicates “cake” to S2 in place of “jam”. That’s safe because “jam” was never committed.",
      "S5 appends its no-op. Committing an entry from its own term also commits all earlier ones.",
    ]
  `);
});

test('a split vote, an out-of-date log, and servers that can’t answer', () => {
  expect(
    captionsOf([
      crash(5),
      ...talk(1, null),
      ...talk(2, null),
      ...talk(1, 3, 5),
      ...talk(2, 4, 1),
      ...talk(1, 3, 2),
      write(1, 'tea'),
      ...talk(1, 2, 3),
      ...talk(4, 2, 2, 3),
      { type: 'cut', from: 4, to: 1 },
      ...talk(4, 1),
      ...talk(1, 2),
    ]),
  ).toMatchInlineSnapshot(`
    [
      "S5 has crashed.",
      "S1 becomes a candidate in term 1 and votes for itself.",
      "S2 becomes a candidate in term 1 and votes for itself.",
      "S3 votes for S1 in term 1. S1 has 2 of the 3 votes it needs.",
      "S1 asks S5 for its vote but gets no answer because S5 is down.",
      "S4 votes for S2 in term 1. S2 has 2 of the 3 votes it needs. The vote is split, so no candidate has a majority in term 1.",
      "S2 runs in term 1, but S1 votes no because it already voted for itself. The vote is split, so no candidate has a majority in term 1.",
      "S3 votes for S1 in term 2. S1 has 2 of the 3 votes it needs.",
      "S1 wins term 2 with S2’s vote.",
      "S1 appends “tea”.",
      "S1 replicates “tea” to S2. S1 has confirmed only two of five replicas in this term, so it can’t commit.",
      "S1 replicates “tea” to S3 and commits it.",
      "S4 runs in term 2, but S2 votes no because it already voted for S1.",
      "S4 runs in term 3, but S2 votes no because its own log is longer. S4 can’t win term 3 because its log is behind.",
      "S4 runs in term 3, but S3 votes no because its own log is longer. S4 can’t win term 3 because its log is behind.",
      "The link from S4 to S1 is broken.",
      "S4 asks S1 for its vote but gets no answer because the link between them is cut. S4 can’t win term 3 because its log is behind.",
      "S2 rejects the request from S1 and reports term 3, so S1 steps down.",
      "S1 has stepped down, but S4 can’t win term 3 because its log is behind.",
    ]
  `);
});

test('PreVote', () => {
  expect(captionsOf([...talk(1, 2, 3, 2), ...talk(4, 2)], { preVote: true })).toMatchInlineSnapshot(`
    [
      "S2 would vote for S1 in term 1. S1 has 2 of the 3 pre-votes it needs.",
      "S3 votes for S1 in term 1. S1 has 2 of the 3 votes it needs.",
      "S1 wins term 1 with S2’s vote.",
      "S2 wouldn’t vote for S4 in term 1 because it’s already in term 1.",
      "S1 appends its no-op. Committing an entry from its own term also commits all earlier ones.",
    ]
  `);
});

test.each<[string, Action, Action]>([
  ['down', crash(5), restart(5)],
  ['paused', { type: 'pause', server: 5 }, { type: 'resume', server: 5 }],
  ['cut off', { type: 'isolate', server: 5 }, { type: 'heal' }],
])('a candidate isn’t written off while a server that would elect it is %s', (_, leave, comeBack) => {
  const start = [...talk(1, 2, 3), write(1, 'tea'), ...talk(1, 2)];
  const captions = captionsOf([...start, leave, ...talk(3, 4, 2), comeBack, ...talk(3, 5)]);
  expect(captions).toContain('S3 wins term 2 with S5’s vote.');
  expect(captions.join()).not.toContain('can’t win');
});

test('a sentence about a leader names it when the one before is about a follower', () => {
  expect(captionsOf([...talk(1, 2, 3), write(1, 'tea'), ...talk(1, 2, 3), ...talk(2, 3, 4, 1)])).toContain(
    'S1 hears from S2 and follows it in term 2. S2 doesn’t know yet that “tea” is committed.',
  );
});

test('no caption is false, or about timers, whatever the moves', async () => {
  const server = fc.integer({ min: 1, max: 5 });
  const move = fc.oneof(
    { weight: 6, arbitrary: fc.tuple(server, fc.array(server, { maxLength: 4 })).map(([id, to]) => talk(id, ...to)) },
    { weight: 3, arbitrary: fc.nat(99).map((word) => [1, 2, 3, 4, 5].map((id) => write(id, `${word}-${id}`))) },
    server.map((id) => talk(id, null)),
    server.map((id) => [crash(id), restart((id % 5) + 1)]),
    server.map((id): Action[] => [{ type: 'isolate', server: id }]),
    fc.constant<Action[]>([{ type: 'heal' }]),
  );
  const options = fc.record({ preVote: fc.boolean(), stickyLeader: fc.boolean(), checkQuorum: fc.boolean() });
  const start = fc.constantFrom(0, 600 * MILLISECOND);
  await fc.assert(
    fc.property(fc.array(move, { minLength: 6, maxLength: 12 }), options, start, (moves, chosen, time) => {
      captionsOf([...talk(1, 2), ...moves.flat()], chosen, time);
    }),
    { numRuns: runsOf(200) },
  );
});

test('a move that holds a running cluster says which messages it drops, and a later move doesn’t', () => {
  const trace = createTrace(createRaftRun(1, defaultRunConfig()));
  const times = range(600 * MILLISECOND, 800 * MILLISECOND, MILLISECOND);
  const time = times.find((at) => frameAt(trace, at).messages.length === 4) ?? expect.fail();
  const { id } = frameAt(trace, time).servers.find(({ role }) => role === 'leader') ?? expect.fail();
  expect(captionsOf([write(id, 'tea'), write(id, 'jam')], {}, time).slice(0, 2)).toEqual([
    `S${id} appends “tea”. This move pauses the cluster and drops the 4 messages in flight.`,
    `S${id} appends “jam”.`,
  ]);
});
