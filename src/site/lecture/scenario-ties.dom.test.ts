import { afterEach, beforeEach, expect, test } from 'vitest';
import { ownScenarioAddress } from '../../activities/editor/own-scenario';
import { previewOf } from '../../activities/editor/preview';
import { idOfKey, removeText, savedTextAt, savedTexts, saveText } from '../../activities/editor/saved-texts';
import { restoreScenario, trashScenario } from '../../activities/editor/scenario-trash';
import { runFieldOf } from '../../activities/editor/useEditorText';
import { decodeLecture, encodeLecture, type LectureScenarioStep, lectureToJson } from '../../engine/share/lecture-file';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { parseLectureAddress } from '../../presenting/lecture-address';
import { type LectureStepEdit, withAppendedSteps, withEditedLectureStep } from '../../presenting/lecture-edits';
import { loadLecturePlan } from '../../presenting/plan/load-plan';
import { closeSavedLectureStore, getSavedLectureStore, savedIdOf } from '../../presenting/saved-lectures';
import { scenarioOfStep, stepOfScenario, updateTiedSteps } from '../../presenting/scenario-ties';
import { viewOfStep } from '../../steps/step-stage';
import { importLinkCodec } from '../../store';
import { updateHistoryState } from '../../store/address/url-writer';
import { savedScenarioAddress } from '../../store/route';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { backupText, openBackup } from '../shell/backup/backup';
import { saveToScenario, scenarioSlideOf } from './scenario-slide';

function clearBrowser() {
  localStorage.clear();
  closeSavedLectureStore();
  updateHistoryState({ fromScenario: undefined });
}
beforeEach(clearBrowser);
afterEach(clearBrowser);

const TYPO = '# Votes\nservers 3\n\n> S1 wnis.\nelect S1\n\n> It writes.\nwrite x=1\n';
const FIXED = TYPO.replace('wnis', 'wins');

const addLecture = (...steps: LectureScenarioStep[]) =>
  getSavedLectureStore().add(withAppendedSteps({ name: 'Talk', steps: [] }, steps));
const lectures = () => getSavedLectureStore().refresh();
const steps = () => lectures().flatMap(({ lecture }) => lecture.steps as readonly LectureScenarioStep[]);
const texts = () => steps().map(({ text }) => text);
const edit = (key: string, text: string) =>
  updateTiedSteps(saveText(text, savedTextAt(key)).key, (one) => previewOf(one).error === null);
const planAt = async (hash: string) =>
  (await loadLecturePlan(parseLectureAddress(hash)!, loadAllTextsSync('en'), await importLinkCodec()))!.plan;

test('a fix reaches every tied step, but an error and a deletion reach none', () => {
  const saved = saveText(TYPO, null);
  addLecture({ type: 'scenario', text: TYPO }, stepOfScenario(saved));
  addLecture(stepOfScenario(saved));
  edit(saved.key, FIXED);
  expect(texts()).toEqual([FIXED, TYPO, FIXED]);
  expect(lectures()[0].lecture.steps[0].presented).toEqual({ text: TYPO, hash: expect.any(String) });
  edit(saved.key, `${FIXED}elect S9`);
  removeText(saved);
  expect(texts()).toEqual([FIXED, TYPO, FIXED]);
  expect(steps().map(scenarioOfStep)).toEqual([null, null, null]);
});

test('files and links have no ties, and a link still finds its saved lecture', () => {
  const id = addLecture(stepOfScenario(saveText(TYPO, null)));
  const [{ lecture }] = lectures();
  const linked = decodeLecture(encodeLecture(lecture));
  expect(lectureToJson(lecture) + JSON.stringify(linked)).not.toContain('savedAs');
  expect(linked.ok && savedIdOf(linked.value)).toBe(id);
});

test('a restored step is tied to the version of the scenario that has its text, or to none', () => {
  const [saved, broken] = [saveText(TYPO, null), saveText('servers 5', null)];
  addLecture(stepOfScenario(saved), stepOfScenario(broken));
  edit(broken.key, 'servers 5\nelect S9');
  const backup = backupText();
  const tiedTexts = () =>
    lectures()
      .at(-1)
      ?.lecture.steps.map((step) => scenarioOfStep(step)?.text);
  edit(saved.key, FIXED);
  openBackup(backup);
  expect([lectures().length, tiedTexts()]).toEqual([2, [TYPO, undefined]]);
  clearBrowser();
  expect(openBackup(backup)).toEqual(['opened']);
  expect(tiedTexts()).toEqual([TYPO, undefined]);
});

