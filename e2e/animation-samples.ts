/** Prints an animation and some of the stills that it should match, as JSON. Playwright can't import the drawing code. */
import { readFileSync } from 'node:fs';
import { randomInt, randomLcg, range } from 'd3';
import { filmOfLesson } from '../src/cli/draw-lesson-animation';
import { lessonIn } from '../src/draw';
import { drawAnimation } from '../src/figure/draw-animation';
import { TEST_SEED } from '../src/testing/seeded-sample';

export interface AnimationSamples {
  readonly svg: string;
  readonly width: number;
  readonly height: number;
  readonly stills: readonly { readonly at: number; readonly svg: string }[];
  /** The picture at the end of each step. */
  readonly pauses: readonly string[];
}

/** Reads the scenario from standard input. */
export async function main([count]: readonly string[]): Promise<number> {
  const film = filmOfLesson(lessonIn(readFileSync(0, 'utf8'), {}));
  // Half of a film is pauses, which are too easy to match.
  const moving = range(film.count).filter((n) => !film.isRepeat(n));
  const pick = randomInt.source(randomLcg(TEST_SEED));
  const frames = range(Number(count)).map((i) => (i % 4 === 0 ? pick(film.count)() : moving[pick(moving.length)()]));
  const samples: AnimationSamples = {
    ...(await drawAnimation(film, () => true))!,
    stills: frames.sort((a, b) => a - b).map((n) => ({ at: (n * film.frameMs) / 1000, svg: film.frame(n) })),
    pauses: moving.filter((n) => range(n + 1, n + 1000 / film.frameMs).every(film.isRepeat)).map(film.frame),
  };
  process.stdout.write(JSON.stringify(samples));
  return 0;
}
