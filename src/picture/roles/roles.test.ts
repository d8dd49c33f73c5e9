import { cross, range } from 'd3';
import { expect, test } from 'vitest';
import { compileScenario } from '../../engine/scenario-text';
import { createTrace } from '../../engine/trace/trace-operations';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { planAnimation } from '../../steps/step-animation';
import { filmOf, LAPTOP_STAGE, PHONE_STAGE, stepsOfChapter, wordsOf } from '../../testing/pictures/chapter-films';
import { findCoveredMarks, findHiddenLabels } from '../../testing/pictures/find-covered-marks';
import { findMotionFaults } from '../../testing/pictures/find-motion-faults';
import { en, PARTITIONED } from '../../testing/wording';
import type { Mark } from '../marks/mark-types';
import { boxAround, boxesOverlap } from '../primitives/geometry';
import { describeInLines } from '../stage/describe-marks';
import { stagePicture } from '../stage/stage-picture';
import type { StageMoment } from '../stage/stage-view';

const texts = loadAllTextsSync('en').stage;

function momentOf(...lines: string[]): StageMoment {
  const compiled = compileScenario(lines.join('\n'));
  if (!compiled.ok) throw new Error(JSON.stringify(compiled.error));
  const { run, end } = compiled.value;
  return { trace: createTrace(run), time: end, view: { arrangement: 'roles', subject: {}, playedFrom: 0 } };
}

const litIn = (marks: readonly Mark[]) =>
  wordsOf(marks.filter(({ key, says }) => key.startsWith('cause ') && says)).join(' ');

/** The box that each server is in. */
function stationsIn(moment: StageMoment) {
  const { marks, layout } = stagePicture(moment, null, { size: LAPTOP_STAGE, texts });
  const boxes = Object.entries(layout.roles?.boxes ?? {});
  return marks.flatMap((mark) =>
    mark.type === 'server' ? boxes.find(([, box]) => boxesOverlap(box, boxAround(mark, 1)))?.[0] : [],
  );
}

test('each server stands at its role, and a crashed one outside', () => {
  const lines = ['servers 5', 'elect S1', 'crash S4', 'S2 times out, only to nobody'];
  expect(stationsIn(momentOf(...lines))).toEqual(['leader', 'candidate', 'follower', 'crashed', 'follower']);
  expect(stationsIn(momentOf(...lines, 'crash S1', 'restart S1'))[0]).toBe('follower');
});

const { causes } = en.decisionCard;

test.each([
  [['S2 times out, only to nobody', 'S1 sends heartbeats, until S1 hears', 'go on'], causes.stepsDown],
  [['crash S2', 'wait 10 ms', 'restart S2'], causes.restarts],
  [['write x←1', 'remove S1'], causes.givesUp],
])('after %j, the arrow says "%s"', (lines, cause) => {
  const moment = momentOf('servers 3', 'elect S1', ...lines);
  expect(litIn(stagePicture(moment, null, { size: LAPTOP_STAGE, texts }).marks)).toBe(cause);
});

const SIZES = [LAPTOP_STAGE, PHONE_STAGE, { width: 340, height: 400 }, { width: 640, height: 290 }];

test.each(cross(SIZES, ['en', 'zh-CN'] as const))('nine servers have room at %j in %s', (size, language) => {
  const ids = range(1, 10).map((id) => `S${id}`);
  for (const lines of [[], ['elect S9'], [`crash ${ids.join(' ')}`], ids.map((id) => `${id} times out, until sent`)]) {
    const options = { size, texts: loadAllTextsSync(language).stage };
    const picture = stagePicture(momentOf('servers 9', ...lines), null, options);
    expect([...findCoveredMarks(picture), ...findHiddenLabels(picture.marks)], lines.join()).toEqual([]);
  }
});

test('the tour takes all five arrows, one after the other, and no server jumps', async () => {
  const steps = await stepsOfChapter('tour');
  const at = steps.findIndex(({ id }) => id === 'roles');
  const animation = planAnimation(steps[at - 1], steps[at]);
  const film = filmOf(animation, steps, LAPTOP_STAGE);
  expect([...new Set(animation.holds.map(({ begins, lasts }) => litIn(film(begins + lasts / 2))))]).toEqual([
    causes.timesOut,
    causes.again,
    causes.stepsDown,
    causes.yields,
    causes.wins,
  ]);
  expect(findMotionFaults(film, animation.duration, LAPTOP_STAGE)).toEqual([]);
});

test('it is spoken with its latest change and its partition, and without logs', () => {
  const said = describeInLines(momentOf('S1: 1:x←tea', 'S2: 1', 'S3: 1', 'cut S1 | S2 S3', 'elect S2'), { texts });
  expect(said[1]).toBe(en.decisionCard.spoken.took('S2', en.decisionCard.causes.wins, en.stage.role.leader));
  expect(said.join()).toMatch(PARTITIONED);
  expect(said.join()).not.toContain('tea');
});
