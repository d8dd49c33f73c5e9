import { expect, test, vi } from 'vitest';
import { changeDevice, giveEachTestADevice, stored } from '../../testing/teaching/reader-device';
import { loadCodeDrafts, saveVerdict } from '../code-editor/code-drafts';
import { isUnapproved } from '../code-editor/useRestorableDraft';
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
