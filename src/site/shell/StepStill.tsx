import { loadStory } from '../../activities/chapter/load-story';
import type { ChapterStepRef } from '../../content/faq/faq-types';
import { createLazyCache, useLocalizedResource, useTexts } from '../../i18n';
import { Stage } from '../../picture/stage/Stage';
import { stillOfStep } from '../../steps/step-stage';

const STILLS = createLazyCache(async (language, key = '') => {
  const [id, stepId] = key.split(' ');
  const step = (await loadStory(language, id))?.steps.find((one) => one.id === stepId);
  if (step === undefined) throw new Error(`there is no step ${key}`);
  return stillOfStep(step, [step]);
});

/** A still picture of a step in a tour or chapter. It fills its parent, which stays empty if loading fails. */
export function StepStill({ chapter, stepId }: ChapterStepRef) {
  const { stage } = useTexts();
  const still = useLocalizedResource(STILLS, `${chapter} ${stepId}`).data;
  return still === undefined ? null : <Stage {...still} texts={stage} />;
}
