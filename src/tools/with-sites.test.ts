/** Checks that the tools allow for the distance between sites. */

import { range } from 'd3';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { createSafetyMonitor } from '../engine/invariants';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  exactly,
  halfOf,
  LOCAL_ROUND_TRIP,
  linksBetween,
  MILLISECOND as MS,
  pairsOf,
  plannedBy,
  qualityOfLink,
  type Run,
  recordedTogether,
  SECOND,
  withMove,
} from '../engine/sim';
import { autoSpeedAt } from '../engine/trace/auto-speed';
import { compareRuns } from '../engine/trace/compare/compared-runs';
import { badLuckNamed, NEAR_MISS_KINDS } from '../engine/trace/compare/near-miss-kinds';
import { explainTransition } from '../engine/trace/explain/explain-transition';
import { exportTrace } from '../engine/trace/export/export-trace';
import { frameAt } from '../engine/trace/frame-at';
import { ableLeaderOf } from '../engine/trace/reach';
import { clusterAt, createTrace, extendTrace, transitionsBetween } from '../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../engine/trace/trace-types';
import { findNeededRules, runGeneratorToEnd } from '../lab';
import { detailAt } from '../picture/stage/scene/effects';
import { createNewClusterRun } from '../store/new-cluster-run';
import { narrationAt } from '../testing/narration/read-along';
import { diagramOf } from '../testing/pictures/diagram-helpers';
import { presetSites } from '../testing/runs/preset-sites';
import { runsOf, sampleUnlessFull, TEST_SEED } from '../testing/seeded-sample';
import { isReadyForProposals } from '../views/raft/proposals';

function traceOf(run: Run, until = 0): Trace {
  const trace = createTrace(run, createSafetyMonitor) as Trace;
  extendTrace(trace, until);
  return trace;
}

const leaderAt = (run: Run, time: number) => ableLeaderOf(frameAt(traceOf(run), time))?.id ?? 1;

const rulesNeededBy = (run: Run, rules?: readonly string[]) =>
  runGeneratorToEnd(findNeededRules, { run, group: 1, seen: 0, rules });

const PUT = { type: 'put', key: 'x', value: '1' } as const;

