import { cross, range } from 'd3';
import { describe, expect, test } from 'vitest';
import { compileLesson, type Lesson } from '../../engine/scenario-text';
import { createRaftRun, defaultRunConfig, MILLISECOND } from '../../engine/sim';
import { createTrace } from '../../engine/trace/trace-operations';
import { layOut } from '../../figure/draw-stills';
import { stageHeightOfSteps, stepsOfFigure } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import type { Step } from '../../steps/step';
import { stillOfStep } from '../../steps/step-stage';
import {
  LAPTOP_STAGE,
  PHONE_STAGE,
  STAGED_CHAPTER_IDS,
  stepsOfChapter,
  wordsOf,
} from '../../testing/pictures/chapter-films';
import { findCoveringArrows, findFalseArrows } from '../../testing/pictures/find-false-arrows';
import { findMissingArrows } from '../../testing/pictures/find-missing-arrows';
import { randomStory } from '../../testing/pictures/random-stories';
import { sampleUnlessFull, TEST_SEED } from '../../testing/seeded-sample';
import { playedStepsOf } from '../../testing/teaching/played-steps';
import type { Mark } from '../marks/mark-types';
import type { Size } from '../primitives/geometry';
import { describeInLines } from './describe-marks';
import { stagePicture } from './stage-picture';

const [english, chinese] = (['en', 'zh-CN'] as const).map((language) => loadAllTextsSync(language).stage);
const PROJECTOR: Size = { width: 700, height: 270 };

function draw(step: Step, steps: readonly Step[], size: Size, texts = english) {
  const moment = stillOfStep(step, steps);
  return { moment, ...stagePicture(moment, null, { size, texts }) };
}

function faultsOf(step: Step, steps: readonly Step[], size: Size, texts = english): string[] {
  const { moment, ...picture } = draw(step, steps, size, texts);
  const faults = [
    ...findFalseArrows(moment, picture, moment.view.playedFrom ?? moment.time, texts === english),
    ...findMissingArrows(moment, picture, moment.view.playedFrom ?? moment.time),
    ...findCoveringArrows(picture),
  ];
  return faults.map((fault) => `${step.id} at ${size.width}: ${fault}`);
}

const stepsOf = (text: string) => stepsOfFigure((compileLesson(text) as { value: Lesson }).value);

/** The picture after the last step of a story, whose lines are separated by semicolons. */
function lastPicture(lines: string, size: Size = { width: 680, height: 400 }) {
  const steps = stepsOf(lines.replaceAll('; ', '\n'));
  return draw(steps[steps.length - 1], steps, size);
}

const arrowsIn = (marks: readonly Mark[]) => marks.filter(({ key }) => key.startsWith('arrow '));
const saidBy = (lines: string) =>
  describeInLines(lastPicture(lines).moment, { texts: english }).filter((line) => line.includes(' sent “'));

