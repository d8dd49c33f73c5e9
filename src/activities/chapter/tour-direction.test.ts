/** Requirements for the tours' pictures that must hold even after the golden files are regenerated. */

import { describe, expect, test } from 'vitest';
import { TOURS } from '../../content/tours/catalog';
import { frameAt } from '../../engine/trace/frame-at';
import { stageHeightOf } from '../../figure/figure-content';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import type { Mark } from '../../picture/marks/mark-types';
import { distance } from '../../picture/primitives/geometry';
import { describeMarks } from '../../picture/stage/describe-marks';
import { stagePicture } from '../../picture/stage/stage-picture';
import { planAnimation } from '../../steps/step-animation';
import { stillOfStep } from '../../steps/step-stage';
import { violationAt } from '../../steps/violation-at';
import {
  filmOf,
  LAPTOP_STAGE,
  stepsOfChapter,
  stillOfChapter,
  stillsOfTour,
  wordsOf,
} from '../../testing/pictures/chapter-films';
import { playedStepsOf } from '../../testing/teaching/played-steps';
import { en } from '../../testing/wording';

const { stage: texts } = loadAllTextsSync('en');

async function moveTo(tour: string, id: string) {
  const steps = await stepsOfChapter(tour);
  const at = steps.findIndex((step) => step.id === id);
  const animation = planAnimation(steps[at - 1], steps[at]);
  return { animation, film: filmOf(animation, steps, LAPTOP_STAGE) };
}

/** Evenly spaced frames of a step, which may be the outcome of a wrong answer. */
async function framesOf(tour: string, id: string, size = LAPTOP_STAGE) {
  const [{ step, steps }] = playedStepsOf(await stepsOfChapter(tour)).filter((one) => one.id === id);
  const animation = planAnimation(steps[steps.indexOf(step) - 1], step);
  const film = filmOf(animation, steps, size);
  return Array.from({ length: 17 }, (_, i) => film((animation.duration * i) / 16));
}

async function spoken(tour: string, id: string) {
  const steps = await stepsOfChapter(tour);
  const still = stillOfStep(steps.find((step) => step.id === id) ?? steps[0], steps);
  return describeMarks(still, { texts, broken: violationAt(still.trace, still.time) });
}

describe.each(TOURS.map(({ id }) => id))('in %s', (tour) => {
  test('leaders of different terms never share a hue', async () => {
    const shared = (await stillsOfTour(tour)).filter(({ marks, moment }) => {
      const leaders = marks.flatMap((mark) => (mark.type === 'server' && mark.look === 'leader' ? mark : []));
      const terms = new Set(leaders.map(({ id }) => frameAt(moment.trace, moment.time).servers[id - 1].term));
      return new Set(leaders.map(({ term }) => term)).size !== terms.size;
    });
    expect(shared.map(({ id }) => id)).toEqual([]);
  });

  test('a deleted entry stands in no row', async () => {
    const inRows = (await stillsOfTour(tour)).filter(({ marks, layout }) =>
      marks.some(
        ({ key, y }) => /^cell .* deleted$/.test(key) && y === layout.seats[Number(key.split(' ')[1]) - 1].log.y,
      ),
    );
    expect(inRows.map(({ id }) => id)).toEqual([]);
  });

  test('every wrong option ends in red words, and no lost word is called done', async () => {
    for (const { id, marks } of (await stillsOfTour(tour)).filter(({ moment }) => moment.view.isHarm)) {
      const red = wordsOf(marks.filter((mark) => mark.type === 'text' && mark.look === 'fault'));
      expect(red, id).not.toEqual([]);
      if (red.includes(texts.verdicts.lost))
        expect(wordsOf(marks), id).not.toContain(en.decisionCard.clientResult('ok', null));
    }
  });

  test('the reader’s server is always labeled', async () => {
    for (const { id, marks, moment } of await stillsOfTour(tour))
      if (moment.view.you !== undefined) expect(wordsOf(marks).join(), id).toContain(texts.verdicts.you);
  });

  test('all that is written in the picture of a turn is spoken', async () => {
    const turns = (await stillsOfTour(tour)).filter(({ moment }) => moment.view.you !== undefined);
    for (const { id, marks, moment } of turns) {
      const said = JSON.stringify(describeMarks(moment, { texts }));
      const written = wordsOf(marks.filter(({ key }) => /^(cell|term cell|carried|check|message) /.test(key)));
      // A client's labels become a sentence, which keeps their words but not their signs.
      const ofClients = wordsOf(marks.filter(({ key }) => /^(request|result) /.test(key))).flatMap((label) =>
        label.replace(/^(✓|✕|not) /, '').split(' '),
      );
      expect(
        [...written, ...ofClients].filter((word) => !said.includes(word)),
        id,
      ).toEqual([]);
    }
  });
});