describe('with two servers in each of two sites and one in a third', () => {
  const { sites, roundTrips } = presetSites();
  const clusterOf = (seed: number) =>
    createNewClusterRun(5, seed, () => 0, { sites, roundTrips, isQuiet: true }) as Run;
  const crashOfLeader = (seed: number) =>
    withMove(clusterOf(seed), SECOND, [{ type: 'crash', server: leaderAt(clusterOf(seed), SECOND) }]);

  /** The same cluster as some older links have it, with an action for each link between sites. */
  function withLinkOverrides(run: Run): Run {
    const { network } = frameAt(traceOf(run), 0);
    const links = pairsOf(sites).flatMap(({ one, other }) => linksBetween(sites[one], sites[other]));
    const opening = links.map(
      (link): Action => ({ type: 'setLink', ...link, quality: qualityOfLink(network, link.from, link.to) }),
    );
    const actions = [...recordedTogether(1, plannedBy('setUp', opening)), ...run.actions] as Run['actions'];
    return { ...run, config: { ...run.config, roundTrips: [] }, actions };
  }

  test('etcd’s defaults don’t slow down the automatic speed', () => {
    const timing = { heartbeat: 100 * MS, electionMin: SECOND, electionMax: 2 * SECOND };
    for (const run of [clusterOf(1), withLinkOverrides(clusterOf(1))]) {
      const tuned = withMove(run, SECOND, [{ type: 'setTiming', timing }]);
      const [before, after] = [run, tuned].map((one) => autoSpeedAt(traceOf(one, 2 * SECOND), 2 * SECOND));
      expect(before).toBeCloseTo(1 / 25);
      expect(after).toBeGreaterThanOrEqual(before);
    }
  });

  test('the automatic speed stays slow until a write is answered, although no client crosses sites', () => {
    const run =
      range(9)
        .map(clusterOf)
        .find((one) => leaderAt(one, SECOND) < 5) ?? expect.fail();
    const write = { type: 'clientRequest', client: 1, operation: PUT, to: leaderAt(run, SECOND) } as const;
    const trace = traceOf(withMove(run, SECOND, [write]), 2 * SECOND);
    expect(autoSpeedAt(trace, SECOND + 7 * MS)).toBeLessThan(1 / 100);
  });

  test('timing out one by one elects the server that the sentence names', () => {
    for (const seed of sampleUnlessFull(range(100), 10)) {
      const at = SECOND + 50 * MS;
      const trace = traceOf(withMove(crashOfLeader(seed), at, [{ type: 'spreadTimers' }]), 2 * SECOND);
      const [move] = transitionsBetween(trace as RaftTrace, at - 1, at);
      const { server, count } = explainTransition(trace as RaftTrace, move).facts;
      const term = frameAt(trace, at).servers[server - 1].term + 1;
      expect(count).toBe(70);
      expect(
        trace.marks.find((mark) => mark.type === 'leader' && mark.at > at),
        `seed ${seed}`,
      ).toMatchObject({ server, term });
    }
  });

  test('with PreVote, the other side of a comparison crashes its leader too', () => {
    for (const seed of sampleUnlessFull(range(100), 5))
      for (const run of [crashOfLeader(seed), withLinkOverrides(crashOfLeader(seed))]) {
        const other = compareRuns(run, 1, traceOf(run), { rule: 'noPreVote' }, false).run as Run;
        expect(other.actions.at(-1), `seed ${seed}`).toMatchObject({ action: { server: leaderAt(other, SECOND - 1) } });
      }
  });

  test('the rules that a run needed don’t depend on how long the reader waited first', () => {
    const neededAfter = (start: Run, wait: number) => {
      const server = leaderAt(start, wait);
      const isolated = withMove(start, wait, [{ type: 'isolate', server }]);
      const written = withMove(isolated, wait + 10 * MS, [
        { type: 'clientRequest', client: 1, operation: PUT, to: server, once: true },
      ]);
      return rulesNeededBy(withMove(written, wait + SECOND, [{ type: 'rejoin', server }])).needed.map(
        ({ rule }) => rule,
      );
    };
    const early = neededAfter(clusterOf(1), SECOND);
    expect(early).toContain('countSentAsAcked');
    for (const run of [clusterOf(1), withLinkOverrides(clusterOf(1))])
      expect(neededAfter(run, 90 * SECOND)).toEqual(expect.arrayContaining(early));
  });

  test('a near miss that an older link timed without the distances still opens', () => {
    const run = clusterOf(1);
    const server = (leaderAt(run, SECOND) % 5) + 1;
    const trace = traceOf(withMove(run, SECOND, [{ type: 'crash', server }])) as RaftTrace;
    const luck = `w${leaderAt(run, SECOND)}at1001-r${server}at1002.5-t${server}at1002.75`;
    expect(badLuckNamed(luck, trace)?.story).toMatchObject({ type: 'down', server });
  });
});

