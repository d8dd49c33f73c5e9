import { PROGRESS_TEXTS, useTexts } from '../../i18n';
import { nextStepOf } from './next-step';
import { openStageOf, titleOfPart } from './path';
import { useProgress } from './progress';

/** Where the main button leads after an exercise: to what is left to do in the parts that she has read, or else on. */
export function useWayOn(): { readonly label: string; readonly address: string } {
  const { language } = useTexts();
  const { next: words, stages } = useTexts(PROGRESS_TEXTS);
  const progress = useProgress();
  const stage = openStageOf(progress);
  if (stage !== undefined) {
    const title = titleOfPart(stage.part, language);
    return { label: words.stage(stages[stage.type].task, title), address: stage.address };
  }
  const { type, address } = nextStepOf(progress.reading, progress.answers);
  return { label: type === 'test' ? words.test : words.readOn, address };
}
