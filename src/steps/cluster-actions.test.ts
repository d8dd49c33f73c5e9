import { expect, test } from 'vitest';
import { compileScenario } from '../engine/scenario-text';
import { frameAt } from '../engine/trace/frame-at';
import { createTrace } from '../engine/trace/trace-operations';
import { startupTexts } from '../i18n/en/core/startup-texts';
import { clusterMovesAt, wordsOfMove } from './cluster-actions';

/** The labels at the end of a scenario, each with the reason if its move is unavailable. */
function offerAfter(lines: string, selected?: number): string {
  const compiled = compileScenario(`servers 5\nelect S1\n${lines}`);
  if (!compiled.ok) return expect.fail(lines);
  const trace = createTrace(compiled.value.run);
  return clusterMovesAt(trace, frameAt(trace, compiled.value.end), { selected })
    .map((move) => wordsOfMove(move, startupTexts.stage.moves).label + (move.refusal ? ` (${move.refusal})` : ''))
    .join(', ');
}

test.each([
  ['', undefined, 'Crash S1, Restart (notCrashed), Partition, Write'],
  ['', 3, 'Crash S3, Restart (notCrashed), Partition, Write'],
  ['crash S1', undefined, 'Crash (noLeader), Restart S1, Partition, Write'],
  ['crash S1\nelect S2', undefined, 'Crash S2, Restart S1, Partition, Write'],
  ['crash S2\ncrash S4', undefined, 'Crash S1, Restart S4, Partition, Write'],
  ['crash S2\ncrash S4', 2, 'Crash (crashed), Restart S2, Partition, Write'],
  ['cut S1 S2 | S3 S4 S5\nelect S4', undefined, 'Crash S4, Restart (notCrashed), Heal, Write to S1, Write to S4'],
])('after %j, with server %s selected, the moves are %s', (lines, selected, labels) => {
  expect(offerAfter(lines, selected)).toBe(labels);
});
