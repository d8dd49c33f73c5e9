import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EMBED_DEFAULTS, type EmbedOptions } from '../../../engine/share/embed-options';
import { readingTimeOf } from '../../../steps/pacing';
import { hasSituations, narrateSituation } from '../../../views/why/narrate-situation';
import { loadNarration } from '../../../views/why/useNarration';
import { fetchEmbedContent } from '../content/load-content';
import { createEmbedModel } from '../embed-model';
import { beginAutoplay } from './autoplay';
import { pauseAtEnd } from './pause-at-end';
import type { EmbedVisibility } from './visibility';

const visible = { isVisible: () => true, isMostlyVisible: () => true, onChange: () => () => {} } as EmbedVisibility;
const DUEL = { protocol: 'paxos', scenario: 'duel', t: { type: 'time', at: 25_000 } } as const;
const TICK = 100;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', { languages: ['en'] });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function autoplayed(changes: Partial<EmbedOptions>) {
  const options = { ...EMBED_DEFAULTS, ...changes };
  const embed = createEmbedModel(visible, options, await fetchEmbedContent(options));
  const { store } = embed;
  const { trace } = store.getState().session;
  const narration = await loadNarration(trace, 'en');
  pauseAtEnd(embed);
  await new Promise((done) => {
    embed.subscribe(done);
    beginAutoplay(embed);
  });
  const sentence = () => {
    if (hasSituations(trace)) return narrateSituation(trace, store.frame(), { ...narration, isOwn: false }).says;
    const news = narration.narrator.news(trace, store.time());
    return news === null ? '' : narration.narrator.explain(trace, news, true).why;
  };
  /** Plays for at most this long. Returns each sentence that came and went, with the milliseconds that it lasted. */
  const watch = (seconds: number) => {
    const seen: { text: string; lasted: number }[] = [];
    for (let now = 0; now < 1000 * seconds && embed.state().playing; now += TICK) {
      const text = sentence();
      if (text !== seen.at(-1)?.text) seen.push({ text, lasted: 0 });
      seen[seen.length - 1].lasted += TICK;
      vi.advanceTimersByTime(TICK);
    }
    return seen.slice(0, -1).filter(({ text }) => text !== '');
  };
  return { embed, store, watch };
}

test.each([
  { ...DUEL, to: 80_000 },
  { scenario: 'split-vote', t: { type: 'time', at: 95_000 }, to: 145_000 },
] as const)('each sentence of $scenario lasts as long as a caption', async (what) => {
  const { store, watch } = await autoplayed(what);
  const seen = watch(60);
  expect(seen.length).toBeGreaterThan(2);
  expect(seen.filter(({ text, lasted }) => Math.abs(lasted - readingTimeOf(text)) > 2 * TICK)).toEqual([]);
  expect(store.time()).toBe(what.to);
});

test('a sentence that comes again isn’t held again', async () => {
  const { watch } = await autoplayed({ ...DUEL, t: { type: 'time', at: 150_000 }, to: 192_000 });
  const [first, ...rest] = watch(60);
  expect(rest.find(({ text }) => text === first.text)?.lasted).toBeLessThan(first.lasted / 2);
});

test('after a pause, Play goes on at once', async () => {
  const { embed, store, watch } = await autoplayed(DUEL);
  watch(4);
  const held = store.time();
  watch(0.5);
  expect([store.time(), embed.state().playing]).toEqual([held, true]);
  embed.toggle();
  embed.toggle();
  watch(0.2);
  expect(store.time()).toBeGreaterThan(held);
});

test.each<Partial<EmbedOptions>>([{ speed: 0.05 }, { narration: 'off' }, { controls: 'none' }])(
  'nothing waits with %o',
  async (options) => {
    const { store, watch } = await autoplayed({ scenario: 'split-vote', t: { type: 'time', at: 95_000 }, ...options });
    watch(2);
    const before = store.time();
    watch(0.5);
    expect(store.time()).toBeGreaterThan(before);
  },
);
