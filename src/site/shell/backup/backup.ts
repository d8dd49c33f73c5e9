/** One file with everything that a person made in this browser. Opening it only adds. */

import { codeDraftsOf, loadCodeDrafts, mergeCodeDrafts, storageOf } from '../../../activities/code-editor/code-drafts';
import {
  addReplaced,
  loadDraft,
  loadReplaced,
  mergeCode,
  replacedDraftsOf,
} from '../../../activities/code-editor/saved-code';
import { savedTexts } from '../../../activities/editor/saved-texts';
import { addMissingTexts, backedUpText, backupFactsOf } from '../../../activities/editor/scenario-backup';
import { deletedScenarios } from '../../../activities/editor/scenario-trash';
import { changeChallengeProgress, getChallengeProgress } from '../../../activities/progress/challenge-record';
import {
  mergedChallenges,
  mergedPractice,
  mergedReading,
  overruledAnswers,
  withoutOverruledAttempts,
} from '../../../activities/progress/merge-progress';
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
import { tiedTexts, withRestoredTies } from '../../../presenting/scenario-ties';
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
    exampleFacts: savedTexts().map(backupFactsOf),
    lectures: getSavedLectureStore().records(),
    branches: savedBranches.get().branches,
    breakpoints: savedBreakpoints(),
  });

export type RecordKind = 'scenarios' | 'lectures' | 'branches' | 'code' | 'progress' | 'breakpoints';

/** One thing to tell the reader about opening a backup. */
export type OpeningNote =
  | 'opened'
  | 'notBackup'
  | 'newer'
  | 'notSaved'
  | 'keptAnswers'
  | 'tooManyBreakpoints'
  | { readonly unreadable: readonly RecordKind[] };

type BackupFile = Readonly<Record<string, unknown>>;

/** Returns everything that didn't go as expected, or else just `opened`. */
export function openBackup(text: string): readonly OpeningNote[] {
  const saved = parseJson(text);
  if (!isRecord(saved) || typeof saved.version !== 'number' || !isRecord(saved.answers)) return ['notBackup'];
  const file = upgradeBackup(saved);
  const { practice, replaced, examples, branches } = file;
  if (saved.version > VERSION || (isRecord(practice) && Number(practice.version) > PRACTICE_VERSION)) return ['newer'];
  const shelf = readShelf(file.lectures);
  if (!shelf || !isRecord(practice) || !isRecord(replaced) || !Array.isArray(examples) || !Array.isArray(branches))
    return ['notBackup'];
  if (file.breakpoints !== null && !Array.isArray(file.breakpoints)) return ['notBackup'];
  const scenarios = scenariosOf(examples, file.exampleFacts);
  const code = codeDraftsOf(file.code);
  const progress = progressOf(file, practice);
  const rules = file.breakpoints && parseBreakpoints(file.breakpoints);
  const overruled = overruledAnswers(getChallengeProgress().answers, progress.challenges.answers);
  addProgress({ ...progress, practice: withoutOverruledAttempts(progress.practice, overruled) });
  const breakpoints = rules && addBreakpoints(rules);
  const wereSaved = [
    isProgressSaved(),
    breakpoints?.isSaved,
    mergeCodeDrafts(code),
    typeof file.protocol !== 'string' || mergeCode(PROTOCOL_STORAGE, file.protocol),
    ...EDITORS.map((editor) => addReplaced(editor, replaced[editor.id])),
    addMissingTexts(scenarios.texts, [...deletedScenarios().map(({ saved }) => saved), ...tiedTexts()]),
    getSavedLectureStore().addMissing(shelf.lectures.map((one) => withRestoredTies(one, scenarios.texts))),
    addSavedBranches(branches.filter(isSavedBranch)),
  ];
  const wereRead: Record<RecordKind, boolean> = {
    scenarios: scenarios.isWhole,
    lectures: shelf.others.length === 0,
    branches: branches.every(isSavedBranch),
    code:
      hasAll(code, file.code) &&
      typeof (file.protocol ?? '') === 'string' &&
      Object.entries(replaced).every(([id, drafts]) =>
        hasAll(EDITORS.some((editor) => editor.id === id) ? replacedDraftsOf(drafts) : [], drafts),
      ),
    progress: progress.isWhole,
    breakpoints: hasAll(rules ?? [], file.breakpoints),
  };
  const unreadable = (Object.keys(wereRead) as RecordKind[]).filter((kind) => !wereRead[kind]);
  const notes: OpeningNote[] = [];
  if (wereSaved.includes(false)) notes.push('notSaved');
  if (unreadable.length > 0) notes.push({ unreadable });
  if (breakpoints?.isWhole === false) notes.push('tooManyBreakpoints');
  if (overruled.size > 0) notes.push('keptAnswers');
  return notes.length > 0 ? notes : ['opened'];
}

/** Whether every record in a field of the file was read. A field that's missing has none to lose. */
const hasAll = (read: object, field: unknown): boolean =>
  typeof (field ?? {}) === 'object' && Object.keys(read).length === Object.keys(field ?? {}).length;

/** @param facts one record for each text, in the same order. Older backups don't have them. */
function scenariosOf(examples: readonly unknown[], facts: unknown) {
  const records: readonly unknown[] = Array.isArray(facts) && facts.length === examples.length ? facts : [];
  const texts = examples.flatMap((text, i) => (typeof text === 'string' ? backedUpText(text, records[i]) : []));
  const hasIdentities = texts.every(({ key }) => key !== undefined);
  return { texts, isWhole: hasAll(texts, examples) && (facts === undefined || hasIdentities) };
}

function progressOf(file: BackupFile, savedPractice: BackupFile) {
  const [practice, challenges] = [practiceOf(savedPractice), challengeProgressOf(file)];
  const [reading, puzzles, games] = [
    readingProgressOf(file.reading),
    solvedPuzzlesOf(file.puzzles),
    wonGamesOf(file.games),
  ];
  const isWhole =
    (['read', 'attempts', 'explanations'] as const).every((field) => hasAll(practice[field], savedPractice[field])) &&
    (['answers', 'tasks'] as const).every((field) => hasAll(challenges[field], file[field])) &&
    hasAll(challenges.solved ?? [], file.solved) &&
    hasAll(reading.places, isRecord(file.reading) ? file.reading.places : file.reading) &&
    hasAll(puzzles, file.puzzles) &&
    hasAll(games, file.games);
  return { practice, challenges, reading, puzzles, games, isWhole };
}

function addProgress({ practice, challenges, reading, puzzles, games }: ReturnType<typeof progressOf>): void {
  changePractice((own) => mergedPractice(own, practice));
  changeReadingProgress((own) => mergedReading(own, reading));
  for (const [id, moves] of Object.entries(puzzles)) saveSolvedPuzzle(id, moves);
  for (const [id, moves] of Object.entries(games)) if (!wonGames()[id]) saveWonGame(id, moves);
  changeChallengeProgress((own) => mergedChallenges(own, challenges));
  // A test that this tab has begun would mix its own results into the merged ones. The saved answers resume it.
  forgetPlaythroughs(QUIZ_PREFIX);
}
