/** One file with everything that a person made in this browser. Opening it only adds. */

import { codeDraftsOf, loadCodeDrafts, mergeCodeDrafts, storageOf } from '../../../activities/code-editor/code-drafts';
import { addReplaced, loadDraft, loadReplaced, mergeCode } from '../../../activities/code-editor/saved-code';
import { addTexts, savedTexts } from '../../../activities/example/saved-texts';
import { changeChallengeProgress, getChallengeProgress } from '../../../activities/progress/challenge-record';
import {
  changePractice,
  getPractice,
  PRACTICE_VERSION,
  type PracticeRecord,
  practiceOf,
} from '../../../activities/progress/practice-record';
import { isProgressSaved } from '../../../activities/progress/progress-store';
import {
  changeReadingProgress,
  getReadingProgress,
  readingProgressOf,
} from '../../../activities/progress/reading-progress';
import {
  saveSolvedPuzzle,
  saveWonGame,
  solvedPuzzles,
  solvedPuzzlesOf,
  wonGames,
  wonGamesOf,
} from '../../../activities/progress/solved-puzzles';
import { PROTOCOL_STORAGE } from '../../../activities/user-protocol/draft-and-consent';
import { challengeProgressOf } from '../../../content/challenges/challenge-progress';
import { isTour } from '../../../content/tours/catalog';
import { isRecord, parseJson } from '../../../engine/utils';
import { getSavedLectureStore, readShelf } from '../../../presenting/saved-lectures';
import { addSavedBranches, isSavedBranch, savedBranches } from '../../../store/saved-branches';
import { upgradeBackup } from '../../../upgrade/storage';
import { USER_FUNCTION_IDS } from '../../../user-code/rules/user-functions';

const VERSION = 2;
const EDITORS = [...USER_FUNCTION_IDS.map(storageOf), PROTOCOL_STORAGE];

export const backupText = (): string =>
  JSON.stringify({
    version: VERSION,
    ...getChallengeProgress(),
    reading: getReadingProgress(),
    puzzles: solvedPuzzles(),
    games: wonGames(),
    practice: { version: PRACTICE_VERSION, ...getPractice() },
    code: loadCodeDrafts(),
    protocol: loadDraft(PROTOCOL_STORAGE),
    replaced: Object.fromEntries(EDITORS.map(({ id }) => [id, loadReplaced(id)])),
    examples: savedTexts().map(({ text }) => text),
    lectures: getSavedLectureStore().records(),
    branches: savedBranches.get().branches,
  });

export type OpeningResult = 'opened' | 'notBackup' | 'newer' | 'notSaved' | 'partly';

export function openBackup(text: string): OpeningResult {
  const saved = parseJson(text);
  if (!isRecord(saved) || typeof saved.version !== 'number' || !isRecord(saved.answers)) return 'notBackup';
  const file = upgradeBackup(saved);
  const { practice, replaced, examples, branches } = file;
  if (saved.version > VERSION || (isRecord(practice) && Number(practice.version) > PRACTICE_VERSION)) return 'newer';
  const shelf = readShelf(file.lectures);
  if (!shelf || !isRecord(practice) || !isRecord(replaced) || !Array.isArray(examples) || !Array.isArray(branches))
    return 'notBackup';
  changePractice((own) => merged(own, practiceOf(practice)));
  addProgress(file);
  const wereSaved = [
    isProgressSaved(),
    mergeCodeDrafts(codeDraftsOf(file.code)),
    typeof file.protocol !== 'string' || mergeCode(PROTOCOL_STORAGE, file.protocol),
    ...EDITORS.map((editor) => addReplaced(editor, replaced[editor.id])),
    addTexts(examples.filter((text) => typeof text === 'string')),
    getSavedLectureStore().addMissing(shelf.lectures),
    addSavedBranches(branches.filter(isSavedBranch)),
  ];
  if (wereSaved.includes(false)) return 'notSaved';
  return shelf.others.length === 0 && branches.every(isSavedBranch) ? 'opened' : 'partly';
}

function addProgress(file: Readonly<Record<string, unknown>>): void {
  const reading = readingProgressOf(file.reading);
  // A place has no date, so the one in a tour stays. Continue still skips the parts that the backup has read.
  changeReadingProgress((own) => ({
    last: own.last ?? reading.last,
    places: joined(own.places, reading.places, (a, b, story) => (!isTour(story) && b.step > a.step ? b : a)),
  }));
  for (const [id, moves] of Object.entries(solvedPuzzlesOf(file.puzzles))) saveSolvedPuzzle(id, moves);
  for (const [id, moves] of Object.entries(wonGamesOf(file.games))) if (!wonGames()[id]) saveWonGame(id, moves);
  const { answers, tasks } = challengeProgressOf(file);
  changeChallengeProgress((own) => ({
    // The count tells whether a mistake has been reviewed, which may have happened on either device.
    answers: joined(answers, own.answers, (theirs, ours) => ({ ...ours, times: Math.max(ours.times, theirs.times) })),
    tasks: { ...tasks, ...own.tasks },
  }));
}

/** Merges two records, calling `choose` for the keys that both have. */
function joined<Value>(
  own: Readonly<Record<string, Value>>,
  other: Readonly<Record<string, Value>>,
  choose: (own: Value, other: Value, key: string) => Value,
): Record<string, Value> {
  const chosen = Object.entries(other).map(([key, one]) => [
    key,
    Object.hasOwn(own, key) ? choose(own[key], one, key) : one,
  ]);
  return { ...own, ...Object.fromEntries(chosen) };
}

const paragraphsOf = (text: string) => text.split('\n\n').map((paragraph) => paragraph.trim());

/** The later attempt wins. The later written answer gains the paragraphs that only the earlier one has. */
const merged = (own: PracticeRecord, other: PracticeRecord): PracticeRecord => ({
  ...other,
  ...own,
  read: joined(own.read, other.read, (a, b) => Math.min(a, b)),
  attempts: joined(own.attempts, other.attempts, (a, b) => (b.at > a.at ? b : a)),
  explanations: joined(own.explanations, other.explanations, (a, b) => {
    const [later, earlier] = b.at > a.at ? [b, a] : [a, b];
    const missing = paragraphsOf(earlier.text).filter((one) => !paragraphsOf(later.text).includes(one));
    return { ...later, text: [later.text, ...missing].filter(Boolean).join('\n\n') };
  }),
});
