/** Makes random moves through the real store, and checks every control against what the cluster shows. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToTakeOver } from '../../activities/reader/take-over';
import { loadProtocol } from '../../engine/protocols/kit-registry';
import { BUILT_IN_PROTOCOL_IDS } from '../../engine/protocols/protocol-registry';
import { type AnyAction, type AnyRun, MILLISECOND, SECOND } from '../../engine/sim';
import { type ClusterMove, SERVER_MOVES, serverMoveAt, serverMovesAt, siteMovesAt } from '../../steps/cluster-actions';
import { storyOfLesson } from '../../steps/lesson-story';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { presetSites } from '../../testing/runs/preset-sites';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { runsOf } from '../../testing/seeded-sample';
import { tourText } from '../../testing/teaching/tour-helpers';
import type { AppStore } from '../app-store';
import { createNewClusterRun, type NewClusterOptions } from '../new-cluster-run';
import { seekSynchronously } from '../playback/seek-synchronously';
import { clusterMovesOf, makeMove } from './cluster-moves';
import { commandSuitsProtocol, UI_COMMAND_REGISTRY, uiCommandById } from './registry';

await Promise.all(BUILT_IN_PROTOCOL_IDS.map((id) => loadProtocol(id)));

type Start = { readonly run: AnyRun; readonly time: number };
const sandbox = (options: NewClusterOptions = {}): Start => ({
  run: createNewClusterRun(5, 7, () => 7, { isQuiet: true, ...options }),
  time: SECOND,
});
const tour = storyOfLesson(lessonOrThrow(tourText('tour', 'en')));

const STARTS: Readonly<Record<string, readonly Start[]>> = {
  'the sandbox': [sandbox(), { ...sandbox(), time: 0 }],
  'the sandbox with sites': [sandbox(presetSites())],
  'a tour’s step': tour.steps,
  'a tour’s step that was taken over': tour.steps.map((step) => runToTakeOver(tour, step, step.time)),
  'other protocols': BUILT_IN_PROTOCOL_IDS.map((protocol) => sandbox({ protocol })),
};

function storeAt({ run, time }: Start) {
  const { store, page } = createFakeEnvironment();
  store.openRun(run, 0);
  seekSynchronously(store, time);
  return { store, page };
}

const traceOf = (store: AppStore) => store.getState().session.trace;

function listedMoves(store: AppStore): ClusterMove[] {
  const [trace, frame] = [traceOf(store), store.frameToMove()];
  return [
    ...clusterMovesOf(store, '8'),
    ...frame.servers.flatMap(({ id }) => [
      ...serverMovesAt(trace, frame, id),
      ...SERVER_MOVES.map((kind) => serverMoveAt(trace, frame, id, kind)),
    ]),
    ...(frame.network.sites ?? []).flatMap((_, site) => siteMovesAt(trace, frame, site)),
  ];
}

/** Whether the frame bears out the reason that a move is disabled. */
function isReasonTrue(store: AppStore, { name, refusal, actions: [action] }: ClusterMove): boolean {
  const { servers, clients } = store.frameToMove();
  const isRaft = traceOf(store).kit.id === 'raft';
  const server = action && 'server' in action ? servers[action.server - 1] : undefined;
  const successor = action?.type === 'transfer' ? servers[action.to - 1] : undefined;
  switch (refusal) {
    case 'noLeader':
      return servers.every(({ role, status }) => role !== 'leader' || status === 'crashed');
    case 'crashed':
    case 'paused':
      return server?.status === refusal;
    case 'notCrashed':
      return servers.every(({ status }) => status !== 'crashed');
    case 'noTimer':
      return server?.timer === null;
    case 'leadsAlready':
      return (successor ?? server)?.role === 'leader';
    case 'handingOver':
      return Boolean(server?.leaderActivity?.transferTo);
    case 'targetDown':
      return successor?.status !== 'up';
    case 'notVoter':
      return !server?.configuration.voters.includes(successor?.id ?? 0);
    case 'changePending':
      return (
        servers.some(({ membership }) => membership !== 'voter') || server!.configurationIndex > server!.commitIndex
      );
    case 'catchingUp':
      return servers.some(({ membership }) => membership === 'learner');
    case 'clientCrashed':
      return clients[0].crashed;
    case 'noClient':
      return clients.length === 0;
    case 'tooManyServers':
      return servers.length === 9;
    case 'noChange':
      // Only Raft can transfer leadership or wipe a disk, and an empty disk has nothing to wipe.
      return !isRaft || (name === 'wipe' && server?.term === 0 && server.log.index === 0);
    default:
      return false;
  }
}

/** The enabled controls that act on the cluster, each with its name. */
function enabledControls(store: AppStore): (readonly [string, () => void])[] {
  const commands = UI_COMMAND_REGISTRY.filter(({ acts, panel }) => acts.length > 0 && panel === undefined);
  const context = { store, save: () => {} };
  return [
    ...listedMoves(store)
      .filter(({ refusal }) => !refusal)
      .map((move) => [`${move.name} ${move.target}`, () => makeMove(store, move)] as const),
    ...commands.filter((one) => one.enabled(context)).map((one) => [one.id, () => one.run(context)] as const),
  ];
}

