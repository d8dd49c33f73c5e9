import { expect, test } from 'vitest';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { formatNumberInput, MILLISECONDS_INPUT_RANGE, PERCENT_INPUT_RANGE, parseNumberInput } from './number-input';

const { faults } = loadAllTextsSync('en').app;

test('milliseconds are converted to microseconds', () => {
  expect(parseNumberInput('12.5', MILLISECONDS_INPUT_RANGE, faults)).toEqual({ value: 12_500, fault: null });
  expect(parseNumberInput(' 7,25 ', MILLISECONDS_INPUT_RANGE, faults)).toEqual({ value: 7250, fault: null });
});

test.each([
  ['1,044', 1_044_000],
  ['1，044', 1_044_000],
  ['12,044.5', 12_044_500],
  ['0,125', 125],
  ['1,04', 1040],
])('a comma in %s separates thousands only where the page would print one', (text, value) => {
  expect(parseNumberInput(text, MILLISECONDS_INPUT_RANGE, faults)).toEqual({ value, fault: null });
});

test.each(['１２．５', '１２。５', '\u3000１２，５'])('%s, as a Chinese keyboard types it, is 12.5 ms', (text) => {
  expect(parseNumberInput(text, MILLISECONDS_INPUT_RANGE, faults)).toEqual({ value: 12_500, fault: null });
});

test('percentages are converted to millionths', () => {
  expect(parseNumberInput('2.5', PERCENT_INPUT_RANGE, faults).value).toBe(25_000);
  expect(formatNumberInput(25_000, PERCENT_INPUT_RANGE)).toBe('2.5');
});

test('invalid numbers and values out of range are reported', () => {
  expect(parseNumberInput('', MILLISECONDS_INPUT_RANGE, faults).fault).toBe(faults.number);
  expect(parseNumberInput('1e3', MILLISECONDS_INPUT_RANGE, faults).fault).toBe(faults.number);
  expect(parseNumberInput('101', PERCENT_INPUT_RANGE, faults).fault).toBe(faults.range('0', '100'));
  expect(parseNumberInput('-1', PERCENT_INPUT_RANGE, faults).fault).toBe(faults.range('0', '100'));
});
