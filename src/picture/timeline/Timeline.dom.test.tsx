import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { createTrace } from '../../engine/trace/trace-operations';
import { TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { enableReactAct } from '../../testing/react-act';
import { testRun } from '../../testing/runs/simulator-test-helpers';
import { createStrictRoot } from '../../testing/strict-root';
import { en } from '../../testing/wording';
import { type FrameSource, staticFrameSource } from '../stage/stage-types';
import { Timeline } from './Timeline';

enableReactAct();

test('the scrubber is a slider with the time as its value, and keys move it', () => {
  const trace = createTrace(
    testRun({ seed: 4, clients: { count: 1, interval: 30_000 }, actions: [[1, { type: 'expireTimer', server: 1 }]] }),
  );
  const source = staticFrameSource(frameAt(trace, 900_000));
  const onSeek = vi.fn();
  const box = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(box);
  onTestFinished(() => {
    act(() => root.unmount());
    box.remove();
  });
  act(() =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <Timeline trace={trace} source={source} rate={0.05} isPlaying={false} onSeek={onSeek} height={256} />
      </TextsProvider>,
    ),
  );
  const slider = box.querySelector('[role=slider]');
  expect(slider?.getAttribute('aria-valuetext')).toBe(en.tables.timeline.now(900_000, 1, 1));
  const press = (key: string) => act(() => slider?.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true })));
  press('ArrowLeft');
  press('Home');
  press('PageUp');
  // The window is 1,234.8 ms long. An arrow moves by a hundredth of that, and Page Up by a quarter.
  expect(onSeek.mock.calls).toEqual([[887_652], [0], [1_208_700]]);
});

test('the focused slider keeps its value during playback, however slowly frames arrive', () => {
  vi.useFakeTimers();
  const trace = createTrace(testRun());
  const listeners = new Set<(frame: Frame) => void>();
  let frame = frameAt(trace, 100_000);
  const source: FrameSource = {
    current: () => frame,
    subscribe: (listener) => listeners.add(listener) && (() => listeners.delete(listener)),
  };
  const box = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(box);
  onTestFinished(() => {
    act(() => root.unmount());
    box.remove();
    vi.useRealTimers();
  });
  const render = (isPlaying: boolean) =>
    act(() =>
      root.render(
        <TextsProvider value={loadAllTextsSync('en')}>
          <Timeline trace={trace} source={source} rate={0.05} isPlaying={isPlaying} onSeek={vi.fn()} height={256} />
        </TextsProvider>,
      ),
    );
  render(true);
  const slider = box.querySelector<HTMLElement>('[role=slider]');
  slider?.focus();
  frame = frameAt(trace, 200_000);
  act(() => {
    for (const listener of [...listeners]) listener(frame);
    vi.advanceTimersByTime(60_000);
  });
  expect(slider?.getAttribute('aria-valuenow')).toBe('100');
  render(false);
  expect(slider?.getAttribute('aria-valuenow')).toBe('200');
});
