import { expect, test } from 'vitest';
import { en } from '../../testing/wording';
import { CUSTOM_EXPERIMENT } from './lab-address';
import { applyTypedSettings, rejectionMessage } from './typed-settings';

test('a rejected minimum applies once the maximum allows it, even if another field is wrong', () => {
  const first = applyTypedSettings(CUSTOM_EXPERIMENT, { electionMin: '500', trials: 'x' });
  expect(first.experiment).toBe(CUSTOM_EXPERIMENT);
  const { experiment, rejected } = applyTypedSettings(first.experiment, { ...first.rejected, electionMax: '1000' });
  expect([experiment.settings, rejected]).toEqual([{ electionMin: 500, electionMax: 1000 }, { trials: 'x' }]);
});

test('a swept value that conflicts with another field says so', () => {
  const swept = { ...CUSTOM_EXPERIMENT, sweep: { parameter: 'electionMin', values: [100] } } as const;
  expect(rejectionMessage(swept, 'values', '100, 500', en.lab.faults)).toBe(en.lab.faults.electionMax);
});