const server = fc.integer({ min: 1, max: 5 });

/** What a reader can do without a button: drag from a server, or draw a partition. */
const gesture: fc.Arbitrary<AnyAction> = fc.oneof(
  fc.record({ type: fc.constant('talk' as const), server, to: server }),
  fc.record({ type: fc.constant('partition' as const), groups: fc.subarray([1, 2, 3, 4, 5]).map((group) => [group]) }),
  fc.constant({ type: 'partition' as const, groups: [[1, 2, 3, 4], [5]] }),
);

const turn = fc.record({
  gesture: fc.option(gesture, { freq: 2 }),
  wait: fc.constantFrom(0, 0, 5 * MILLISECOND, 200 * MILLISECOND, SECOND),
  isPaused: fc.boolean(),
  selected: fc.option(server, { freq: 2 }),
  choice: fc.noBias(fc.nat(9999)),
});

test.each(Object.keys(STARTS))('from %s, enabled controls work, and disabled ones have a true reason', async (name) => {
  const property = fc.property(
    fc.constantFrom(...STARTS[name]),
    fc.array(turn, { maxLength: 14, size: 'max' }),
    (start, turns) => {
      const { store, page } = storeAt(start);
      for (const { gesture, wait, isPaused, selected, choice } of turns) {
        if (gesture) store.act(gesture);
        page.pass(16);
        if (isPaused) store.hold();
        if (wait > 0) seekSynchronously(store, store.time() + wait);
        store.select(selected === null ? null : { type: 'server', id: selected });
        const isHonest = (move: ClusterMove) =>
          move.refusal ? isReasonTrue(store, move) : move.actions.some((action) => store.refusal(action) === null);
        expect(listedMoves(store).filter((move) => !isHonest(move))).toEqual([]);
        // Each kind of control is equally likely, however many servers it applies to.
        const controls = enabledControls(store);
        const kinds = [...new Set(controls.map(([label]) => label.split(' ')[0]))];
        const kind = controls.filter(([label]) => label.split(' ')[0] === kinds[choice % kinds.length]);
        const [label, use] = kind[Math.floor(choice / kinds.length) % kind.length];
        const before = store.getState().session;
        use();
        const { session, view } = store.getState();
        const isAccepted = session.run !== before.run || session.waiting.length > before.waiting.length;
        expect(isAccepted, `${label}: ${JSON.stringify(view.notice)}`).toBe(true);
      }
    },
  );
  await fc.assert(property, { numRuns: runsOf(200) });
});

test('Crash returns after a follower crashes in a higher term than the leader’s', () => {
  const { store } = storeAt(sandbox());
  const [{ target: leader }] = clusterMovesOf(store);
  const server = leader === 1 ? 2 : 1;
  store.act({ type: 'isolate', server });
  seekSynchronously(store, store.time() + SECOND);
  store.actTogether([{ type: 'crash', server }, { type: 'heal' }]);
  expect(clusterMovesOf(store)[0]).toMatchObject({ name: 'crash', target: leader, refusal: undefined });
});

test.each([[[[1, 2, 3, 4], [5]]], [[[1, 2, 3, 4]]], [[[5]]]])('a site reconnects after the partition %j', (groups) => {
  const { store } = storeAt(sandbox(presetSites()));
  store.act({ type: 'partition', groups });
  const [, move] = siteMovesAt(traceOf(store), store.frame(), 2);
  expect(move).toMatchObject({ name: 'rejoin', target: 'Oregon' });
  makeMove(store, move);
  expect(new Set(store.frame().network.groups).size).toBe(1);
});

test('while an exchange plays, the controls offer what is possible at its end', () => {
  const { store, page } = storeAt(sandbox());
  const server = Number(clusterMovesOf(store)[0].target);
  const rival = server === 1 ? 2 : 1;
  store.act({ type: 'talk', server: rival, to: server });
  page.pass(16);
  expect(store.frame().servers[server - 1].role).toBe('leader');
  expect(uiCommandById('transfer').enabled({ store, save: () => {}, target: { type: 'server', id: rival } })).toBe(
    false,
  );
});

test('Write waits during a transfer by hand', () => {
  const { store } = storeAt(sandbox());
  const server = Number(clusterMovesOf(store)[0].target);
  const [to, other] = [1, 2, 3].filter((id) => id !== server);
  store.act({ type: 'talk', server, to: other });
  store.act({ type: 'transfer', server, to });
  expect(clusterMovesOf(store)[3].refusal).toBe('handingOver');
  expect(uiCommandById('write').enabled({ store, save: () => {} })).toBe(false);
});

test.each([
  ['raft', ['slowDisk', 'read', 'readHere']],
  ['zab', ['slowDisk']],
  ['viewstamped-replication', []],
])('of a slow disk and reads, %s offers %j', (protocol, offered) => {
  const { kit } = traceOf(storeAt(sandbox({ protocol })).store);
  const ids = ['slowDisk', 'read', 'readHere'] as const;
  expect(ids.filter((id) => commandSuitsProtocol(uiCommandById(id), kit))).toEqual(offered);
});
