import { expect, onTestFinished, test, vi } from 'vitest';
import type { PhoneDisplayState, PollCounts } from '../presenting/sync/class-messages';
import type { PolledState } from '../presenting/sync/long-polling';
import {
  listenToState,
  postJson,
  SAMPLE_POLL_QUESTION as question,
  startTestClassRoom,
  testPhoneName,
} from '../testing/class-server-test-helpers';
import { createMemoryClassLog } from './event-log';
import { POLL_GRACE_MS } from './request-handler';

const newLog = () => createMemoryClassLog({ code: 'room-code', key: 'desk-key' });

test('phones follow what the lecturer asks, and their votes are counted', async () => {
  const base = await startTestClassRoom(newLog());
  const counted = await listenToState<PollCounts>(`${base}/class/desk-key/count`);
  expect(await counted()).toMatchObject({ phones: 0, votes: {} });
  const typed = await fetch(`${base}/room-code`, { redirect: 'manual' });
  expect(typed.headers.get('Location')).toBe('./#class=room-code');
  const names = ['one', 'two', 'three'].map(testPhoneName);
  const phones = await Promise.all(
    names.map((name) => listenToState<PhoneDisplayState>(`${base}/class/room-code/steering?phone=${name}`)),
  );
  for (const phone of phones) expect(await phone()).toEqual({ question: null, look: null });
  expect(await postJson(`${base}/class/desk-key/steer`, { question, look: '#seed=1' })).toBe(204);
  for (const phone of phones) expect(await phone()).toEqual({ question, look: '#seed=1' });
  const votes = names.map((phone, i) =>
    postJson(`${base}/class/room-code/vote`, { phone, ballot: [[i === 0 ? 0 : 2]] }),
  );
  expect(await Promise.all(votes)).toEqual([204, 204, 204]);
  const last = await counted(({ votes }) => votes['healing.2']?.[0].answered === 3);
  expect(last).toMatchObject({ phones: 3, votes: { 'healing.2': [{ answered: 3, tally: [[1, 0, 2]] }] } });
  const table = await fetch(`${base}/class/desk-key/answers.csv`);
  expect((await table.text()).split('\r\n')).toHaveLength(5);
});

test.each(['ROOM-CODE', 'Room-code/', 'room-code/index.html'])('/%s leads to the class', async (path) => {
  const typed = `${await startTestClassRoom(newLog())}/${path}`;
  const target = (await fetch(typed, { redirect: 'manual' })).headers.get('Location') ?? '';
  expect(new URL(target, typed).href).toBe(new URL('/#class=room-code', typed).href);
});

test('a phone hears of a question, votes, and leaves once it stops polling', async () => {
  const log = newLog();
  const passed: string[] = [];
  const append: typeof log.append = (event) => {
    passed.push(event.type);
    return log.append(event);
  };
  const base = await startTestClassRoom({ ...log, append });
  const phone = testPhoneName('one');
  const poll = async (seen: string): Promise<PolledState<PhoneDisplayState>> =>
    (await fetch(`${base}/class/room-code/steering?phone=${phone}&seen=${seen}`)).json();
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'], shouldAdvanceTime: true });
  onTestFinished(() => void vi.useRealTimers());
  const first = await poll('');
  expect(first.message.question).toBeNull();
  const second = poll(first.version);
  await postJson(`${base}/class/desk-key/steer`, { question, look: null });
  expect((await second).message.question).toEqual(question);
  expect(await postJson(`${base}/class/room-code/vote`, { phone, ballot: [[0]] })).toBe(204);
  await vi.advanceTimersByTimeAsync(POLL_GRACE_MS);
  expect(passed).toEqual(['join', 'steer', 'vote', 'leave']);
});

