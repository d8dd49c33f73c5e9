import { cross, range } from 'd3';
import { describe, expect, test } from 'vitest';
import { spellTarget } from '../../../activities/editor/picture-edits';
import { compileLesson, type Lesson } from '../../../engine/scenario-text';
import { notesOfLesson } from '../../../engine/scenario-text/lesson-notes';
import { spellingOf } from '../../../engine/scenario-text/syntax/line-spelling';
import { seededRandom } from '../../../engine/utils';
import { drawStills } from '../../../figure/draw-stills';
import { stageHeightOfSteps, stepsOfFigure } from '../../../figure/figure-content';
import { writtenStepsOf } from '../../../figure/lesson-sequence';
import { loadAllTextsSync } from '../../../i18n/all-texts-eager';
import type { TextStep } from '../../../steps/scenario-steps';
import { stillOfStep } from '../../../steps/step-stage';
import { LAPTOP_STAGE, wordsOf } from '../../../testing/pictures/chapter-films';
import { findCoveringLabels } from '../../../testing/pictures/find-covering-labels';
import { findFalseArrows } from '../../../testing/pictures/find-false-arrows';
import { randomStory } from '../../../testing/pictures/random-stories';
import { sampleUnlessFull, TEST_SEED } from '../../../testing/seeded-sample';
import type { Mark } from '../../marks/mark-types';
import type { Size } from '../../primitives/geometry';
import { describeInLines } from '../describe-marks';
import { stagePicture } from '../stage-picture';
import { targetsOfMark } from './targets';

const [english, chinese] = (['en', 'zh-CN'] as const).map((language) => loadAllTextsSync(language).stage);

function lessonOf(text: string): Lesson {
  const read = compileLesson(text.replaceAll('; ', '\n'));
  return read.ok ? read.value : expect.unreachable(JSON.stringify(read.error));
}

function draw(step: TextStep, steps: readonly TextStep[], size: Size = { width: 680, height: 400 }, texts = english) {
  const moment = stillOfStep(step, steps);
  return { moment, ...stagePicture(moment, null, { size, texts }) };
}

const picturesOf = (text: string) => stepsOfFigure(lessonOf(text)).map((step, _, steps) => draw(step, steps));
const lastPicture = (text: string) => picturesOf(text).at(-1)!;
const labelsIn = (marks: readonly Mark[]) => marks.filter(({ key }) => /^point \d/.test(key));

const LOST = 'servers 3; elect S1; > A.; write x=tea at S1, replies lost';

