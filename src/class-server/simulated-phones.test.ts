import { request as forward } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  postJson,
  SAMPLE_POLL_QUESTION as question,
  startTestClassRoom,
  startTestServer,
} from '../testing/class-server-test-helpers';
import { createMemoryClassLog } from './event-log';
import { simulatePhones } from './simulated-phones';

const secrets = { code: 'room-code', key: 'desk-key' };

/** Starts a rehearsal, and returns a function that waits for a line of its report. */
function rehearse(origin: string, phones: number) {
  const lines: string[] = [];
  const report = (line: string) => void lines.push(line);
  onTestFinished(simulatePhones({ ...secrets, site: `${origin}/`, phones, report, thinkingTimeMs: 0 }));
  return (text: string) => vi.waitUntil(() => lines.find((line) => line.includes(text)), 50_000);
}

test('phones vote through a proxy that passes on only complete responses', { timeout: 60_000 }, async () => {
  const base = await startTestClassRoom(createMemoryClassLog(secrets));
  const proxy = await startTestServer((request, response) => {
    const upstream = forward(base + request.url, { method: request.method }, (answer) => {
      buffer(answer).then(
        (body) => response.writeHead(answer.statusCode ?? 502, answer.headers).end(body),
        () => response.destroy(),
      );
    }).on('error', () => response.destroy());
    response.on('close', () => response.writableEnded || upstream.destroy());
    request.pipe(upstream);
  });
  const reported = rehearse(proxy, 30);
  await reported('30 simulated phones joined');
  await postJson(`${proxy}/class/desk-key/steer`, { question, look: null });
  await reported('30 phones answered');
  const csv = await (await fetch(`${proxy}/class/desk-key/answers.csv`)).text();
  expect(csv.match(/^healing/gm)).toHaveLength(30);
});

test('a rehearsal says so if the address leads elsewhere', async () => {
  const elsewhere = await startTestServer((_, response) => response.writeHead(502).end());
  expect(await rehearse(elsewhere, 1)("can't reach")).toContain('status 502');
});
