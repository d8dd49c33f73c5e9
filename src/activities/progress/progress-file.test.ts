import { expect, test, vi } from 'vitest';
import { changeDevice, giveEachTestADevice, stored } from '../../testing/teaching/reader-device';
import { loadCodeDrafts, saveVerdict } from '../code-editor/code-drafts';
import { isUnapproved, loadDraft, loadReplaced, saveDraft } from '../code-editor/saved-code';
import { latestText, savedTexts, saveText } from '../example/saved-texts';
import { PROTOCOL_STORAGE } from '../user-protocol/draft-and-consent';
import { nextStepOf } from './next-step';
import { saveTourStep } from './practice-record';
import { getProgress } from './progress';
import { openProgressFile, progressFileText } from './progress-file';

giveEachTestADevice();

const SOLVED = { source: 'return solved', isRight: true };
const BEGUN = { source: 'return begun', isRight: false };

function backupOf(draft: typeof SOLVED): string {
  saveVerdict('grantVote', draft);
  const file = progressFileText();
  changeDevice();
  return file;
}

test('a backup restores a solved exercise, whose code waits for consent to run', () => {
  expect(openProgressFile(backupOf(SOLVED))).toBe('opened');
  expect(loadCodeDrafts()).toEqual({ grantVote: SOLVED });
  expect(isUnapproved(SOLVED.source)).toBe(true);
});

test.each([
  [SOLVED, BEGUN],
  [BEGUN, SOLVED],
])('the solution stays in the editor, and the other code is set aside (file: $source)', (inFile, onDevice) => {
  const file = backupOf(inFile);
  saveVerdict('grantVote', onDevice);
  openProgressFile(file);
  openProgressFile(file);
  expect(loadCodeDrafts()).toEqual({ grantVote: SOLVED });
  expect(JSON.parse(stored.get('raftarium.replaced-code')!)).toMatchObject({ grantVote: [{ source: BEGUN.source }] });
});

test.each(['raftarium.unapproved-code', 'raftarium.replaced-code', 'raftarium.written'])(
  'with no room for %s, an import says so and leaves the draft alone',
  (fullKey) => {
    const file = backupOf(SOLVED);
    saveVerdict('grantVote', BEGUN);
    vi.spyOn(window.localStorage, 'setItem').mockImplementation((key, text) => {
      if (key === fullKey) throw new Error('full');
      stored.set(key, text);
    });
    expect(openProgressFile(file)).toBe('notSaved');
    expect(loadCodeDrafts()).toEqual({ grantVote: BEGUN });
  },
);

test('a backup restores the reader’s protocol, or sets it aside if the device has another', () => {
  saveDraft(PROTOCOL_STORAGE, 'in the file');
  const file = progressFileText();
  changeDevice();
  expect(openProgressFile(file)).toBe('opened');
  expect([loadDraft(PROTOCOL_STORAGE), isUnapproved('in the file')]).toEqual(['in the file', true]);
  saveDraft(PROTOCOL_STORAGE, 'on the device');
  expect(openProgressFile(file)).toBe('opened');
  expect([loadDraft(PROTOCOL_STORAGE), loadReplaced('own')]).toMatchObject([
    'on the device',
    [{ source: 'in the file' }],
  ]);
});

test('a backup adds the reader’s examples once, and the device’s own still opens first', () => {
  saveText('servers 3', null);
  saveText('servers 5', null);
  const file = progressFileText();
  changeDevice();
  saveText('servers 5', null);
  for (const _ of [1, 2]) expect(openProgressFile(file)).toBe('opened');
  expect([
    savedTexts()
      .map(({ text }) => text)
      .sort(),
    latestText()?.text,
  ]).toEqual([['servers 3', 'servers 5'], 'servers 5']);
});

test.each([
  ['an earlier tour', ['tour', 'lacks', 30], ['tour-2', 'repair', 20]],
  ['a tour whose steps have been renumbered', ['tour-2', 'append', 99], ['tour-2', 'repair', 20]],
] as const)('Continue leads to the later place, whichever one is in the backup: %s', (_, earlier, later) => {
  for (const places of [
    [earlier, later],
    [later, earlier],
  ]) {
    const [file] = places.map(([tour, cue, step]) => {
      changeDevice();
      saveTourStep(tour, { cue, step });
      return progressFileText();
    });
    openProgressFile(file);
    expect(nextStepOf(getProgress()).address).toBe('#story=tour-2&cue=repair');
  }
});
