/** Pictures that once contradicted their captions. */
import { range } from 'd3';
import { expect, test } from 'vitest';
import { TOURS } from '../../content/tours/catalog';
import { frameAt } from '../../engine/trace/frame-at';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { textMark } from '../../picture/marks/label';
import { boxOfMark } from '../../picture/marks/mark-box';
import { boxesOverlap } from '../../picture/primitives/geometry';
import { describeInLines, describeMarks } from '../../picture/stage/describe-marks';
import { stagePicture } from '../../picture/stage/stage-picture';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { planAnimation } from '../../steps/step-animation';
import { stillOfStep } from '../../steps/step-stage';
import {
  filmOf,
  LAPTOP_STAGE,
  PHONE_STAGE,
  stillOfChapter,
  stillsOfChapter,
  stillsOfTour,
  wholeStateAt,
  wordsOf,
} from '../../testing/pictures/chapter-films';
import { findStruckCaptions } from '../../testing/pictures/find-covered-marks';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { en } from '../../testing/wording';
import { writeHandleBox } from '../../views/by-hand/write-handle-box';

const { stage: texts } = loadAllTextsSync('en');

const stepsOf = (...lines: string[]) => stepsOfLesson(lessonOrThrow(lines.join('\n')));

function lastMarksOf(lines: readonly string[], size = LAPTOP_STAGE) {
  const steps = stepsOf(...lines);
  return stagePicture(stillOfStep(steps[steps.length - 1], steps), null, { texts, size }).marks;
}

test('a leader’s count says that it counts confirmations', async () => {
  const still = (await stillsOfTour('tour')).find(({ id }) => id.endsWith('confirm'));
  expect(wordsOf(still?.marks ?? [])).toContain('acknowledged tea to S1');
});

test('a leader’s + covers no word at its log', async () => {
  let words = 0;
  for (const { id, moment } of await stillsOfTour('tour')) {
    const picture = stagePicture(moment, null, { texts, size: LAPTOP_STAGE });
    const boxes = picture.marks.flatMap((mark) => (/^change committed/.test(mark.key) && boxOfMark(mark)) || []);
    const leaders = frameAt(moment.trace, moment.time).servers.filter(({ role }) => role === 'leader');
    words += boxes.length;
    for (const leader of leaders) {
      const handle = writeHandleBox(picture, leader.id, leader.log.index) ?? expect.unreachable(id);
      expect(
        boxes.filter((box) => boxesOverlap(box, handle)),
        id,
      ).toEqual([]);
    }
  }
  expect(words).toBeGreaterThan(0);
});

test('a leader’s + stays in its row, or is left out', () => {
  const steps = stepsOf('S1: 1, leader', 'S2: 1', 'S3: 1', '> A.');
  const picture = stagePicture(stillOfStep(steps[0], steps), null, { texts, size: LAPTOP_STAGE });
  const usual = writeHandleBox(picture, 1, 1) ?? expect.unreachable();
  const besideLabel = (text: string) => {
    const label = textMark({ key: 'label', text, look: 'strong' }, usual.x, usual.y + usual.height / 2, 20, 'start');
    return writeHandleBox({ ...picture, marks: [label] }, 1, 1);
  };
  expect(besideLabel('committed')?.y).toBe(usual.y);
  expect(besideLabel('committed')?.x).toBeGreaterThan(usual.x);
  expect(besideLabel('committed'.repeat(30))).toBeNull();
});

test('a wiped copy is lost only if it was the last one', () => {
  const endOf = (...lines: string[]) => {
    const steps = stepsOf('S1: 1 |', 'S2: 1 |', 'S3: 1 |', '> Gone.', ...lines);
    return describeInLines(stillOfStep(steps[steps.length - 1], steps), { texts }).join(' ');
  };
  const isLost = texts.verdicts.spoken.lost('“entry 1”', true);
  expect(endOf('wipe S2')).toContain('deleted');
  expect(endOf('wipe S2')).not.toContain(isLost);
  expect(endOf('wipe S1', 'wipe S2', 'wipe S3')).toContain(isLost);
});

test('a voter’s “no” is gone before it votes yes', () => {
  const steps = stepsOf(
    'S1: term 1',
    'S2: term 2, voted for S3',
    'S3: term 2, down',
    '> Before.',
    '> After.',
    'elect S1',
  );
  const animation = planAnimation(steps[0], steps[1]);
  const frames = range(0, animation.duration, 200)
    .map(filmOf(animation, steps, LAPTOP_STAGE))
    .map(wordsOf);
  const lastNo = frames.findLastIndex(
    (words) => words.includes(texts.verdicts.changes.refuses) || /✕/.test(words.join()),
  );
  expect(lastNo).toBeGreaterThan(0);
  expect(frames.findIndex((words) => words.includes(texts.verdicts.answers.granted))).toBeGreaterThan(lastNo);
});

