import { expect, test } from 'vitest';
import { parseSyncedPosition } from '../frame/sync/sync-embeds';
import { detectSpeakerWindow } from './speaker-window';

/** A fake speaker window whose frames are decks, each of which contains an embed's frame. */
function speakerWith(decks: number, opener: unknown) {
  const speaker: Record<string, unknown> = { opener, length: decks };
  speaker.parent = speaker;
  return Array.from({ length: decks }, (_, i) => {
    const deck = { parent: speaker, opener: null, length: 1 };
    speaker[i] = deck;
    return { parent: deck, opener: null, length: 0 };
  });
}

test('in the speaker window, the second deck is the upcoming slide', () => {
  expect(speakerWith(2, {}).map(detectSpeakerWindow)).toEqual(['current', 'upcoming']);
});

test('elsewhere there is no speaker window', () => {
  const alone: Record<string, unknown> = { opener: {}, length: 2 };
  alone.parent = alone;
  expect(detectSpeakerWindow(alone)).toBe('elsewhere');
  expect(detectSpeakerWindow({ parent: alone, opener: null, length: 0 })).toBe('elsewhere');
  expect(speakerWith(2, null).map(detectSpeakerWindow)).toEqual(['elsewhere', 'elsewhere']);
  expect(speakerWith(3, {}).map(detectSpeakerWindow)).toEqual(['elsewhere', 'elsewhere', 'elsewhere']);
});

test('an invalid story position is ignored', () => {
  expect(parseSyncedPosition({ story: 'reads', index: 3, goal: null })).toEqual({
    story: 'reads',
    index: 3,
    goal: null,
  });
  expect(parseSyncedPosition({ story: 'reads', index: 3, goal: 4, more: 1 })).toEqual({
    story: 'reads',
    index: 3,
    goal: 4,
  });
  for (const junk of [
    null,
    7,
    {},
    { story: 'reads', index: -1, goal: null },
    { story: 'reads', index: 1, goal: 'x' },
  ]) {
    expect(parseSyncedPosition(junk)).toBe(undefined);
  }
  expect(parseSyncedPosition({ story: 'x'.repeat(101), index: 0, goal: null })).toBe(undefined);
});