test('only the instructor starts a new class, and the phones stay in it', async () => {
  const base = await startTestClassRoom(newLog());
  const phone = testPhoneName('one');
  const heard = await listenToState<PhoneDisplayState>(`${base}/class/room-code/steering?phone=${phone}`);
  await postJson(`${base}/class/desk-key/steer`, { question, look: null });
  await heard((steering) => steering.question !== null);
  await postJson(`${base}/class/room-code/vote`, { phone, ballot: [[0]] });
  expect(await postJson(`${base}/class/room-code/sitting`, 'new')).toBe(404);
  expect(await postJson(`${base}/class/desk-key/sitting`, 'other')).toBe(400);
  expect(await postJson(`${base}/class/desk-key/sitting`, 'new')).toBe(200);
  expect((await heard()).question).toBeNull();
  await postJson(`${base}/class/desk-key/steer`, { question, look: null });
  expect((await heard()).question).toEqual({ ...question, sitting: 2 });
});

test('what does not count is not passed on to other processes', async () => {
  const log = newLog();
  const passed: string[] = [];
  const base = await startTestClassRoom({
    ...log,
    append: (event) => {
      passed.push(event.type);
      return log.append(event);
    },
  });
  const phone = testPhoneName('one');
  const vote = (ballot: unknown, round?: string) => postJson(`${base}/class/room-code/vote`, { phone, ballot, round });
  expect(await vote([[0]])).toBe(409);
  await listenToState(`${base}/class/room-code/steering?phone=${phone}`);
  await postJson(`${base}/class/desk-key/steer`, { question, look: null });
  expect([await vote([[9]]), await vote([[0]], 'near-tie.1 1'), await vote([[0]], 'healing.2 1')]).toEqual([
    409, 409, 204,
  ]);
  expect(passed).toEqual(['join', 'steer', 'vote']);
});

test('who knows only the room cannot steer, and nothing else is answered', async () => {
  const base = await startTestClassRoom(newLog());
  expect(await postJson(`${base}/class/room-code/steer`, { question, look: null })).toBe(404);
  expect((await fetch(`${base}/class/other/steering?phone=${testPhoneName('one')}`)).status).toBe(404);
  expect((await fetch(`${base}/class/room-code/steering?phone=x`)).status).toBe(503);
  expect(await postJson(`${base}/class/desk-key/steer`, { question }, { Origin: 'http://elsewhere.test' })).toBe(404);
  expect(
    await postJson(`${base}/class/desk-key/steer`, { question, look: null }, { Origin: 'https://class.test' }),
  ).toBe(204);
  expect(await postJson(`${base}/class/room-code/vote`, 'x'.repeat(5000))).toBe(400);
  expect((await fetch(base)).status).toBe(418);
});

test('new names from one address are limited, but not known ones or other addresses', async () => {
  const base = await startTestClassRoom(newLog(), { newNames: { burst: 2, perSecond: 0 } });
  const enter = async (name: string, from: string) => {
    const headers = { 'X-Forwarded-For': from };
    return (await fetch(`${base}/class/room-code/steering?phone=${testPhoneName(name)}`, { headers })).status;
  };
  const statuses = [];
  for (const name of ['one', 'two', 'three', 'one']) statuses.push(await enter(name, `${name}, 192.0.2.1`));
  expect([...statuses, await enter('three', '192.0.2.2')]).toEqual([200, 200, 429, 200, 200]);
});

test('a phone that closes the page is no longer counted, without a wait', async () => {
  const base = await startTestClassRoom(newLog());
  const counted = await listenToState<PollCounts>(`${base}/class/desk-key/count`);
  const address = `${base}/class/room-code/steering?phone=${testPhoneName('one')}&seen=`;
  const { version } = await (await fetch(address)).json();
  const page = new AbortController();
  fetch(address + version, { signal: page.signal }).catch(() => undefined);
  await counted(({ phones }) => phones === 1);
  const timeout = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timeout.mockRestore());
  page.abort();
  await counted(({ phones }) => phones === 0);
  expect(timeout).not.toHaveBeenCalledWith(expect.anything(), POLL_GRACE_MS);
});
