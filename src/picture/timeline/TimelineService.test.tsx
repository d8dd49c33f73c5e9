import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { exactly, MILLISECOND as MS, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { outageAt } from '../../engine/trace/service-record';
import { TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { staticFrameSource } from '../stage/stage-types';
import { OutageLabel } from './TimelineService';
import { TimelineController } from './timeline-controller';
import type { TimelineLayout } from './timeline-lanes';

test.each([
  ['crash', { type: 'crash' }],
  ['disk', { type: 'setDisk', latency: exactly(60 * SECOND) }],
] as const)('an outage that hasn’t ended has a label that selects it: %s', (failure, action) => {
  const trace = ledTrace(...[2, 3, 4].map((server): ActionAt => [300 + server, { ...action, server }]));
  const source = staticFrameSource(frameAt(trace, 900 * MS));
  const axis = { from: 0, to: SECOND, left: 0, right: 800 };
  const layout = { lanes: [], ticks: 40, width: 800 } as unknown as TimelineLayout;
  const markup = renderToStaticMarkup(
    <TextsProvider value={loadAllTextsSync('en')}>
      <OutageLabel {...{ trace, source, axis, layout }} driver={new TimelineController()} onOutage={() => {}} />
    </TextsProvider>,
  );
  expect(outageAt(trace, 900 * MS)).toMatchObject({ failure, to: null });
  expect(markup).toMatch(/^<button/);
});
