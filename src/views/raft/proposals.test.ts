import { expect, test } from 'vitest';
import {
  createRaftRun,
  defaultRunConfig,
  MILLISECOND as MS,
  movesOf,
  type Run,
  SECOND,
  withMove,
} from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, forkTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { ProposalId } from '../../i18n/situation-text-params';
import { createNewClusterRun } from '../../store/new-cluster-run';
import { isBacked, isWin, requestsIn, runs, sentIn, serverOf } from '../../testing/narration/facts';
import { HARD_CASES } from '../../testing/narration/hard-cases';
import { entriesOf, historyOf, leadersIn, type RunPast } from '../../testing/narration/history';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, THEME_NAMES } from '../../testing/narration/reader-runs';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { presetSites } from '../../testing/runs/preset-sites';
import { IS_FULL_TEST } from '../../testing/seeded-sample';
import { isReadyForProposals, PROPOSALS, rehearse } from './proposals';

const IDS = Object.keys(PROPOSALS) as ProposalId[];

const planOf = (id: ProposalId, trace: Trace, time: number) =>
  rehearse(id, trace, time, (actions) => forkTrace(trace, withMove(trace.run, time, actions)));

/**
 * For each proposal, the actions that its label promises, and a check that the experiment had the promised result.
 * `past` contains only the steps since the experiment began.
 */
const PROMISES: Record<ProposalId, readonly [actions: RegExp, finding: (past: RunPast, server: number) => unknown]> = {
  cutLeader: [
    /^partition$/,
    ({ now }, old) =>
      leadersIn(now).some(({ id }) => id === old) && leadersIn(now).some(({ id }) => id !== old && isBacked(now, id)),
  ],
  fallBehind: [
    /^crash clientRequest clientRequest restart$/,
    ({ steps }, id) =>
      steps.filter(({ server, events }) => server === id && events.some((one) => one.type === 'apply')).length > 0 &&
      steps.reduce(
        (sum, { server, before, after }) => sum + (server === id ? after!.log.index - before!.log.index : 0),
        0,
      ) === 2,
  ],
  readOld: [
    /^clientRequest partition clientRequest clientRequest$/,
    (past, id) => {
      const [read, newer] = requestsIn(past).map(({ returned }) => returned);
      return read?.step.flight?.packet.from === id && newer?.status === 'ok' && read.value !== newer.value;
    },
  ],
  slowDown: [/^((setRoundTrip )*setNetwork ?){2}$/, ({ steps }) => !steps.some(isWin)],
  cutLink: [/^cut cut heal$/, ({ steps }, id) => steps.find(({ kind }) => kind === 'electionTimeout')?.server === id],
  crashMajority: [
    /^(crash )+clientRequest( restart)+$/,
    (past) => requestsIn(past)[0].returned!.step.at > past.steps.find(({ action }) => action?.type === 'restart')!.at,
  ],
  cutFollower: [
    /^partition heal$/,
    ({ steps }, id) =>
      steps.flatMap(sentIn).some((one) => one.type === 'RequestVote' && one.from === id) && steps.some(isWin),
  ],
  crashAll: [
    /^clientRequest( crash)+( restart)+$/,
    (past, id) =>
      past.worlds.some((world) => world.servers.every((one) => !runs(world, one.id))) &&
      entriesOf(serverOf(past, id).log).some(requestsIn(past)[0].isIn) &&
      requestsIn(past)[0].returned?.status === 'ok',
  ],
};

function expectKept(id: ProposalId, trace: Trace, time: number) {
  const { run, end, server } = planOf(id, trace, time);
  const [announced, isTrue] = PROMISES[id];
  const label = `${id} at ${time} with seed ${run.seed}`;
  expect(run.actions.flatMap(({ at, action }) => (at < time ? [] : action.type)).join(' '), label).toMatch(announced);
  const whole = historyOf(run as Run, end)(end);
  expect(
    server !== null && isTrue({ ...whole, steps: whole.steps.filter(({ at }) => at >= time) }, server),
    label,
  ).toBe(true);
}

test.each([3, 4, 5, 9])('with %i servers, each proposal does what it says and comes to its finding', (servers) => {
  const trace = createTrace(createRaftRun(servers, defaultRunConfig(servers))) as Trace;
  expect(isReadyForProposals(frameAt(trace, 2 * SECOND))).toBe(true);
  for (const id of IDS) expectKept(id, trace, 2 * SECOND);
});

