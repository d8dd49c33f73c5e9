/** What a step of a lecture shows, on paper. */
import { lazy } from 'react';
import { protocolIdOf } from '../engine/protocols/kit-registry';
import { useTexts } from '../i18n';
import { ChapterFigures } from '../learn/chapter/ChapterFigures';
import { StageDrawing, type StageProps } from '../picture/stage/Stage';
import { type StepMotion, showsStage } from '../steps/step';
import { ruleOffNoteOf, stageMoveOf, stillOfStep } from '../steps/step-stage';
import { violationAt } from '../steps/violation-at';
import { ProtocolTextsProvider } from '../store/texts/ProtocolTextsProvider';
import type { LectureCue } from './plan/lecture-plan';

// These suspend the whole picture, unlike those of a chapter: a slide is photographed when nothing is pending.
const Runs = lazy(async () => ({
  default: (await import('../learn/chapter/side-by-side/ProtocolComparison')).ProtocolComparison,
}));
const Results = lazy(async () => ({
  default: (await import('../learn/chapter/side-by-side/ProtocolComparisonResults')).ProtocolComparisonResults,
}));

/** A still of the stage, or a frame of a film. */
export type CueStill = Pick<StageProps, 'trace' | 'time' | 'view' | 'move' | 'groups'>;

interface PrintedCuePictureProps {
  readonly cue: LectureCue;
  readonly still: CueStill;
  /** In pixels. */
  readonly width?: number;
}

const WIDTH = 330;
/** A smaller picture is laid out at this width, and then reduced. */
const LEAST_WIDTH = 500;
const HEIGHT_BY_WIDTH = 0.82;

export const PrintedCuePicture = (props: PrintedCuePictureProps) => (
  <ProtocolTextsProvider protocol={protocolIdOf(props.cue.run)}>
    <Picture {...props} />
  </ProtocolTextsProvider>
);

function Picture({ cue, still, width = WIDTH }: PrintedCuePictureProps) {
  const { stage } = useTexts();
  if (cue.heading !== undefined) return cue.heading && cue.sentence.text ? <h2>{cue.heading}</h2> : null;
  if (!showsStage(cue)) {
    return (
      <div className="handout__figure" inert={cue.together !== undefined}>
        <ChapterFigures step={cue} comparisons={{ Runs, Results }} singleRow at={cue.time} />
      </div>
    );
  }
  const broken = cue.showsFaults && cue.voice ? violationAt(still.trace, still.time) : null;
  const note = cue.showsFaults && ruleOffNoteOf(cue, stage);
  const scale = Math.min(1, width / LEAST_WIDTH);
  return (
    <div className="handout__picture" aria-hidden="true" inert>
      <StageDrawing
        {...still}
        broken={broken}
        texts={stage}
        size={{ width, height: Math.round(width * HEIGHT_BY_WIDTH) - (note ? NOTE_HEIGHT : 0) }}
        scale={scale}
      />
      {note && <span className="handout__off">{note}</span>}
    </div>
  );
}

/** The line below a picture that says that a rule is off. */
const NOTE_HEIGHT = 18;

/**
 * @param cues those of the whole lecture
 * @param motion how far the move to the cue has come, in a film
 */
export function stillOfCue(
  cue: LectureCue,
  cues: readonly LectureCue[],
  motion?: StepMotion<LectureCue> | null,
): CueStill {
  const still = { ...stillOfStep(motion?.to ?? cue, cues), time: cue.time };
  return { ...still, move: motion && stageMoveOf(motion, cues, still.trace) };
}
