import { expect, test } from 'vitest';
import { FEATURED_SCENARIOS } from '../../../content/featured-scenarios';
import { qualifiedScenarioName } from '../../../engine/protocols/scenario-name';
import { EMBED_DEFAULTS, type EmbedOptions } from '../../../engine/share/embed-options';
import { encodeRun } from '../../../engine/share/run-link';
import { createRaftRun, defaultRunConfig } from '../../../engine/sim';
import { createFakeEnvironment } from '../../../testing/fake-environment';
import type { EmbedModel } from '../embed-model';
import { createEmbedModel } from '../embed-model';
import { fullPageUrlForEmbed } from '../full-page-url';
import { pauseAtEnd } from '../playback/pause-at-end';
import { fetchEmbedContent, showEmbedContent } from './load-content';

const MS = 1000;

/** Opens these options the way an embed does. */
async function shown(options: Partial<EmbedOptions>) {
  const whole = { ...EMBED_DEFAULTS, ...options };
  const content = await fetchEmbedContent(whole);
  const { page, store } = createFakeEnvironment({ hash: '#servers=3&seed=1&t=1' });
  const sent: string[] = [];
  const state = { content, player: null, options: whole };
  pauseAtEnd({
    store,
    state: () => state,
    isUntouched: () => true,
    emit: sent.push.bind(sent),
  } as unknown as EmbedModel);
  showEmbedContent(store, whole, content);
  // The loop must be set at once: a short scenario may be over before anything else has loaded.
  expect(store.getState().playback.loop).toEqual(whole.loop);
  return { page, store, sent, content };
}

test.each(Object.entries(FEATURED_SCENARIOS))('the scenarios of %s in the menu exist', async (id, scenarios) => {
  const protocol = id === 'raft' ? null : (id as EmbedOptions['protocol']);
  for (const scenario of scenarios) {
    expect(await fetchEmbedContent({ ...EMBED_DEFAULTS, protocol, scenario })).toMatchObject({
      scenario: qualifiedScenarioName(id, scenario),
      fault: null,
    });
  }
});

test('a loop repeats past the end of the demonstration', async () => {
  const { page, store, sent } = await shown({
    scenario: 'split-vote',
    speed: 1,
    loop: { from: 300 * MS, to: 340 * MS },
  });
  store.play();
  const times: number[] = [];
  for (let n = 0; n < 60; n++) {
    page.pass(16);
    times.push(store.time());
  }
  expect(Math.min(...times.slice(1))).toBeGreaterThanOrEqual(300 * MS);
  expect(Math.max(...times)).toBe(340 * MS);
  expect(times.filter((time, i) => time < times[i - 1]).length).toBeGreaterThan(6);
  expect(sent).toEqual([]);
});

test('without a loop, playback stops at the end of the demonstration', async () => {
  const { page, store, sent, content } = await shown({ scenario: 'split-vote', speed: 1 });
  expect(content.until).not.toBeNull();
  store.play();
  for (let n = 0; n < 200; n++) page.pass(16);
  expect(store.time()).toBe(content.until);
  expect(store.getState().playback.playing).toBe(false);
  expect(sent).toEqual(['ended']);
});

test('a trimmed run begins and ends with its part, and cannot be left', async () => {
  const { page, store, sent } = await shown({ scenario: 'split-vote', speed: 1, from: 200 * MS, to: 450 * MS });
  expect(store.time()).toBe(200 * MS);
  store.play();
  for (let n = 0; n < 60; n++) page.pass(16);
  expect([store.time(), sent]).toEqual([450 * MS, ['ended']]);
  const reached = [0, 300 * MS, 900 * MS].map((time) => {
    store.seek(time);
    page.pass(16);
    return store.time();
  });
  expect(reached).toEqual([200 * MS, 300 * MS, 450 * MS]);
});

test('late in a run, `t` counts beside `from`', async () => {
  const t = { type: 'time', at: 7048 * MS } as const;
  const { page, store } = await shown({ seed: 1, t, from: 7030 * MS });
  // The fake clock doesn't advance within a frame, so trigger a frame by hand at the start of the seek.
  store.move(page.now, false);
  for (let n = 0; n < 5; n++) page.pass(16);
  expect(store.time()).toBe(t.at);
});

