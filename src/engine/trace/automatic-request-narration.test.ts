import { expect, test } from 'vitest';
import { createRaftRun, defaultRunConfig, MILLISECOND, withRecordedAction } from '../sim';
import { virtualTimeAtAutoSpeed } from './auto-speed';
import { isCommitOfAutomaticRequests, latestNotableEventAt } from './automatic-request-narration';
import { commitIndexAdvance } from './explain/detect-server-changes';
import { concernsManualRequest } from './explain/transition-topics';
import { createTrace, extendTrace, transitionsBetween } from './trace-operations';

const MS = MILLISECOND;
const base = defaultRunConfig(5);
const busy = createRaftRun(7, { ...base, clients: { ...base.clients, interval: 100 * MS } });
const write = {
  type: 'clientRequest',
  client: 1,
  operation: { type: 'put', key: 'tea', value: 'hot' },
  to: null,
} as const;

test('while clients keep asking, the news changes only with news', () => {
  const trace = createTrace(withRecordedAction(busy, 2500 * MS, { type: 'crash', server: 1 }));
  extendTrace(trace, 3000 * MS);
  const told: string[] = [];
  for (let time = 1500 * MS; time <= 2600 * MS; time += 5 * MS) {
    const news = latestNotableEventAt(trace, time);
    const name = news !== null && isCommitOfAutomaticRequests(trace, news) ? 'stream' : String(news?.action?.type);
    if (told.at(-1) !== name) told.push(name);
  }
  expect(told).toEqual(['stream', 'crash']);
});

test('a setting is no news if it’s set-up, but it is if the reader changed it', () => {
  const slow = { type: 'setDisk', server: 2, latency: { min: 9 * MS, max: 9 * MS } } as const;
  const quiet = createRaftRun(7, base);
  expect(
    latestNotableEventAt(createTrace({ ...quiet, actions: [{ at: MS, action: slow, by: 'setUp' }] }), 2 * MS),
  ).toBe(null);
  const later = createTrace(withRecordedAction(quiet, 400 * MS, slow));
  expect(latestNotableEventAt(later, 401 * MS)?.action).toEqual(slow);
});

test('a request that somebody sends stands out, and takes time until it is committed', () => {
  const trace = createTrace(withRecordedAction(busy, 2000 * MS, write));
  extendTrace(trace, 2200 * MS);
  const sent = transitionsBetween(trace, 2000 * MS - 1, 2200 * MS);
  const done = sent.find(
    (one) =>
      one.after?.role === 'leader' && commitIndexAdvance(one) !== null && !isCommitOfAutomaticRequests(trace, one),
  );
  if (done === undefined) throw new Error('nothing was committed');
  expect(latestNotableEventAt(trace, done.at + 300 * MS)).toBe(done);
  let frames = 0;
  for (let time = 2000 * MS; time < done.at; frames++) time += virtualTimeAtAutoSpeed(trace, Math.floor(time), 16);
  expect(frames * 16).toBeGreaterThan(1500);
});

test('a client that asks for the same by itself is part of the stream', () => {
  const put = { type: 'put', key: 'x', value: '5' } as const;
  const trace = createTrace(withRecordedAction(busy, 2000 * MS, { ...write, operation: put }));
  extendTrace(trace, 20_000 * MS);
  const same = transitionsBetween(trace, 2000 * MS, 20_000 * MS).filter(({ events }) =>
    events.some((event) => event.type === 'return' && JSON.stringify(event.operation) === JSON.stringify(put)),
  );
  expect(same.length).toBeGreaterThan(1);
  expect(same.filter((one) => concernsManualRequest(trace, one))).toEqual(same.slice(0, 1));
});

test('what becomes of a request that somebody sends is news at once, though the network was just cut', () => {
  const quiet = createTrace(createRaftRun(7, base));
  extendTrace(quiet, 1000 * MS);
  const leader = quiet.spans.findIndex((spans) => spans.at(-1)?.role === 'leader') + 1;
  const cut = withRecordedAction(createRaftRun(7, base), 1000 * MS, { type: 'isolate', server: leader });
  const trace = createTrace(withRecordedAction(cut, 1010 * MS, { ...write, to: leader }));
  extendTrace(trace, 1600 * MS);
  const after = transitionsBetween(trace, 1010 * MS, 1600 * MS);
  const taken = after.find(({ rules }) => rules.includes('acceptCommand'));
  expect(latestNotableEventAt(trace, (taken?.at ?? 0) + MS)).toBe(taken);
  // Pausing at the client's retry shows the caption for that retry.
  const again = after.find(({ kind }) => kind === 'client');
  expect(latestNotableEventAt(trace, again?.at ?? 0)).toBe(again);
  // A new leader's own commits are not narrated as automatic requests.
  const own = after.filter((one) => one.after?.role === 'leader' && commitIndexAdvance(one) !== null);
  expect(own.length).toBeGreaterThan(0);
  expect(own.some((one) => isCommitOfAutomaticRequests(trace, one))).toBe(false);
});