describe('point at', () => {
  test.each([
    ['point at S2 "Mine"', 'S2'],
    ['point at s3 entry 1: “Mine”', 'entry 1 on S3'],
    ['point at entry 1 on S3 "Mine"', 'entry 1 on S3'],
    ['point at S2 to S1 "Mine" // A comment.', 'the arrow from S2 to S1'],
    ['point at S1 -> S2 "Mine"', 'the arrow from S1 to S2'],
    ['point at the client "Mine"', 'the client'],
    ['point at client to S1 "Mine"', 'the arrow from the client to S1'],
    ['指向 S3 的条目 1“Mine”', 'entry 1 on S3'],
    ['指向S2到S1「Mine」', 'the arrow from S2 to S1'],
    ['指向客户端 "Mine"', 'the client'],
  ])('%s', (line, target) => {
    const { marks, moment } = lastPicture(`${LOST}; ${line}`);
    expect(wordsOf(labelsIn(marks))).toContain('Mine');
    expect(describeInLines(moment, { texts: english })).toContain(`The label on ${target} says “Mine”.`);
    expect(notesOfLesson(lessonOf(`${LOST}; ${line}`), {}).filter(({ line }) => line === 5)).toEqual([]);
  });

  test('lets the rest recede, in its own step only', () => {
    const [, pointed, next] = picturesOf(`${LOST}; point at S2 to S1; > B.; crash S1`);
    const discsIn = ({ marks }: typeof next) => marks.flatMap((mark) => (mark.type === 'server' ? mark.opacity : []));
    expect([pointed, next].map(discsIn)).toEqual([
      [1, 1, 0.5],
      [1, 1, 1],
    ]);
  });

  test('shows only once its step is at rest', () => {
    const [before, { moment }] = picturesOf(`${LOST}; point at S2 "Mine"`);
    const at = (settle: number) =>
      stagePicture(
        moment,
        { from: before.moment, until: moment.time, lead: 1, settle },
        { size: LAPTOP_STAGE, texts: english },
      );
    expect([0, 0.5, 1].map((settle) => labelsIn(at(settle).marks)[0]?.opacity)).toEqual([undefined, 0.5, 1]);
  });

  test('takes the place of our own label, or gets a number if it doesn’t fit there', () => {
    const long = 'This server believes that it still leads the whole cluster';
    const [plain, short, numbered] = ['', '; point at S1 "Mine"', `; point at S1 "${long}"`].map((line) =>
      lastPicture(`servers 3; figure ring; elect S1; > A.; crash S2${line}`),
    );
    expect(wordsOf(plain.marks)).toContain('Leader');
    expect(wordsOf(short.marks)).not.toContain('Leader');
    expect(wordsOf(labelsIn(short.marks))).toEqual(['Mine']);
    expect(wordsOf(labelsIn(numbered.marks)).sort()).toEqual(['1', '1', long]);
  });

  test('keeps both tallies of a split vote, with initials for names', () => {
    const { marks } = lastPicture(
      'servers Oslo Lima Kyiv Pune; as ring; hide logs; > A.; Oslo times out, sent only to Lima; ' +
        'Pune times out, sent only to Kyiv; point at Oslo "Mine"',
    );
    const voters = marks.flatMap((mark) =>
      mark.type === 'strip' && mark.opacity > 0 ? mark.seats.map(({ name }) => name).join('') : [],
    );
    expect(voters.sort()).toEqual(['OL', 'PK']);
  });

  test('reserves its room for the whole scene', () => {
    const places = picturesOf(`${LOST}; point at S2 to S1 "${'long '.repeat(12)}"; > B.; crash S1`).map(
      ({ viewBox, layout }) => JSON.stringify([viewBox, layout.seats]),
    );
    expect(new Set(places).size).toBe(1);
  });

  test('draws the arrow of a message that otherwise has none', () => {
    const { moment, ...picture } = lastPicture('servers 3; elect S1; > A.; write x=1; point at S2 to S1');
    expect(wordsOf(picture.marks)).toContain('ack');
    expect(findFalseArrows(moment, picture, moment.view.playedFrom ?? 0)).toEqual([]);
  });

  test('needs no caption, and leaves a server named point alone', () => {
    expect(wordsOf(labelsIn(lastPicture('point: 1 1; B: 1 2; C: 1; point at point entry 2 "Mine"').marks))).toEqual([
      'Mine',
    ]);
    expect(lessonOf('point: 1; B: 1; C: 1; > A.; point times out').scenes[0].steps[0].points).toBeUndefined();
  });

  test.each([
    ['point at S7 "Mine"', 'unknownTarget'],
    ['point at S3 entry 2 "Mine"', 'absentTarget'],
    ['point at client 2 "Mine"', 'absentTarget'],
    ['point at S2 to S3 "Mine"', 'noSuchArrow'],
    ['point at S2 to S1 "Mine"; hide arrows', 'hiddenTarget'],
    ['point at S2 entry 1 "Mine"; hide logs', 'hiddenTarget'],
  ])('%s gets a note, and plays without it', (line, type) => {
    expect(notesOfLesson(lessonOf(`${LOST}; ${line}`), {})).toContainEqual(expect.objectContaining({ type, line: 5 }));
    const { marks } = lastPicture(`${LOST}; ${line}`);
    expect(
      marks.filter(({ key, type, opacity }) => key.startsWith('point ') || (type === 'server' && opacity < 1)),
    ).toEqual([]);
  });

  test.each([
    ['point at S1; point at S2; point at S3; point at client', { limit: 'points', line: 8 }],
    [`point at S1 "${'茶'.repeat(61)}"`, { limit: 'label' }],
    ['point at S2 entry 1 not committed', { hint: 'point at S2 entry 1 "not committed"' }],
    ['highlight S2', { hint: 'point at S2' }],
    ['highlight S2 entry 1', { hint: 'point at S2 entry 1' }],
    ['label S2 "Too late"', { hint: 'point at S2 "Too late"' }],
    ['arrow S2 -> S1 "Too late"', { hint: 'point at S2 to S1 "Too late"' }],
    ['S2 says "Too late"', { hint: 'point at S2 "Too late"' }],
  ])('%s is refused', (line, error) => {
    expect(compileLesson(`${LOST}; ${line}`.replaceAll('; ', '\n'))).toMatchObject({ error });
  });

  test('stays text in a drawing without a caption, and in a sequence diagram', () => {
    const text = `${LOST}; point at S2 to S1 "<b>&"`;
    const { svg } = drawStills([{ ...lastPicture(text).moment, broken: null }], { texts: english, theme: 'light' });
    expect(svg).not.toContain('<b>');
    expect(svg.match(/&(lt|#60);b(>|&gt;|&#62;)&(amp|#38);/g)).toHaveLength(2);
    const steps = stepsOfFigure(lessonOf(text));
    expect(writtenStepsOf(steps, steps[0].scene)[0].text).toBe('A. (S2 to S1: <b>&)');
  });
});

describe('a label is whole, and covers nothing', () => {
  test('the checker can fail', () => {
    const picture = lastPicture(`${LOST}; point at S2 entry 1 "Mine"`);
    const cell = picture.marks.find(({ type }) => type === 'entry') as Mark;
    const faultsIf = (change: Partial<Mark>, words = 'Mine') => {
      const marks = picture.marks.map((mark) => (mark.key.startsWith('point ') ? { ...mark, ...change } : mark));
      return findCoveringLabels({ ...picture, marks: marks as Mark[] }, [words]).join();
    };
    expect(faultsIf({})).toBe('');
    expect(faultsIf({ x: cell.x, y: cell.y })).toMatch(/covers cell/);
    expect(faultsIf({ x: -99 })).toMatch(/is cut off/);
    expect(faultsIf({}, 'Mine too')).toMatch(/isn’t whole/);
  });

  const WORDS = [
    'Late',
    'Stored, but not committed',
    'W'.repeat(60),
    '这条回复永远到不了领导者那里，'.repeat(4),
    '丢了',
    'a long label '.repeat(4),
  ];
  const kinds = cross(range(3, 10), [false, true], ['rows', 'ring'] as const);
  test.each(sampleUnlessFull(kinds, 2))('%i servers, sites: %s, in %s', (servers, hasSites, arrangement) => {
    const seed = 1000 * TEST_SEED + servers;
    let draws = 0;
    const pick = <Item>(items: readonly Item[]) => items[Math.floor(seededRandom(seed, 1, draws++) % items.length)];
    const story = randomStory(seed, { servers, hasSites, arrangement }, 5);
    const names = range(servers).map((i) => `S${i + 1}`);
    const lines = story.text.split('\n');
    const spelling = spellingOf('en');
    for (const [step, , steps] of stepsOfFigure(story)
      .map((...all) => all)
      .toReversed()) {
      const targets = draw(step, steps).marks.flatMap(targetsOfMark);
      const ofType = (type: string) => pick(targets.filter((one) => one.type === type)) ?? pick(targets);
      const chosen = new Set(
        ['arrow', 'entry', pick(['server', 'client'])].map((type) => spellTarget(ofType(type), names, spelling)),
      );
      if (step.line) lines.splice(step.line, 0, ...[...chosen].map((one) => spelling.point.line(one, pick(WORDS))));
    }
    const steps = stepsOfFigure(lessonOf(lines.join('\n')));
    const height = stageHeightOfSteps(steps);
    const sizes = [{ width: 360, height }, { width: 680, height }, LAPTOP_STAGE];
    const faults = cross(steps, sizes, [english, chinese]).flatMap(([step, size, texts]) =>
      findCoveringLabels(draw(step, steps, size, texts), step.about?.points?.map(({ words }) => words) ?? []).map(
        (fault) => `${step.id} at ${size.width}: ${fault}`,
      ),
    );
    expect([...new Set(faults)], lines.join('\n')).toEqual([]);
  });
});
