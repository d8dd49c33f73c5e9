import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { decodeAnyRun } from '../../../engine/protocols/run-link';
import { frameAt } from '../../../engine/trace/frame-at';
import { createTrace } from '../../../engine/trace/trace-operations';
import { TextsProvider } from '../../../i18n';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import { LogExportSvg } from './LogExportSvg';

test('a picture strikes out what was called off, and says where a log ends that is out of view', () => {
  // A participant of two-phase commit is down, so nothing can be stored any more.
  const run = decodeAnyRun(
    'BAFbMSw1LHt9LFtbMTk2MDAwLHsidHlwZSI6InNldENsaWVudHMiLCJpbnRlcnZhbCI6MTAwMDAwfV0sWzE5NzAwMDAseyJ0eXBlIjoiY3Jhc2giLCJzZXJ2ZXIiOjR9XV1dclw',
  );
  if (!run.ok) throw new Error('The link is damaged.');
  const frame = frameAt(createTrace(run.value), 3_433_000);
  const picture = renderToStaticMarkup(
    <TextsProvider value={loadAllTextsSync('en')}>
      <LogExportSvg frame={frame} width={360} height={400} />
    </TextsProvider>,
  );
  const [, ...rows] = picture.split('log-picture__row');
  expect(rows.map((row) => row.match(/…\d+|⋯/)?.[0])).toEqual(['⋯', '⋯', '⋯', '…14', '⋯']);
  expect(rows.map((row) => row.match(/<path d="M0 0L/g)?.length ?? 0)).toEqual([3, 3, 3, 0, 3]);
});
