import { expect, test } from 'vitest';
import { runsOf, TEST_SEED } from '../../testing/seeded-sample';
import { possibilityOf, searchToEnd } from '../log-questions';
import { compileScenario, parseScenario } from '../scenario-text';
import { createRaftCluster, MILLISECOND } from '../sim';
import { createSafetyMonitor, findViolations } from './safety-monitor';

/** The properties that a scenario breaks, in order. In `text`, " / " stands for a line break. */
function broken(text: string): string[] {
  const scenario = compileScenario(text.replaceAll(' / ', '\n'));
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error));
  const { run } = scenario.value;
  return findViolations(run, (run.actions.at(-1)?.at ?? 0) + 1500 * MILLISECOND, 6).map(({ property }) => property);
}

test('an entry that the table calls committed may not be lost, nor applied as another', () => {
  const stale = 'without last-term-comparison / S1: 1 1 1 / S2: 1 2 | / S3: 1 2 | / S1 times out';
  expect(broken(stale)).toEqual(['leaderCompleteness']);
  expect(broken(`${stale} / write x=1 at S1`)).toEqual(['leaderCompleteness', 'stateMachineSafety']);
  expect(broken(stale.replaceAll(' |', ''))).toEqual([]);
});

test('what a crashed server knew counts, too', () => {
  expect(broken('without last-term-comparison / S1: 1 1 1 / S2: 1 2 |, down / S3: 1 2 / S1 times out')).toEqual([
    'leaderCompleteness',
  ]);
  const rival = 'S1: -, leader, term 1, down / S2: -, term 0 / S3: -, term 0 / S2 times out';
  expect(broken(rival)).toEqual(['electionSafety']);
});

test('a read must see every committed command of the table, not only writes of a whole value', () => {
  const table = 'S1: 1:x=a |, leader, term 1 / S2: 1 2:x+=b |, leader, term 2 / S3: 1 2 |';
  expect(broken(`without leadership-check / ${table} / partition S1 | S2 S3 / read x at S1`)).toEqual([
    'linearizability',
  ]);
});

test('the writes of the table count neither as operations nor as replies', () => {
  const scenario = compileScenario('S1: 1:x=a 1:x=b |\nS2: 1 1 |\nS3: 1 1 |');
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error));
  expect(createSafetyMonitor(createRaftCluster(scenario.value.run)).counts()).toMatchObject({
    operations: 0,
    answers: 0,
  });
});

test('with all rules on, no table that can happen raises an alarm', () => {
  let seed = TEST_SEED;
  const pick = <T>(items: readonly T[]): T => {
    seed = (seed * 48_271) % 2_147_483_647;
    return items[seed % items.length];
  };
  const logs = [[], [1], [1, 1], [1, 2], [1, 2], [1, 1, 2], [1, 3], [1, 2, 2], [1, 2, 3], [1, 2, 4], [2]];
  const rowOf = (id: number) => {
    const cells = pick(logs).map((term, i) => `${term}:x${term % 2 ? '=' : '+='}${term}${i}`);
    const known = pick([0, 0, 1, 2, 3]);
    const row = known > 0 && known <= cells.length ? cells.toSpliced(known, 0, '|') : cells;
    const states = ['', '', '', '', ', leader', ', down', ', candidate', ', term 2', ', leader, down', ', term 4'];
    return `S${id}: ${row.join(' ') || '-'}${pick(states)}`;
  };
  for (let found = 0; found < runsOf(200);) {
    const table = [1, 2, 3].map(rowOf).join(' / ');
    const parsed = parseScenario(table.replaceAll(' / ', '\n'));
    if (!parsed.ok || !table.includes('|') || searchToEnd(possibilityOf(parsed.value.table)).answer !== 'yes') continue;
    const id = pick([1, 2, 3]);
    const lines = [`restart S${id}`, `S${id} times out`, 'write x=9', 'read x'];
    const text = lines.reduce(
      (all, line) => (compileScenario(`${all} / ${line}`.replaceAll(' / ', '\n')).ok ? `${all} / ${line}` : all),
      table,
    );
    expect(broken(text), text).toEqual([]);
    found++;
  }
});
