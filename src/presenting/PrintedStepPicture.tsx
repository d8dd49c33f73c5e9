/** What a step of a lecture shows, on paper. */
import { lazy } from 'react';
import { ChapterFigures } from '../activities/chapter/ChapterFigures';
import { protocolIdOf } from '../engine/protocols/kit-registry';
import { useTexts } from '../i18n';
import { StageDrawing, type StageProps } from '../picture/stage/Stage';
import { type StepMotion, showsStage } from '../steps/step';
import { ruleOffNoteOf, stageAnimationOf, stillOfStep } from '../steps/step-stage';
import { violationAt } from '../steps/violation-at';
import { ProtocolTextsProvider } from '../store/texts/ProtocolTextsProvider';
import type { SlideStep } from './plan/lecture-plan';

// Unlike in a chapter, these suspend the whole picture, because a slide is captured as soon as nothing is suspended.
const Runs = lazy(async () => ({
  default: (await import('../activities/chapter/side-by-side/ProtocolComparison')).ProtocolComparison,
}));
const Results = lazy(async () => ({
  default: (await import('../activities/chapter/side-by-side/ProtocolComparisonResults')).ProtocolComparisonResults,
}));

/** A still of the stage, or a frame of a film. */
export type StepStill = Pick<StageProps, 'trace' | 'time' | 'view' | 'animation' | 'groups'>;

interface PrintedStepPictureProps {
  readonly step: SlideStep;
  readonly still: StepStill;
  /** In pixels. */
  readonly width?: number;
  readonly height?: number;
}

const WIDTH = 330;
/** A smaller picture is laid out at this width, and then reduced. In a handout, its smallest words keep 7.5 points. */
const LEAST_WIDTH = 390;
/** The state diagram overlaps itself if it is laid out any lower than this. */
const ROLES_HEIGHT = 310;
const HEIGHT_BY_WIDTH = 0.82;

export const PrintedStepPicture = (props: PrintedStepPictureProps) => (
  <ProtocolTextsProvider protocol={protocolIdOf(props.step.run)}>
    <Picture {...props} />
  </ProtocolTextsProvider>
);

function Picture({
  step,
  still,
  width = WIDTH,
  height = Math.round(width * HEIGHT_BY_WIDTH),
}: PrintedStepPictureProps) {
  const { stage } = useTexts();
  if (step.heading !== undefined) return step.heading && step.sentence.text ? <h2>{step.heading}</h2> : null;
  if (!showsStage(step)) {
    return (
      <div className="handout__figure" inert={step.together !== undefined}>
        <ChapterFigures step={step} comparisons={{ Runs, Results }} at={step.time} />
      </div>
    );
  }
  const broken = step.showsFaults && step.voice ? violationAt(still.trace, still.time) : null;
  const note = step.showsFaults && ruleOffNoteOf(step, stage);
  const scale = Math.min(1, width / LEAST_WIDTH, still.view.arrangement === 'roles' ? height / ROLES_HEIGHT : 1);
  return (
    <div className="handout__picture" aria-hidden="true" inert>
      <StageDrawing
        {...still}
        broken={broken}
        texts={stage}
        size={{ width, height: height - (note ? NOTE_HEIGHT : 0) }}
        scale={scale}
      />
      {note && <span className="handout__off">{note}</span>}
    </div>
  );
}

/** The line below a picture that says that a rule is off. */
const NOTE_HEIGHT = 18;

/**
 * @param steps those of the whole lecture
 * @param motion how far the animation to the step has come, in a film
 */
export function stillOfSlide(
  step: SlideStep,
  steps: readonly SlideStep[],
  motion?: StepMotion<SlideStep> | null,
): StepStill {
  const still = { ...stillOfStep(motion?.to ?? step, steps), time: step.time };
  return { ...still, animation: motion && stageAnimationOf(motion, steps, still.trace) };
}
