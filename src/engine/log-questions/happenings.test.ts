import { expect, test } from 'vitest';
import { answerTexts } from '../../i18n/en/scenario-text/answers';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { happeningsOf } from './happenings';

const LED = 'A: 1 |, leader; B: 1 |; C: 1 |';

function rowsOf(lines: string): string[] {
  const [{ run, end }] = lessonOrThrow(lines.replaceAll('; ', '\n')).scenes;
  return happeningsOf(run, end).map((one) => `${one.server} ${answerTexts.happened.what(one)}`);
}

test.each([
  [`${LED}; cut A to B; heal`, ['A is cut off from B', 'A is no longer cut off']],
  [`${LED}; cut A`, ['A is cut off from B and C', 'B is cut off from A', 'C is cut off from A']],
  [`${LED}; pause B; resume B`, ['B is paused', 'B goes on']],
  [`${LED}; snapshot B`, ['B takes a snapshot up to entry 1']],
  [
    'A: 1 2 |, leader; B: 1 2; C: 1 1 1; copy A to C',
    ['C tells A that their logs do not match', 'C deletes entries 2 to 3'],
  ],
])('%s is told in full', (lines, rows) => expect(rowsOf(lines)).toEqual(rows));

test.each([
  ['A: 1 1 |, leader; B: 1 1; C:; snapshot A; copy A to C', 'C installs a snapshot up to entry 2'],
  [`${LED}; add D`, 'B now has the members A, B, C, D'],
  [`${LED}; add D E`, 'A now has the members A, B, C, jointly with A, B, C, D, E'],
  [`with pre-vote; ${LED}; C times out`, 'A refuses C its pre-vote'],
  [`${LED}; read x at A, only to nobody`, 'A lets the read wait until a majority confirms that it leads'],
  [`${LED}; elect B; read x at B`, 'B lets the read wait until an entry of its own term commits'],
  [`${LED}; elect B by C; A sends heartbeats`, 'C tells A that there is a later term'],
])('%s tells: %s', (lines, row) => expect(rowsOf(lines)).toContain(row));

test('what a snapshot replaces is not deleted', () => {
  expect(rowsOf('A: 1 1 1 |, leader; B: 1 1 1; C: 1; snapshot A; copy A to C').join()).not.toContain('deletes');
});
