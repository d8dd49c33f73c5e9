import { expect, test, vi } from 'vitest';
import { BUILT_IN_PROTOCOL_IDS } from '../../../engine/protocols/protocol-registry';
import { runFromAnyText } from '../../../engine/scenario-text';
import { EMBED_DEFAULTS, type EmbedOptions } from '../../../engine/share/embed-options';
import { encodeRun } from '../../../engine/share/run-link';
import type { Run } from '../../../engine/sim';
import { openHostMessageQueue } from '../../protocol/host-message-queue';
import { fetchEmbedContent } from '../content/load-content';
import { createEmbedModel } from '../embed-model';
import { handleHostMessage, runEmbedCommand } from './command-handler';
import { openHostPageBridge } from './host-page-bridge';

const visibility = { isVisible: () => true, isMostlyVisible: () => true, onChange: () => () => undefined };
const host = { listenTo: () => undefined, destroy: () => undefined };

test('theme and language that the host has set stay when it loads something else, and wait for the end of a lecture', async () => {
  const embed = createEmbedModel(visibility, EMBED_DEFAULTS, await fetchEmbedContent(EMBED_DEFAULTS));
  const settings = () => embed.store.getState().settings;
  await runEmbedCommand(embed, { type: 'setTheme', theme: 'dark' }, host);
  await runEmbedCommand(embed, { type: 'setLang', lang: 'zh-CN' }, host);
  await runEmbedCommand(embed, { type: 'load', options: { ...EMBED_DEFAULTS, scenario: 'split-vote' } }, host);
  expect(settings()).toMatchObject({ theme: 'dark', language: 'zh-CN' });
  embed.inLecture = true;
  await runEmbedCommand(embed, { type: 'setTheme', theme: 'light' }, host);
  expect(settings().theme).toBe('dark');
  expect(embed.state().options.theme).toBe('light');
  embed.store.dispose();
});

test('the host loads a new cluster with its own size and seed, and hears of a scenario that does not exist', async () => {
  const embed = createEmbedModel(
    visibility,
    { ...EMBED_DEFAULTS, servers: 7 },
    await fetchEmbedContent(EMBED_DEFAULTS),
  );
  const load = (options: Partial<EmbedOptions>) =>
    runEmbedCommand(embed, { type: 'load', options: { ...EMBED_DEFAULTS, ...options } }, host);
  for (const protocol of ['raft', 'zab'] as const) {
    await load({ protocol, servers: 3, seed: 4 });
    const { run } = embed.store.getState().session;
    expect(run).toMatchObject({ seed: 4, config: { servers: 3 } });
    await expect(load({ protocol, scenario: 'nope' })).rejects.toThrow('There is no such scenario.');
    expect(embed.store.getState().session.run).toBe(run);
  }
  embed.store.dispose();
});

test.each(BUILT_IN_PROTOCOL_IDS)('%s: getState tells which server is down', async (protocol) => {
  const options = { ...EMBED_DEFAULTS, protocol, servers: 3 };
  const embed = createEmbedModel(visibility, options, await fetchEmbedContent(options));
  await runEmbedCommand(embed, { type: 'act', action: { type: 'crash', server: 2 } }, host);
  expect(await runEmbedCommand(embed, { type: 'getState' }, host)).toMatchObject({
    servers: [
      { id: 1, status: 'up' },
      { id: 2, status: 'crashed' },
      { id: 3, status: 'up' },
    ],
  });
  embed.store.dispose();
});

test('returning to the slide of a finished excerpt doesn’t restart it', async () => {
  const options = { ...EMBED_DEFAULTS, story: 'earlier-terms', from: 'cue:a', to: 'cue:b' } as const;
  const embed = createEmbedModel(visibility, options, await fetchEmbedContent(options));
  const play = vi.spyOn(embed, 'play').mockReturnValue();
  const showSlide = () => handleHostMessage(embed, new MessageEvent('message', { data: 'slide:start' }), host, vi.fn());
  await showSlide();
  expect(play).toHaveBeenCalledOnce();
  expect(embed.goToStep('b')).toBe(true);
  await showSlide();
  expect(play).toHaveBeenCalledOnce();
  embed.store.dispose();
});

/** Sends all the commands at once, and returns the replies and events. */
async function sendTogether(commands: readonly object[]) {
  const embed = createEmbedModel(visibility, EMBED_DEFAULTS, await fetchEmbedContent(EMBED_DEFAULTS));
  const inbox = openHostMessageQueue();
  const bridge = openHostPageBridge({ embed, root: document.createElement('div'), destroy: vi.fn() }, inbox);
  embed.emit = bridge.emit;
  const received: Record<string, unknown>[] = [];
  await new Promise<void>((done) => {
    const postMessage = (message: Record<string, unknown>) => {
      received.push(message);
      if (received.filter(({ type }) => type === 'reply').length === commands.length) done();
    };
    const sender = { source: { postMessage } as unknown as Window, origin: location.origin };
    for (const [id, command] of commands.entries())
      inbox.answer(new MessageEvent('message', { ...sender, data: { raftarium: 1, id, ...command } }));
  });
  bridge.end();
  embed.store.dispose();
  return received;
}

test('commands wait for a pending load, and continue if it fails', async () => {
  const replies = await sendTogether([
    { type: 'load', scenario: 'split-vote' },
    { type: 'load', scenario: 'nope' },
    { type: 'seek', t: 300 },
    { type: 'getState' },
  ]);
  expect(replies.map(({ ok }) => ok)).toEqual([true, false, true, true]);
  expect(replies[3].value).toMatchObject({ scenario: 'split-vote', t: 300 });
});

test('each action is reported once, even if nothing is drawn in between', async () => {
  const crash = (server: number) => ({ type: 'act', action: { type: 'crash', server } });
  const received = await sendTogether([
    { type: 'on', events: ['raft:crash'] },
    { type: 'seek', t: 400 },
    { type: 'play' },
    crash(1),
    crash(2),
    { type: 'seek', t: 100 },
    crash(3),
  ]);
  expect(received.filter(({ type }) => type === 'raft:crash').map(({ server }) => server)).toEqual([1, 2, 3]);
});

test('timing that the host sets replaces a scenario’s timeouts', async () => {
  const read = runFromAnyText('servers 3\ntimeout 400 to 800 ms\nelect S1', () => '');
  const { run } = read.ok ? read.value : expect.fail();
  const options = { ...EMBED_DEFAULTS, run: encodeRun(run as Run) };
  const embed = createEmbedModel(visibility, options, await fetchEmbedContent(options));
  embed.store.seek(100_000);
  expect(embed.store.cluster().electionTimeouts).toHaveProperty('2');
  const timing = { electionMin: 2_000_000, electionMax: 3_000_000, heartbeat: 50_000 };
  await runEmbedCommand(embed, { type: 'act', action: { type: 'setTiming', timing } }, host);
  const { electionTimeouts, hosts } = embed.store.cluster();
  expect(electionTimeouts).toEqual({});
  expect(hosts[1].electionAt).toBeGreaterThan(timing.electionMin);
  embed.store.dispose();
});
