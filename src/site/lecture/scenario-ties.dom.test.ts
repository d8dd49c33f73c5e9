import { afterEach, expect, test } from 'vitest';
import { previewOf } from '../../activities/editor/preview';
import { idOfKey, removeText, savedTextAt, savedTexts, saveText } from '../../activities/editor/saved-texts';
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
import { savedScenarioAddress } from '../../store/route';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { backupText, openBackup } from '../shell/backup/backup';
import { saveToScenario, scenarioSlideOf } from './scenario-slide';

function clearBrowser() {
  localStorage.clear();
  closeSavedLectureStore();
}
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
  expect(lectures()[0].lecture.steps[0].presented).toEqual({ text: TYPO });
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
  expect(slide.editOf({ caption: 'Hm.', notes: '12' }, id)).toBe('unreadable');
  const words = slide.editOf({ caption: 'S1 wins.', notes: 'Pause.' }, id) as LectureStepEdit;
  saveToScenario(withEditedLectureStep(lecture, 0, words).steps[0]);
  const noted = FIXED.replace('elect S1', 'elect S1\nnote Pause.');
  expect([...texts(), ...savedTexts().map(({ text }) => text)]).toEqual([noted, noted, noted]);
  expect(slide.editOf({ caption: 'Again.' }, id)).toBe('outdated');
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
