import { describe, expect, test } from 'vitest';
import {
  createRun,
  linkTo,
  MILLISECOND,
  type PlainAction,
  readRun,
  readTrace,
  SECOND,
  type Setup,
  type Simulation,
  simulate,
  writeTrace,
} from '.';
import { createRaftRun as createWhole, defaultRunConfig } from './engine/sim';
import { BOOKMARKED_RUN, NOTED_LESSON, SECRET, withLinksOpened } from './testing/teaching/marked-notes';

const busy = createRun({ seed: 7, clients: { interval: 20 * MILLISECOND } });

test('a setup gets the defaults of the page, and an invalid one is reported', () => {
  expect(createRun({ seed: 3, servers: 7 })).toEqual(createWhole(3, defaultRunConfig(7)));
  expect(createRun()).toEqual(createWhole(0, defaultRunConfig()));
  expect(busy.config.clients).toEqual({ ...defaultRunConfig().clients, interval: 20_000 });
  expect(() => createRun({ servers: 1 })).toThrow('config.servers must be between 2 and 9');
  expect(() => createRun({ colour: 'red' } as Setup)).toThrow('config."colour" is not known here');
});

test('a link has notes only on request', () => {
  for (const run of [BOOKMARKED_RUN, readRun(NOTED_LESSON).run]) {
    expect(withLinksOpened(linkTo(run))).toContain('Look.');
    expect(withLinksOpened(linkTo(run))).not.toContain(SECRET);
    expect(withLinksOpened(linkTo(run, 0, '', { withNotes: true }))).toContain(SECRET);
  }
});

test('there is no link to a run that a link can’t hold', () => {
  const actions = Array.from({ length: 20_001 }, (_, i) => ({ at: i + 1, action: { type: 'heal' } as const }));
  expect(() => linkTo({ ...busy, actions })).toThrow(RangeError);
  expect(readRun(linkTo({ ...busy, actions: actions.slice(1) })).run.actions).toHaveLength(20_000);
});

test('a returned state does not change, and can be reached again from both directions', () => {
  const simulation = simulate(busy);
  const leader = simulation.waitFor((cluster) => cluster.leader);
  const { time, now: cluster } = simulation;
  expect(leader.role).toBe('leader');
  expect(simulation.transitions(time).some(({ after }) => after?.role === 'leader')).toBe(true);
  const then = JSON.stringify(cluster);
  expect(simulation.seek(2 * SECOND).servers[leader.id - 1].log.length).toBeGreaterThan(leader.log.length);
  expect(JSON.stringify(cluster)).toBe(then);
  expect(JSON.stringify(simulation.seek(time))).toBe(then);
});

test('steps can be reversed', () => {
  const simulation = simulate(busy);
  simulation.seek(300 * MILLISECOND);
  const there = Array.from({ length: 40 }, () => simulation.step());
  const back = Array.from({ length: 39 }, () => simulation.stepBack());
  expect(back.reverse()).toEqual(there.slice(0, -1));
  expect(there.flat().map(({ seq }) => seq)).toEqual(there.flat().map((_, i) => there[0][0].seq + i));
  simulation.seek(0);
  expect([simulation.stepBack(), simulation.time]).toEqual([[], 0]);
});

