import { expect, test } from 'vitest';
import { progressWithAnswer } from '../../content/challenges';
import { TOUR_OUTLINE } from '../../content/tour-outline';
import { backupText, openBackup } from '../../site/shell/backup/backup';
import { changeDevice, giveEachTestADevice, goToDay, readParts, stored } from '../../testing/teaching/reader-device';
import { changeChallengeProgress } from './challenge-record';
import { getPractice, saveAttempt, saveExplanation, saveTourStep } from './practice-record';
import { dueRules } from './practice-round';
import { getProgress } from './progress';
import { saveSolvedPuzzle } from './solved-puzzles';

giveEachTestADevice();

const due = () => dueRules(getProgress()).map(({ id }) => id);

test('progress from before the practice record carries over, with its mistakes first', () => {
  const places = { tour: { cue: 'end', step: 60 }, 'tour-2': { cue: 'prev-log', step: 15 } };
  stored.set('raftarium.reading', JSON.stringify({ last: 'tour-2', places }));
  stored.set('raftarium.missed-turns', '["tour-2/turn-vote", 7]');
  changeChallengeProgress((before) => progressWithAnswer(before, 'stale-read.1', false, 'fair'));
  const parts = [...TOUR_OUTLINE.filter(({ tour }) => tour === 'tour').map(({ key }) => key), 'tour-2/entries'];
  const all = ['last-term', 'read', 'one-vote', 'majority', 'timeouts', 'log-behind', 'newer-term'];
  expect(due()).toEqual(all);
  readParts('tour-3/swap');
  expect(Object.keys(getPractice().read).sort()).toEqual([...parts, 'tour-3/swap'].sort());
  expect(due()).toEqual(all);
});

test('a record that knows only exercises gives each rule their misses and their dates', () => {
  const [at, later] = [Date.now(), Date.now() + 3 * 86_400_000];
  const right = { count: 2, at, result: 'right', rights: 2, due: later };
  const attempts = {
    'turn/tour-2/turn-vote': right,
    'turn/tour-2/turn-count': right,
    'challenge/figure-8': { count: 1, at, result: 'wrong', rights: 0, due: at },
  };
  stored.set('raftarium.practice', JSON.stringify({ version: 1, read: {}, attempts, explanations: {} }));
  goToDay(2);
  expect(due()).toEqual(['own-term']);
  saveAttempt('turn/tour-2/turn-count', 'right');
  expect(due()).toEqual([]);
  goToDay(5);
  expect(due()).toEqual(['own-term', 'last-term']);
});

test('damaged entries are left out, and the record of a newer version is not overwritten', () => {
  const damaged = { read: { 'tour/raft': 5, 'tour/five': 'x' }, attempts: { a: { count: 1 } }, explanations: [null] };
  stored.set('raftarium.practice', JSON.stringify({ version: 1, ...damaged }));
  expect(getPractice()).toEqual({ read: { 'tour/raft': 5 }, attempts: {}, explanations: {} });
  stored.set('raftarium.practice', '{"version":2}');
  expect(saveExplanation('tour/raft', { text: 'Mine', ticked: null })).toBe(false);
  expect(stored.get('raftarium.practice')).toBe('{"version":2}');
});

test('a file takes all progress to another device, and loses nothing of what is there', () => {
  readParts('tour-2/longest');
  saveAttempt('turn/tour-2/turn-vote', 'wrong');
  saveSolvedPuzzle('longest', 6);
  saveExplanation('tour-2/longest', { text: 'On the laptop', ticked: [1] });
  changeChallengeProgress((before) => progressWithAnswer(before, 'long-log.1', true, 'fair'));
  const [file, before] = [backupText(), getProgress()];
  changeDevice();
  expect(openBackup(file)).toEqual(['opened']);
  expect(getProgress()).toEqual(before);

  changeDevice();
  goToDay(2);
  saveAttempt('turn/tour-2/turn-vote', 'right');
  saveExplanation('tour-2/longest', { text: 'On the phone', ticked: [0] });
  openBackup(file);
  openBackup(file);
  expect(due()).not.toContain('last-term');
  expect(getPractice().explanations['tour-2/longest']).toMatchObject({ text: 'On the phone\n\nOn the laptop' });
});

test('a mistake that was reviewed on another device stays reviewed, in whichever order the files are opened', () => {
  for (const times of [1, 2, 1]) {
    const answers = { 'long-log.1': { right: false, confidence: 'fair', times } };
    openBackup(JSON.stringify({ version: 1, answers, tasks: {} }));
  }
  expect(getProgress().answers['long-log.1']).toMatchObject({ right: false, times: 2 });
});

test('looking up a part counts as reading it, but leaves the saved place alone', () => {
  saveTourStep('tour', { cue: 'log', step: 25 });
  const { reading } = getProgress();
  for (const cue of TOUR_OUTLINE.find(({ key }) => key === 'tour-2/longest')?.steps ?? [])
    saveTourStep('tour-2', { cue, step: 30 }, true);
  expect(getProgress().reading).toEqual(reading);
  expect(Object.keys(getPractice().read)).toEqual(['tour-2/longest']);
});

test('a file with only challenges opens, and any other file is refused', () => {
  const answers = { 'long-log.1': { right: false, confidence: 'certain', times: 1 } };
  expect(openBackup(JSON.stringify({ version: 1, answers, tasks: {} }))).toEqual(['opened']);
  expect(due()).toEqual(['last-term']);
  for (const text of ['', '[]', '{"version":5,"seed":1}']) expect(openBackup(text)).toEqual(['notBackup']);
  expect(openBackup('{"version":1,"answers":{},"practice":{"version":2}}')).toEqual(['newer']);
});
