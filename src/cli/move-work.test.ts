import { expect, test } from 'vitest';
import { startTestServer } from '../testing/class-server-test-helpers';
import { createMoveHandler } from './move-work';
import { browserHostName } from './serve';

test('`raftarium` and `raftarium class` open the same host name', () => {
  expect(browserHostName('0.0.0.0')).toBe(browserHostName('127.0.0.1'));
});

test('only our own page can hand over work, which is given out once', async () => {
  const handler = createMoveHandler(7238);
  const base = await startTestServer((request, response) => {
    if (!handler(request.url ?? '', request, response)) response.writeHead(404).end();
  });
  const post = (Origin: string) => fetch(`${base}/move`, { method: 'POST', body: 'work', headers: { Origin } });
  expect((await post('http://elsewhere.test')).status).toBe(403);
  const ticket = await (await post('http://localhost:7238')).text();
  expect((await fetch(`${base}/move/guess`)).status).toBe(404);
  expect(await (await fetch(`${base}/move/${ticket}`)).text()).toBe('work');
  expect((await fetch(`${base}/move/${ticket}`)).status).toBe(404);
});
