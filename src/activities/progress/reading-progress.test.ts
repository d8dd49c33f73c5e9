import { expect, test } from 'vitest';
import { isLastChapterStep, loadReadingProgress, saveReadingStep } from './reading-progress';

/** A fake storage that holds this text. */
function storageOf(text: string | null) {
  let kept = text;
  return {
    getItem: () => kept,
    setItem: (_: string, next: string) => {
      kept = next;
    },
  } as unknown as Storage;
}

test('remembers the step in each chapter, and the chapter read last', () => {
  const storage = storageOf(null);
  saveReadingStep('majorities', { cue: 'cut', step: 8 }, storage);
  saveReadingStep('reads', { cue: 'lease', step: 3 }, storage);
  saveReadingStep('members', { cue: 'begin', step: 1 }, storage);
  expect(loadReadingProgress(storage)).toEqual({
    last: 'reads',
    places: { majorities: { cue: 'cut', step: 8 }, reads: { cue: 'lease', step: 3 } },
  });
});

test('a chapter that was read stays read, whichever version of it that was', () => {
  const ends = {
    'replicated-state': { cue: 'answer', step: 11 },
    'log-replication': { cue: 'round', step: 16 },
    partition: { cue: 'end', step: 14 },
    reads: { cue: 'off-consul', step: 22 },
    paxos: { cue: 'slots', step: 14 },
    'election-timeouts': { cue: 'end', step: 8 },
  };
  const storage = storageOf(JSON.stringify({ last: 'paxos', places: ends }));
  saveReadingStep('replicated-state', { cue: 'dead', step: 3 }, storage);
  saveReadingStep('paxos', { cue: 'ask', step: 2 }, storage);
  expect(loadReadingProgress(storage)).toEqual({ last: 'paxos', places: ends });
  for (const [id, place] of Object.entries(ends)) expect(isLastChapterStep(id, place)).toBe(true);
  expect(isLastChapterStep('paxos', { cue: 'ask', step: 13 })).toBe(false);
});

test('starts anew where nothing readable is stored', () => {
  const nothing = { last: null, places: {} };
  for (const text of [null, '{', '7', '{"last":1,"places":{}}'])
    expect(loadReadingProgress(storageOf(text))).toEqual(nothing);
  expect(loadReadingProgress(storageOf('{"last":"reads","places":{"reads":{"step":"8"}}}')).places).toEqual({});
});
