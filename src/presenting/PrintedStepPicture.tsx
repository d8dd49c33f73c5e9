import { lazy } from 'react';
import { ChapterFigures } from '../activities/chapter/ChapterFigures';
import { protocolIdOf } from '../engine/protocols/kit-registry';
import { useTexts } from '../i18n';
import { StageDrawing, type StageProps } from '../picture/stage/Stage';
import { type StepMotion, showsStage } from '../steps/step';
import { stageAnimationOf, stillOfStep } from '../steps/step-stage';
import { warningOfStep } from '../steps/step-warning';
import { violationAt } from '../steps/violation-at';
import { ProtocolTextsProvider } from '../store/texts/ProtocolTextsProvider';
import { printsViolation, type SlideStep } from './plan/lecture-plan';

// In a chapter, these components have their own loading state. Here they suspend the whole picture, because a slide is
// captured as soon as nothing is suspended.
const Runs = lazy(async () => ({
  default: (await import('../activities/chapter/side-by-side/ProtocolComparison')).ProtocolComparison,
}));
const Results = lazy(async () => ({
  default: (await import('../activities/chapter/side-by-side/ProtocolComparisonResults')).ProtocolComparisonResults,
}));

const ProofList = lazy(async () => ({ default: (await import('../views/proof/ProofList')).ProofList }));

/** A static picture of the stage, or one frame of a video. */
export type StepStill = Pick<StageProps, 'trace' | 'time' | 'view' | 'animation' | 'groups'>;

interface PrintedStepPictureProps {
  readonly step: SlideStep;
  readonly still: StepStill;
  /** In pixels. */
  readonly width?: number;
  readonly height?: number;
}

const WIDTH = 330;
/**
 * A smaller picture is laid out at this width and then scaled down, which keeps a handout's text at 7.5 points or more.
 */
const LEAST_WIDTH = 390;
/** The state diagram overlaps itself if it's laid out any shorter than this. */
const ROLES_HEIGHT = 310;
const HEIGHT_BY_WIDTH = 0.82;

export const PrintedStepPicture = (props: PrintedStepPictureProps) => (
  <ProtocolTextsProvider protocol={protocolIdOf(props.step.run)}>
    <Picture {...props} />
  </ProtocolTextsProvider>
);

function Picture({ step, still, width = WIDTH, ...given }: PrintedStepPictureProps) {
  const { height = Math.round(width * HEIGHT_BY_WIDTH) } = given;
  const { stage } = useTexts();
  if (step.heading !== undefined) return step.heading && step.sentence.text ? <h2>{step.heading}</h2> : null;
  if (step.hasNoCluster) return null;
  if (!showsStage(step)) {
    return (
      <div className="handout__figure" inert={step.together !== undefined}>
        <ChapterFigures step={step} comparisons={{ Runs, Results }} at={step.time} />
      </div>
    );
  }
  const broken = printsViolation(step) ? violationAt(still.trace, still.time) : null;
  const note = step.showsFaults && warningOfStep(step, stage, broken);
  const scale = Math.min(1, width / LEAST_WIDTH, still.view.arrangement === 'roles' ? height / ROLES_HEIGHT : 1);
  // A picture with a given height, such as a handout's, is too small for the proof's list.
  if (step.proof && given.height === undefined) {
    const size = { width: width / scale, height: height / scale - PROOF_HEIGHT };
    return (
      <div className="handout__picture" aria-hidden="true" inert>
        <div style={{ ...size, height: size.height + PROOF_HEIGHT, zoom: scale }}>
          <ProofList
            proof={step.proof}
            isPlaying={still.time < step.time}
            stage={<StageDrawing {...still} texts={stage} size={size} />}
          />
        </div>
      </div>
    );
  }
  return (
    <div className="handout__picture" aria-hidden="true" inert>
      <StageDrawing
        {...still}
        broken={broken}
        texts={stage}
        size={{ width, height: height - (note ? NOTE_HEIGHT : 0) }}
        scale={scale}
      />
      {note && (
        <span className={step.hasImpossibleStart && !broken ? 'handout__off quiet' : 'handout__off'}>{note}</span>
      )}
    </div>
  );
}

/** The height of the line below a picture that says that a rule is off. */
const NOTE_HEIGHT = 18;
const PROOF_HEIGHT = 44;

/**
 * @param steps all the steps of the lecture
 * @param motion the progress of the animation to this step, in a video
 */
export function stillOfSlide(
  step: SlideStep,
  steps: readonly SlideStep[],
  motion?: StepMotion<SlideStep> | null,
): StepStill {
  const still = { ...stillOfStep(motion?.to ?? step, steps), time: step.time };
  return { ...still, animation: motion && stageAnimationOf(motion, steps, still.trace) };
}
