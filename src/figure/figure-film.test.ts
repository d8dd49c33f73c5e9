import { expect, test } from 'vitest';
import { compileLesson } from '../engine/scenario-text';
import { figureTextsIn } from '../i18n/figure-texts';
import { drawFrames } from './draw-stills';
import { framesOfFigure } from './figure-film';

const texts = figureTextsIn('en').stage;

function framesOf(options: string, more = '') {
  const compiled = compileLesson(
    `${options}\nservers 3\n> S1 wins.\nS1 times out\n> ${'Long. '.repeat(30)}\ncrash S1${more}`,
  );
  if (!compiled.ok) throw new Error(compiled.error.type);
  return framesOfFigure(compiled.value, 80, texts);
}

test('a film tells every step, moves between them, and keeps one size', () => {
  const frames = framesOf('');
  const { width, height, frame } = drawFrames(frames, { texts, theme: 'light' });
  const files = frames.map((_, n) => frame(n));
  expect([...new Set(frames.map(({ sentence }) => sentence?.slice(0, 5)))]).toEqual(['', 'S1 wi', 'Long.']);
  expect(files.filter((svg) => !svg.includes(`width="${width}" height="${height}"`))).toEqual([]);
  expect(files.some((svg) => svg.includes('>Candidate<'))).toBe(true);
  expect(files.at(-1)).toContain('>crashes<');
});

test('speed shortens the moves, but not the time to read', () => {
  const [usual, fast] = ['', 'figure speed 2'].map((options) => framesOf(options));
  const held = (frames: typeof usual) => frames.filter(({ move }) => move === null).length;
  expect(held(fast)).toBe(held(usual));
  expect((fast.length - held(fast)) / (usual.length - held(usual))).toBeCloseTo(0.5, 1);
});

test('a film asks, and then marks the right answer', () => {
  const said = new Set(framesOf('', '\n? Lost?\n- [ ] Yes\n- [x] No').map(({ sentence }) => sentence));
  expect([...said].slice(-2)).toEqual(['Lost?\n○ Yes\n○ No', 'Lost?\n○ Yes\n✓ No']);
});

test('only a scene with a rule off says so, in the words of its author', () => {
  const frames = framesOf('label rule-off "Kein Raft"\nwithout election-restriction', '\nscene\nservers 3\n> Raft.');
  const { frame } = drawFrames([frames[0], frames[frames.length - 1]], { texts, theme: 'light' });
  expect([0, 1].map((n) => frame(n).includes('>Kein Raft<'))).toEqual([true, false]);
});