test.each([
  ['tour', 'leader', 'elected'],
  ['tour', 'committed', 'committed'],
  ['tour', 'refused', texts.verdicts.changes.refuses],
  ['tour', 'steps-down', 'steps down'],
  ['tour-2', 'conflict', 'deleted from S1'],
  ['tour-3', 'joint-commits', 'committed'],
])('%s/%s holds still while it says "%s"', async (tour, id, word) => {
  const { animation, film } = await moveTo(tour, id);
  const [{ begins, lasts }] = animation.holds.slice(-1);
  expect(lasts).toBeGreaterThanOrEqual(500);
  expect(wordsOf(film(begins + lasts - 150))).toContain(word);
  expect(film(begins + lasts - 150)).toEqual(film(begins + lasts - 1));
});

test('the entry that follows a commit appears only after the commit’s label', async () => {
  const { animation, film } = await moveTo('tour-3', 'joint-commits');
  expect(wordsOf(film(animation.settling - 1))).not.toContain(en.decisionCard.change.newOnly());
  expect(wordsOf(film(animation.duration))).toContain(en.decisionCard.change.newOnly());
});

test.each(['asks', 'replicate'])('the messages of tour/%s are first seen at their sender', async (id) => {
  const { animation, film } = await moveTo('tour', id);
  const frames = Array.from({ length: animation.duration / 20 }, (_, i) => film(i * 20));
  const marks = frames.find((frame) => frame.some(({ message }) => message)) ?? [];
  const [message, sender] = [marks.find((mark) => mark.message), marks.find(({ key }) => key === 'server 1')];
  if (!message || !('width' in message) || sender?.type !== 'server') return expect.unreachable();
  const gap = distance(message, sender) - sender.r - message.width / 2;
  expect(gap).toBeLessThan(8);
});

test.each([
  ['tour', 'machines', 2, 'milk'],
  ['tour-2', 'state-machine', 1, 'tea'],
  ['tour-2', 'leader-commit', 3, 'tea'],
])(
  'in %s/%s, the state machine of S%i holds "%s" only once that entry has reached it',
  async (tour, id, server, word) => {
    const { animation, film } = await moveTo(tour, id);
    const frames = Array.from({ length: animation.duration / 25 + 2 }, (_, i) => film(i * 25));
    const markOf = (marks: readonly Mark[], key: string) => marks.find((mark) => mark.key === key);
    const way = frames.flatMap((marks) => markOf(marks, `applied ${server}`)?.x ?? []);
    expect(way.length).toBeGreaterThan(12);
    expect(way).toEqual(way.toSorted((a, b) => a - b));
    const first = frames.find((marks) => markOf(marks, `value ${server} ${word}`)) ?? [];
    expect(markOf(first, `applied ${server}`)?.x).toBeCloseTo(markOf(first, `value ${server} box`)?.x ?? 0);
  },
);

test.each([
  ['tour-2', 'state-machine-safety', ['jam', 'cake', en.decisionCard.broken('stateMachineSafety')]],
  ['tour-2', 'two-leaders', [en.decisionCard.twoLeaders(1)]],
  ['tour-3', 'twice', [en.decisionCard.appliedTwice]],
  ['tour-3', 'two-majorities', [en.decisionCard.broken('stateMachineSafety')]],
  ['tour-3', 'second-change', [en.decisionCard.broken('leaderCompleteness')]],
])('the harm of %s/%s is red', async (tour, id, words) => {
  const marks = (await stillsOfTour(tour)).find((still) => still.id === id)?.marks ?? [];
  const red = wordsOf(marks.filter((mark) => mark.type === 'text' && mark.look === 'fault'));
  expect(new Set(red)).toEqual(new Set(words));
});

test('a ring has one count, and a column of one term names it once', async () => {
  expect((await stillOfChapter('tour', 'lacks')).marks.filter(({ type }) => type === 'strip')).toHaveLength(1);
  const { marks } = await stillOfChapter('tour-2', 'completeness');
  expect(wordsOf(marks.filter(({ key }) => key.startsWith('term cell')))).toEqual(['term 1', 'term 2']);
});

