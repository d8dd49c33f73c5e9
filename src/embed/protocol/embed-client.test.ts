import { expect, onTestFinished, test, vi } from 'vitest';
import { EmbedClient, type EmbedClientMessage, embedCommandPayload, embedSource } from './embed-client';

test('a method takes the fields of its command, or the value of the only one', () => {
  const action = { type: 'crash', server: 2 };
  expect([embedCommandPayload('act', { action }), embedCommandPayload('act', action)]).toEqual([
    { action },
    { action },
  ]);
  expect([embedCommandPayload('seek', { t: 5 }), embedCommandPayload('seek', 5)]).toEqual([{ t: 5 }, { t: 5 }]);
});

test.each([
  ['/raft', '/raft/embed.html'],
  ['/raft/', '/raft/embed.html'],
  ['/raft/embed.html', '/raft/embed.html'],
  ['embed.html', './embed.html'],
  ['/raft-1.2', '/raft-1.2/embed.html'],
  ['https://blog.example', 'https://blog.example/embed.html'],
  ['https://blog.example/raft/embed.js?v=2', 'https://blog.example/raft/embed.html'],
])('the base %s leads to %s', (base, page) => {
  expect(embedSource(base, { seed: '2', t: undefined })).toBe(`${page}#seed=2`);
});

function attachFrame(client: EmbedClient) {
  const received: EmbedClientMessage[] = [];
  const contentWindow = { postMessage: (message: EmbedClientMessage) => received.push(message) } as unknown as Window;
  const frame = Object.assign(new EventTarget(), { src: 'https://blog.example/embed.html', contentWindow });
  client.attach(frame as HTMLIFrameElement);
  onTestFinished(() => client.detach());
  received.length = 0;
  const send = (data: object) =>
    window.dispatchEvent(new MessageEvent('message', { source: contentWindow, data: { raftarium: 1, ...data } }));
  return { frame, received, send };
}

test('a reload rejects pending commands, and keeps the subscriptions and the options that the page didn’t change', async () => {
  const client = new EmbedClient(vi.fn());
  client.update({ theme: 'light' });
  const first = attachFrame(client);
  void client.command('on', { events: ['time'] });
  void client.command('setTheme', { theme: 'dark' });
  void client.command('setSpeed', { speed: 2 });
  first.send({ type: 'ready' });
  for (const { id } of first.received) first.send({ type: 'reply', id, ok: true });
  const pending = client.command('play');
  client.detach();
  await expect(pending).rejects.toThrow('removed');
  client.update({ theme: 'light', speed: '1' });
  const second = attachFrame(client);
  second.send({ type: 'ready' });
  expect(second.received).toMatchObject([{ events: ['time'] }, { theme: 'dark' }]);
});

test('only changed parameters are sent, and a removed one returns to its default', () => {
  const client = new EmbedClient(vi.fn());
  client.update({ theme: 'light', lang: 'en', views: 'log' });
  const { received, send } = attachFrame(client);
  send({ type: 'ready' });
  client.update({ theme: 'light', lang: 'en' });
  expect(received).toMatchObject([{ type: 'setViews', views: 'cluster,log' }]);
});

test('commands are rejected if the frame has no embed', async () => {
  vi.useFakeTimers();
  vi.spyOn(console, 'error').mockReturnValue();
  onTestFinished(() => void vi.useRealTimers().restoreAllMocks());
  const client = new EmbedClient(vi.fn());
  attachFrame(client).frame.dispatchEvent(new Event('load'));
  const pending = client.command('play');
  vi.runAllTimers();
  await expect(pending).rejects.toThrow('blog.example');
  await expect(client.command('pause')).rejects.toThrow('blog.example');
});