describe('an action', () => {
  test('changes only what follows, and is part of the run', () => {
    const simulation = simulate(busy);
    const { id } = simulation.waitFor(({ leader }) => leader);
    const before = simulation.transitions();
    expect(simulation.act({ type: 'crash', server: id }).servers[id - 1].status).toBe('crashed');
    expect(simulation.transitions().slice(0, before.length)).toEqual(before);
    const next = simulation.waitFor(({ leader }) => leader);
    expect(next.id).not.toBe(id);
    const { run, time } = readRun(linkTo(simulation.run, simulation.time, 'https://raft.example/'));
    expect(run).toEqual(simulation.run);
    expect(simulate(run).seek(time)).toEqual(simulation.now);
  });

  test('drops actions recorded for later', () => {
    const simulation = simulate(busy);
    for (const server of [1, 2, 3]) simulation.act({ type: 'crash', server });
    simulation.seek(1);
    simulation.act({ type: 'pause', server: 5 });
    expect(simulation.run.actions.map(({ action }) => action.type)).toEqual(['crash', 'pause']);
  });

  test('is rejected with its fault if it is invalid, and changes nothing', () => {
    const simulation = simulate(busy);
    expect(() => simulation.act({ type: 'crash', server: 6 })).toThrow(/server must be between 1 and 5/);
    expect(() => simulation.act({ type: 'explode' } as unknown as PlainAction)).toThrow(/type must be one of/);
    expect(simulation.run).toEqual(busy);
  });

  const timing = { electionMin: 2 * SECOND, electionMax: 3 * SECOND, heartbeat: 50 * MILLISECOND };
  const endOf = (text: string) => {
    const { run, time } = readRun(text);
    const simulation = simulate(run);
    simulation.seek(time);
    return simulation;
  };

  /** The first server to start an election after S1 crashes, and how long that takes. */
  function firstTimeout(simulation: Simulation) {
    simulation.seek(simulation.time + 200 * MILLISECOND);
    const { time } = simulation.act({ type: 'crash', server: 1 });
    const { id } = simulation.waitFor(({ servers }) => servers.find(({ role }) => role === 'candidate'));
    return { id, after: simulation.time - time };
  }

  test.each(['timeout 400 to 800 ms', 'timeout S2 400 ms'])('sets the timing after a scenario’s “%s”', (line) => {
    const simulation = endOf(`servers 3\n${line}\nelect S1`);
    simulation.act({ type: 'setTiming', timing });
    expect(firstTimeout(simulation).after).toBeGreaterThan(1.9 * SECOND);
  });

  test('that sets the timing keeps a timeout that the program gave one server', () => {
    const simulation = endOf('servers 3\ntimeout 400 to 800 ms\nelect S1');
    simulation.act({ type: 'setElectionTimeout', server: 3, timeout: { min: SECOND, max: SECOND } });
    simulation.act({ type: 'setTiming', timing });
    const { id, after } = firstTimeout(simulation);
    expect([id, Math.round(after / SECOND)]).toEqual([3, 1]);
  });

  test('ends a script’s tricks, even if it changes nothing itself', () => {
    const { run } = readRun('S1: 1 1 1 | leader\nS2: 1\nS3: 1\ncopy S1 to S2 up to entry 2');
    const simulation = simulate(run);
    simulation.seek((run.actions.find(({ by }) => by === 'trick')?.at ?? 0) + MILLISECOND);
    simulation.act({ type: 'restart', server: 1 });
    expect(simulation.run.actions.at(-1)).toMatchObject({ at: simulation.time, action: { type: 'restart' } });
    const options = simulation.run.actions.flatMap(({ action }) => ('options' in action ? action.options : []));
    expect(options.map(({ batchMax }) => batchMax)).toEqual([1, run.config.options.batchMax]);
  });

  test('applies to the selected group', () => {
    const simulation = simulate(createRun({ groups: 2 }), 2);
    simulation.act({ type: 'expireTimer', server: 3 });
    expect(simulation.waitFor(({ leader }) => leader).id).toBe(3);
    expect(simulation.run.actions[0].action).toMatchObject({ type: 'inGroup', group: 2 });
    expect(() => simulate(busy, 2)).toThrow('group must be between 1 and 1');
  });
});

test('a broken rule is reported, but only after it has violated a property', () => {
  const options = { off: ['voteTwice'] } as const;
  const simulation = simulate(createRun({ options }));
  simulation.act({ type: 'expireTimer', server: 1 });
  simulation.act({ type: 'expireTimer', server: 2 });
  expect(simulation.violations()).toEqual([]);
  simulation.seek(SECOND);
  const [violation] = simulation.violations();
  expect(violation.property).toBe('electionSafety');
  simulation.seek(violation.at - 1);
  expect(simulation.violations()).toEqual([]);
});

test('a written raft-trace/1 can be read again, with the same leader and no violation', () => {
  const lines: string[] = [];
  writeTrace(busy, SECOND, (line) => lines.push(line));
  const recorded = readTrace(lines.join('\n'));
  const simulated = simulate(busy).seek(SECOND);
  expect(recorded.now.leader?.id).toBe(simulated.leader?.id);
  expect(recorded.now.leader?.log.length).toBe(simulated.leader?.log.length);
  expect(recorded.violations()).toEqual([]);
  expect(recorded.names).toEqual(['S1', 'S2', 'S3', 'S4', 'S5']);
  expect(() => recorded.act({ type: 'heal' })).toThrow('A recording can be looked at');
  expect(() => readTrace('{"v":"raft-trace/2"}')).toThrow(/^line 1/);
});

test.each([Number.NaN, -1, 0.5])('%s is not a time', (time) => {
  expect(() => simulate(busy).seek(time)).toThrow('is not a time in whole microseconds');
});

test.each([undefined, {}, { seed: 7 }, 'servers 3', { run: busy, time: 0 }])('simulate rejects non-run %#', (value) => {
  expect(() => simulate(value as never)).toThrow('simulate needs a run');
});
