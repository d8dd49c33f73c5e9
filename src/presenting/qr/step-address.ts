import { encodeAnyRun } from '../../engine/protocols/run-link';
import { compileLesson, upgradedTextOf } from '../../engine/scenario-text';
import { joinExcerpts } from '../../engine/scenario-text/excerpt';
import { stepLineOf } from '../../engine/scenario-text/syntax/line-kinds';
import { forAudience } from '../../engine/share/for-audience';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { chapterAddress } from '../../store/route';
import type { SlideStep } from '../plan/lecture-plan';

/** The keywords of the lines that describe a whole part, which a single scene doesn't need. */
const OF_THE_PART = ['opening', 'rule', 'exercise'];

/**
 * The URL hash that opens the step in the reader. If the whole lesson is too long, it holds only the step's scene, or
 * just the step and the next one. Null if the step belongs to no story, or if even that is too long.
 *
 * @param most the maximum length of the hash
 */
export function readerAddressOf({ origin, run }: Pick<SlideStep, 'origin' | 'run'>, most: number): string | null {
  if (origin === undefined) return null;
  if (origin.story !== null) return chapterAddress({ chapter: origin.story, stepId: origin.stepId });
  const whole = compileLesson(upgradedTextOf(forAudience(run)) ?? '');
  if (!whole.ok) return null;
  const { text, title, scenes } = whole.value;
  const address = (first: (typeof scenes)[0], stepId: string) => {
    const written = chapterAddress({
      chapter: 'own',
      run: encodeAnyRun(first.run),
      stepId: encodeURIComponent(stepId),
    });
    return written.length <= most ? written : null;
  };
  const steps = stepsOfLesson(whole.value);
  const step = steps.find(({ id }) => id === origin.stepId);
  const direct = address(scenes[0], origin.stepId);
  if (direct !== null || step === undefined) return direct;
  const ofScene = steps.filter(({ scene }) => scene === step.scene);
  const at = ofScene.indexOf(step);
  // If the whole scene is too long, try just this step and the next, without the captions that lead up to them.
  for (const kept of [ofScene, ofScene.slice(at, at + 2)]) {
    const excerpt = joinExcerpts(title ?? '', [{ text, steps: kept.flatMap(({ line }) => line ?? []) }]);
    const told = excerpt.split('\n').filter((line) => !OF_THE_PART.includes(stepLineOf(line)?.keyword ?? ''));
    const alone = compileLesson(told.join('\n').replace(/^>.*\n(?=(?:skip|跳过)$)/gm, '>\n'));
    if (!alone.ok) continue;
    const same = stepsOfLesson(alone.value).find(
      (one) => one.time === step.time && one.sentence.text === step.sentence.text,
    );
    const found = same && address(alone.value.scenes[0], same.id);
    if (found) return found;
  }
  return null;
}
