/** Two browsers make, edit, and delete work at random, and open each other's backups and their own in any order. */

import { range } from 'd3';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { saveVerdict, storageOf } from '../../../activities/code-editor/code-drafts';
import { loadDraft, loadReplaced, saveDraft } from '../../../activities/code-editor/saved-code';
import { removeText, savedTexts, saveText } from '../../../activities/example/saved-texts';
import { changeChallengeProgress, getChallengeProgress } from '../../../activities/progress/challenge-record';
import { getPractice, saveAttempt, saveExplanation } from '../../../activities/progress/practice-record';
import { saveSolvedPuzzle, solvedPuzzles } from '../../../activities/progress/solved-puzzles';
import { PROTOCOL_STORAGE } from '../../../activities/user-protocol/draft-and-consent';
import { progressWithAnswer, progressWithCompletedTask } from '../../../content/challenges';
import { COURSE } from '../../../content/course';
import { createLecture } from '../../../engine/share/lecture-file';
import { getSavedLectureStore } from '../../../presenting/saved-lectures';
import { putSavedBranch, removeSavedBranch, savedBranches } from '../../../store/saved-branches';
import { changeDevice, giveEachTestADevice, readParts, stored } from '../../../testing/teaching/reader-device';
import { backupText, openBackup } from './backup';

giveEachTestADevice();

const EDITORS = [storageOf('grantVote'), PROTOCOL_STORAGE];
const lectures = () => getSavedLectureStore().refresh();
const branches = () => savedBranches.get().branches;

/** Every version of everything in this browser, read from the stores and not from a backup. */
function versions(): string[] {
  const { read, attempts, explanations } = getPractice();
  const { answers, tasks } = getChallengeProgress();
  return Object.entries({
    lecture: lectures().map(({ lecture }) => JSON.stringify(lecture)),
    branch: branches().map(({ title, link }) => `${title} ${link}`),
    scenario: savedTexts().map(({ text }) => text),
    code: EDITORS.flatMap((editor) =>
      [loadDraft(editor) ?? [], loadReplaced(editor.id).map(({ source }) => source)]
        .flat()
        .map((source) => `${editor.id} ${source}`),
    ),
    written: Object.entries(explanations).flatMap(([part, { text }]) =>
      text.split('\n\n').map((paragraph) => `${part} ${paragraph.trim()}`),
    ),
    done: [read, attempts, answers, tasks, solvedPuzzles()].flatMap(Object.keys),
  })
    .flatMap(([kind, all]) => all.map((one) => `${kind} ${one}`))
    .sort();
}

/** @param words text that nothing else has */
function work(below: (count: number) => number, words: string): void {
  const pick = <Item>(all: readonly Item[]): Item | undefined => all[below(all.length)];
  const shelf = getSavedLectureStore();
  const steps = [{ type: 'text', title: 'Slide', notes: words }] as const;
  const [lecture, branch, scenario] = [pick(lectures()), pick(branches()), pick(savedTexts())];
  // Both browsers draw from the same few IDs and names, so they collide.
  const id = below(4);
  const run = { title: null, link: words, scenario: null, group: 0, leftAt: 0, queue: [] };
  pick([
    () => shelf.add(createLecture('Lecture', steps)),
    () => lecture && shelf.change(lecture.id, ({ name }) => createLecture(name, steps)),
    () => lecture && shelf.remove(lecture.id),
    () =>
      branches().some((one) => one.id === id || one.name === `${id}`) || putSavedBranch({ ...run, id, name: `${id}` }),
    () => branch && putSavedBranch({ ...branch, title: words }),
    () => branch && removeSavedBranch(branch.id),
    () => saveText(words, below(2) ? (scenario ?? null) : null),
    () => scenario && removeText(scenario),
    () => saveDraft(EDITORS[below(2)], words),
    () => saveVerdict('grantVote', { source: loadDraft(EDITORS[0]) ?? words, isRight: true }),
    () => saveExplanation(COURSE[below(2)].key, { text: `${words}${pick(['', ' ', '\n'])}`, ticked: null }),
    () => readParts(COURSE[below(COURSE.length)].key),
    () => saveAttempt(`puzzle/p${id}`, below(2) ? 'right' : 'wrong'),
    () => saveSolvedPuzzle(`p${id}`, 1 + below(9)),
    () => changeChallengeProgress((own) => progressWithAnswer(own, `long-log.${id}`, below(2) === 0, 'fair')),
    () => changeChallengeProgress((own) => progressWithCompletedTask(own, `level-${id}`, `#run=${words}`)),
  ])?.();
}

function exchangeBackups(below: (count: number) => number): void {
  const browsers = [new Map<string, string>(), new Map<string, string>()];
  const backups: { readonly text: string; readonly versions: readonly string[] }[] = [];
  const inBrowser = <Result>(which: number, act: () => Result): Result => {
    changeDevice();
    for (const [key, text] of browsers[which]) stored.set(key, text);
    // The two clocks disagree, and neither only moves forward.
    vi.setSystemTime(1_800_000_000_000 + below(20));
    const result = act();
    browsers[which] = new Map(stored);
    return result;
  };
  const save = () => backups.push({ text: backupText(), versions: versions() }) - 1;
  const open = (which: number, place: number) => {
    const { text, versions: theirs } = backups[place];
    const own = inBrowser(which, versions);
    expect(inBrowser(which, () => openBackup(text))).toBe('opened');
    inBrowser(which, () => {
      expect(versions()).toEqual([...new Set([...own, ...theirs])].sort());
      expect(new Set(branches().map(({ id }) => id)).size).toBe(branches().length);
      expect(new Set(branches().map(({ name }) => name)).size).toBe(branches().length);
      openBackup(text);
      expect(stored).toEqual(browsers[which]);
    });
  };
  for (const turn of range(120)) {
    const [which, choice] = [below(2), below(10)];
    if (choice === 0) inBrowser(which, save);
    else if (choice <= 2 && backups.length > 0) open(which, below(backups.length));
    else inBrowser(which, () => work(below, `<${turn}>`));
  }
  open(1, inBrowser(0, save));
  open(0, inBrowser(1, save));
  expect(inBrowser(0, versions)).toEqual(inBrowser(1, versions));
}

test('a backup adds exactly the versions that are missing, and only once', async () => {
  const upTo = (max: number) => fc.noBias(fc.nat(max));
  await fc.assert(
    fc.property(fc.gen(), async (draw) => exchangeBackups((count) => draw(upTo, Math.max(count - 1, 0)))),
    { numRuns: 40, endOnFailure: true },
  );
});