test.each(TOURS)('in $id, a vote that a tally hasn’t counted is seen in flight', async (tour) => {
  for (const { id, marks, moment } of await stillsOfTour(tour.id)) {
    const uncounted = frameAt(moment.trace, moment.time)
      .servers.filter((server) => marks.some(({ key }) => key.startsWith(`tally ${server.id} votes`)))
      .flatMap(({ votes }) => votes?.filter((vote) => vote === 'granting') ?? []);
    const drawn = marks.filter((mark) => mark.type === 'pill' && mark.ballot === 'vote' && mark.look === 'yes');
    expect(drawn.length, id).toBeGreaterThanOrEqual(uncounted.length);
  }
});

test('a step that elects a leader doesn’t end on “no majority”', () => {
  const words = wordsOf(lastMarksOf(['S1: 1 2', 'S2: 1 2', 'S3: 1', 'S4: 1', 'S5: 1', '> Won.', 'elect S1 by S2 S3']));
  expect(words).toEqual(expect.arrayContaining(['votes', '3 of 5']));
});

test('a tally blames an entry’s old term only if the entry is still uncommitted', () => {
  const wordsAfter = (oldLeader: string) =>
    wordsOf(
      lastMarksOf([oldLeader, 'S2: 1', 'S3: 1', '> After.', 'crash S1', 'elect S2', 'S2 sends heartbeats']),
    ).join();
  expect(wordsAfter('S1: 1')).toContain(texts.verdicts.butTerm(1, 2));
  expect(wordsAfter('S1: 1 |')).not.toContain(texts.verdicts.butTerm(1, 2));
});

test('where commits are hidden, no entry looks or sounds committed or uncommitted', () => {
  const steps = stepsOf('servers 3', 'S1: 1 | 1', 'hide commit', '> Hidden.');
  const still = stillOfStep(steps[0], steps);
  const { marks } = stagePicture(still, null, { texts, size: LAPTOP_STAGE });
  expect(marks.filter(({ type }) => type === 'entry')).toMatchObject(Array(2).fill({ solid: 0, isNeutral: true }));
  expect(describeMarks(still, { texts }).logs[0].cells).toMatchObject(Array(2).fill({ state: null }));
});

test.each([304, PHONE_STAGE.width, LAPTOP_STAGE.width])(
  'at a width of %i, each entry of Figure 7 shows its own term',
  async (width) => {
    for (const { id, marks } of await stillsOfChapter('repairing-logs', 'en', { ...PHONE_STAGE, width }))
      expect(wordsOf(marks.filter(({ key }) => key.startsWith('cell 1 '))).join(' '), id).toMatch(
        /^1 1 1 4 4 5 5 6 6 6/,
      );
  },
);

test('a step never merges the entries of a short log, even if their commands don’t fit', () => {
  const marks = lastMarksOf([`S1:${' 1:x←marmalade'.repeat(8)}`, 'S2:', 'S3:', '> Eight.'], PHONE_STAGE);
  expect(marks.filter(({ key }) => key.startsWith('cell 1 '))).toHaveLength(8);
});

test('two-phase commit’s tally speaks of neither an election nor a majority', async () => {
  const words = (await stillsOfChapter('two-phase-commit', 'en')).flatMap(({ marks }) => wordsOf(marks));
  expect(words.join()).not.toMatch(/majority|voted for/);
  expect(words).toEqual(expect.arrayContaining(['4 of 4: unanimous']));
});

test('in Paxos, a chosen value keeps its ballot’s color, in the logs and in messages', async () => {
  const { marks } = await stillOfChapter('paxos', 'slots');
  // The values were chosen in ballot 14, which has the color of its proposer, S4.
  expect(new Set(marks.flatMap((mark) => (mark.type === 'entry' ? mark.term : [])))).toEqual(new Set([4]));
});

const { changes, counts, ofAll } = en.decisionCard;

test.each([
  ['repairing-logs', 'probe', counts.votes],
  ['election-restriction', 'older', 'x←1'],
  ['earlier-terms', 'e-own', ofAll(1, 5)],
  ['staying-calm', 'ignore', changes.refuses],
  ['replacing-servers', 'last', en.stage.crashed],
])('%s/%s doesn’t say “%s”', async (chapter, step, text) => {
  expect(wordsOf((await stillOfChapter(chapter, step)).marks)).not.toContain(text);
});

test('a commit bar stays above a caption that runs under the log', async () => {
  const marks = await wholeStateAt('members', 'joint-commit');
  expect(findStruckCaptions(marks)).toEqual([]);
  const lowered = marks.map((mark) => (mark.type === 'commitBar' ? { ...mark, y: mark.y + 8 } : mark));
  expect(findStruckCaptions(lowered)).not.toEqual([]);
});
