import { compileLesson, type Lesson } from '../../engine/scenario-text';
import { upgradedTextOf } from '../../engine/scenario-text/tables/print-table';
import { stepsOfFigure } from '../../figure/figure-content';
import { type Language, loadTexts } from '../../i18n';
import { loadPageLinks } from '../../store/loading/preload-for-address';
import { parseLectureAddress } from '../lecture-address';
import type { LecturePlan } from '../plan/lecture-plan';
import { loadLecturePlan } from '../plan/load-plan';
import { printablePlanOf } from '../plan/printable-plan';
import { postPartsOf } from '../post/post-steps';

export type DownloadPlans = Awaited<ReturnType<typeof loadDownloadPlans>>;

/** Rejects if the lecture does not exist, or cannot be loaded. */
export async function loadDownloadPlans(language: Language, address: string) {
  const place = parseLectureAddress(address);
  const [texts, links] = await Promise.all([loadTexts(language), loadPageLinks()]);
  const loaded = place && (await loadLecturePlan(place, texts, links));
  if (place === null || loaded === null) throw new Error('There is no such lecture.');
  const plan = await printablePlanOf(loaded.plan, language);
  const written = place.source.type === 'own' ? plan.steps.find(({ run }) => run.text !== undefined) : undefined;
  const text = written && upgradedTextOf(written.run);
  const compiled = text === undefined ? null : compileLesson(text);
  /** Null unless the lecture is a lesson that an author wrote. */
  const lesson = compiled?.ok ? compiled.value : null;
  const parts = postPartsOf(lesson === null ? plan : asFigure(plan, lesson));
  // The notes of a built-in tour or chapter aren't private.
  return { lecture: plan, parts, isOurs: place.source.type === 'chapter', lesson };
}

/**
 * Applies the scenario's `figure` lines, which slides ignore, because an exported image or video stands in for a
 * figure.
 */
function asFigure(plan: LecturePlan, lesson: Lesson): LecturePlan {
  const figure = stepsOfFigure(lesson);
  const steps = plan.steps.map((step) => {
    const { picture, isPoster } = figure.find(({ id }) => id === step.origin?.stepId) ?? {};
    const { arrangement, without } = picture ?? {};
    return arrangement === undefined ? step : { ...step, isPoster, picture: { ...step.picture, arrangement, without } };
  });
  return { title: lesson.title ?? '', steps };
}
