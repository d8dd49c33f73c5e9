import { expect, test } from 'vitest';
import { draw } from '../draw';
import { createTrace } from '../engine/trace/trace-operations';
import { figureTextsIn } from '../i18n/figure-texts';
import { readRun } from '../index';
import { drawInstant } from './draw-instant';

test('the Share panel gives the picture of raftarium draw', () => {
  const text = '# Two\nfigure ring, without timers\nservers 3\n> S1 wins.\nS1 times out\nwrite x←1';
  const { run, time } = readRun(text);
  const options = { texts: figureTextsIn('en').stage, theme: 'auto' } as const;
  expect(drawInstant({ trace: createTrace(run), time, broken: null }, options).svg).toBe(draw(text));
});

test('a file shows only the servers in focus', () => {
  const namesIn = (view: string) =>
    draw(`servers 3\nas ring\n> Look.\nhide logs\n${view}`).match(/(?<=>)S\d(?=<\/text>)/g);
  expect(namesIn('focus S1')).toEqual(['S1']);
  expect(namesIn('focus all')).toEqual(['S1', 'S2', 'S3']);
});
