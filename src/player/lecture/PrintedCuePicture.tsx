/** What a step of a lecture shows, on paper. */
import { lazy } from 'react';
import { protocolIdOf } from '../../engine/protocols/kit-registry';
import { useTexts } from '../../i18n';
import { StageDrawing, type StageProps } from '../../picture/stage/Stage';
import { ChapterFigures } from '../chapter/ChapterFigures';
import type { StepMotion } from '../steps/step';
import { groupTracesOf, stageMoveOf, traceOfStep, viewOfStep } from '../steps/step-stage';
import { ProtocolTextsProvider } from '../texts/ProtocolTextsProvider';
import { type LectureCue, lectureViewOf } from './plan/lecture-plan';

// These suspend the whole picture, unlike those of a chapter: a slide is photographed when nothing is pending.
const Comparison = lazy(async () => ({
  default: (await import('../chapter/side-by-side/ProtocolComparison')).ProtocolComparison,
}));
const Verdicts = lazy(async () => ({
  default: (await import('../chapter/side-by-side/ProtocolComparisonResults')).ProtocolComparisonResults,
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
/** The stage is laid out at this size, and then reduced. */
const STAGE = { width: 500, height: 400 };

export const PrintedCuePicture = (props: PrintedCuePictureProps) => (
  <ProtocolTextsProvider protocol={protocolIdOf(props.cue.run)}>
    <Picture {...props} />
  </ProtocolTextsProvider>
);

function Picture({ cue, still, width = WIDTH }: PrintedCuePictureProps) {
  const { stage } = useTexts();
  const { content, figure, together } = cue;
  const { captions } = content;
  if (cue.heading !== undefined) return cue.heading && cue.caption ? <h2>{cue.heading}</h2> : null;
  if (together !== undefined) {
    return (
      <div className="handout__figure" inert>
        {together.verdicts === null ? (
          <Comparison {...together} singleRow at={cue.time} />
        ) : (
          <Verdicts {...together.verdicts} />
        )}
      </div>
    );
  }
  if (figure !== null && figure.type !== 'verdicts' && captions?.figures !== undefined) {
    return (
      <div className="handout__figure">
        <ChapterFigures figure={figure} words={captions.figures} />
      </div>
    );
  }
  const scale = width / STAGE.width;
  return (
    <div className="handout__picture" aria-hidden="true" inert>
      <StageDrawing {...still} texts={stage} size={{ width, height: Math.round(STAGE.height * scale) }} scale={scale} />
    </div>
  );
}

/**
 * @param cues those of the whole lecture
 * @param motion how far the move to the cue has come, in a film
 */
export function stillOfCue(
  cue: LectureCue,
  cues: readonly LectureCue[],
  motion?: StepMotion<LectureCue> | null,
): CueStill {
  const viewOf = (one: LectureCue) => ({ ...viewOfStep(one, cues), ...lectureViewOf(one) });
  const trace = traceOfStep(motion?.to ?? cue);
  const groups = groupTracesOf(cue);
  if (!motion) return { trace, groups, time: cue.time, view: viewOf(cue) };
  const move = stageMoveOf(motion, cues, trace);
  return {
    trace,
    groups,
    time: cue.time,
    view: viewOf(motion.to),
    move: { ...move, from: { ...move.from, view: viewOf(motion.from) } },
  };
}
