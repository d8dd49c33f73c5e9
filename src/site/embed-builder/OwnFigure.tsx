import { useEffect, useMemo, useSyncExternalStore } from 'react';
import { createPortal } from 'react-dom';
import { stepIndexOfLine } from '../../activities/editor/preview';
import { ReadingNotes, StepReading } from '../../activities/editor/StepReading';
import type { Lesson } from '../../engine/scenario-text';
import { FigureBoundary, LessonFigure, playerOf } from '../../figure/FigureView';
import { stepsOfFigure } from '../../figure/figure-content';
import { ShadowHost } from '../../figure/ShadowFigure';
import { FIGURE_TEXTS, useTexts } from '../../i18n';
import { LoadBoundary } from '../../store/loading/LoadBoundary';

interface OwnFigureProps {
  readonly lesson: Lesson;
  /** The line that the author's cursor is on, counting from 1, or 0 until they place the cursor. */
  readonly line: number;
}

/** The preview of an author's own scenario. It follows the cursor and says what the selected step does. */
export function OwnFigure({ lesson, line }: OwnFigureProps) {
  const texts = useTexts(FIGURE_TEXTS);
  const steps = useMemo(() => stepsOfFigure(lesson), [lesson]);
  const player = useMemo(() => playerOf(steps), [steps]);
  const { step } = useSyncExternalStore(player.subscribe, player.state);
  const selected = stepIndexOfLine(
    steps.map((one) => ({ ...one, from: one.line ?? (one.standsAt ? Infinity : one.scene.line) })),
    line,
  );
  const hasSteps = steps[0].scene.figure.play === 'steps';
  useEffect(() => {
    if (hasSteps && player.state().index !== selected) player.playStep(selected);
  }, [player, hasSteps, selected]);
  return (
    <>
      <LoadBoundary>
        <StepReading step={hasSteps ? step : steps[selected]} />
        <ReadingNotes lesson={lesson} />
      </LoadBoundary>
      <FigureBoundary text={lesson.text}>
        <ShadowHost portal={createPortal} className="builder__figure">
          <LessonFigure key={lesson.text} lesson={lesson} player={player} texts={texts} />
        </ShadowHost>
      </FigureBoundary>
    </>
  );
}
