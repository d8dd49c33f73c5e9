import { createLazyCache, useLocalizedResource, useTexts } from '../../i18n';
import { findChapter, findCuePositions } from '../../lessons/chapters';
import type { ChapterCueRef } from '../../lessons/questions/faq-types';
import { Stage } from '../../picture/stage/Stage';
import { stillOfStep } from '../steps/step-stage';
import { stepOfCue } from './chapter-steps';

const STILLS = createLazyCache(async (_, key = '') => {
  const [id, cue] = key.split(' ');
  const chapter = (await findChapter(id)?.load())?.chapter;
  const positions = chapter && findCuePositions(chapter);
  const position = positions?.ok ? positions.value.find((one) => one.cue.id === cue) : undefined;
  if (chapter === undefined || position === undefined) throw new Error(`there is no step ${key}`);
  const step = stepOfCue(chapter, position);
  return stillOfStep(step, [step]);
});

/** A step of a chapter, standing still. It fills its parent, which stays empty if the chapter cannot be loaded. */
export function CueStill({ chapter, cue }: ChapterCueRef) {
  const { stage } = useTexts();
  const still = useLocalizedResource(STILLS, `${chapter} ${cue}`).data;
  return still === undefined ? null : <Stage {...still} texts={stage} />;
}
