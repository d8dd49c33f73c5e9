import { expect, test, vi } from 'vitest';
import { progressWithAnswer } from '../../content/challenges';
import { backupText } from '../../site/shell/backup/backup';
import { giveEachTestADevice, readParts, saveInAnotherTab, stored } from '../../testing/teaching/reader-device';
import { changeChallengeProgress, getChallengeProgress } from './challenge-record';
import { nextStepOf } from './next-step';
import { getProgress } from './progress';
import { isProgressSaved } from './progress-store';

giveEachTestADevice();

const KEY = 'raftarium.challenges';
const THEIRS = { version: 1, answers: { 'twice.9': { right: true, confidence: 'fair', times: 1 } } };
const answer = (name: string) => changeChallengeProgress((before) => progressWithAnswer(before, name, true, 'fair'));
const fillStorage = () =>
  vi.spyOn(window.localStorage, 'setItem').mockImplementation(() => {
    throw new Error('full');
  });

test('a backup includes what another tab has saved since this one opened', () => {
  expect(getProgress().answers).toEqual({});
  saveInAnotherTab(KEY, THEIRS);
  expect(JSON.parse(backupText()).answers).toEqual(THEIRS.answers);
});

test('progress that can’t be saved still counts, and can be backed up', () => {
  fillStorage();
  readParts('tour-2/longest');
  expect(isProgressSaved()).toBe(false);
  expect(nextStepOf(getProgress()).address).toBe('#story=tour-2&cue=on-majority');
  expect(Object.keys(JSON.parse(backupText()).practice.read)).toEqual(['tour-2/longest']);
});

test('an unsaved answer is saved once there’s room, along with another tab’s', () => {
  const full = fillStorage();
  answer('twice.1');
  saveInAnotherTab(KEY, THEIRS);
  full.mockRestore();
  answer('twice.2');
  expect(Object.keys(JSON.parse(stored.get(KEY)!).answers)).toEqual(['twice.9', 'twice.1', 'twice.2']);
  expect(isProgressSaved()).toBe(true);
});

test('leaves alone what a newer version has saved', () => {
  stored.set(KEY, '{"version":2}');
  answer('twice.1');
  expect(stored.get(KEY)).toBe('{"version":2}');
  expect([Object.keys(getChallengeProgress().answers), isProgressSaved()]).toEqual([['twice.1'], false]);
});
