import { expect, test } from 'vitest';
import { STEP_COUNTS } from '../../content/step-counts';
import { THUMBNAIL_STEPS } from '../../content/thumbnail-steps';
import { TOURS } from '../../content/tours/catalog';
import { decodeRun, encodeRun } from '../../engine/share/run-link';
import { type AnyRun, type Run, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { CHAPTER_LIST_TEXTS } from '../../i18n';
import { readingTimeOf } from '../../steps/pacing';
import { stepsWithWord } from '../../steps/step';
import { planAnimation } from '../../steps/step-animation';
import { stillsOfChapter } from '../../testing/pictures/chapter-films';
import { captionOf } from '../../testing/wording';
import { runToTakeOver } from '../reader/take-over';
import { loadTour } from './load-lesson';

const tour = await loadTour('en', 'tour');
const stepWith = (word: string, stepId: string) => stepsWithWord(tour, word).filter(({ id }) => id === stepId)[0];

test.each(TOURS)('the catalog tells the truth about $id', async ({ id }) => {
  for (const language of ['en', 'zh-CN']) {
    const { title, steps } = await loadTour(language, id);
    expect([title, steps.length]).toEqual([(await CHAPTER_LIST_TEXTS.load(language))[id].title, STEP_COUNTS[id].steps]);
    expect(steps.map((step) => step.id)).toContain(THUMBNAIL_STEPS[id]);
  }
});

test.each(['en', 'zh-CN'])(
  'in %s the first tour plays by itself in the 15 minutes that its title promises',
  async (language) => {
    const { steps } = await loadTour(language, 'tour');
    const lengths = steps.map(
      (step, i) => readingTimeOf(step.sentence.text) + (i === 0 ? 0 : planAnimation(steps[i - 1], step).duration),
    );
    expect(lengths.reduce((sum, ms) => sum + ms)).toBeLessThan(15 * 60_000);
  },
);

test('the candidate that refuses its vote says so, and why', async () => {
  const still = (await stillsOfChapter('tour', 'en')).find(({ id }) => id === 'refused');
  const verdict = still?.marks.flatMap((mark) =>
    mark.type === 'text' && mark.key.startsWith('verdict') ? mark.text : [],
  );
  expect(verdict).toMatchInlineSnapshot(`
    [
      "✕ S2 denies S3 its vote",
      "S3’s log ends at entry 1, mine at 2",
    ]
  `);
});

test('the reader’s word takes the place of the tea, and trades places with a word of the story', () => {
  expect(stepWith(' $& ', 'remembers').sentence.text).toBe(captionOf('tour/remembers', '$&'));
  const { sentence, picture } = stepWith('milk', 'overwritten');
  expect(picture?.words).toEqual({ tea: 'milk', milk: 'tea' });
  expect(sentence.text).toBe(
    captionOf('tour/overwritten').replace(/\b(tea|milk)\b/g, (word) => (word === 'tea' ? 'milk' : 'tea')),
  );
});

test('whoever takes over in the middle of the split vote gets a cluster that elects a leader', () => {
  const tie = stepWith('', 'tie');
  const { servers } = frameAt(createTrace(runToTakeOver(tour, tie, tie.time).run), tie.time + 3 * SECOND);
  expect(
    servers
      .slice(1)
      .map(({ role }) => role)
      .sort(),
  ).toEqual(['follower', 'leader']);
});

test('a take-over keeps the timeouts of a scene that is about them, and the step’s instant', async () => {
  const third = await loadTour('en', 'tour-3');
  const [step] = third.steps.filter(({ id }) => id === 'no-leader');
  const { run, time } = runToTakeOver(third, step, step.time);
  expect(time - step.time).toBeLessThan(20);
  const trace = createTrace(run);
  const { servers } = frameAt(trace, time + 3 * SECOND);
  expect(servers.filter(({ role }) => role === 'leader')).toEqual([]);
  expect(servers[0].term).toBeGreaterThan(frameAt(trace, time).servers[0].term + 5);
});

test('whoever takes over at any step gets a valid link to the same picture', async () => {
  for (const { id } of TOURS) {
    const story = await loadTour('en', id);
    for (const step of story.steps.filter((_, i) => i % 4 === 0)) {
      const { run, time } = runToTakeOver(story, step, step.time);
      const read = decodeRun(encodeRun(run as Run));
      const stateOf = (one: AnyRun, at: number) =>
        frameAt(createTrace(one), at).servers.map(({ role, term, log, status }) => [role, term, log.index, status]);
      expect(read.ok && stateOf(read.value, time), `${id}/${step.id}`).toEqual(stateOf(step.run, step.time));
    }
  }
});

test('after a take-over, the next leader applies the last word', () => {
  const down = stepWith('', 'down');
  const trace = createTrace(runToTakeOver(tour, down, down.time).run);
  const frame = frameAt(trace, down.time + 3 * SECOND);
  expect(frame.servers.slice(1).map(({ values }) => values.get('x'))).toEqual(['milk', 'milk']);
});
