/** The counts in the README match the code. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CHALLENGES } from '../../content/challenges/catalogue';
import { FAQ_QUESTIONS } from '../../content/faq';
import { LESSON_COUNTS } from '../../content/lesson-counts';
import { EXPERIMENTS } from '../../lab/experiments/catalogue';
import { CHAPTER_SYLLABUS } from '../../store/texts/syllabus';

const readme = readFileSync('README.md', 'utf8');

test.each([
  ['chapters', CHAPTER_SYLLABUS.length],
  ['paused clusters', CHALLENGES.length],
  ['answers', FAQ_QUESTIONS.length],
  ['experiments', EXPERIMENTS.length],
])('%s', (what, count) => {
  expect(new RegExp(`\\b${count} ${what}`).test(readme), `README.md must say "${count} ${what}"`).toBe(true);
});

test('the first page counts the same', () => {
  expect(LESSON_COUNTS).toEqual({ chapters: CHAPTER_SYLLABUS.length, challenges: CHALLENGES.length });
});
