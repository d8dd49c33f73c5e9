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
  [`${LED}; cut A to B; heal`, ['A is partitioned from B', 'A is reconnected']],
  [`${LED}; cut A`, ['A is partitioned from B and C', 'B is partitioned from A', 'C is partitioned from A']],
  [`${LED}; pause B; resume B`, ['B is paused', 'B resumes']],
  [`${LED}; snapshot B`, ['B takes a snapshot up to entry 1']],
  [
    'A: 1 2 |, leader; B: 1 2; C: 1 1 1; copy A to C',
    ['C rejects A’s request because it doesn’t have entry 2 from term 2', 'C deletes entries 2 to 3'],
  ],
])('%s is told in full', (lines, rows) => expect(rowsOf(lines)).toEqual(rows));

test.each([
  ['A: 1 1 |, leader; B: 1 1; C:; snapshot A; copy A to C', 'C installs a snapshot up to entry 2'],
  [`${LED}; add D`, 'B switches to the configuration A, B, C, D'],
  [`${LED}; add D E`, 'A switches to the configuration A, B, C, jointly with A, B, C, D, E'],
  [`with pre-vote; ${LED}; C times out`, 'A denies C its pre-vote because it’s the leader'],
  [`with pre-vote; ${LED}; C times out`, 'B denies C its pre-vote because it recently heard from a leader'],
  [
    'with pre-vote; A: 1; B: 1; C:; C times out',
    'A denies C its pre-vote because its own log ends at entry 1 and C’s is empty',
  ],
  [
    'A: 1 2; B: 1 2; C: 1 1 1; C times out',
    'A denies C its vote because its own last entry is from term 2 and C’s is from term 1',
  ],
  [
    'A: 1 1; B: 1 1; C: 1; slow disk 50 ms; C times out',
    'A denies C its vote because its own log ends at entry 2 and C’s ends at entry 1',
  ],
  [
    'servers A B C; A times out, only to B; C times out',
    'B denies C its vote because it already voted for A in this term',
  ],
  ['servers A B C; elect A in term 5 by B; C times out', 'B denies C its vote because C is still in term 1'],
  ['servers A B C; B refuses the vote; C times out', 'B denies C its vote because its decision was overridden'],
  [`${LED}; read x at A, only to nobody`, 'A holds the read until a majority confirms that it’s still the leader'],
  [`${LED}; elect B; read x at B`, 'B holds the read until an entry from its current term commits'],
  [`${LED}; elect B by C; A sends heartbeats`, 'C rejects A’s request because it’s from an older term'],
  [`${LED}; priority B 3; A sends heartbeats; A sends heartbeats`, 'A begins to transfer leadership'],
  [
    `${LED}; isolate B; transfer leadership to B; write at A`,
    'A rejects the write because it’s transferring leadership',
  ],
  [`${LED}; isolate B; transfer leadership to B; wait 250 ms`, 'A gives up on the transfer'],
  [`${LED}; add D, only to B`, 'A begins to bring the new servers up to date'],
  [`with check-quorum; ${LED}; isolate A; wait 300 ms`, 'A hasn’t heard from a majority for an election timeout'],
])('%s tells: %s', (lines, row) => expect(rowsOf(lines)).toContain(row));

test('a transfer comes before the election that it causes', () => {
  expect(rowsOf(`${LED}; transfer leadership to C`).slice(0, 3)).toEqual([
    'A begins to transfer leadership',
    'A asks C to start an election immediately',
    'C starts an election at A’s request',
  ]);
});

test('a leader that removes itself commits the change before it steps down', () => {
  expect(rowsOf(`${LED}; remove A`).slice(-2)).toEqual(['A commits entry 2', 'A becomes a follower']);
});

test('a deposed leader that learns of a commit didn’t make it', () => {
  const rows = rowsOf(`${LED}; isolate A; elect B; write x=1 at B; heal; B sends heartbeats`);
  expect(rows).toContain('A becomes a follower');
  expect(rows.filter((row) => row.includes('commits'))).toEqual(['B commits entry 2']);
});

test('what a snapshot replaces is not deleted', () => {
  expect(rowsOf('A: 1 1 1 |, leader; B: 1 1 1; C: 1; snapshot A; copy A to C').join()).not.toContain('deletes');
});
