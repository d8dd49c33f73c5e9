import { gzipSync } from 'node:zlib';
import { expect, test } from 'vitest';
import { drawLessonAnimation } from '../cli/draw-lesson-animation';
import { lessonIn } from '../draw';
import { scenarioExamples } from '../i18n/en/scenario-text/examples';
import { drawAnimation, type FilmFrames } from './draw-animation';

/** A film of ten frames a second, which changes for its first two seconds. */
const filmOf = (draw: (n: number) => ReturnType<FilmFrames['contentOf']>['drawn']): FilmFrames => ({
  width: 100,
  height: 100,
  count: 40,
  frameMs: 100,
  poster: 39,
  name: '',
  described: [],
  isRepeat: (n) => n > 20,
  contentOf: (n) => ({ drawn: draw(n), classes: [] }),
});

const movingPartOf = async (film: FilmFrames) => (await drawAnimation(film, () => true))!.svg.split('id="film"')[1];

test('Figure 8 is light, and needs no script, font, or endless animation', async () => {
  const svg = await drawLessonAnimation(lessonIn(scenarioExamples.figure8, {}));
  expect(gzipSync(svg).length).toBeLessThan(35_000);
  expect(svg).not.toMatch(/<script|font-face|href|indefinite|undefined|NaN/);
}, 60_000);

test('an animation counts its steps, wraps a long word, and stands still on its poster', async () => {
  const word = 'W'.repeat(80);
  const svg = await drawLessonAnimation(lessonIn(`servers 3\n> One.\nposter\n> ${word}\ncrash S1`, {}));
  const [still, film] = svg.split('id="still"')[1].split('id="film"');
  const countersIn = (part: string) => part.match(/\d \/ \d/g)?.sort();
  expect([still, film].map(countersIn)).toEqual([['1 / 2'], ['1 / 2', '2 / 2']]);
  const pieces = film.match(/W{2,}/g) ?? [];
  expect([pieces.length > 2, pieces.join('')]).toEqual([true, word]);
});

test('a story with too many steps is refused before anything is drawn', async () => {
  await expect(drawLessonAnimation(lessonIn(`servers 3\n${'> Next.\n'.repeat(101)}`, {}))).rejects.toThrow(
    /100 steps, not 101/,
  );
});

test('a steady motion keeps only its turning points', async () => {
  const svg = await movingPartOf(filmOf((n) => <rect x={n <= 10 ? 2 * n : 30 - n} />));
  expect(svg).toContain('<rect x="10"><animate attributeName="x" begin="t.begin+0s" dur="2s" values="0;20;');
  expect(/values="([^"]*)"/.exec(svg)![1].split(';').length).toBeLessThanOrEqual(4);
});

test('only the mark that moves behind the others is drawn twice', async () => {
  const svg = await movingPartOf(filmOf((n) => [...(n < 5 ? 'abc' : 'cab')].map((id) => <text key={id}>{id}</text>)));
  expect(svg.match(/(?<=<text[^>]*>)\w/g)).toEqual(['c', 'a', 'b', 'c']);
});

test('an export can be canceled', async () => {
  expect(
    await drawAnimation(
      filmOf(() => null),
      () => false,
    ),
  ).toBeNull();
});
