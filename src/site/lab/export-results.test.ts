import { expect, test } from 'vitest';
import { labTexts } from '../../i18n/en/site/lab';
import { findExperiment, seriesResultsOf } from '../../lab';
import { experimentCaption } from './export-results';

function captionAfter(id: string, trialsOf: (line: number) => number) {
  const experiment = findExperiment(id)!;
  const outcomes = seriesResultsOf(experiment, []).map((_, line) =>
    Array.from({ length: trialsOf(line) }, (_, trial) => ({ trial, value: 1, at: 1 })),
  );
  return experimentCaption(experiment, seriesResultsOf(experiment, outcomes), labTexts);
}

test('an exported plot counts the trials that have run', () => {
  expect(captionAfter('continents', () => 10)).toContain('Each setting got 10 simulated trials');
  expect(captionAfter('continents', (line) => (line < 5 ? 5 : 0))).toContain(
    'unfinished. So far, each setting has had 0 to 5 simulated trials',
  );
  expect(captionAfter('figure-16', (line) => (line === 0 ? 100 : 1000))).toContain('Each setting got 100 to 1,000');
});