describe('a step keeps one arrow for each exchange', () => {
  test.each([
    ['servers 3; > A.; S1 times out', ['S2 and S3 sent “vote” to S1.']],
    ['servers 3; with no-op; > A.; S1 times out', ['S2 and S3 sent “vote” to S1.', 'S1 sent “no-op” to S2 and S3.']],
    ['servers 3; with no-op; hide indexes; > A.; S1 times out', ['S2 and S3 sent “vote” to S1.']],
    [
      'servers 3; > A.; S1 and S2 and S3 time out',
      ['S2 and S3 sent “no” to S1.', 'S1 and S3 sent “no” to S2.', 'S1 and S2 sent “no” to S3.'],
    ],
    ['servers 3; > A.; S1 times out; cut S1', ['S2 and S3 sent “vote (earlier)” to S1.']],
    [
      'servers 3; elect S1; > A.; write x=1 at S2',
      ['S2 sent “not the leader” to the client.', 'S1 sent “x←1” to S2 and S3.'],
    ],
    [
      'servers 3; elect S1; write x=1, held for S2; > A.; write x=2',
      ['S1 sent “2 entries” to S2.', 'S1 sent “x←2” to S3.'],
    ],
    ['servers 3; elect S1; write x=1, held for S2; write x=2; > A.; release', ['S1 sent “x←1 (late)” to S2.']],
    ['S1: 1; S2: 1 1; S3: 1 1; > A.; S1 times out', ['S2 and S3 sent “no” to S1.']],
    ['servers 3; elect S1; > A.; write x=1', ['S1 sent “x←1” to S2 and S3.']],
    ['servers 3; elect S1; crash S3; > A.; write x=1', ['S1 sent “x←1” to S2.']],
    ['servers 3; elect S1; > A.; write x=1, sent only to S2', ['S1 sent “x←1” to S2.']],
    ['servers 3; elect S1; > A.; write x=1, not sent', []],
    ['servers 3; elect S1; > A.; crash S2', []],
    ['servers 3; S1 times out; > A.; S1 sends heartbeats', ['S1 sent “heartbeat” to S2 and S3.']],
    [
      'servers 3; elect S1; > A.; write x=1, only to S2',
      ['S1 sent “x←1” to S2.', 'S1 sent “x←1” to S3, but the message was lost.'],
    ],
    [
      'servers 3; elect S1; cut S3; > A.; write x=1',
      ['S1 sent “x←1” to S2.', 'S1 sent “x←1” to S3, but the message was blocked.'],
    ],
    [
      'servers 3; elect S1; > A.; write x=1, replies lost',
      ['S1 sent “x←1” to S2 and S3.', 'S2 and S3 sent “ack” to S1, but the messages were lost.'],
    ],
    [
      'servers 3; elect S1; write x=1, replies lost; > A.; write y=2, answer lost',
      ['S1 sent “2 entries” to S2 and S3.', 'S1 sent “answer” to the client, but the message was lost.'],
    ],
    [
      'servers 3; elect S1; cut S1; S2 times out; heal; > A.; S1 sends heartbeats',
      ['S2 and S3 sent “no: term 2” to S1.'],
    ],
    [
      'servers 3; elect S1; > A.; write x=1, replies lost; crash S1',
      ['S1 sent “x←1” to S2 and S3.', 'S2 and S3 sent “ack” to S1, but the messages were lost.'],
    ],
    ['servers 3; > A.; hide arrows; S1 times out', []],
    ['servers 3; figure without arrows; > A.; S1 times out', []],
    ['servers 3; > A.; S1 times out; ? Who leads?; - [x] S1; - [ ] S2', []],
  ])('%s', (lines, sentences) => {
    expect(saidBy(lines).sort()).toEqual(sentences.toSorted());
    expect(arrowsIn(lastPicture(lines).marks).length > 0).toBe(sentences.length > 0 || lines.includes('not sent'));
  });

  test('and says how many earlier ones it has no room for', () => {
    const elections = [1, 2, 3, 1, 2, 3].map((id) => `S${id} times out`).join('; ');
    const { marks } = lastPicture(`servers 3; > A.; ${elections}`);
    expect(wordsOf(arrowsIn(marks))).toContain('4 earlier messages not shown');
    expect(marks.filter(({ key }) => /^arrow \d+$/.test(key))).toHaveLength(8);
  });

  test('even in a still without its caption, where unsent messages stay untold', () => {
    const { moment } = lastPicture('servers 3; elect S1; > A.; write x=1, sent only to S2');
    const arrows = arrowsIn(layOut({ ...moment, broken: null }, { texts: english, theme: 'light' }).marks);
    expect(wordsOf(arrows)).toEqual(['x←1']);
    expect(arrows.filter(({ key }) => key.endsWith('cross'))).toEqual([]);
  });
});

test('a move by hand leaves its arrow until the next move, or until the cluster runs', () => {
  const talk = { at: MILLISECOND, action: { type: 'talk', server: 1, to: 2 } } as const;
  const wordsAt = (ms: number, ...later: (typeof talk | { at: number; action: { type: 'crash'; server: 3 } })[]) => {
    const trace = createTrace({ ...createRaftRun(1, defaultRunConfig(3)), actions: [talk, ...later] });
    const moment = { trace, time: ms * MILLISECOND, view: { arrangement: 'ring', look: 'sandbox' } } as const;
    return wordsOf(arrowsIn(stagePicture(moment, null, { size: LAPTOP_STAGE, texts: english }).marks));
  };
  const shown = range(1, 120).filter((ms) => wordsAt(ms).length > 0);
  expect(wordsAt(shown[0])).toEqual(['vote']);
  expect(shown).toEqual(range(shown[0], shown[0] + shown.length));
  expect(wordsAt(119)).toEqual([]);
  expect(wordsAt(shown[1], { at: shown[0] * MILLISECOND + 1, action: { type: 'crash', server: 3 } })).toEqual([]);
});

describe('the picture stresses what its caption is about', () => {
  test('an election shows its votes, not the commit of its no-op', () => {
    const words = wordsOf(
      lastPicture('servers 5; with no-op; S2 times out; cut S2 S3; > S5 wins term 2.; S5 times out').marks,
    );
    expect(words).toEqual(expect.arrayContaining(['elected', 'votes', '3 of 5']));
    expect(words.filter((word) => /committed|acks|voted/.test(word))).toEqual([]);
  });

  test('copies whose acknowledgments were lost get dashed seats', () => {
    const { marks } = lastPicture('servers 3; elect S1; > A majority has it.; write x=1, replies lost');
    expect(marks.flatMap((mark) => (mark.type === 'strip' ? mark.seats.map(({ vote }) => vote) : []))).toEqual([
      'yes',
      'unheard',
      'unheard',
    ]);
    expect(wordsOf(marks)).toContain('2 acks lost');
    expect(wordsOf(marks)).not.toContain('no majority');
  });

  test('timers have rings only in a scene where they run', () => {
    const ringsIn = (lines: string) => lastPicture(lines).marks.filter(({ type }) => type === 'rim').length;
    const stories = ['', '; > B.; wait 10 ms', '; show timers'].map((more) => `servers 3; > A.; S1 times out${more}`);
    expect(stories.map(ringsIn)).toEqual([0, 2, 2]);
  });

  test.each([3, 5])('a ring of %i keeps its tally in one place and size', (servers) => {
    const steps = stepsOf(
      `servers ${servers}\nfigure ring\n> A.\nS1 times out\n> B.\nwrite x=1\n> C.\nwrite x=2, replies lost\n> D.\ncrash S1\nS2 times out`,
    );
    const strips = steps
      .slice(1)
      .map((step) => draw(step, steps, { width: 680, height: 400 }).marks.find(({ type }) => type === 'strip'));
    expect(new Set(strips.map((strip) => strip?.type === 'strip' && `${strip.x} ${strip.y} ${strip.r}`))).toEqual(
      new Set([expect.stringMatching(/\d/)]),
    );
  });
});

