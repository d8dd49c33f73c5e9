import { expect, test } from 'vitest';
import { loadStory } from '../../activities/chapter/load-story';
import { CHAPTERS } from '../../content/chapters/catalog';
import { COURSE, findPart } from '../../content/course';
import { LANGUAGES, TOUR_TEXTS } from '../../i18n';
import { readingOf, stepsToRead } from './reading';

async function idsAt(chapter: string, stepId: string | null, from?: string) {
  const story = (await loadStory('en', chapter))!;
  const steps = stepsToRead(readingOf(story, { chapter, stepId, from }), story, story.steps, {
    [chapter]: 'The scene.',
  });
  return steps.map(({ id }) => id);
}

test('the course passes over asides, and ends each later part with its rule', async () => {
  expect((await idsAt('tour-3', null)).slice(-5)).toEqual([
    'one-at-a-time',
    'turn-members',
    'turn-members-answer',
    'end',
    'swap-closing',
  ]);
  expect((await idsAt('tour', null)).filter((id) => id.endsWith('-closing'))).toEqual([]);
});

test('a link to an aside shows it in its place, and the end of a part shows only its asides', async () => {
  expect((await idsAt('tour-2', 'append-only')).join()).toContain('guess,append-only,piece');
  expect((await idsAt('tour-2', 'append-only', 'tour-2/repair-closing')).join(' ')).toBe(
    'append-only piece commit-cap capped delete-all overtakes deletes-word only-conflict',
  );
});

test('a chapter skips its asides, and a link to one shows them all', async () => {
  expect((await idsAt('same-trouble', null)).slice(0, 3)).toEqual(['dies', 'answered', 'splits']);
  expect(await idsAt('same-trouble', 'answered')).not.toContain('back');
  expect((await idsAt('same-trouble', 'back')).slice(0, 4)).toEqual(['dies', 'taken-over', 'answered', 'back']);
});

test.each(CHAPTERS)('every step of $id opens by its name', async ({ id }) => {
  const { steps, basics } = (await loadStory('en', id))!;
  for (const step of steps) expect(await idsAt(id, step.id)).toContain(step.id);
  expect(steps.filter(({ picture }) => picture?.look !== 'chapter')).toEqual([]);
  if (basics !== undefined) expect(findPart(basics)).toBeDefined();
});

test.for(COURSE.flatMap(({ deeper }) => (deeper ? [deeper] : [])))(
  'the range of the deeper chapter %s is on its main path',
  async ([id, ...ends]) => {
    expect(await idsAt(id, null)).toEqual(expect.arrayContaining(ends));
  },
);

test('a deeper chapter has only what is new, after a sentence that sets its scene', async () => {
  const ids = await idsAt('election-restriction', 'compare-opening', 'tour-2/longest-closing');
  expect(ids.slice(0, 2)).toEqual(['compare-opening', 'compare']);
  expect(ids).not.toContain('away');
  expect(await idsAt('election-restriction', 'away')).toContain('away');
});

test.each(LANGUAGES)('every deeper chapter and every aside has its words in %s', async (language) => {
  const { openings, asides } = await TOUR_TEXTS.load(language);
  expect(Object.keys(openings)).toEqual(COURSE.flatMap(({ deeper }) => deeper?.[0] ?? []));
  expect(Object.keys(asides)).toEqual(COURSE.flatMap((part) => (part.asides.length > 0 ? part.key : [])));
});
