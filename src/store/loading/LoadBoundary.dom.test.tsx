import { use } from 'react';
import { flushSync } from 'react-dom';
import { expect, test } from 'vitest';
import { createStore, useStore } from 'zustand';
import { createLazyCache } from '../../i18n';
import { createStrictRoot } from '../../testing/strict-root';
import { LoadBoundary } from './LoadBoundary';

test('a download appears with the next frame, even if frames leave React no idle time', async () => {
  const download = createLazyCache(async () => 'loaded');
  const frames = createStore(() => 0);
  const Picture = () => `frame ${useStore(frames)}, `;
  const Pane = () => use(download.wait());
  const box = document.createElement('div');
  const page = createStrictRoot(box);
  flushSync(() =>
    page.render(
      <>
        <Picture />
        <LoadBoundary fallback={() => 'loading'}>
          <Pane />
        </LoadBoundary>
      </>,
    ),
  );
  expect(box.textContent).toBe('frame 0, loading');
  await download.load();
  flushSync(() => frames.setState(1));
  expect(box.textContent).toBe('frame 1, loaded');
  page.unmount();
});
