/** Exports and imports the reader's progress as a file, to back it up or move it to another device. */
import { CHALLENGE_PROGRESS_FORMAT_VERSION, challengeProgressOf } from '../../content/challenges/challenge-progress';
import { isRecord, parseJson } from '../../engine/utils';
import { codeDraftsOf, loadCodeDrafts, mergeCodeDrafts } from '../code-editor/code-drafts';
import { loadDraft, mergeCode } from '../code-editor/saved-code';
import { addTexts, savedTexts } from '../example/saved-texts';
import { PROTOCOL_STORAGE } from '../user-protocol/draft-and-consent';
import { changeChallengeProgress, getChallengeProgress } from './challenge-record';
import { changePractice, getPractice, PRACTICE_VERSION, type PracticeRecord, practiceOf } from './practice-record';
import { isProgressSaved } from './progress-store';
import { getReadingProgress, mergeReadingProgress, readingProgressOf } from './reading-progress';
import { saveSolvedPuzzle, saveWonGame, solvedPuzzles, solvedPuzzlesOf, wonGames, wonGamesOf } from './solved-puzzles';

/** Challenge progress stays at the top level, as in older files. Other progress goes in additional fields. */
export const progressFileText = (): string =>
  JSON.stringify({
    version: CHALLENGE_PROGRESS_FORMAT_VERSION,
    ...getChallengeProgress(),
    reading: getReadingProgress(),
    puzzles: solvedPuzzles(),
    games: wonGames(),
    code: loadCodeDrafts(),
    protocol: loadDraft(PROTOCOL_STORAGE),
    examples: savedTexts().map(({ text }) => text),
    practice: { version: PRACTICE_VERSION, ...getPractice() },
  });

export type OpeningResult = 'opened' | 'notProgress' | 'newer' | 'notSaved';

/** Merges a file's progress into the progress on this device. */
export function openProgressFile(text: string): OpeningResult {
  const file = parseJson(text);
  if (!isRecord(file) || typeof file.version !== 'number' || !isRecord(file.answers)) return 'notProgress';
  const practice = isRecord(file.practice) ? file.practice : {};
  if (file.version > CHALLENGE_PROGRESS_FORMAT_VERSION || Number(practice.version) > PRACTICE_VERSION) return 'newer';
  changePractice((own) => merged(own, practiceOf(practice)));
  mergeReadingProgress(readingProgressOf(file.reading));
  for (const [id, moves] of Object.entries(solvedPuzzlesOf(file.puzzles))) saveSolvedPuzzle(id, moves);
  for (const [id, moves] of Object.entries(wonGamesOf(file.games))) if (!wonGames()[id]) saveWonGame(id, moves);
  const { answers, tasks } = challengeProgressOf(file);
  changeChallengeProgress((own) => ({
    // The count tells whether a mistake has been reviewed, which may have happened on either device.
    answers: joined(answers, own.answers, (theirs, ours) => ({ ...ours, times: Math.max(ours.times, theirs.times) })),
    tasks: { ...tasks, ...own.tasks },
  }));
  const isCodeSaved =
    mergeCodeDrafts(codeDraftsOf(file.code)) &&
    (typeof file.protocol !== 'string' || mergeCode(PROTOCOL_STORAGE, file.protocol)) &&
    addTexts(Array.isArray(file.examples) ? file.examples.filter((text) => typeof text === 'string') : []);
  return isCodeSaved && isProgressSaved() ? 'opened' : 'notSaved';
}

/** Merges two records, calling `choose` for the keys that both have. */
function joined<Value>(
  own: Readonly<Record<string, Value>>,
  other: Readonly<Record<string, Value>>,
  choose: (own: Value, other: Value) => Value,
): Record<string, Value> {
  const chosen = Object.entries(other).map(([key, one]) => [
    key,
    Object.hasOwn(own, key) ? choose(own[key], one) : one,
  ]);
  return { ...own, ...Object.fromEntries(chosen) };
}

/** Merges two practice records. The later attempt wins, and if two written answers differ, both texts are kept. */
const merged = (own: PracticeRecord, other: PracticeRecord): PracticeRecord => ({
  ...other,
  ...own,
  read: joined(own.read, other.read, Math.min),
  attempts: joined(own.attempts, other.attempts, (a, b) => (b.at > a.at ? b : a)),
  explanations: joined(own.explanations, other.explanations, (a, b) => {
    const [later, earlier] = b.at > a.at ? [b, a] : [a, b];
    return later.text.includes(earlier.text) ? later : { ...later, text: `${later.text}\n\n${earlier.text}`.trim() };
  }),
});
