import { expect, test } from 'vitest';
import { changeDevice, giveEachTestADevice, readParts, stored } from '../../testing/teaching/reader-device';
import { nextStepOf } from './next-step';
import { saveTourStep } from './practice-record';
import { getProgress } from './progress';
import { getReadingProgress, isLastChapterStep, saveReadingStep } from './reading-progress';

giveEachTestADevice();

function openWith(text: string) {
  changeDevice();
  stored.set('raftarium.reading', text);
  return getReadingProgress();
}

test('an unread part moves the place even in a tour that was left at its end, and a read part doesn’t', () => {
  saveTourStep('tour', { cue: 'end', step: 60 });
  readParts('tour/server');
  saveTourStep('tour', { cue: 'log', step: 20 });
  readParts('tour/server');
  expect(nextStepOf(getProgress()).address).toBe('#story=tour&cue=log');
});

test('remembers the step in each chapter, and the chapter read last', () => {
  saveReadingStep('majorities', { cue: 'cut', step: 8 });
  saveReadingStep('reads', { cue: 'lease', step: 3 });
  saveReadingStep('members', { cue: 'begin', step: 1 });
  expect(getReadingProgress()).toEqual({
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
  openWith(JSON.stringify({ last: 'paxos', places: ends }));
  saveReadingStep('replicated-state', { cue: 'dead', step: 3 });
  saveReadingStep('paxos', { cue: 'ask', step: 2 });
  const { places } = getReadingProgress();
  for (const [id, { cue }] of Object.entries(ends))
    expect([places[id].cue, isLastChapterStep(id, places[id])], id).toEqual([cue, true]);
  expect(isLastChapterStep('paxos', { cue: 'ask', step: 13 })).toBe(false);
});

test('starts anew where nothing readable is stored', () => {
  const nothing = { last: null, places: {} };
  for (const text of ['null', '{', '7', '{"last":1,"places":{}}']) expect(openWith(text)).toEqual(nothing);
  expect(openWith('{"last":"reads","places":{"reads":{"step":"8"}}}').places).toEqual({});
});