test('the bookmarks in the shown part of a run are its steps', async () => {
  const marks = [100, 200, 300].map((at) => ({ at: at * MS, name: '', caption: `At ${at}.`, notes: '' }));
  const run = encodeRun({ ...createRaftRun(7), bookmarks: marks });
  const content = await fetchEmbedContent({ ...EMBED_DEFAULTS, run, from: 150 * MS, t: { type: 'cue', id: '3' } });
  expect(content).toMatchObject({ fault: null, time: 300 * MS, from: 150 * MS });
  expect(content.bookmarks?.steps).toMatchObject([
    { id: '2', sentence: { text: 'At 200.' } },
    { id: '3', sentence: { text: 'At 300.' } },
  ]);
});

test('a seed chooses the variant of a challenge; without one it is random', async () => {
  const variantOf = async (seed: number | null, challenge = 'first-candidate') =>
    (await fetchEmbedContent({ ...EMBED_DEFAULTS, challenge, seed })).challenge?.variant;
  expect(await Promise.all([1, 2, 99, 100, 0].map((seed) => variantOf(seed)))).toEqual([1, 2, 99, 1, 99]);
  const drawn = await variantOf(null);
  expect(drawn).toBeGreaterThanOrEqual(1);
  expect(drawn).toBeLessThanOrEqual(99);
  const { challenge, time, run } = await fetchEmbedContent({ ...EMBED_DEFAULTS, challenge: 'short-log', seed: 3 });
  expect(challenge).toMatchObject({ situation: { instant: time, run }, address: '#challenge=short-log&v=3' });
  const level = await fetchEmbedContent({ ...EMBED_DEFAULTS, challenge: 'server-restart' });
  expect(level).toMatchObject({ fault: null, challenge: { id: 'server-restart', address: '#server=restart' } });
  expect((await fetchEmbedContent({ ...EMBED_DEFAULTS, challenge: 'server-nothing' })).fault).toBe('challenge');
  expect((await fetchEmbedContent({ ...EMBED_DEFAULTS, challenge: 'nothing' })).fault).toBe('challenge');
});

test('what cannot be opened gives way to a new cluster of its protocol', async () => {
  const { content, store } = await shown({ protocol: 'paxos', run: 'BAM' });
  expect(content.fault).toBe('run');
  expect(store.getState().session.run.protocol).toBe('paxos');
});

test('`to` ends a story at a step, and a link out of it opens the same step in the reader', async () => {
  const options: EmbedOptions = {
    ...EMBED_DEFAULTS,
    story: 'tour-2',
    t: { type: 'cue', id: 'index' },
    to: 'cue:commit-index',
  };
  const hidden = { isVisible: () => false, onChange: () => () => undefined } as unknown as EmbedModel['visibility'];
  const embed = createEmbedModel(hidden, options, await fetchEmbedContent(options));
  expect(embed.state().player?.steps.map(({ id }) => id)).toEqual(['index', 'entry-term', 'commit-index']);
  embed.goToStep('entry-term');
  expect(fullPageUrlForEmbed(embed)).toBe('#story=tour-2&cue=entry-term');
  for (const what of [{ story: 'tour-2' }, { scenario: 'split-vote' }])
    expect((await fetchEmbedContent({ ...EMBED_DEFAULTS, ...what, to: 'cue:none' })).fault).toBe('step');
});

test('`from` and `to` may name bookmarks', async () => {
  const bookmarks = [100, 200, 300, 400].map((at) => ({ at: at * MS, name: '', caption: `at ${at}`, notes: '' }));
  const run = encodeRun({ ...createRaftRun(1, defaultRunConfig(3)), bookmarks });
  const content = await fetchEmbedContent({ ...EMBED_DEFAULTS, run, from: 'cue:2', to: 'cue:3' });
  expect(content).toMatchObject({ fault: null, time: 200 * MS, from: 200 * MS, until: 300 * MS });
});
