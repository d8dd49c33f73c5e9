/** Two browsers make, edit, and delete work at random, and open each other's backups and their own in any order. */
import { range, sort } from 'd3';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { isSolved, loadCodeDrafts, saveVerdict, storageOf } from '../../../activities/code-editor/code-drafts';
import { loadDraft, loadReplaced, saveDraft } from '../../../activities/code-editor/saved-code';
import { removeText, savedTexts, saveText } from '../../../activities/editor/saved-texts';
import { changeChallengeProgress, getChallengeProgress } from '../../../activities/progress/challenge-record';
import { getPractice, saveAttempt, saveExplanation } from '../../../activities/progress/practice-record';
import { hasBeenRight } from '../../../activities/progress/schedule';
import { answerTo, currentSelfTest, selfTest } from '../../../activities/progress/self-test';
import { saveSolvedPuzzle, solvedPuzzles } from '../../../activities/progress/solved-puzzles';
import { PROTOCOL_STORAGE } from '../../../activities/user-protocol/draft-and-consent';
import { progressWithAnswer, progressWithCompletedTask } from '../../../content/challenges';
import { progressWithQuizResult, solvedChallenges } from '../../../content/challenges/challenge-progress';
import { COURSE } from '../../../content/course';
import { createLecture } from '../../../engine/share/lecture-file';
import { getSavedLectureStore } from '../../../presenting/saved-lectures';
import { putSavedBranch, removeSavedBranch, savedBranches } from '../../../store/saved-branches';
import { addBreakpoints, savedBreakpoints } from '../../../store/saved-breakpoints';
import { runsOf } from '../../../testing/seeded-sample';
import { changeDevice, giveEachTestADevice, readParts, stored } from '../../../testing/teaching/reader-device';
import { backupText, openBackup } from './backup';

giveEachTestADevice();

const EDITORS = [storageOf('grantVote'), PROTOCOL_STORAGE];
const lectures = () => getSavedLectureStore().refresh();
const branches = () => savedBranches.get().branches;
const keysWhere = <Value>(all: Readonly<Record<string, Value>>, is: (value: Value) => boolean) =>
  Object.keys(all).filter((key) => is(all[key]));

/** Every version of everything in this browser, read from the stores and not from a backup. */
function versions(): string[] {
  const { read, attempts, explanations } = getPractice();
  const { tasks } = getChallengeProgress();
  // Answers and the attempts at challenges can be overruled, so they're checked separately.
  const others = Object.fromEntries(Object.entries(attempts).filter(([key]) => !key.startsWith('challenge/')));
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
    done: [read, others, tasks, solvedPuzzles()].flatMap(Object.keys),
    right: [
      ...solvedChallenges(getChallengeProgress()),
      ...keysWhere(others, hasBeenRight),
      ...keysWhere(loadCodeDrafts(), isSolved),
    ],
    breakpoint: (savedBreakpoints() ?? []).map((rule) => JSON.stringify(rule)),
  })
    .flatMap(([kind, all]) => all.map((one) => `${kind} ${one}`))
    .sort();
}

/** The first few tests, each with a 1 or a 0 for every question answered so far. */
function testSheets(): string[] {
  const { answers } = getChallengeProgress();
  return range(8).map((number) =>
    selfTest(number, answers)
      .flatMap((item) => answerTo(item, answers) ?? [])
      .map(({ inQuiz, right }) => Number(inQuiz ?? right))
      .join(''),
  );
}

function answerInTest(isRight: boolean): void {
  const { answers } = getChallengeProgress();
  const { id, variant } = currentSelfTest(answers).find((item) => !answerTo(item, answers))!;
  const name = `${id}.${variant}`;
  saveAttempt(`challenge/${id}`, isRight ? 'right' : 'wrong');
  changeChallengeProgress((own) =>
    progressWithQuizResult(progressWithAnswer(own, name, isRight, 'fair'), name, isRight),
  );
}

const snapshot = () => ({
  versions: versions(),
  sheets: testSheets(),
  answers: getChallengeProgress().answers,
  attempts: getPractice().attempts,
});

/** @param words text that nothing else has */
function work(below: (count: number) => number, words: string): void {
  const pick = <Item>(all: readonly Item[]): Item | undefined => all[below(all.length)];
  const shelf = getSavedLectureStore();
  const steps = [{ type: 'text', title: 'Slide', notes: words }] as const;
  // The order of a list depends on what has been stored.
  const lecture = pick(sort(lectures(), (one) => JSON.stringify(one.lecture)));
  const [branch, scenario] = [pick(branches()), pick(sort(savedTexts(), ({ text }) => text))];
  const isRight = below(2) === 0;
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
    () => saveAttempt(`puzzle/p${id}`, pick(['right', 'wrong', 'skipped'] as const)!),
    ...range(3).map(() => () => range(1 + below(5)).map(() => answerInTest(below(2) === 0))),
    () => addBreakpoints([{ type: 'termAbove', term: 1 + id }]),
    () => saveSolvedPuzzle(`p${id}`, 1 + below(9)),
    () => changeChallengeProgress((own) => progressWithAnswer(own, `long-log.${id}`, isRight, 'fair')),
    () => changeChallengeProgress((own) => progressWithCompletedTask(own, `level-${id}`, `#run=${words}`)),
  ])?.();
}

