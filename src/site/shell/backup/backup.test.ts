import { readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { loadCodeDrafts, saveVerdict } from '../../../activities/code-editor/code-drafts';
import {
  isUnapproved,
  loadDraft,
  loadReplaced,
  saveDraft,
  saveReplaced,
} from '../../../activities/code-editor/saved-code';
import { latestText, savedTexts, saveText } from '../../../activities/example/saved-texts';
import { nextStepOf } from '../../../activities/progress/next-step';
import { getPractice, saveExplanation, saveTourStep } from '../../../activities/progress/practice-record';
import { getProgress } from '../../../activities/progress/progress';
import { saveReadingStep } from '../../../activities/progress/reading-progress';
import { PROTOCOL_STORAGE } from '../../../activities/user-protocol/draft-and-consent';
import { COURSE } from '../../../content/course';
import { getSavedLectureStore } from '../../../presenting/saved-lectures';
import { changeDevice, giveEachTestADevice, goToDay, readParts, stored } from '../../../testing/teaching/reader-device';
import { backupText, openBackup } from './backup';

giveEachTestADevice();

const SOLVED = { source: 'return solved', isRight: true };
const BEGUN = { source: 'return begun', isRight: false };

function backupOf(draft: typeof SOLVED): string {
  saveVerdict('grantVote', draft);
  const file = backupText();
  changeDevice();
  return file;
}

test('a backup restores a solved exercise, whose code waits for consent to run', () => {
  expect(openBackup(backupOf(SOLVED))).toBe('opened');
  expect(loadCodeDrafts()).toEqual({ grantVote: SOLVED });
  expect(isUnapproved(SOLVED.source)).toBe(true);
});

test.each([
  [SOLVED, BEGUN],
  [BEGUN, SOLVED],
])('the solution stays in the editor, and the other code is set aside (file: $source)', (inFile, onDevice) => {
  const file = backupOf(inFile);
  saveVerdict('grantVote', onDevice);
  openBackup(file);
  openBackup(file);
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
    expect(openBackup(file)).toBe('notSaved');
    expect(loadCodeDrafts()).toEqual({ grantVote: BEGUN });
  },
);

test('a backup restores the reader’s protocol, or sets it aside if the device has another', () => {
  saveDraft(PROTOCOL_STORAGE, 'in the file');
  const file = backupText();
  changeDevice();
  expect(openBackup(file)).toBe('opened');
  expect([loadDraft(PROTOCOL_STORAGE), isUnapproved('in the file')]).toEqual(['in the file', true]);
  saveDraft(PROTOCOL_STORAGE, 'on the device');
  expect(openBackup(file)).toBe('opened');
  expect([loadDraft(PROTOCOL_STORAGE), loadReplaced('own')]).toMatchObject([
    'on the device',
    [{ source: 'in the file' }],
  ]);
});

test('a backup adds the reader’s examples once, and the device’s own still opens first', () => {
  saveText('servers 3', null);
  saveText('servers 5', null);
  const file = backupText();
  changeDevice();
  saveText('servers 5', null);
  for (const _ of [1, 2]) expect(openBackup(file)).toBe('opened');
  expect([
    savedTexts()
      .map(({ text }) => text)
      .sort(),
    latestText()?.text,
  ]).toEqual([['servers 3', 'servers 5'], 'servers 5']);
});

test.each([
  ['tours', ['tour-2', 'repair', 20], ['tour', 'lacks', 30]],
  ['parts of a tour', ['tour-2', 'repair', 20], ['tour-2', 'append', 5]],
] as const)('an older backup doesn’t move Continue if the %s were taken out of order', (_, first, second) => {
  const [older] = [first, second].map(([tour, cue, step]) => {
    saveTourStep(tour, { cue, step });
    return backupText();
  });
  openBackup(older);
  expect(nextStepOf(getProgress()).address).toBe(`#story=${second[0]}&cue=${second[1]}`);
});

test('Continue skips the parts that a backup has read, and a chapter opens at the further place', () => {
  readParts(...COURSE.slice(0, 9).map(({ key }) => key));
  saveReadingStep('reads', { cue: 'lease', step: 9 });
  const file = backupText();
  changeDevice();
  saveReadingStep('reads', { cue: 'stale', step: 2 });
  saveTourStep('tour', { cue: 'lacks', step: 30 });
  openBackup(file);
  expect(nextStepOf(getProgress())).toMatchObject({ part: COURSE[9] });
  expect(getProgress().reading.places.reads.cue).toBe('lease');
});

test('a written answer is kept even if a later one happens to contain its words', () => {
  saveExplanation('tour/server', { text: 'No', ticked: null });
  const file = backupText();
  goToDay(2);
  saveExplanation('tour/server', { text: 'Nobody wins.', ticked: null });
  openBackup(file);
  expect(getPractice().explanations['tour/server'].text).toBe('Nobody wins.\n\nNo');
});

test('a backup of version 1 opens whole', () => {
  const file = readFileSync('src/testing/released/backup-1.txt', 'utf8');
  expect(openBackup(file)).toBe('opened');
  expect(JSON.parse(backupText())).toMatchObject({ ...JSON.parse(file), version: 2 });
});

test('a newer or incomplete backup is refused before anything is added', () => {
  const file = JSON.parse(backupOf(SOLVED));
  expect(openBackup(JSON.stringify({ ...file, version: 3 }))).toBe('newer');
  expect(openBackup(JSON.stringify({ ...file, lectures: undefined }))).toBe('notBackup');
  expect(stored.size).toBe(0);
});

test('a lecture that can’t be read stays in the backup, and opening it says so and adds the rest', () => {
  stored.set('raftarium.lectures', '[{"id":"damaged"}]');
  getSavedLectureStore().add({ name: 'Whole', steps: [] }, '45-minutes');
  const [file, lectures] = [backupText(), getSavedLectureStore().getState()];
  expect(JSON.parse(file).lectures).toContainEqual({ id: 'damaged' });
  changeDevice();
  goToDay(2);
  expect(openBackup(file)).toBe('partly');
  expect(getSavedLectureStore().getState()).toEqual(lectures);
});

test('code that was set aside in a backup waits for consent to run', () => {
  saveReplaced('own', [{ source: 'set aside', at: 1 }]);
  const file = backupText();
  openBackup(file);
  expect(isUnapproved('set aside')).toBe(false);
  changeDevice();
  openBackup(file);
  expect([loadReplaced('own'), isUnapproved('set aside')]).toEqual([[{ source: 'set aside', at: 1 }], true]);
});