test('a slide’s caption and notes are saved to its scenario, unless that has changed since', async () => {
  const saved = saveText(TYPO, null);
  addLecture(stepOfScenario(saved));
  const id = addLecture(stepOfScenario(saved));
  const plan = await planAt(`#lecture=saved&id=${id}`);
  const { lecture } = plan.custom!;
  const [opening, slide] = plan.steps.map((one) => scenarioSlideOf(lecture, one, 'en')!);
  expect(opening.editOf({ caption: 'Wins', notes: 'Hi.' }, id)).toMatchObject({
    text: TYPO.replace('Votes', 'Wins'),
    notes: 'Hi.',
  });
  expect(slide.caption).toBe('S1 wnis.');
  expect(slide.editOf({ notes: '12' }, id)).toMatchObject({ text: expect.stringMatching(/note \W?12/) });
  expect(slide.editOf({ caption: 'Hm.', notes: 'Long. '.repeat(12_000) }, id)).toBe('unreadable');
  const words = slide.editOf({ caption: 'S1 wins.', notes: 'Pause.' }, id) as LectureStepEdit;
  saveToScenario(withEditedLectureStep(lecture, 0, words).steps[0]);
  const noted = FIXED.replace('elect S1', 'elect S1\nnote Pause.');
  expect([...texts(), ...savedTexts().map(({ text }) => text)]).toEqual([noted, noted, noted]);
  expect(slide.editOf({ caption: 'Again.' }, id)).toBe('outdated');
});

async function firstSlideOf(id: string) {
  const plan = await planAt(`#lecture=saved&id=${id}`);
  return scenarioSlideOf(plan.custom!.lecture, plan.steps[1], 'en')!;
}

test('a lecture catches up with a change that never reached it, so its slides can be edited again', async () => {
  const saved = saveText(TYPO, null);
  const id = addLecture(stepOfScenario(saved));
  const opened = await firstSlideOf(id);
  const renamed = saveText(TYPO.replace('Votes', 'Wins'), saved);
  expect(opened.editOf({ caption: 'S1 wins.' }, id)).toBe('outdated');
  expect((await firstSlideOf(id)).editOf({ caption: 'S1 wins.' }, id)).toMatchObject({
    text: FIXED.replace('Votes', 'Wins'),
  });
  saveText(`${TYPO}elect S9`, renamed);
  expect((await firstSlideOf(id)).editOf({ caption: 'S1 wins.' }, id)).toBe('faulty');
  expect(texts()).toEqual([renamed.text]);
});

test('a restored scenario is tied again, except to a step that was edited in the meantime', async () => {
  const saved = saveText(TYPO, null);
  addLecture(stepOfScenario(saved));
  const id = addLecture(stepOfScenario(saved));
  const deleted = trashScenario(saved.key)!;
  const words = (await firstSlideOf(id)).editOf({ caption: 'Mine.' }, id) as LectureStepEdit;
  getSavedLectureStore().change(id, (lecture) => withEditedLectureStep(lecture, 0, words));
  restoreScenario(deleted);
  edit(saved.key, FIXED);
  expect(texts()).toEqual([TYPO.replace('S1 wnis.', 'Mine.'), FIXED]);
});

test.each(['in the trash', 'gone'])(
  'a backup’s older version doesn’t take over from a scenario that’s %s',
  async (where) => {
    const saved = saveText(TYPO, null);
    const backup = backupText();
    const id = addLecture(stepOfScenario(saveText(FIXED, saved)));
    const deleted = where === 'gone' ? removeText(saved) : trashScenario(saved.key);
    openBackup(backup);
    expect((await firstSlideOf(id)).caption).toBe('S1 wins.');
    if (deleted) expect(restoreScenario(deleted)).toBe(saved.key);
    expect(savedTexts().map(({ text }) => text)).toEqual(deleted ? [FIXED, TYPO] : [TYPO]);
  },
);

test('a presentation leads back to the scenario that the history entry names, or that alone has its exact text', () => {
  const noted = (note: string) => saveText(TYPO.replace('elect S1', `elect S1\nnote ${note}`), null);
  const read = TYPO.replace('elect S1', 'elect S1\n');
  expect(ownScenarioAddress(read)).toBeUndefined();
  const first = noted('Pause.');
  expect(ownScenarioAddress(read)).toBe(`#example&id=${idOfKey(first.key)}`);
  expect(ownScenarioAddress(read.replace('wnis', 'wins'))).toBeUndefined();
  noted('Hurry.');
  expect(ownScenarioAddress(read)).toBeUndefined();
  updateHistoryState({ fromScenario: first.key });
  expect(ownScenarioAddress(read)).toBe(`#example&id=${idOfKey(first.key)}`);
});

test('an author’s slides get no notice between scenarios', async () => {
  const id = addLecture(
    ...[TYPO, TYPO.replace('servers 3', 'servers 5')].map((text) => stepOfScenario(saveText(text, null))),
  );
  const slides = (await planAt(`#lecture=saved&id=${id}`)).steps;
  expect(slides.flatMap((slide) => viewOfStep(slide, slides).notice ?? [])).toEqual([]);
});

test('leaving a presented scenario returns to the saved one', async () => {
  const { key } = saveText(TYPO, null);
  const { home } = await planAt(`#lecture=own&${runFieldOf(lessonOrThrow(TYPO))}`);
  expect(home).toBe(savedScenarioAddress(idOfKey(key)));
});