/** Makes storage refuse writes at random, or blocks it entirely. Returns a function that repairs it. */
function breakStorage(below: (count: number) => number, isBlocked: boolean): () => void {
  const { localStorage } = window;
  const setItem = (key: string, text: string) => {
    if (below(3) > 0) throw new Error('full');
    stored.set(key, text);
  };
  Object.assign(window, {
    localStorage: isBlocked ? null : Object.create(localStorage, { setItem: { value: setItem } }),
  });
  return () => Object.assign(window, { localStorage });
}

function exchangeBackups(below: (count: number) => number): void {
  const browsers = [new Map<string, string>(), new Map<string, string>()];
  const backups: ({ readonly text: string } & ReturnType<typeof snapshot>)[] = [];
  const openPage = (storage: ReadonlyMap<string, string> = new Map()) => {
    changeDevice();
    for (const [key, text] of storage) stored.set(key, text);
  };
  const inBrowser = <Result>(which: number, act: () => Result): Result => {
    openPage(browsers[which]);
    // The two clocks disagree, and neither only moves forward.
    vi.setSystemTime(1_800_000_000_000 + below(20));
    const result = act();
    browsers[which] = new Map(stored);
    return result;
  };
  const save = () => backups.push({ text: backupText(), ...snapshot() }) - 1;
  const open = (which: number, place: number) => {
    const theirs = backups[place];
    const own = inBrowser(which, snapshot);
    const marks = (answer?: (typeof own.answers)[string]) => answer && [answer.right, answer.inQuiz ?? answer.right];
    const differing = Object.keys(own.answers).filter(
      (name) => name in theirs.answers && `${marks(own.answers[name])}` !== `${marks(theirs.answers[name])}`,
    );
    expect(inBrowser(which, () => openBackup(theirs.text))).toEqual([differing.length > 0 ? 'keptAnswers' : 'opened']);
    inBrowser(which, () => {
      expect(versions()).toEqual([...new Set([...own.versions, ...theirs.versions])].sort());
      const overruled = [...differing];
      for (const [number, sheet] of testSheets().entries()) {
        const [ours, other] = [own.sheets[number], theirs.sheets[number]];
        const names = selfTest(number, {}).map(({ id, variant }) => `${id}.${variant}`);
        const isRetaken = names.some((name) => differing.includes(name));
        expect(sheet).toBe(isRetaken || ours.length >= other.length ? ours : other);
        if (isRetaken) overruled.push(...names.slice(ours.length, other.length));
      }
      const { answers } = getChallengeProgress();
      for (const name of Object.keys({ ...answers, ...own.answers, ...theirs.answers }))
        expect(marks(answers[name])).toEqual(
          marks(own.answers[name] ?? (overruled.includes(name) ? undefined : theirs.answers[name])),
        );
      for (const key of Object.keys({ ...getPractice().attempts, ...own.attempts, ...theirs.attempts })) {
        if (overruled.some((name) => `challenge/${name}`.startsWith(`${key}.`))) {
          expect(getPractice().attempts[key]).toEqual(own.attempts[key]);
          continue;
        }
        const { at, due, result } = getPractice().attempts[key];
        const both = [own.attempts[key] ?? [], theirs.attempts[key] ?? []].flat();
        expect(at).toBe(Math.max(...both.map((one) => one.at)));
        expect(both).toContainEqual(expect.objectContaining({ at, due, result }));
      }
      expect(new Set(branches().map(({ id }) => id)).size).toBe(branches().length);
      expect(new Set(branches().map(({ name }) => name)).size).toBe(branches().length);
      openBackup(theirs.text);
      expect(stored).toEqual(browsers[which]);
    });
  };
  /** Makes the same visit twice, and the backup of the one where storage fails must hold just as much. */
  const visitWithFailures = (which: number, turn: number) => {
    const isBlocked = below(4) === 0;
    const [start, choices] = [isBlocked ? new Map() : browsers[which], range(200).map(() => below(1000))];
    const visit = () => {
      openPage(start);
      const rest = [...choices];
      const choose = (count: number) => rest.pop()! % Math.max(count, 1);
      for (const step of range(8)) {
        if (choose(4) === 0 && backups.length > 0) openBackup(backups[choose(backups.length)].text);
        else work(choose, `<${turn}.${step}>`);
      }
    };
    visit();
    const expected = snapshot();
    const repair = breakStorage(below, isBlocked);
    visit();
    const text = backupText();
    repair();
    openPage();
    openBackup(text);
    expect(snapshot()).toEqual(expected);
  };
  for (const turn of range(120)) {
    const [which, choice] = [below(2), below(20)];
    if (choice <= 1) inBrowser(which, save);
    else if (choice === 2) visitWithFailures(which, turn);
    else if (choice <= 6 && backups.length > 0) open(which, below(backups.length));
    else inBrowser(which, () => work(below, `<${turn}>`));
  }
  open(1, inBrowser(0, save));
  open(0, inBrowser(1, save));
  expect(inBrowser(0, versions)).toEqual(inBrowser(1, versions));
}

test('a backup adds exactly the versions that are missing, only once, even if storage has failed', async () => {
  const upTo = (max: number) => fc.noBias(fc.nat(max));
  await fc.assert(
    fc.property(fc.gen(), async (draw) => exchangeBackups((count) => draw(upTo, Math.max(count - 1, 0)))),
    { numRuns: runsOf(40), endOnFailure: true },
  );
});