test('the surprise of Figure 8 is seen as soon as it is told', async () => {
  const { film } = await moveTo('tour-2', 'figure-8');
  expect(wordsOf(film(1400))).toContain(texts.verdicts.lost);
});

test.each([300, 440, 700])('a figure %i pixels wide shows the entry that Figure 8 loses', async (width) => {
  const { marks } = await stillOfChapter('tour-2', 'figure-8', {}, { width, height: stageHeightOf(3, 'rows') });
  expect(marks.some((mark) => mark.type === 'entry' && mark.look === 'lost' && mark.opacity === 1)).toBe(true);
  expect(wordsOf(marks).join()).toContain(texts.verdicts.lost);
});

test('the next case of a turn never leaves the stage blank', async () => {
  const { animation, film } = await moveTo('tour-2', 'turn-vote-2');
  for (let elapsed = 0; elapsed < animation.duration; elapsed += 50)
    expect(film(elapsed).some(({ type, opacity }) => type === 'server' && opacity >= 0.5)).toBe(true);
});

test('a focus zooms, and moves no mark', async () => {
  const steps = await stepsOfChapter('tour');
  const still = stillOfStep(steps.find(({ id }) => id === 'unsafe') ?? steps[0], steps);
  const [near, far] = [{ servers: [1] }, null].map((focus) =>
    stagePicture({ ...still, view: { ...still.view, focus } }, null, { size: LAPTOP_STAGE, texts }),
  );
  const placesIn = (marks: readonly Mark[]) =>
    marks.flatMap(({ key, x, y }) => (/^(server|cell) 1/.test(key) ? [x, y] : []));
  expect(placesIn(near.marks)).toEqual(placesIn(far.marks));
  expect(near.viewBox.width).toBeLessThan(far.viewBox.width / 1.5);
});

test('harm is spoken first, and logs with their terms and serial numbers', async () => {
  expect((await spoken('tour-2', 'two-leaders')).subject[0]).toContain(en.decisionCard.twoLeaders(1));
  expect((await spoken('tour-2', 'figure-8')).subject.join()).toContain(texts.verdicts.spoken.lost('“tea”', true));
  expect((await spoken('tour-2', 'conflict')).logs[0].cells[1]).toEqual({
    label: 'cake',
    head: 'term 2',
    state: 'committed',
  });
  expect((await spoken('tour-3', 'once')).logs[0].cells.map((cell) => cell?.head)).toEqual([
    `${en.decisionCard.client} 1 #1`,
    `${en.decisionCard.client} 2 #1`,
    `${en.decisionCard.client} 1 #1`,
  ]);
});

test('turn-read draws the other leader only after the answer', async () => {
  const leadersIn = async (id: string) =>
    (await stillOfChapter('tour-3', id)).marks.flatMap((mark) =>
      mark.type === 'server' && mark.look === 'leader' ? mark.id : [],
    );
  expect([await leadersIn('turn-read'), await leadersIn('turn-read-answer')]).toEqual([[1], [3]]);
});

test('a write is called lost only once its entry is overwritten', async () => {
  const frames = await framesOf('tour-2', 'turn-late-answer, option 1');
  const first = frames.find((marks) => wordsOf(marks).join(' ').includes(texts.verdicts.doneYetLost));
  expect(first?.some(({ key }) => key.endsWith(' deleted'))).toBe(true);
});

test('a server whose removal never commits is neither a learner nor a spare', async () => {
  const words = wordsOf((await framesOf('tour-3', 'undone')).flat());
  expect(Object.values(texts.standing).filter((word) => words.includes(word))).toEqual([texts.standing.leaving]);
});

test('a vote keeps its word while a heartbeat passes it', async () => {
  const marks = (await framesOf('tour', 'heartbeats', { width: 900, height: 460 })).flat();
  const words = marks.flatMap((mark) => (mark.type === 'pill' && mark.ballot ? mark.lines.join() : []));
  expect([...new Set(words)]).toEqual([texts.verdicts.answers.granted]);
});

test('lost entries stay inside a phone’s picture', async () => {
  const frames = await framesOf('tour-3', 'turn-members-answer, option 1', { width: 374, height: 400 });
  const lost = frames.at(-1)?.flatMap((mark) => (mark.type === 'entry' && mark.look === 'lost' ? mark : []));
  expect(lost?.map(({ y, height }) => y > height / 2)).toEqual([true, true]);
});