describe('every arrow is true, and covers nothing', () => {
  test('the checkers can fail', () => {
    const { moment, ...picture } = lastPicture('servers 3; elect S1; > A.; write x=1, only to S2');
    const faultsIf = (change: (mark: Mark) => Mark | []) => {
      const changed = {
        ...picture,
        marks: picture.marks.flatMap((mark) => (mark.key.startsWith('arrow ') ? change(mark) : mark)),
      };
      return [...findFalseArrows(moment, changed, moment.view.playedFrom ?? 0), ...findCoveringArrows(changed)].join();
    };
    expect(faultsIf((mark) => mark)).toBe('');
    expect(faultsIf((mark) => (mark.key.endsWith('cross') ? [] : mark))).toMatch(/has no cross/);
    expect(
      faultsIf((mark) =>
        mark.type === 'path' ? { ...mark, pieces: mark.pieces?.map((one) => one.toReversed()) } : mark,
      ),
    ).toMatch(/begin at its sender/);
    expect(faultsIf((mark) => (mark.type === 'pill' ? { ...mark, lines: ['x←2'] } : mark))).toMatch(/is called/);
    expect(faultsIf((mark) => ({ ...mark, key: mark.key.replace(/\d+/, '999') }))).toMatch(/no message/);
    const missingIn = (lines: string, isDropped: (mark: Mark, i: number) => boolean) => {
      const { moment: one, marks } = lastPicture(lines);
      const dropped = arrowsIn(marks).filter(isDropped);
      return findMissingArrows(
        one,
        { marks: marks.filter((mark) => !dropped.includes(mark)) },
        one.view.playedFrom ?? 0,
      ).join();
    };
    expect(missingIn('servers 3; elect S1; > A.; write x=1', () => true)).toMatch(/\(entries\), but has no arrow/);
    expect(missingIn('servers 3; > A.; S1 times out', () => true)).toMatch(/\(vote\), but has no arrow/);
    expect(missingIn('servers 3; elect S1; > A.; S2 times out', () => true)).toMatch(/\(deposes\), but has no arrow/);
    expect(missingIn('S1: 1; S2: 1 1; S3: 1 1; > A.; S1 times out', (_, i) => i === 0)).toMatch(/unlike other replies/);
    const cell = picture.marks.find(({ type }) => type === 'entry') as Mark;
    expect(faultsIf((mark) => (mark.type === 'pill' ? { ...mark, x: cell.x, y: cell.y } : mark))).toMatch(
      /covers cell/,
    );
  });

  const kinds = cross(range(3, 10), [false, true], ['rows', 'ring'] as const);
  test.each(sampleUnlessFull(kinds, 2))('%i servers, sites: %s, in %s', (servers, hasSites, arrangement) => {
    for (const seed of sampleUnlessFull(range(4), 1)) {
      const lesson = randomStory(1000 * TEST_SEED + 10 * servers + seed, { servers, hasSites, arrangement });
      const steps = stepsOfFigure(lesson);
      const height = stageHeightOfSteps(steps);
      const sizes = [{ width: 360, height }, { width: 680, height }, LAPTOP_STAGE, ...(servers > 5 ? [] : [PROJECTOR])];
      const faults = cross(steps, sizes, [english, chinese]).flatMap(([step, size, texts]) =>
        faultsOf(step, steps, size, texts),
      );
      expect([...new Set(faults)], lesson.text).toEqual([]);
    }
  });

  test.each(sampleUnlessFull(STAGED_CHAPTER_IDS, 1))('%s', async (id) => {
    const played = playedStepsOf(await stepsOfChapter(id)).filter(
      ({ step }) => !step.figure && step.run.protocol === undefined,
    );
    const faults = cross(played, [LAPTOP_STAGE, PHONE_STAGE]).flatMap(([{ step, steps }, size]) =>
      faultsOf(step, steps, size),
    );
    expect(faults).toEqual([]);
  });
});

test('a winner’s tally doesn’t count down when the next step begins', () => {
  const steps = stepsOf('servers 3\n> A.\nelect S1\n> B.\nwrite x=1');
  const [won, written] = steps.slice(-2).map((step) => stillOfStep(step, steps));
  const progress = { from: won, until: written.time, lead: 1, settle: 0 };
  const options = { size: PHONE_STAGE, texts: english };
  expect(wordsOf(stagePicture(won, null, options).marks)).toContain('3 of 3');
  expect(wordsOf(stagePicture({ ...written, time: won.time + 1 }, progress, options).marks)).toContain('3 of 3');
});