test('so it does without no-ops, and with a constant latency', () => {
  const usual = defaultRunConfig(3);
  const network = { ...usual.network, latency: { min: 16 * MS, max: 16 * MS } };
  const trace = createTrace(
    createRaftRun(1, { ...usual, network, options: { ...usual.options, noop: false } }),
  ) as Trace;
  expect(isReadyForProposals(frameAt(trace, 2 * SECOND))).toBe(true);
  for (const id of IDS) expectKept(id, trace, 2 * SECOND);
});

test.each([
  [[1, 2], [3, 4], [5]],
  [
    [1, 2, 3],
    [4, 5],
  ],
  [[1], [2], [3]],
])('so it does across sites, the first of which has the servers %j', (...groups) => {
  const layout = presetSites(groups.map(({ length }) => length).join('+'));
  for (const seed of seedsOfTest(4)) {
    const trace = createTrace(
      createNewClusterRun(groups.flat().length, seed, () => 0, { ...layout, isQuiet: true }),
    ) as Trace;
    expect(isReadyForProposals(frameAt(trace, 2 * SECOND))).toBe(true);
    for (const id of IDS) expectKept(id, trace, 2 * SECOND);
    const { run, end } = planOf('slowDown', trace, 2 * SECOND);
    expect(frameAt(forkTrace(trace, run), end).network).toMatchObject({
      quality: run.config.network,
      roundTrips: run.config.roundTrips,
    });
  }
});

test('so it does wherever it is offered in a messy run', () => {
  for (const [i, theme] of THEME_NAMES.entries()) {
    for (const seed of seedsOfTest(IS_FULL_TEST ? 16 : 1)) {
      const trace = createTrace(readerRun(theme, seed)) as Trace;
      const times = Array.from({ length: 12 }, (_, step) => READER_RUN_LENGTH - step * 250 * MS);
      const time = times.find((one) => isReadyForProposals(frameAt(trace, one)));
      if (time !== undefined) expectKept(IDS[(i + seed) % IDS.length], trace, time);
    }
  }
});

test('crashing or restarting several servers is one move', () => {
  const { run } = planOf('crashMajority', ledTrace(), SECOND);
  expect(movesOf(run).flatMap(({ at, actions }) => (at < SECOND ? [] : actions.length))).toEqual([3, 1, 3]);
});

test('the offer doesn’t flicker between heartbeats', () => {
  const trace = ledTrace();
  const times = Array.from({ length: 1000 }, (_, i) => SECOND + i * MS);
  expect(times.filter((time) => !isReadyForProposals(frameAt(trace, time)))).toEqual([]);
});

test('after a repair, nothing is proposed if the follower is still going to time out', () => {
  const isFollowedByTimeout = new Set<boolean>();
  for (let repair = 280; repair < 380; repair++) {
    const trace = ledTrace([200, { type: 'isolate', server: 2 }], [repair, { type: 'heal' }]);
    const timesOut = transitionsBetween(trace, repair * MS, SECOND).some(({ kind }) => kind === 'electionTimeout');
    isFollowedByTimeout.add(timesOut);
    if (timesOut) expect(isReadyForProposals(frameAt(trace, repair * MS)), `repaired at ${repair} ms`).toBe(false);
  }
  expect(isFollowedByTimeout).toEqual(new Set([false, true]));
});

const WRITE = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '9' } } as const;

test('a write that a follower turned away doesn’t hold up the proposals', () => {
  const trace = ledTrace([700, { ...WRITE, to: 2, once: true }]);
  expect(frameAt(trace, SECOND).clients[0].pending).toHaveLength(1);
  expect(isReadyForProposals(frameAt(trace, SECOND))).toBe(true);
  for (const id of IDS) expectKept(id, trace, SECOND);
});

test.each<[string, ActionAt[]]>([
  ['there is no leader', HARD_CASES.nobodyToCutOff],
  ['a follower is down', [[200, { type: 'crash', server: 2 }]]],
  ['there are two leaders', [[200, { type: 'partition', groups: [[1]] }]]],
  ['a link is cut', [[200, { type: 'cut', from: 2, to: 3 }]]],
  ['a server isn’t a member', [[200, { type: 'addServer' }]]],
  ['a write is on its way to the leader', [[999, { ...WRITE, to: 1, once: true }]]],
  [
    'a write that was turned away is being resent',
    [
      [700, { ...WRITE, to: 2, once: true }],
      [999, { type: 'retryRequest', client: 1, to: 1 }],
    ],
  ],
  ['a write is being redirected', [[975, { ...WRITE, to: 2 }]]],
])('nothing is proposed while %s', (_, actions) => {
  expect(isReadyForProposals(frameAt(ledTrace(...actions), SECOND))).toBe(false);
});
