/** Checks that the guide to the recording format shows the same example as the page, and that the example opens. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findImplementationMistakes } from '../../diagnose/causes';
import { decodeRecording, formatRecordingParseError, traceOfRecording } from '../../diagnose/recordings';
import { clusterAt, extendTrace } from '../../engine/trace/trace-operations';
import { EXAMPLE_RECORDING, EXAMPLE_TRACE_LINES_BY_KIND } from './example-recording';

const docs = readFileSync('docs/guides/trace.md', 'utf8');

function opened(text: string) {
  const decoded = decodeRecording(text);
  if (!decoded.ok) throw new Error(formatRecordingParseError(decoded.problem));
  const trace = traceOfRecording(decoded.recording, 'trace', null);
  extendTrace(trace, trace.source.end);
  return trace;
}

test('the minimal example is documented, opens, and shows what it should', () => {
  expect(docs).toContain(EXAMPLE_RECORDING);
  const trace = opened(EXAMPLE_RECORDING);
  const [leader, follower] = clusterAt(trace, trace.source.end).hosts;
  expect(leader.server).toMatchObject({ role: 'leader', commitIndex: 1, lastApplied: 1 });
  expect(leader.store.values.get('x')).toBe('5');
  expect(follower.server.log).toBe(leader.server.log);
  expect(trace.source.origin?.remarks.map(({ type }) => type)).toEqual(['noTimers']);
});

test('nobody is blamed for what the example leaves out', () => {
  const lines = EXAMPLE_RECORDING.trim().split('\n');
  const kindOf = (line: string): string => JSON.parse(line).kind;
  const silent = lines.filter((line) => kindOf(line) !== 'send').map((line) => line.replace('"recv"', '"change"'));
  const thinned = [...new Set(lines.slice(1).map(kindOf))].map((kind) => lines.filter((line) => kindOf(line) !== kind));
  for (const some of [lines, silent, ...thinned]) {
    const decoded = decodeRecording(some.join('\n'));
    expect(decoded.ok && findImplementationMistakes(decoded.recording)).toEqual([]);
  }
});

test('every line explained on the page can be parsed', () => {
  const kinds = Object.values(EXAMPLE_TRACE_LINES_BY_KIND).map((line) =>
    line.replace('{…}', '{}').replace('"from":4', '"from":1'),
  );
  const [header, ...lines] = kinds;
  const sent = lines.find((line) => line.includes('"send"')) ?? '';
  const others = lines.filter((line) => line !== sent);
  const trace = opened([header, sent, ...others].join('\n'));
  expect(trace.head.transitions).toBeGreaterThan(8);
});
