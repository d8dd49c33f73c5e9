import { expect, test } from 'vitest';
import { createTrace } from '../../engine/trace/trace-operations';
import { diagramOf } from '../../testing/pictures/diagram-helpers';
import { findFalseRows } from '../../testing/pictures/find-false-rows';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { arrowsSentIn } from './arrange-rows';

const HELD = 'Messages from S1 to S2 are held';

test.each([
  ['write x=1 at S1, held for S2; write x=2 at S1; release', ['1→2'], []],
  ['write x=1 at S1, held for S1; release', ['2→1', '3→1'], []],
  ['write x=1 at S1, held for S2; hold S1 to S2; S1 sends heartbeats', ['1→2'], [HELD]],
  ['hold S1 to S2; write x=1 at S1; release', [], [HELD, 'Messages from S1 to S2 are released']],
])('“%s” marks only what’s held', (lines, delayed, bands) => {
  const [{ run, end }] = lessonOrThrow(`servers 3; elect S1; ${lines}`.replaceAll('; ', '\n')).scenes;
  const trace = createTrace(run);
  const sequence = diagramOf(trace, end);
  const marked = sequence.rows
    .flatMap(({ events }) => arrowsSentIn(events))
    .filter(({ label }) => /delayed/.test(label));
  expect(marked.map(({ from, to }) => `${from}→${to}`).sort()).toEqual(delayed);
  expect(sequence.rows.flatMap(({ band, fold }) => (band && !fold ? band.text : []))).toEqual(bands);
  expect(findFalseRows(sequence, trace)).toEqual([]);
});
