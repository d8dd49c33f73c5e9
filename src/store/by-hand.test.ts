import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Position, playMove, positionAt, spellingOf } from '../engine/board';
import { entriesBetween } from '../engine/cluster-model';
import { findViolations } from '../engine/invariants';
import { compileScenario } from '../engine/scenario-text';
import { createRaftRun, defaultRunConfig, MILLISECOND, type Run, SECOND, type ServerHost } from '../engine/sim';
import { createFakeEnvironment } from '../testing/fake-environment';
import { runsOf } from '../testing/seeded-sample';
import { sendByHand } from './commands/send-by-hand';
import { seekSynchronously } from './playback/seek-synchronously';

function directing(run: Run, time: number, reduced = true) {
  const { store, page } = createFakeEnvironment({ reduced });
  store.openRun(run, 0);
  seekSynchronously(store, time);
  const hosts = () => store.cluster().hosts as unknown as ServerHost[];
  return {
    store,
    page,
    hosts,
    terms: () => hosts().map(({ server: { log } }) => entriesBetween(log, 1, log.index).map(({ term }) => term)),
    talk: (server: number, ...others: (number | null)[]) => {
      for (const to of others) expect(store.act({ type: 'talk', server, to }).ok).toBe(true);
    },
    write: (server: number, value: string) =>
      store.act({ type: 'submit', server, operation: { type: 'put', key: 'x', value } }),
    act: (type: 'crash' | 'restart', server: number) => store.act({ type, server }),
  };
}

const runWith = (seed: number, options = {}, interval = 0): Run => {
  const config = defaultRunConfig();
  return createRaftRun(seed, {
    ...config,
    options: { ...config.options, ...options },
    clients: { ...config.clients, interval },
  });
};

test('by hand, Write appends at once, so the entry survives a crash that follows', () => {
  const { store, terms, talk, act } = directing(runWith(1), 0);
  talk(5, 4, 3);
  sendByHand(store, { type: 'put', key: 'x', value: 'jam' });
  act('crash', 5);
  act('restart', 5);
  expect(terms()).toEqual([[], [], [], [], [1]]);
});

test.each(Array.from({ length: 20 }, (_, seed) => seed))('Figure 8 plays out by hand (seed %i)', (seed) => {
  const { store, hosts, terms, talk, write, act } = directing(runWith(seed), 0);
  talk(1, 2, 3);
  write(1, 'jam');
  talk(1, 2);
  act('crash', 1);
  talk(5, 4, 3, 3, 4);
  write(5, 'cake');
  act('crash', 5);
  act('restart', 1);
  talk(1, 3, 3, 2, 3);
  expect(terms()).toEqual([[1], [1], [1], [], [2]]);
  expect([hosts()[0].server.role, hosts()[0].server.commitIndex]).toEqual(['leader', 0]);
  act('crash', 1);
  act('restart', 5);
  talk(5, 3, 3, 4, 2, 3);
  expect(terms().slice(1)).toEqual([[2], [2], [2], [2]]);
  expect(store.frame().isByHand).toBe(true);

  seekSynchronously(store, store.time() + 100 * MILLISECOND);
  expect(terms()[4]).toEqual([2, 4]);
  expect([store.frame().isByHand, hosts()[4].server.commitIndex]).toEqual([undefined, 2]);
});

test('moves by hand end as they do on the puzzle board', async () => {
  const scene = compileScenario('servers 3');
  const { run, end } = scene.ok ? scene.value : expect.fail();
  const stateOf = (hosts: readonly ServerHost[]) =>
    hosts.map(({ server: s }) => [s.role, s.currentTerm, s.votedFor, s.log.index, s.log.term, s.commitIndex]);
  const server = fc.integer({ min: 1, max: 3 });
  const property = fc.property(fc.array(fc.tuple(server, server), { minLength: 4, maxLength: 14 }), (pairs) => {
    const { store, hosts, write } = directing(run, end);
    let position: Position = positionAt(run, end);
    for (const [from, to] of pairs) {
      const move = from === to ? ({ type: 'write', server: from } as const) : ({ type: 'talk', from, to } as const);
      const played = playMove(position, move, spellingOf('en'));
      const acted = from === to ? write(from, 'tea') : store.act({ type: 'talk', server: from, to });
      if (played.ok) position = played.value;
      expect([acted.ok, stateOf(hosts())]).toEqual([played.ok, stateOf(position.hosts)]);
    }
  });
  await fc.assert(property, { numRuns: runsOf(200) });
});

test.each([{}, { preVote: true, checkQuorum: true }])(
  'busy clients and timers wait for the hand, with %j',
  (options) => {
    const { store, hosts, talk, act } = directing(runWith(1, options, 20 * MILLISECOND), 2 * SECOND);
    const old = hosts().find(({ server }) => server.role === 'leader')?.id ?? expect.fail();
    const [next, ...others] = [1, 2, 3, 4, 5].filter((id) => id !== old);
    talk(old, next);
    const before = hosts().map(({ server }) => [server.role, server.currentTerm, server.log.index]);
    for (let i = 0; i < 30; i++) talk(old, next);
    expect(hosts().map(({ server }) => [server.role, server.currentTerm, server.log.index])).toEqual(before);

    act('crash', old);
    for (let i = 0; i < 6 && hosts()[next - 1].server.role !== 'leader'; i++) talk(next, others[i % 2]);
    const { currentTerm, log } = hosts()[next - 1].server;
    expect([hosts()[next - 1].server.role, log.term]).toEqual(['leader', currentTerm - 1]);

    seekSynchronously(store, store.time() + 4 * SECOND);
    const { server } = hosts()[next - 1];
    expect([server.role, server.currentTerm, server.commitIndex > log.index + 5]).toEqual([
      'leader',
      currentTerm,
      true,
    ]);
    expect(findViolations(store.getState().session.run as Run, store.time())).toEqual([]);
  },
);

test('a server that times out by hand is a candidate at once, and asks for its votes on Play', () => {
  const { store, hosts, talk } = directing(runWith(1), 0);
  talk(2, null);
  expect([hosts()[1].server.role, store.frame().messages]).toEqual(['candidate', []]);
  seekSynchronously(store, store.time() + 60 * MILLISECOND);
  expect([hosts()[1].server.role, hosts()[1].server.currentTerm]).toEqual(['leader', 1]);
});

test('with motion, an exchange plays and stops, a quick next move finishes it, and a crash leaves it paused', () => {
  const { store, page, hosts, talk, act } = directing(runWith(1), 0, false);
  talk(1, 2);
  page.pass(100);
  expect(hosts()[0].server.votesGranted).toEqual([1]);
  talk(1, 3);
  for (let frame = 0; frame < 400 && store.getState().playback.playing; frame++) page.pass(16);
  expect([hosts()[0].server.role, store.frame().isByHand]).toEqual(['leader', true]);
  act('crash', 2);
  expect([store.getState().playback.playing, store.frame().isByHand]).toEqual([false, true]);
});
