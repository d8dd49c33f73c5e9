import { expect, test } from 'vitest';
import { formatRecordingParseError, MAX_RECORDING_BYTES, MultiRunRecordingReader } from '.';

const HEADER = '{"v":"raft-trace/1","kind":"header","nodes":["a","b","c"]}\n';
const LINE = `{"t":1,"node":"a","kind":"timeout","note":"${'x'.repeat(1000)}"}\n`;

function problemsOf(bytes: number): string[] {
  const reader = new MultiRunRecordingReader();
  reader.feed(`${HEADER}{"kind":\n`);
  const piece = LINE.repeat(1000);
  for (let size = 0; size < bytes; size += piece.length) reader.feed(piece);
  return reader.end().runs.flatMap((run) => (run.ok ? [] : formatRecordingParseError(run.problem)));
}

test('a bad line is named, however much follows it', () => {
  expect(problemsOf(MAX_RECORDING_BYTES / 2)).toEqual([expect.stringMatching(/^line 2: expected one JSON object/)]);
});

test('a recording past the limit is refused', () => {
  expect(problemsOf(MAX_RECORDING_BYTES + 1)).toEqual(['recordings can have at most 64 MB']);
});
