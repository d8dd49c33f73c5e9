import { max, sum } from 'd3';
import { createRoot } from 'react-dom/client';
import { expect, test, vi } from 'vitest';
import { encodeRun } from '../../engine/share/run-link';
import { PREVIEW_EVENTS, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { StoreProvider } from '../../store/store-hooks';
import { openFakeTab } from '../../testing/fake-tab';
import { transitionsPerTurn } from '../../testing/runs/count-transitions';
import { testRun } from '../../testing/runs/simulator-test-helpers';
import { useComparedRuns } from './useComparison';

const LATE = 900 * SECOND;

test.each([
  ['long after the action', SECOND, LATE],
  ['long before the action', LATE, SECOND],
])('a comparison that opens %s is simulated in slices', async (_, at, time) => {
  const run = testRun({ actions: [[at / 1000, { type: 'crash', server: 1 }]] });
  const tab = await openFakeTab(`#run=${encodeRun(run)}&t=${time / 1000}&compare=voteTwice`);
  const Pane = () => useComparedRuns()?.traces.map((trace) => frameAt(trace, time).time)[1];
  const box = document.createElement('div');
  const root = createRoot(box);
  const counts = await transitionsPerTurn(() => {
    root.render(
      <StoreProvider value={tab.store}>
        <Pane />
      </StoreProvider>,
    );
    return vi.waitUntil(() => box.textContent === `${time}`, { timeout: 60_000 });
  });
  expect(sum(counts)).toBeGreaterThan(1.5 * PREVIEW_EVENTS);
  expect(max(counts)).toBeLessThan(PREVIEW_EVENTS);
  root.unmount();
  tab.close();
});
