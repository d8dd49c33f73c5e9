import { Component, type ReactNode, Suspense } from 'react';
import { expect, test, vi } from 'vitest';
import { createStrictRoot } from '../testing/strict-root';
import { loadAllTextsSync } from './all-texts-eager';
import { lazyTextBundle } from './text-bundle-loader';
import { TextsProvider, useTexts } from './texts-context';

class Boundary extends Component<{ readonly children: ReactNode }, { readonly failed: boolean }> {
  override state = { failed: false };

  static getDerivedStateFromError() {
    return { failed: true };
  }

  override render() {
    return this.state.failed ? 'failed' : this.props.children;
  }
}

test('texts that cannot be fetched are asked for once by what shows them, and anew by who tries again', async () => {
  const fetch = vi.fn().mockRejectedValue(new Error('out of reach'));
  const part = lazyTextBundle<string>({ './en/words.ts': fetch });
  const Shown = () => useTexts(part);
  const box = document.createElement('div');
  // React also logs the errors that an error boundary catches.
  const silent = vi.spyOn(console, 'error').mockReturnValue();
  const page = createStrictRoot(box);
  page.render(
    <TextsProvider value={loadAllTextsSync('en')}>
      <Boundary>
        <Suspense>
          <Shown />
        </Suspense>
      </Boundary>
    </TextsProvider>,
  );
  await vi.waitFor(() => expect(box.textContent).toBe('failed'), 20_000);
  expect(fetch).toHaveBeenCalledTimes(1);
  fetch.mockResolvedValue('words');
  expect(await part.load('en')).toBe('words');
  expect(part.peek('en')).toBe('words');
  page.unmount();
  silent.mockRestore();
});
