import { expect, test } from 'vitest';
import { crashAfterCommitScenario, figure8Scenario, lostClientReplyScenario } from '../../content/scenarios';
import { type Action, createRaftRun, defaultRunConfig, MILLISECOND, withRecordedAction } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { createTrace } from '../../engine/trace/trace-operations';
import { latestOperations } from './latest-operations';
import { shownOperations, userOperations } from './user-operations';

const config = { ...defaultRunConfig(), clients: { ...defaultRunConfig().clients, count: 1, interval: 0 } };
const write: Action = {
  type: 'clientRequest',
  client: 1,
  operation: { type: 'put', key: 'x', value: '7' },
  to: null,
};

/** The frame `wait` microseconds after a write is sent to the leader. `before` may return an action to take first. */
function frameAfter(wait: number, before: (leader: number) => Action | null): Frame {
  const run = createRaftRun(7, config);
  const settled = 600 * MILLISECOND;
  const leader = frameAt(createTrace(run), settled).servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const action = before(leader);
  const changed = action === null ? run : withRecordedAction(run, settled, action);
  const asked = withRecordedAction(changed, settled + 1, { ...write, to: leader } as Action);
  return frameAt(createTrace(asked), settled + wait);
}

test('a write stored by a majority succeeds', () => {
  const [row] = latestOperations(
    frameAfter(300 * MILLISECOND, () => null),
    4,
  );
  expect(row).toMatchObject({ command: 'x←7', outcome: 'ok', attempts: 1 });
  expect(row.index).toBeGreaterThan(0);
  expect(row.age).toBeGreaterThan(0);
});

test('an entry on a leader without a majority cannot commit', () => {
  const [row] = latestOperations(
    frameAfter(100 * MILLISECOND, (leader) => ({ type: 'isolate', server: leader })),
    4,
  );
  expect(row.outcome).toBe('stuck');
});

test('an entry cannot commit if none of the replies reach its leader', () => {
  const run = createRaftRun(7, config);
  const settled = 600 * MILLISECOND;
  const { servers } = frameAt(createTrace(run), settled);
  const leader = servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const cut = servers
    .filter(({ id }) => id !== leader)
    .reduce((changed, { id }) => withRecordedAction(changed, settled + id, { type: 'cut', from: id, to: leader }), run);
  const asked = withRecordedAction(cut, settled + MILLISECOND, { ...write, to: leader } as Action);
  expect(latestOperations(frameAt(createTrace(asked), settled + 100 * MILLISECOND), 4)[0].outcome).toBe('stuck');
});

test('an entry of an old leader cannot commit after the others rejoin', () => {
  const run = createRaftRun(7, config);
  const settled = 600 * MILLISECOND;
  const leader = frameAt(createTrace(run), settled).servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const cut = withRecordedAction(run, settled, { type: 'isolate', server: leader });
  const asked = withRecordedAction(cut, settled + 1, { ...write, to: leader } as Action);
  const healed = settled + 800 * MILLISECOND;
  const frame = frameAt(createTrace(withRecordedAction(asked, healed, { type: 'heal' })), healed + 1);
  expect(frame.servers[leader - 1].role).toBe('leader');
  const row = latestOperations(frame, 4).find(({ target }) => target === leader);
  expect(row?.outcome).toBe('stuck');
});

test('another entry at the same index on the next leader does not commit the old one', () => {
  const run = createRaftRun(7, config);
  const settled = 600 * MILLISECOND;
  const leader = frameAt(createTrace(run), settled).servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const cut = withRecordedAction(run, settled, { type: 'isolate', server: leader });
  const trace = createTrace(withRecordedAction(cut, settled + 1, write));
  const outcomes = Array.from({ length: 300 }, (_, i) => {
    const frame = frameAt(trace, settled + (100 + 5 * i) * MILLISECOND);
    const clients = frame.clients.map((client) => ({
      ...client,
      pending: client.pending.map((pending) => ({ ...pending, target: leader })),
    }));
    return latestOperations({ ...frame, clients }, 4).find(({ target }) => target === leader)?.outcome;
  });
  expect(new Set(outcomes.filter((outcome) => outcome !== undefined))).toEqual(new Set(['stuck']));
});

test('an entry survives its leader if the next leader has it', () => {
  const run = createRaftRun(7, config);
  const settled = 600 * MILLISECOND;
  const before = frameAt(createTrace(run), settled);
  const leader = before.servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const asked = withRecordedAction(run, settled, { ...write, to: leader } as Action);
  const told = settled + 30 * MILLISECOND;
  const next = frameAt(createTrace(asked), told).servers.find(
    ({ id, log }) => id !== leader && log.index > before.servers[id - 1].log.index,
  );
  const trace = createTrace(withRecordedAction(asked, told, { type: 'expireTimer', server: next?.id ?? 0 }));
  const outcomes = Array.from({ length: 200 }, (_, i) => {
    const frame = frameAt(trace, told + (i + 1) * MILLISECOND);
    const isOver = frame.servers[leader - 1].role !== 'leader';
    return isOver ? latestOperations(frame, 1)[0].outcome : null;
  });
  const changes = outcomes.filter((one, i) => one !== null && one !== outcomes[i - 1]);
  // In the end the write is committed and the old leader has it, but that server will not reply.
  expect(changes).toEqual(['sent', 'waiting', 'unheard']);
});

