/** Draws the one picture that stands for a scenario. */
import { compileLesson, linesOf } from '../../engine/scenario-text';
import type { StagePart } from '../../engine/trace/step-subject';
import { MarkView } from '../../picture/marks/MarkView';
import { UNTRANSLATED } from '../../picture/stage/Stage';
import { stagePicture } from '../../picture/stage/stage-picture';
import type { StageTexts } from '../../picture/stage/stage-types';
import { stepsOfLesson, type TextStep } from '../../steps/scenario-steps';
import { stillOfStep } from '../../steps/step-stage';

/** What the editor shows, too, if it can't read a text. */
const BLANK = 'servers 3';

/** A ring needs a desktop's width to put each log beside its server. */
const SIZES = { ringWithLogs: { width: 1000, height: 520 }, other: { width: 480, height: 300 } };

/** The parts of the picture that would be too small to read. */
const LEFT_OUT: readonly StagePart[] = ['indexes', 'clock', 'verdicts', 'client', 'captions'];

/**
 * The author's poster, or else the last step with a cluster, among all the steps. A text with an error is read up to the
 * line before it.
 */
export function posterOf(text: string): { readonly step: TextStep; readonly steps: readonly TextStep[] } {
  const lesson = compileLesson(text);
  if (lesson.ok) {
    const steps = stepsOfLesson(lesson.value).filter(({ hasNoCluster }) => !hasNoCluster);
    const step = steps.find(({ isPoster }) => isPoster) ?? steps.at(-1);
    return step ? { step, steps } : posterOf(BLANK);
  }
  const lines = linesOf(text);
  const before = lines.slice(0, Math.max(0, Math.min(lesson.error.line, lines.length) - 1));
  return posterOf(before.join('\n') || BLANK);
}

/** Lays the picture out at once instead of while rendering, so that one scenario can't take down a whole list. */
export function drawPoster(text: string, texts: StageTexts) {
  const { step, steps } = posterOf(text);
  const still = stillOfStep(step, steps);
  const without = [...(still.view.without ?? []), ...LEFT_OUT];
  const view = { ...still.view, without, focus: null };
  const size = view.arrangement === 'ring' && !without.includes('logs') ? SIZES.ringWithLogs : SIZES.other;
  const { marks } = stagePicture({ ...still, view }, null, { texts, size });
  return (
    <svg className={`stage-svg is-${view.arrangement} is-telling`} aria-hidden="true" {...UNTRANSLATED}>
      {marks.map((mark) => (
        <MarkView key={mark.key} mark={mark} isSelected={false} isOnServer={false} reach="none" />
      ))}
    </svg>
  );
}
