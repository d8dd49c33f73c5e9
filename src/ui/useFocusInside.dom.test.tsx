import { act, useRef } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import { createStrictRoot } from '../testing/strict-root';
import { useFocusInside } from './useFocusInside';

const nothing = () => null;

function Box() {
  const ref = useRef<HTMLDivElement>(null);
  useFocusInside(ref, nothing);
  return (
    <div ref={ref}>
      <input ref={(field) => field?.focus()} />
    </div>
  );
}

test('a box closes whose field took the focus by itself', async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  onTestFinished(() => void vi.unstubAllGlobals());
  const place = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(place);
  await act(async () => root.render(<Box />));
  expect(document.activeElement?.tagName).toBe('INPUT');
  await act(async () => root.unmount());
  expect(document.activeElement).toBe(document.body);
  place.remove();
});