test('a reply is on its way until it arrives or is lost, whatever becomes of its sender', () => {
  const outcomeAt = (run: typeof figure8Scenario.run, time: number) =>
    latestOperations(frameAt(createTrace(run), time * MILLISECOND), 1)[0].outcome;
  expect([230, 244, 246, 290].map((time) => outcomeAt(lostClientReplyScenario.run, time))).toEqual([
    'waiting',
    'answering',
    'unheard',
    'unheard',
  ]);
  expect([251, 253, 300].map((time) => outcomeAt(crashAfterCommitScenario.run, time))).toEqual([
    'answering',
    'answering',
    'ok',
  ]);
});

test('a crashed server does not reply', () => {
  const [row] = latestOperations(
    frameAfter(100 * MILLISECOND, (leader) => ({ type: 'crash', server: leader })),
    4,
  );
  // The request is pinned to this server, so the client waits for it and tries no other.
  expect(row.outcome).toBe('awaits');
});

test('a read waits on a leader that cannot confirm its leadership', () => {
  const run = createRaftRun(7, config);
  const settled = 600 * MILLISECOND;
  const leader = frameAt(createTrace(run), settled).servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const operation = { type: 'read', key: 'x', mode: 'readIndex' } as const;
  const cut = withRecordedAction(run, settled, { type: 'isolate', server: leader });
  const asked = withRecordedAction(cut, settled + 1, { type: 'clientRequest', client: 1, operation, to: leader });
  const [row] = latestOperations(frameAt(createTrace(asked), settled + 100 * MILLISECOND), 4);
  expect(row).toMatchObject({ command: 'x? ReadIndex', outcome: 'reading', target: leader });
});

test('an entry of an older term stored by a majority waits for one of the current term (Figure 8)', () => {
  const frame = frameAt(createTrace(figure8Scenario.run), 395 * MILLISECOND);
  const row = latestOperations(frame, 4).find(({ target, index }) => target === 1 && index === 2);
  expect(row?.outcome).toBe('older');
});

test('requests of the user stay on top, with their end, however much the clients go on', () => {
  const busy = createRaftRun(7, { ...config, clients: { ...config.clients, interval: 40 * MILLISECOND } });
  const trace = createTrace(withRecordedAction(busy, 600 * MILLISECOND, write));
  for (const time of [660, 900, 3000]) {
    const frame = frameAt(trace, time * MILLISECOND);
    const rows = shownOperations(trace, frame, 3);
    expect(rows).toHaveLength(3);
    expect(rows[0].command).toBe('x←7');
    expect(userOperations(trace, frame, 20).map(({ key }) => key)).toEqual([rows[0].key]);
    if (time > 660) expect(rows[0].outcome).toBe('ok');
  }
  expect(userOperations(createTrace(busy), frameAt(createTrace(busy), 660 * MILLISECOND), 20)).toEqual([]);
});

test('a write that healing deletes says so, and a read that was given up has no effect that is unknown', () => {
  const settled = 600 * MILLISECOND;
  const quiet = createRaftRun(7, config);
  const leader = frameAt(createTrace(quiet), settled).servers.find(({ role }) => role === 'leader')?.id ?? 0;
  const cut = withRecordedAction(quiet, settled, { type: 'isolate', server: leader });
  const asked = withRecordedAction(cut, settled + 1, { ...write, to: leader } as Action);
  const healed = settled + 5000 * MILLISECOND;
  const read: Action = { type: 'clientRequest', client: 1, operation: { type: 'get', key: 'x' }, to: leader };
  const trace = createTrace(withRecordedAction(withRecordedAction(asked, settled + 2, read), healed, { type: 'heal' }));
  const outcomeAt = (time: number, place = 0) => userOperations(trace, frameAt(trace, time), 3)[place].outcome;
  expect(outcomeAt(settled + 100 * MILLISECOND)).toBe('stuck');
  expect(outcomeAt(healed - 1)).toBe('unknown');
  expect(outcomeAt(healed - 1, 1)).toBe('unread');
  expect(outcomeAt(healed + 1000 * MILLISECOND)).toBe('deleted');
});

test('a request to a stopped client is no operation, however long ago it was', () => {
  const stopped = withRecordedAction(createRaftRun(7, config), 500 * MILLISECOND, { type: 'crashClient', client: 1 });
  const trace = createTrace(withRecordedAction(stopped, 600 * MILLISECOND, write));
  expect(userOperations(trace, frameAt(trace, 5000 * MILLISECOND), 3)).toEqual([]);
});
