import { expect, test } from 'vitest';
import { compileLesson } from '../engine/scenario-text';
import { figureTextsIn } from '../i18n/figure-texts';
import { drawFrames } from './draw-stills';
import { framesOfFigure } from './figure-film';

function framesOf(options: string) {
  const compiled = compileLesson(`${options}\nservers 3\n> S1 wins.\nS1 times out\n> ${'Long. '.repeat(30)}\ncrash S1`);
  if (!compiled.ok) throw new Error(compiled.error.type);
  return framesOfFigure(compiled.value, 80);
}

test('a film tells every step, moves between them, and keeps one size', () => {
  const frames = framesOf('');
  const { width, height, frame } = drawFrames(frames, { texts: figureTextsIn('en').stage, theme: 'light' });
  const files = frames.map((_, n) => frame(n));
  expect([...new Set(frames.map(({ sentence }) => sentence?.slice(0, 5)))]).toEqual(['', 'S1 wi', 'Long.']);
  expect(files.filter((svg) => !svg.includes(`width="${width}" height="${height}"`))).toEqual([]);
  expect(files.some((svg) => svg.includes('>Candidate<'))).toBe(true);
  expect(files.at(-1)).toContain('>Crashed<');
});

test('speed shortens the moves, but not the time to read', () => {
  const [usual, fast] = ['', 'figure speed 2'].map(framesOf);
  const held = (frames: typeof usual) => frames.filter(({ move }) => move === null).length;
  expect(held(fast)).toBe(held(usual));
  expect((fast.length - held(fast)) / (usual.length - held(usual))).toBeCloseTo(0.5, 1);
});
