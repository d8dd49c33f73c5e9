import { expect, test } from 'vitest';
import { decisiveLine } from '../../engine/listing/decisive-line';
import { adjacentNews } from '../../engine/listing/find-steps';
import { compileScenario } from '../../engine/scenario-text';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { stagePicture } from '../../picture/stage/stage-picture';
import { pictureOfStep } from './step-picture';

const texts = loadAllTextsSync('en').stage;

/** The picture that goes with the pane, the first time that Next lights this line. */
function pictureAt(scenario: string, line: string, isNarrow = true) {
  const compiled = compileScenario(scenario);
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const trace = createTrace(compiled.value.run);
  let step = adjacentNews(trace, 0, 1, null);
  while (step && decisiveLine(step)?.id !== line) step = adjacentNews(trace, step.transition.at, 1, null);
  if (!step) throw new Error(`${line} never runs`);
  const time = step.transition.at;
  const longestLog = Math.max(...frameAt(trace, time).servers.map(({ log }) => log.index));
  const view = { ...pictureOfStep(step, { isLit: true, longestLog, isNarrow }), look: 'sandbox' as const };
  const size = isNarrow ? { width: 390, height: 220 } : { width: 720, height: 600 };
  const { marks, layout } = stagePicture({ trace, time, view }, null, { size, texts });
  const entries = marks.filter((mark) => mark.type === 'entry');
  return { layout, entries, marks };
}

const LONG = `1 ${'3 '.repeat(24)}`;

test('a line about votes gives the ring the whole stage', () => {
  const { layout, entries } = pictureAt('S1: 1\nS2: 1\nS3: 1\nS1 times out', 'grantVote');
  expect([layout.arrangement, entries]).toEqual(['ring', []]);
});

test('a vote that depends on the logs shows both last entries, however old', () => {
  const { layout, entries } = pictureAt(`S1: 1 3 3\nS2: ${LONG}\nS3: ${LONG}\nS1 times out`, 'upToDate');
  expect(layout.arrangement).toBe('rows');
  for (const cell of ['1 3', '2 25'])
    expect(entries.find((mark) => mark.cell === cell)).toMatchObject({
      count: 1,
      ownTerm: { text: expect.stringContaining('3') },
    });
});

test.each([3, 5])('a deleted entry stays in the picture among %i servers', (count) => {
  const logs = ['1 3 3', '1 2', '1 3 3', '1 3 3', '1 3 3'].slice(0, count).map((log, i) => `S${i + 1}: ${log}`);
  const { entries } = pictureAt(`${logs.join('\n')}\nS1 times out`, 'deleteConflict');
  expect(entries.filter(({ look }) => look === 'deleted')).toMatchObject([{ term: 2, opacity: 1 }]);
});

test('a line about a new leader’s first entry counts acknowledgments instead of votes', () => {
  const { marks } = pictureAt('3 servers\nwith no-op\nslow disk 2 ms\nS1 times out', 'appendMissing', false);
  const counted = marks.flatMap(({ key }) => /^tally 1 (\w+)/.exec(key)?.[1] ?? []);
  expect(counted).not.toEqual([]);
  expect(counted).not.toContain('votes');
});

test('a replaced leader’s tally isn’t shown while a follower takes the new leader’s entries', () => {
  const text = `servers 5
    elect S2
    partition S2 S3 | S1 S4 S5
    write x=old at S2
    elect S1
    write x=new at S1
    partition S2 | S1 S3 S4 S5
    wait 200 ms`;
  const { marks } = pictureAt(text, 'deleteConflict', false);
  expect(marks.filter(({ key }) => key.startsWith('tally 2'))).toEqual([]);
});
