import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { EMBED_DEFAULTS, type EmbedOptions } from '../../../engine/share/embed-options';
import { encodeRun } from '../../../engine/share/run-link';
import { createRaftRun, withMove } from '../../../engine/sim';
import { narratedStepIndex } from '../../../steps/step';
import { fetchEmbedContent } from '../content/load-content';
import { createEmbedModel } from '../embed-model';
import { beginAutoplay } from './autoplay';
import { pauseAtEnd } from './pause-at-end';
import type { EmbedVisibility } from './visibility';

const MS = 1000;
const CAPTIONS = {
  300: 'The leader sends heartbeats, and nobody else has any reason to start an election.',
  301: 'Crash!',
  600: 'The others carry on without S1.',
};
const bookmarks = Object.entries(CAPTIONS).map(([at, caption]) => ({ at: +at * MS, name: '', caption, notes: '' }));
const run = encodeRun({ ...withMove(createRaftRun(7), 301 * MS, [{ type: 'crash', server: 1 }]), bookmarks });
const visible = { isVisible: () => true, isMostlyVisible: () => true, onChange: () => () => {} } as EmbedVisibility;

beforeEach(() => {
  vi.useFakeTimers();
  vi.stubGlobal('navigator', { languages: ['en'] });
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

async function autoplayed(changes: Partial<EmbedOptions> = {}) {
  const options = { ...EMBED_DEFAULTS, run, ...changes };
  const embed = createEmbedModel(visible, options, await fetchEmbedContent(options));
  const events: string[] = [];
  embed.emit = (event) => void events.push(event);
  embed.subscribe(({ playing }, before) => playing !== before.playing && events.push(playing ? 'play' : 'pause'));
  pauseAtEnd(embed);
  beginAutoplay(embed);
  /** The caption's index and the run's time, ten times a second. */
  const watch = (seconds: number) =>
    Array.from({ length: 10 * seconds }, () => {
      vi.advanceTimersByTime(100);
      return { caption: narratedStepIndex(embed.state().player!.position()), t: embed.store.time() / MS };
    });
  return { embed, events, watch };
}

test.each(['auto', 1] as const)(
  'at speed %s, a caption shows while its events play, until it’s read',
  async (speed) => {
    const { embed, events, watch } = await autoplayed({ speed, to: 'cue:3' });
    const seen = watch(40);
    const of = (index: number) => seen.filter(({ caption }) => caption === index).map(({ t }) => t);
    // Fifteen words take four seconds at an ordinary reading speed.
    expect(of(0).length).toBeGreaterThan(40);
    expect(of(1).length).toBeGreaterThan(20);
    expect([0, 1, 2].map((index) => of(index).at(-1))).toEqual([300, 301, 600]);
    expect(of(2)[0]).toBeLessThan(600);
    // At real speed, the last 299 ms play at once.
    expect(of(2).indexOf(600) < 5).toBe(speed === 1);
    expect(events).toEqual(['play', 'pause', 'ended']);
    expect(embed.store.getState().playback.auto).toBe(speed === 'auto');
  },
);

test('`cue:2` opens at its bookmark and waits there, and the run plays on after the last one', async () => {
  const { embed, watch } = await autoplayed({ t: { type: 'cue', id: '2' } });
  expect(new Set(watch(2).map(({ t }) => t))).toEqual(new Set([301]));
  watch(20);
  expect(embed.store.time()).toBeGreaterThan(600 * MS);
  expect(embed.state().playing).toBe(true);
});

test('Pause works while a caption is held, and Play goes on at once', async () => {
  const { embed, watch } = await autoplayed({ t: { type: 'cue', id: '2' } });
  watch(1);
  embed.toggle();
  expect(watch(10).at(-1)).toEqual({ caption: 1, t: 301 });
  embed.toggle();
  expect(watch(1)[0].caption).toBe(2);
  embed.toggle();
  const paused = watch(1)[0];
  expect(watch(10).at(-1)).toEqual(paused);
  embed.toggle();
  expect(watch(15)).toContainEqual({ caption: 2, t: 600 });
});

test('a seek past the next bookmark stays there, and the story goes on', async () => {
  const { embed, watch } = await autoplayed({ to: 'cue:3' });
  watch(1);
  embed.store.seek(500 * MS);
  const seen = watch(10);
  expect(Math.min(...seen.map(({ t }) => t))).toBeGreaterThanOrEqual(500);
  expect(seen.at(-1)).toEqual({ caption: 2, t: 600 });
});

test('a loop tells its bookmarks every time around', async () => {
  const { watch } = await autoplayed({ loop: { from: 290 * MS, to: 310 * MS }, speed: 0.1 });
  const seen = watch(25);
  expect(seen.filter(({ t }, i) => t === 301 && seen[i - 1].t < 301).length).toBeGreaterThan(1);
  expect(seen.every(({ t }) => t >= 290 && t <= 310)).toBe(true);
});

test('the reader’s move ends the story, and nothing waits for captions that are hidden', async () => {
  const { embed, watch } = await autoplayed({ t: { type: 'cue', id: '2' }, speed: 1 });
  embed.store.act({ type: 'crash', server: 2 });
  expect(watch(1).at(-1)?.t).toBeGreaterThan(1000);
  expect(embed.isUntouched()).toBe(false);
  embed.pause();
  expect((await autoplayed({ narration: 'off', speed: 1 })).watch(1).at(-1)?.t).toBeGreaterThan(900);
});
