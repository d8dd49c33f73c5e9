import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { resolveScenarioByName, scenarioIdsOf } from '../content/scenario-registry';
import { loadProtocol } from '../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../engine/protocols/protocol-registry';
import { qualifiedScenarioName } from '../engine/protocols/scenario-name';
import { continueRun } from '../engine/scenario-text';
import { type AnyAction, type AnyRun, exactly, lastActionTime, MILLISECOND, type Run, SECOND } from '../engine/sim';
import { threeSites } from '../figure/live-cluster';
import { siteMovesAt } from '../steps/cluster-actions';
import { actionArbitrary } from '../testing/arbitrary/arbitrary-actions';
import { createFakeEnvironment } from '../testing/fake-environment';
import { presetSites } from '../testing/runs/preset-sites';
import { lessonOrThrow } from '../testing/runs/scenario-helpers';
import { IS_FULL_TEST } from '../testing/seeded-sample';
import { linkCodec } from './address/link-codec';
import type { AppStore } from './app-store';
import { createNewClusterRun, type NewClusterOptions } from './new-cluster-run';
import { seekSynchronously } from './playback/seek-synchronously';

await Promise.all(BUILT_IN_PROTOCOL_IDS.map((id) => loadProtocol(id)));

const typed = lessonOrThrow(`${threeSites(['A', 'B', 'C'])}\nelect S1\nwrite x=1`).scenes[0].run;
const newCluster = (options: NewClusterOptions) => createNewClusterRun(5, 7, () => 7, options);
const scenariosOf = (protocol: string) =>
  scenarioIdsOf(protocol).map((id) => resolveScenarioByName(qualifiedScenarioName(protocol, id))!.run);

/** Each kind of start is equally likely. */
const STARTS: readonly (readonly AnyRun[])[] = [
  [newCluster({}), newCluster({ groups: 3 })],
  [newCluster(presetSites()), typed],
  scenariosOf('raft'),
  BUILT_IN_PROTOCOL_IDS.map((protocol) => newCluster({ protocol })),
  BUILT_IN_PROTOCOL_IDS.flatMap(scenariosOf),
];

const runOf = (store: AppStore) => store.getState().session.run;

const moveArbitrary = fc.oneof(
  fc.record({ action: actionArbitrary }),
  fc.record({ together: fc.array(actionArbitrary, { minLength: 2, maxLength: 3 }) }),
  fc.record({ site: fc.nat(2) }),
  fc.record({ roundTrip: fc.integer({ min: 2, max: 200 }) }),
  fc.record({
    line: fc.constantFrom('S2 times out', 'crash S1 S3', 'crash and restart S2', 'write x=2', 'elect S3'),
  }),
);

function makeMove(store: AppStore, move: typeof moveArbitrary extends fc.Arbitrary<infer Move> ? Move : never): void {
  const run = runOf(store) as Run;
  const { sites, groups = 1 } = run.config;
  if ('action' in move) store.act(move.action);
  else if ('together' in move) store.actTogether(move.together);
  else if ('site' in move)
    store.actTogether(
      sites
        ? siteMovesAt(store.getState().session.trace, store.frame(), move.site % sites.length)[0].actions
        : [1, 2].map((server) => ({ type: 'crash', server })),
    );
  else if ('roundTrip' in move)
    store.act({ type: 'setRoundTrip', one: 0, other: 1, time: exactly(move.roundTrip * MILLISECOND) } as AnyAction);
  else if (!('protocol' in run) && groups === 1) {
    const continued = continueRun(run, store.time(), move.line);
    // A line waits for a hung disk, which is too far ahead to reach at once.
    if (continued.ok && continued.value.end < store.time() + 5 * SECOND)
      store.openRun(continued.value.run, continued.value.end);
  }
}

test('Undo after a reload restores exactly the run before the last move', async () => {
  const [{ store }, { store: reloaded }] = [0, 1].map(() => createFakeEnvironment({ reduced: true }));
  let undone = 0;
  const property = fc.property(
    fc.nat(STARTS.length - 1),
    fc.nat(1000),
    fc.array(fc.tuple(fc.oneof(fc.constant(0), fc.nat(300_000)), fc.nat(8), moveArbitrary), {
      minLength: 1,
      maxLength: 5,
    }),
    (kind, which, moves) => {
      const start = STARTS[kind][which % STARTS[kind].length];
      store.openRun(start, 0);
      for (const [wait, group, move] of moves) {
        const before = runOf(store);
        // A move in the past replaces the future, which the link then no longer has.
        const end = Math.max(store.time(), lastActionTime(before), (before.config.timerStops?.at(-1)?.to ?? 1) - 1);
        store.showGroup(1 + (group % (before.config.groups ?? 1)));
        seekSynchronously(store, end + wait);
        makeMove(store, move);
        if (runOf(store) === before) continue;
        const link = linkCodec.decodeRun(linkCodec.encodeRun(runOf(store)));
        if (!link.ok) throw new Error(JSON.stringify(link));
        reloaded.openRun(link.value, 0);
        seekSynchronously(reloaded, store.time());
        reloaded.undo();
        expect(linkCodec.encodeRun(runOf(reloaded))).toBe(linkCodec.encodeRun(before));
        undone++;
      }
    },
  );
  await fc.assert(property, { numRuns: IS_FULL_TEST ? 600 : 100 });
  expect(undone).toBeGreaterThan(100);
});
