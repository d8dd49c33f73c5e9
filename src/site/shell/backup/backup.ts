/** One file with everything that a person made in this browser. Opening it only adds. */

import { codeDraftsOf, loadCodeDrafts, mergeCodeDrafts, storageOf } from '../../../activities/code-editor/code-drafts';
import { addReplaced, loadDraft, loadReplaced, mergeCode } from '../../../activities/code-editor/saved-code';
import { addTexts, savedTexts } from '../../../activities/editor/saved-texts';
import { changeChallengeProgress, getChallengeProgress } from '../../../activities/progress/challenge-record';
import { mergedChallenges, mergedPractice, mergedReading } from '../../../activities/progress/merge-progress';
import {
  changePractice,
  getPractice,
  PRACTICE_VERSION,
  practiceOf,
} from '../../../activities/progress/practice-record';
import { isProgressSaved } from '../../../activities/progress/progress-store';
import { QUIZ_PREFIX } from '../../../activities/progress/quiz-score';
import {
  changeReadingProgress,
  getReadingProgress,
  readingProgressOf,
} from '../../../activities/progress/reading-progress';
import { forgetPlaythroughs } from '../../../activities/progress/saved-playthroughs';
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
import { parseBreakpoints } from '../../../engine/trace/breakpoints';
import { isRecord, parseJson } from '../../../engine/utils';
import { getSavedLectureStore, readShelf } from '../../../presenting/saved-lectures';
import { addSavedBranches, isSavedBranch, savedBranches } from '../../../store/saved-branches';
import { addBreakpoints, savedBreakpoints } from '../../../store/saved-breakpoints';
import { upgradeBackup } from '../../../upgrade/storage';
import { USER_FUNCTION_IDS } from '../../../user-code/rules/user-functions';

const VERSION = 3;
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
    breakpoints: savedBreakpoints(),
  });

export type OpeningResult = 'opened' | 'notBackup' | 'newer' | 'notSaved' | 'partly' | 'tooManyBreakpoints';

export function openBackup(text: string): OpeningResult {
  const saved = parseJson(text);
  if (!isRecord(saved) || typeof saved.version !== 'number' || !isRecord(saved.answers)) return 'notBackup';
  const file = upgradeBackup(saved);
  const { practice, replaced, examples, branches } = file;
  if (saved.version > VERSION || (isRecord(practice) && Number(practice.version) > PRACTICE_VERSION)) return 'newer';
  const shelf = readShelf(file.lectures);
  if (!shelf || !isRecord(practice) || !isRecord(replaced) || !Array.isArray(examples) || !Array.isArray(branches))
    return 'notBackup';
  if (file.breakpoints !== null && !Array.isArray(file.breakpoints)) return 'notBackup';
  changePractice((own) => mergedPractice(own, practiceOf(practice)));
  addProgress(file);
  const breakpoints = file.breakpoints && addBreakpoints(parseBreakpoints(file.breakpoints));
  const wereSaved = [
    isProgressSaved(),
    breakpoints?.isSaved,
    mergeCodeDrafts(codeDraftsOf(file.code)),
    typeof file.protocol !== 'string' || mergeCode(PROTOCOL_STORAGE, file.protocol),
    ...EDITORS.map((editor) => addReplaced(editor, replaced[editor.id])),
    addTexts(examples.filter((text) => typeof text === 'string')),
    getSavedLectureStore().addMissing(shelf.lectures),
    addSavedBranches(branches.filter(isSavedBranch)),
  ];
  if (wereSaved.includes(false)) return 'notSaved';
  if (shelf.others.length > 0 || !branches.every(isSavedBranch)) return 'partly';
  return breakpoints?.isWhole === false ? 'tooManyBreakpoints' : 'opened';
}

function addProgress(file: Readonly<Record<string, unknown>>): void {
  changeReadingProgress((own) => mergedReading(own, readingProgressOf(file.reading)));
  for (const [id, moves] of Object.entries(solvedPuzzlesOf(file.puzzles))) saveSolvedPuzzle(id, moves);
  for (const [id, moves] of Object.entries(wonGamesOf(file.games))) if (!wonGames()[id]) saveWonGame(id, moves);
  changeChallengeProgress((own) => mergedChallenges(own, challengeProgressOf(file)));
  // A test that this tab has begun would mix its own results into the merged ones. The saved answers resume it.
  forgetPlaythroughs(QUIZ_PREFIX);
}
