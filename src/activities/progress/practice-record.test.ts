import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { progressWithAnswer } from '../../content/challenges';
import { CORE_CHALLENGE_IDS } from '../../content/core-topics';
import { PUZZLES } from '../../content/puzzles';
import { TOUR_OUTLINE } from '../../content/tour-outline';
import { getChallengeProgressStore } from '../challenge/progress-store';
import { dueExercises, sessionOf } from './due-exercises';
import { EXERCISES, openStageOf } from './path';
import { loadPractice, saveAttempt, saveExplanation, saveTourStep } from './practice-record';
import type { Progress } from './progress';
import { openProgressFile, progressFileText } from './progress-file';
import { loadReadingProgress, saveReadingStep } from './reading-progress';
import { saveSolvedPuzzle, solvedPuzzles } from './solved-puzzles';

const stored = new Map<string, string>();
const localStorage = {
  getItem: (key: string) => stored.get(key) ?? null,
  setItem: (key: string, text: string) => stored.set(key, text),
  removeItem: (key: string) => stored.delete(key),
};
const goToDay = (day: number) => vi.setSystemTime(new Date(2027, 0, 10 + day, 15));

function changeDevice() {
  stored.clear();
  getChallengeProgressStore().clear();
}

beforeEach(() => {
  vi.stubGlobal('window', { localStorage });
  goToDay(0);
  changeDevice();
});
afterEach(() => {
  vi.unstubAllGlobals();
  vi.useRealTimers();
});

const progress = (): Progress => ({
  reading: loadReadingProgress(),
  answers: getChallengeProgressStore().getState().answers,
  puzzles: solvedPuzzles(),
  practice: loadPractice(),
});
const due = () => dueExercises(progress()).map(({ key }) => key);
const exercisesOf = (part: string) => EXERCISES.filter((one) => one.part.key === part).map(({ key }) => key);

function read(key: string) {
  for (const { tour, steps } of TOUR_OUTLINE.filter((part) => part.key === key)) {
    for (const [i, cue] of steps.entries()) {
      saveTourStep(tour, cue);
      saveReadingStep(tour, { cue, step: i + 1 });
    }
  }
}

test('every core challenge and every puzzle with a solution belongs to one part', () => {
  const ids = (kind: string) => EXERCISES.filter((one) => one.kind === kind).map(({ id }) => id);
  expect(ids('challenge').sort()).toEqual(CORE_CHALLENGE_IDS.toSorted());
  expect(ids('puzzle')).toHaveLength(PUZZLES.length - 1);
});

test('the exercises of a part are due on the day after it was read, and those of earlier parts are not', () => {
  read('tour-2/longest');
  expect(due()).toEqual([]);
  goToDay(1);
  expect(due()).toEqual(exercisesOf('tour-2/longest'));
  expect(due()).toEqual(expect.arrayContaining(['turn/tour-2/turn-vote', 'challenge/long-log', 'puzzle/longest']));
  saveAttempt('challenge/long-log', 'wrong');
  expect(due()[0]).toBe('challenge/long-log');
});

test('a session has what fits into five minutes', () => {
  const first = (kind: string, count: number) => EXERCISES.filter((one) => one.kind === kind).slice(0, count);
  expect(sessionOf([...first('puzzle', 3), ...first('turn', 3)])).toEqual([...first('puzzle', 2), ...first('turn', 2)]);
});

test('the path leads through a part that was read: decide, break, explain', () => {
  const open = () => openStageOf(progress());
  expect(open()).toBeUndefined();
  read('tour-2/longest');
  saveAttempt('turn/tour-2/turn-vote', 'wrong');
  expect(open()).toMatchObject({ type: 'decide', state: 'missed' });
  for (const key of exercisesOf('tour-2/longest')) if (key.startsWith('turn/')) saveAttempt(key, 'right');
  expect(open()?.type).toBe('break');
  saveSolvedPuzzle('longest', 6);
  saveExplanation('tour-2/longest', { text: 'A draft', ticked: null });
  expect(open()?.address).toBe('#explain=tour-2/longest');
  saveExplanation('tour-2/longest', { text: 'An answer', ticked: [] });
  expect(open()).toBeUndefined();
});

test('progress from before the practice record carries over, with its mistakes first', () => {
  const places = { tour: { cue: 'end', step: 60 }, 'tour-2': { cue: 'prev-log', step: 15 } };
  stored.set('raftarium.reading', JSON.stringify({ last: 'tour-2', places }));
  stored.set('raftarium.missed-turns', '["tour-2/turn-vote", 7]');
  getChallengeProgressStore().change((before) => progressWithAnswer(before, 'stale-read.1', false, 'fair'));
  const parts = [...TOUR_OUTLINE.filter(({ tour }) => tour === 'tour').map(({ key }) => key), 'tour-2/entries'];
  const all = ['turn/tour-2/turn-vote', 'challenge/stale-read', ...parts.flatMap(exercisesOf)];
  expect(due()).toEqual(all);
  read('tour-3/swap');
  expect(Object.keys(loadPractice().read).sort()).toEqual([...parts, 'tour-3/swap'].sort());
  expect(due()).toEqual(all);
});

test('damaged entries are left out, and the record of a newer version is not overwritten', () => {
  const damaged = { read: { 'tour/raft': 5, 'tour/five': 'x' }, attempts: { a: { count: 1 } }, explanations: [null] };
  stored.set('raftarium.practice', JSON.stringify({ version: 1, ...damaged }));
  expect(loadPractice()).toEqual({ read: { 'tour/raft': 5 }, attempts: {}, explanations: {} });
  stored.set('raftarium.practice', '{"version":2}');
  expect(saveExplanation('tour/raft', { text: 'Mine', ticked: null })).toBe(false);
  expect(stored.get('raftarium.practice')).toBe('{"version":2}');
});

test('a file takes all progress to another device, and loses nothing of what is there', () => {
  read('tour-2/longest');
  saveAttempt('turn/tour-2/turn-vote', 'wrong');
  saveSolvedPuzzle('longest', 6);
  saveExplanation('tour-2/longest', { text: 'On the laptop', ticked: [1] });
  getChallengeProgressStore().change((before) => progressWithAnswer(before, 'long-log.1', true, 'fair'));
  const [file, before] = [progressFileText(), progress()];
  changeDevice();
  expect(openProgressFile(file)).toBe('opened');
  expect(progress()).toEqual(before);

  changeDevice();
  goToDay(1);
  saveAttempt('turn/tour-2/turn-vote', 'right');
  saveExplanation('tour-2/longest', { text: 'On the phone', ticked: [0] });
  openProgressFile(file);
  openProgressFile(file);
  expect(due()).not.toContain('turn/tour-2/turn-vote');
  expect(loadPractice().explanations['tour-2/longest']).toMatchObject({ text: 'On the phone\n\nOn the laptop' });
});

test('a file with only challenges opens, and any other file is refused', () => {
  const answers = { 'long-log.1': { right: false, confidence: 'certain', times: 1 } };
  expect(openProgressFile(JSON.stringify({ version: 1, answers, tasks: {} }))).toBe('opened');
  expect(due()).toEqual(['challenge/long-log']);
  for (const text of ['', '[]', '{"version":5,"seed":1}']) expect(openProgressFile(text)).toBe('notProgress');
  expect(openProgressFile('{"version":1,"answers":{},"practice":{"version":2}}')).toBe('newer');
});