describe('with one server in each site, and all sites equally far apart', () => {
  const MOVES = ['crash', 'isolate', 'heal', 'restart', 'alignTimers', 'spreadTimers', 'narrow', 'slow'] as const;
  const story = fc.record({
    seed: fc.nat(1000),
    servers: fc.integer({ min: 3, max: 5 }),
    min: fc.integer({ min: 5, max: 60 }),
    moves: fc.uniqueArray(fc.constantFrom(...MOVES), { minLength: 1, maxLength: 3 }),
  });
  const END = 3 * SECOND;

  /** A plain cluster and one with sites, after the same moves. Each new leader commits a no-op. */
  function twinsOf({
    seed,
    servers,
    min,
    moves,
  }: typeof story extends fc.Arbitrary<infer Story> ? Story : never): Run[] {
    const config = defaultRunConfig(servers);
    const sites = range(1, servers + 1).map((id) => ({ name: `Site ${id}`, servers: [id] }));
    const qualityOf = (ms: number) => ({ ...config.network, latency: { min: ms * MS, max: (ms + 10) * MS } });
    const tripsOf = (ms: number) =>
      pairsOf(sites).map((pair) => ({ ...pair, time: { min: 2 * ms * MS, max: 2 * (ms + 10) * MS } }));
    const local = { ...config.network, latency: halfOf(exactly(LOCAL_ROUND_TRIP)) };
    let plain = createRaftRun(seed, { ...config, network: qualityOf(min) });
    let spread = createRaftRun(seed, { ...config, network: local, sites, roundTrips: tripsOf(min) });
    let server = 1;
    for (const [i, type] of moves.entries()) {
      const at = (i + 1) * 700 * MS;
      if (type === 'crash' || type === 'isolate') server = leaderAt(plain, at - 1);
      const both = (action: Action) => [[action], [action]];
      const [own, other]: Action[][] =
        type === 'slow'
          ? [
              tripsOf(300).map(() => ({ type: 'setNetwork', quality: qualityOf(300) })),
              tripsOf(300).map((trip) => ({ type: 'setRoundTrip', ...trip })),
            ]
          : type === 'narrow'
            ? both({ type: 'setTiming', timing: { ...config.timing, electionMax: 155 * MS } })
            : both(type === 'crash' || type === 'isolate' || type === 'restart' ? { type, server } : { type });
      [plain, spread] = [withMove(plain, at, own), withMove(spread, at, other)];
    }
    return [plain, spread];
  }

  const TIMES = range(25 * MS, END, 50 * MS);

  const TOOLS: Record<string, (trace: Trace) => unknown> = {
    'the automatic speed': (trace) => TIMES.map((time) => autoSpeedAt(trace, time)),
    'the level of detail': (trace) => TIMES.map((time) => [0.05, 0.2, 1].map((speed) => detailAt(trace, time, speed))),
    'the captions': (trace) =>
      TIMES.map((time) => {
        const { says, situation } = narrationAt(trace, time);
        // These sentences name the site, or the round trip that the reader set.
        const isAboutSites =
          ['stopped', 'leaderless', 'away', 'cutOff', 'leaderCutOff'].includes(situation.type) ||
          / now takes? |round trips between sites/.test(says);
        return isAboutSites ? situation.type : says?.replace('between sites takes up to', 'takes about');
      }),
    'the explanations': (trace) =>
      transitionsBetween(trace as RaftTrace, 0, END)
        .filter(
          ({ action, before, after }) =>
            !action &&
            (before?.role !== after?.role ||
              before?.currentTerm !== after?.currentTerm ||
              before?.commitIndex !== after?.commitIndex),
        )
        .map((transition) => explainTransition(trace as RaftTrace, transition).facts),
    'the suggestions': (trace) => TIMES.map((time) => isReadyForProposals(frameAt(trace, time))),
    'the sequence diagram': (trace) =>
      diagramOf(trace, END).rows.map(({ events }) => events.map(({ type, at }) => [type, at])),
    'the exported trace': ({ run }) => {
      const lines: string[] = [];
      exportTrace(run as Run, END, (line) => lines.push(line));
      return lines.filter((line) => JSON.parse(line).kind !== 'note');
    },
    'a comparison': (trace) => compareRuns(trace.run, 1, trace, { rule: 'noPreVote' }, false).contrast,
    'the near misses': (trace) => NEAR_MISS_KINDS.map(({ propose }) => [...propose(trace as RaftTrace)]),
    'the needed rules': ({ run }) => rulesNeededBy(run as Run, ['voteTwice', 'noElectionRestriction', 'noTruncate']),
  };

  test.each(Object.keys(TOOLS))(`%s: no difference from a plain cluster, seed ${TEST_SEED}`, async (name) => {
    await fc.assert(
      fc.property(story, (chosen) => {
        const [plain, spread] = twinsOf(chosen).map((run) => TOOLS[name](traceOf(run, END)));
        expect(spread).toEqual(plain);
      }),
      { seed: TEST_SEED, numRuns: runsOf(48), endOnFailure: true },
    );
  });

  test(`a write that reaches the leader at the same time has the same fate, seed ${TEST_SEED}`, async () => {
    const at = 2200 * MS;
    await fc.assert(
      fc.property(story, (chosen) => {
        const [plain, spread] = twinsOf(chosen);
        const write = {
          type: 'clientRequest',
          client: 1,
          operation: PUT,
          to: leaderAt(plain, at),
          once: true,
        } as const;
        const own = traceOf(withMove(plain, at, [write]), END);
        const sent = clusterAt(own, at).flights.find(({ sentAt }) => sentAt === at) ?? expect.fail();
        const other = traceOf(withMove(spread, sent.arrivesAt - LOCAL_ROUND_TRIP / 2, [write]), END);
        expect(TOOLS['the explanations'](other)).toEqual(TOOLS['the explanations'](own));
      }),
      { seed: TEST_SEED, numRuns: runsOf(48), endOnFailure: true },
    );
  });
});
