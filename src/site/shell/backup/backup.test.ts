import { globSync, readFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { isSolved, loadCodeDrafts, saveVerdict, storageOf } from '../../../activities/code-editor/code-drafts';
import {
  isUnapproved,
  loadDraft,
  loadReplaced,
  saveDraft,
  saveReplaced,
} from '../../../activities/code-editor/saved-code';
import { latestText, removeText, savedTexts, saveText } from '../../../activities/editor/saved-texts';
import { hasBackupLabel, withTitles } from '../../../activities/editor/scenario-names';
import { changeChallengeProgress, getChallengeProgress } from '../../../activities/progress/challenge-record';
import { nextStepOf } from '../../../activities/progress/next-step';
import { getPractice, saveAttempt, saveExplanation, saveTourStep } from '../../../activities/progress/practice-record';
import { getProgress } from '../../../activities/progress/progress';
import { saveReadingStep } from '../../../activities/progress/reading-progress';
import { openPlaythrough } from '../../../activities/progress/saved-playthroughs';
import { hasBeenRight } from '../../../activities/progress/schedule';
import { answerTo, selfTest } from '../../../activities/progress/self-test';
import { PROTOCOL_STORAGE } from '../../../activities/user-protocol/draft-and-consent';
import { MAX_CHALLENGE_VARIANTS, progressWithAnswer } from '../../../content/challenges';
import { challengeOfAnswer, challengeScoreOf, solvedChallenges } from '../../../content/challenges/challenge-progress';
import { COURSE } from '../../../content/course';
import { MAX_BREAKPOINTS } from '../../../engine/trace/breakpoints';
import { latestCopyOf, listedNames, nameOfLecture } from '../../../presenting/lecture-copies';
import { getSavedLectureStore } from '../../../presenting/saved-lectures';
import { dismissSaveWarning, failedSaves, needsSaveWarning } from '../../../store/failed-saves';
import { putSavedBranch, removeSavedBranch, savedBranches } from '../../../store/saved-branches';
import { addBreakpoints, savedBreakpoints } from '../../../store/saved-breakpoints';
import { changeDevice, giveEachTestADevice, goToDay, readParts, stored } from '../../../testing/teaching/reader-device';
import { en } from '../../../testing/wording';
import { backupText, openBackup } from './backup';

giveEachTestADevice();

const SOLVED = { source: 'return solved', isRight: true };
const BEGUN = { source: 'return begun', isRight: false };

function reload(): void {
  const kept = [...stored];
  changeDevice();
  for (const [key, text] of kept) stored.set(key, text);
}

function backupOf(draft: typeof SOLVED): string {
  saveVerdict('grantVote', draft);
  const file = backupText();
  changeDevice();
  return file;
}

test('a backup restores a solved exercise, whose code waits for consent to run', () => {
  expect(openBackup(backupOf(SOLVED))).toEqual(['opened']);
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
  'with no room for %s, an import says so, is in the next backup, and leaves the stored draft alone',
  (fullKey) => {
    const file = backupOf(SOLVED);
    saveVerdict('grantVote', BEGUN);
    vi.spyOn(window.localStorage, 'setItem').mockImplementation((key, text) => {
      if (key === fullKey) throw new Error('full');
      stored.set(key, text);
    });
    expect(openBackup(file)).toEqual(['notSaved']);
    expect(JSON.parse(backupText())).toMatchObject({
      code: { grantVote: SOLVED },
      replaced: { grantVote: [{ source: BEGUN.source }] },
    });
    expect(isUnapproved(SOLVED.source)).toBe(true);
    reload();
    expect(loadCodeDrafts()).toEqual({ grantVote: BEGUN });
  },
);

test('a backup restores the reader’s protocol, or sets it aside if the device has another', () => {
  saveDraft(PROTOCOL_STORAGE, 'in the file');
  const file = backupText();
  changeDevice();
  expect(openBackup(file)).toEqual(['opened']);
  expect([loadDraft(PROTOCOL_STORAGE), isUnapproved('in the file')]).toEqual(['in the file', true]);
  saveDraft(PROTOCOL_STORAGE, 'on the device');
  expect(openBackup(file)).toEqual(['opened']);
  expect([loadDraft(PROTOCOL_STORAGE), loadReplaced('own')]).toMatchObject([
    'on the device',
    [{ source: 'in the file' }],
  ]);
});

const titles = () => withTitles(savedTexts(), en.editor).map(({ title }) => title);
const labeled = en.editor.fromBackup;

/** Opens a backup twice, and checks that the second time changes nothing. */
function openTwice(file: string) {
  const notes = openBackup(file);
  const before = new Map(stored);
  expect(openBackup(file)).toEqual(notes);
  expect(stored).toEqual(before);
  return notes;
}

test('scenarios keep their identities and dates, even if they have the same text', () => {
  stored.set('raftarium.example', 'servers 3');
  const first = saveText('servers 5', null);
  goToDay(2);
  saveText('servers 3', first);
  saveText('servers 3', null);
  const [file, before] = [backupText(), savedTexts()];
  expect(JSON.parse(file).examples).toEqual(['servers 3', 'servers 3', 'servers 3']);
  changeDevice();
  goToDay(3);
  expect(openTwice(file)).toEqual(['opened']);
  expect(savedTexts()).toEqual(before);
});

test('a different scenario with the same text is added, and the device’s own still opens first', () => {
  goToDay(3);
  saveText('# A', null);
  const file = backupText();
  changeDevice();
  goToDay(2);
  const own = saveText('# A', null);
  openTwice(file);
  expect([titles(), latestText()]).toEqual([['A', labeled('A')], own]);
});

test('a backup without identities adds the texts that are missing', () => {
  const file = JSON.stringify({
    ...JSON.parse(backupText()),
    examples: ['# A', '# B', '# B', '# A\nservers 3'],
    exampleFacts: undefined,
  });
  saveText('# A', null);
  expect(openTwice(file)).toEqual(['opened']);
  expect(titles()).toEqual(['A', 'B', 'B (2)', labeled('A')]);
});

/** Both sides change one scenario, and this one opens the other's backup. */
function bothVersions() {
  const shared = saveText('# A', null);
  const there = saveText('# There', shared);
  const file = backupText();
  goToDay(2);
  const here = saveText('# Here', there);
  openTwice(file);
  reload();
  return { file, here, there, copy: savedTexts()[1] };
}

test('if both sides changed a scenario, the imported one is labeled until it’s renamed', () => {
  const { here, there, copy } = bothVersions();
  expect(savedTexts()).toMatchObject([here, { text: there.text, changed: there.changed }]);
  expect(savedTexts().map(hasBackupLabel)).toEqual([false, true]);
  const edited = saveText('# There\nservers 3', copy);
  expect(titles()).toEqual(['Here', labeled('There')]);
  saveText('# Mine\nservers 3', edited);
  expect(titles()).toEqual(['Here', 'Mine']);
});

test('a version that comes back to the browser that wrote it isn’t added again', () => {
  const { file } = bothVersions();
  const back = backupText();
  changeDevice();
  openBackup(file);
  openTwice(back);
  expect(titles()).toEqual(['There', labeled('Here')]);
});

test('an imported scenario becomes the device’s own once the other version is deleted', () => {
  const { here } = bothVersions();
  const file = backupText();
  removeText(here);
  expect(titles()).toEqual(['There']);
  openTwice(file);
  expect(titles()).toEqual([labeled('Here'), 'There']);
});

test('a scenario whose identity couldn’t be stored is reported, and the next backup has it', () => {
  const saved = saveText('# A', null);
  const file = backupText();
  saveText('# B', saved);
  vi.spyOn(window.localStorage, 'setItem').mockImplementation((key, text) => {
    if (key.startsWith('raftarium.example-facts')) throw new Error('full');
    stored.set(key, text);
  });
  expect(openTwice(file)).toEqual(['notSaved']);
  expect(JSON.parse(backupText()).exampleFacts).toMatchObject([{}, { isFromBackup: true }]);
  failedSaves.setState(failedSaves.getInitialState());
});

test.each([
  ['scenarios', { examples: ['servers 3', 7] }],
  ['scenarios', { exampleFacts: [{ id: '../1' }] }],
  ['scenarios', { exampleFacts: [] }],
  ['scenarios', { exampleFacts: 'none' }],
  ['lectures', { lectures: [{}] }],
  ['branches', { branches: [{}] }],
  ['code', { code: { grantVote: {} } }],
  ['code', { protocol: 7 }],
  ['code', { replaced: { own: [{}] } }],
  ['code', { replaced: { unknown: [{ source: '', at: 1 }] } }],
  ['progress', { answers: { 'long-log.1': {} } }],
  ['progress', { solved: [7] }],
  ['progress', { tasks: { task: 7 } }],
  ['progress', { reading: { last: 'tour', places: { tour: {} } } }],
  ['progress', { puzzles: 7 }],
  ['progress', { games: { 'two-votes': 7 } }],
  ['progress', { practice: { explanations: { 'tour/server': { text: 'Mine' } } } }],
  ['breakpoints', { breakpoints: [{}] }],
])('unreadable %s are reported, and the rest is added: %j', (kind, damage) => {
  expect(openTwice(JSON.stringify({ ...JSON.parse(released(3)), ...damage }))).toEqual([{ unreadable: [kind] }]);
  expect(savedTexts()).toMatchObject([{ text: 'servers 3' }]);
});

test('a date that no calendar has is ignored', () => {
  const file = JSON.parse(released(3));
  const lectures = [{ ...file.lectures[0], changed: 1e99 }];
  openBackup(JSON.stringify({ ...file, lectures, exampleFacts: [{ id: '5', changed: 1e99 }] }));
  expect([savedTexts()[0].changed, getSavedLectureStore().getState()[0].changed]).toEqual([5, undefined]);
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

const released = (version: number | string) => readFileSync(`src/testing/released/backup-${version}.txt`, 'utf8');

test.each([1, 2, 3, '3-identities'])('a backup of version %s opens whole', (version) => {
  expect(openBackup(released(version))).toEqual(['opened']);
  const { lectures = [], ...rest } = JSON.parse(released(version));
  expect(JSON.parse(backupText())).toMatchObject({ ...rest, version: 3 });
  expect(getSavedLectureStore().getState()).toMatchObject(
    lectures.map(({ id, file }: { id: string; file: string }) => {
      const { name, steps } = JSON.parse(file);
      return { id, lecture: { name, steps } };
    }),
  );
  const before = new Map(stored);
  openBackup(released(version));
  expect(stored).toEqual(before);
});

/** The names after `raftarium.` that a backup leaves out on purpose, by reason. */
const LEFT_OUT = {
  'belongs to this device': ['settings', 'public-page', 'embed-folder', 'latest-example', 'class-file'],
  'was deleted': ['deleted-examples'],
  'is a secret or an identity': ['class', 'phone'],
  'is derived again': ['lab', 'unapproved-code', 'missed-turns'],
  'belongs to one tab': ['sittings', 'branches', 'places', 'reloaded', 'tour-word', 'ticked-parts', 'embed-draft'],
  'isn’t a storage key': ['html', 'go', 'autoplay'],
};

test('every stored key is restored from a backup, or left out on purpose', () => {
  const namesIn = (text: string) => [...text.matchAll(/['`]raftarium\.([\w-]+)/g)].map(([, name]) => name);
  const sources = globSync('src/**/*.{ts,tsx}').filter((path) => !/\.test\.|^src.testing/.test(path));
  const used = new Set(sources.flatMap((path) => namesIn(readFileSync(path, 'utf8'))));
  openBackup(released(3));
  const file = backupText();
  changeDevice();
  openBackup(file);
  const restored = [...stored.keys()].map((key) => key.split('.')[1]);
  expect([...used].sort()).toEqual([...new Set([...restored, ...Object.values(LEFT_OUT).flat()])].sort());
});

test('breakpoints that the list has no room for are reported', () => {
  addBreakpoints([{ type: 'leader' }]);
  const file = backupText();
  changeDevice();
  const own = Array.from({ length: MAX_BREAKPOINTS }, (_, term) => ({ type: 'termAbove', term }) as const);
  addBreakpoints(own);
  expect([openBackup(file), savedBreakpoints()]).toEqual([['tooManyBreakpoints'], own]);
});

function answer(name: string, isRight: boolean): void {
  saveAttempt(`challenge/${challengeOfAnswer(name)}`, isRight ? 'right' : 'wrong');
  changeChallengeProgress((before) => progressWithAnswer(before, name, isRight, 'fair'));
}

test.each([
  ['0', '1111111000', '0', 'keptAnswers'],
  ['1111111000', '0', '1111111000', 'keptAnswers'],
  ['0000011111', '1111111000', '0000011111', 'keptAnswers'],
  ['1', '0111111000', '1', 'keptAnswers'],
  ['11', '1111111000', '1111111000', 'opened'],
  ['1111111000', '11', '1111111000', 'opened'],
  ['', '1111111000', '1111111000', 'opened'],
])(
  'a test answered %j here and %j in the backup is scored %j, and no check mark is lost',
  (own, other, expected, note) => {
    const questions = selfTest(0, {});
    const take = (sheet: string) => {
      for (const [i, { id, variant }] of questions.slice(0, sheet.length).entries())
        answer(`${id}.${variant}`, sheet[i] === '1');
    };
    take(other);
    const file = backupText();
    changeDevice();
    take(own);
    expect(openTwice(file)).toEqual([note]);
    const answers = questions.flatMap((item) => answerTo(item, getProgress().answers) ?? []);
    expect(answers.map(({ inQuiz, right }) => Number(inQuiz ?? right)).join('')).toBe(expected);
    expect(answers.map(({ right }) => Number(right)).join('')).toBe(expected);
    const next = backupText();
    changeDevice();
    openBackup(next);
    const solved = solvedChallenges(getChallengeProgress());
    expect(questions.map(({ id }) => solved.has(id))).toEqual(
      questions.map((_, i) => own[i] === '1' || other[i] === '1'),
    );
  },
);

test.each([
  ['10', '01', 1, 'wrong'],
  ['01', '10', 1, 'right'],
  ['11', '10', 2, 'right'],
  ['00', '11', 0, 'wrong'],
])(
  'a challenge answered %s here and later %s in the backup has %i correct and was last %s',
  (own, other, right, last) => {
    const take = (sheet: string) => [...sheet].map((mark, i) => answer(`long-log.${i + 1}`, mark === '1'));
    goToDay(2);
    take(other);
    const file = backupText();
    changeDevice();
    goToDay(1);
    take(own);
    const { answers } = getChallengeProgress();
    expect(openTwice(file)).toEqual(['keptAnswers']);
    const progress = getChallengeProgress();
    expect(Object.entries(progress.answers)).toEqual(Object.entries(answers));
    expect(challengeScoreOf(progress, 'long-log')).toMatchObject({ right, answered: 2 });
    expect([getPractice().attempts['challenge/long-log'].result, [...solvedChallenges(progress)]]).toEqual([
      last,
      ['long-log'],
    ]);
  },
);

test('an earlier version of a test in the backup doesn’t replace the one that was taken here', () => {
  for (const id of ['forgotten-vote', 'whose-answer', 'legal-logs', 'short-log', 'healing'])
    answer(`${id}.${MAX_CHALLENGE_VARIANTS}`, true);
  const file = backupText();
  changeDevice();
  const questions = selfTest(0, {});
  for (const { id, variant } of questions.slice(0, 2)) answer(`${id}.${variant}`, false);
  expect(openTwice(file)).toEqual(['keptAnswers']);
  expect(selfTest(0, getProgress().answers)).toEqual(questions);
});

test('a backup with several things to report reports them all', () => {
  answer('long-log.1', false);
  const file = JSON.stringify({ ...JSON.parse(released(3)), lectures: [{}], branches: [{}] });
  expect(openBackup(file)).toEqual([{ unreadable: ['lectures', 'branches'] }, 'keptAnswers']);
});

test.each(['skipped', 'wrong'] as const)('a question that was right stays done when it’s later %s', (result) => {
  const key = 'turn/tour-2/turn-vote';
  saveAttempt(key, 'right');
  const file = backupText();
  goToDay(2);
  saveAttempt(key, result);
  expect(hasBeenRight(getPractice().attempts[key])).toBe(true);
  changeDevice();
  saveAttempt(key, result);
  const { due } = getPractice().attempts[key];
  expect(hasBeenRight(getPractice().attempts[key])).toBe(false);
  openBackup(file);
  expect([hasBeenRight(getPractice().attempts[key]), getPractice().attempts[key].due]).toEqual([true, due]);
});

test('an exercise stays solved when its editor holds another draft', () => {
  saveVerdict('grantVote', SOLVED);
  saveDraft(storageOf('grantVote'), BEGUN.source);
  saveVerdict('grantVote', BEGUN);
  reload();
  expect(loadCodeDrafts().grantVote).toMatchObject(BEGUN);
  expect(isSolved(loadCodeDrafts().grantVote)).toBe(true);
});

test('a lecture from a backup is labeled, and the current one keeps its name', () => {
  const id = getSavedLectureStore().add({ name: 'Week 3', steps: [] });
  const file = backupText();
  getSavedLectureStore().append(id, [{ type: 'text', title: 'New' }]);
  openBackup(file);
  reload();
  const all = getSavedLectureStore().getState();
  expect(listedNames(all, en.lectureEditor).map((name, i) => [name, all[i].lecture.steps.length])).toEqual([
    ['Week 3', 1],
    [en.lectureEditor.fromBackup('Week 3'), 0],
  ]);
});

test.each([
  ['another version of it', true, 'Week 3'],
  ['a renamed version of it', true, 'Renamed'],
  ['a copy that was made separately', false, 'Renamed'],
])('Present your copy keeps opening the device’s own if a backup adds %s', (_, isSameLecture, name) => {
  const open = getSavedLectureStore;
  const slide = (title: string) => [{ type: 'text', title }] as const;
  const first = open().add({ name: 'Week 3', steps: [] }, '45-minutes');
  const [before, state] = [new Map(stored), () => open().refresh()];
  goToDay(3);
  open().change(first, (lecture) => ({ ...lecture, name }));
  open().append(first, slide('There'));
  const file = backupText();
  changeDevice();
  goToDay(2);
  if (isSameLecture) for (const [key, text] of before) stored.set(key, text);
  const own = isSameLecture ? first : open().add({ name: 'Week 3', steps: [] }, '45-minutes');
  openTwice(file);
  const restored = state()[1].id;
  const presented = () => latestCopyOf('45-minutes', state())?.id;
  expect([presented(), nameOfLecture(restored, state(), en.lectureEditor)]).toEqual([own, labeled(name)]);
  goToDay(4);
  open().append(restored, slide('Edited'));
  open().change(restored, (lecture) => ({ ...lecture, name: 'Mine' }));
  reload();
  expect([presented(), nameOfLecture(restored, state(), en.lectureEditor)]).toEqual([own, labeled('Mine')]);
  const both = backupText();
  open().remove(own);
  expect([presented(), nameOfLecture(restored, state(), en.lectureEditor)]).toEqual([restored, 'Mine']);
  openTwice(both);
  expect([presented(), listedNames(state(), en.lectureEditor)]).toEqual([restored, ['Mine', labeled('Week 3')]]);
});

test('another version of a lecture is labeled even if its name differs, until it’s renamed', () => {
  const shelf = getSavedLectureStore();
  const id = shelf.add({ name: 'There', steps: [] });
  const file = backupText();
  shelf.change(id, () => ({ name: 'Here', steps: [] }));
  openTwice(file);
  expect(listedNames(shelf.refresh(), en.lectureEditor)).toEqual(['Here', labeled('There')]);
  shelf.change(shelf.refresh()[1].id, () => ({ name: 'Mine', steps: [] }));
  expect(listedNames(shelf.refresh(), en.lectureEditor)).toEqual(['Here', 'Mine']);
});

test('work that fits is still saved after an import that doesn’t, and the next backup has both', () => {
  const large = 'x'.repeat(1500);
  const branch = { name: '1', title: null, scenario: null, group: 0, leftAt: 0, queue: [] };
  getSavedLectureStore().append(getSavedLectureStore().add({ name: 'Large', steps: [] }), [
    { type: 'text', title: 'Slide', notes: large },
  ]);
  putSavedBranch({ ...branch, id: 1, link: large });
  putSavedBranch({ ...branch, id: 2, link: 'removed' });
  saveDraft(PROTOCOL_STORAGE, large);
  saveText(large, null);
  const file = backupText();
  changeDevice();
  const shelf = getSavedLectureStore();
  const id = shelf.add({ name: 'Small', steps: [] });
  saveDraft(PROTOCOL_STORAGE, 'small');
  vi.spyOn(window.localStorage, 'setItem').mockImplementation((key, text) => {
    if (text.length > 1000) throw new Error('full');
    stored.set(key, text);
  });
  expect(openBackup(file)).toEqual(['notSaved']);
  dismissSaveWarning();
  shelf.change(id, (lecture) => ({ ...lecture, name: 'Edited' }));
  expect(putSavedBranch({ ...branch, id: 3, link: 'small' })).toBe(true);
  removeSavedBranch(2);
  saveDraft(PROTOCOL_STORAGE, 'edited');
  saveText('small', null);
  expect([shelf.isSaved(id), shelf.isSaved(), needsSaveWarning(failedSaves.getState())]).toEqual([true, false, false]);
  const work = () => [
    ...getSavedLectureStore()
      .getState()
      .map(({ lecture }) => lecture.name),
    ...savedBranches.get().branches.map(({ link }) => link),
    loadDraft(PROTOCOL_STORAGE),
    ...loadReplaced('own').map(({ source }) => source),
    ...savedTexts().map(({ text }) => text),
  ];
  const next = backupText();
  reload();
  expect(work()).toEqual(['Edited', 'small', 'edited', 'small']);
  changeDevice();
  openBackup(next);
  expect(work().sort()).toEqual(['Edited', 'Large', 'edited', 'small', 'small', large, large, large]);
  failedSaves.setState(failedSaves.getInitialState());
});

test('a newer or incomplete backup is refused before anything is added', () => {
  const file = JSON.parse(backupOf(SOLVED));
  expect(openBackup(JSON.stringify({ ...file, version: 4 }))).toEqual(['newer']);
  expect(openBackup(JSON.stringify({ ...file, lectures: undefined }))).toEqual(['notBackup']);
  expect(stored.size).toBe(0);
});

test('a lecture that can’t be read stays in the backup, and opening it says so and adds the rest', () => {
  stored.set('raftarium.lectures', '[{"id":"damaged"}]');
  getSavedLectureStore().add({ name: 'Whole', steps: [] }, '45-minutes');
  const [file, lectures] = [backupText(), getSavedLectureStore().getState()];
  expect(JSON.parse(file).lectures).toContainEqual({ id: 'damaged' });
  changeDevice();
  goToDay(2);
  expect(openBackup(file)).toEqual([{ unreadable: ['lectures'] }]);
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

test('a test that this tab had begun doesn’t keep its own results beside the merged ones', () => {
  const name = '#quiz=twice.1';
  openPlaythrough(name, 'visit').set('score', { timesBefore: {}, results: { twice: false } });
  expect(openPlaythrough(name, 'visit').get('score')).toBeDefined();
  openBackup(backupText());
  expect(openPlaythrough(name, 'visit').get('score')).toBeUndefined();
});
