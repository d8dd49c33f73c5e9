import '../views/embed-story.css';
import { useEffect } from 'react';
import {
  type Exercise,
  ExerciseControls,
  ExerciseMenu,
  ExerciseScene,
} from '../../../activities/exercise/ExerciseFrame';
import { layoutClassNames, useMeasuredPageLayout } from '../../../views/layout/layout-hooks';
import { useEmbedState } from '../embed-context';
import { FullPageLink } from '../views/EmbedControlBar';

/** The height that a challenge or a level requests from the host page, in pixels. */
const HEIGHT = 560;

export function EmbedExercise({ title, exercise }: { readonly title: string; readonly exercise: Exercise }) {
  const { controls } = useEmbedState((state) => state.options);
  useEffect(() => {
    document.title = title;
  }, [title]);
  return (
    <main className={`embed ${layoutClassNames(useMeasuredPageLayout(), 'reader')}`} data-wanted={HEIGHT}>
      <h1 className="unseen">{title}</h1>
      <ExerciseScene exercise={exercise} />
      <div className="reader__bar">
        <ExerciseControls exercise={exercise}>
          <ExerciseMenu items={exercise.items} />
          {controls !== 'none' && <FullPageLink />}
        </ExerciseControls>
      </div>
    </main>
  );
}
