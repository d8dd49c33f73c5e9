import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { forgetUnsavedTexts, latestText, savedTexts, saveText, withTitles } from './saved-texts';

beforeEach(() => localStorage.clear());
afterEach(() => vi.unstubAllGlobals());

const titles = () => withTitles(savedTexts(), { fromBackup: (title) => title }).map(({ title }) => title);

test('the draft of an earlier version is the first text, and no other replaces it', () => {
  localStorage.setItem('raftarium.example', '# Eins\nservers 3');
  expect(latestText()?.text).toBe('# Eins\nservers 3');
  saveText('# Two\nservers 5', saveText('# Two', null));
  saveText('# Two\nservers 3', null);
  saveText('S1: 1\nS2: 1\nS3: 2', null);
  expect(titles()).toEqual(['Eins', 'Two', 'Two (2)', 'S1: 1 / S2: 1 / S3: 2']);
  saveText('# Eins!', savedTexts()[0]);
  expect([titles().length, latestText()?.text]).toEqual([4, '# Eins!']);
});

test('two tabs that edit one text both keep theirs', () => {
  const shared = saveText('# A', null);
  saveText('# A, here', shared);
  saveText('# A, there', shared);
  expect(titles()).toEqual(['A, here', 'A, there']);
});

test('a text that storage has no room for is still listed, edited in place, and opened next', () => {
  const setItem = () => {
    throw new Error('full');
  };
  vi.stubGlobal('localStorage', { length: 0, getItem: () => null, setItem });
  const saved = saveText('# A!', saveText('# A', null));
  expect([titles(), latestText()]).toEqual([['A!'], saved]);
  forgetUnsavedTexts();
});
