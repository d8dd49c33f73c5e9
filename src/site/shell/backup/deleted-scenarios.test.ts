import { expect, test, vi } from 'vitest';
import { savedTextAt, savedTexts, saveText } from '../../../activities/editor/saved-texts';
import { withTitles } from '../../../activities/editor/scenario-names';
import {
  daysLeftOf,
  deletedScenarios,
  eraseExpiredScenarios,
  forgetUnsavedTrash,
  isStoredInTrash,
  restoreScenario,
  trashScenario,
} from '../../../activities/editor/scenario-trash';
import { giveEachTestADevice, stored } from '../../../testing/teaching/reader-device';
import { en } from '../../../testing/wording';
import { backupText, openBackup } from './backup';

giveEachTestADevice();

const titles = () => withTitles(savedTexts(), en.scenarioList).map(({ title }) => title);
const add = (...names: string[]) => names.map((name) => saveText(`# ${name}\nservers 3`, null));

test('a scenario comes back with its ID and facts after a reload, only once, and stays out of backups', () => {
  const { key } = saveText('# Secret', null, { record: { steps: [1] }, isNewFigure: true });
  const before = savedTextAt(key);
  const deleted = trashScenario(key)!;
  expect([savedTexts(), trashScenario(key)]).toEqual([[], null]);
  expect(backupText()).not.toContain('Secret');
  forgetUnsavedTrash();
  expect([restoreScenario(deleted), restoreScenario(deleted)]).toEqual([key, null]);
  expect([savedTexts(), deletedScenarios()]).toEqual([[before], []]);
});

test('a deleted scenario is erased after 30 days', () => {
  vi.setSystemTime('2030-01-01T12:00Z');
  trashScenario(add('Secret')[0].key);
  expect(deletedScenarios().map(daysLeftOf)).toEqual([30]);
  vi.setSystemTime('2030-01-31T11:59Z');
  eraseExpiredScenarios();
  expect(deletedScenarios().map(daysLeftOf)).toEqual([1]);
  vi.setSystemTime('2030-01-31T12:00Z');
  eraseExpiredScenarios();
  expect(deletedScenarios()).toEqual([]);
  expect([...stored.values()].join()).not.toContain('Secret');
});

test('a scenario that the trash has no room for can be restored until the page closes', () => {
  const [saved] = add('A');
  const setItem = vi.spyOn(window.localStorage, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });
  const deleted = trashScenario(saved.key)!;
  setItem.mockRestore();
  expect(isStoredInTrash(deleted)).toBe(false);
  restoreScenario(deleted);
  expect(savedTexts()).toEqual([saved]);
});

test('restoring a scenario that a backup has brought back keeps both versions only if they differ', () => {
  const [same, edited] = add('Same', 'Before');
  const backup = backupText();
  const deleted = [same, edited].map(({ key }) => trashScenario(key)!);
  openBackup(backup);
  saveText('# After', savedTextAt(edited.key));
  for (const item of deleted) restoreScenario(item);
  expect(titles()).toEqual(['Same', 'After', 'Before']);
});

test('copies keep their numbers through deletions and edits, until they’re renamed', () => {
  const [first, second, third] = add('A', 'A', 'A');
  const deleted = trashScenario(first.key)!;
  expect(titles()).toEqual(['A (2)', 'A (3)']);
  trashScenario(second.key);
  const edited = saveText(`${third.text}\nelect S1`, third);
  expect(titles()).toEqual(['A (3)']);
  restoreScenario(deleted);
  expect(titles()).toEqual(['A', 'A (3)']);
  saveText('# B', edited);
  expect(titles()).toEqual(['A', 'B']);
});

test('a backup’s version doesn’t take the name of the one that’s deleted', () => {
  const [saved] = add('A');
  const backup = backupText();
  saveText('# A\nservers 5', saved);
  openBackup(backup);
  const deleted = trashScenario(saved.key)!;
  expect(titles()).toEqual(['A (2)']);
  restoreScenario(deleted);
  expect(titles()).toEqual(['A', en.scenarioList.fromBackup('A')]);
});
