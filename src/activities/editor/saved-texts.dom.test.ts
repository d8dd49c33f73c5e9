import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { forgetUnsavedTexts, latestText, savedTexts, saveFigure, saveText } from './saved-texts';
import { addMissingTexts, backedUpText, backupFactsOf } from './scenario-backup';
import { withTitles } from './scenario-names';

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

test('the record lasts through edits, a conflict, and a backup, until a new one replaces it', () => {
  const records = () => savedTexts().map(({ record }) => record);
  const shared = saveText('# A!', saveFigure('# A', { steps: [1] }));
  expect(records()).toEqual([{ steps: [1] }]);
  saveText('# A, here', shared, { record: { steps: [2] } });
  saveText('# A, there', shared);
  expect(records()).toEqual([{ steps: [2] }, { steps: [1] }]);
  const backup = savedTexts().map((one) => backedUpText(one.text, JSON.parse(JSON.stringify(backupFactsOf(one)))));
  localStorage.clear();
  addMissingTexts(backup);
  expect(records()).toEqual([{ steps: [2] }, { steps: [1] }]);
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

test('long titles are cut so that they still differ', () => {
  const start = 'A leader is partitioned away while a client is writing';
  const inTheMiddle = ['once', 'twice'].map((word) => `${start} ${word} and then steps down after the heal`);
  for (const title of [
    `${start} to it, version A`,
    `${start} to it, version B`,
    ...inTheMiddle,
    `${'长'.repeat(70)}甲`,
  ])
    saveText(`# ${title}`, null);
  expect(titles()).toEqual([
    'A leader is partitioned away while a … to it, version A',
    'A leader is partitioned away while a … to it, version B',
    ...inTheMiddle,
    `${'长'.repeat(38)} … ${'长'.repeat(21)}甲`,
  ]);
});
