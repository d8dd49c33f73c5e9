import '../views/embed-story.css';
import { useEffect } from 'react';
import {
  ExerciseControls,
  ExerciseMenu,
  ExerciseScene,
  type ExerciseView,
} from '../../../activities/exercise/ExerciseFrame';
import { layoutClassNames, useMeasuredPageLayout } from '../../../views/layout/layout-hooks';
import { useEmbedState } from '../embed-context';
import { FullPageLink } from '../views/EmbedControlBar';

/** The height that a challenge or a level requests from the host page, in pixels. */
const HEIGHT = 560;

/** At this width or more, a short frame shows the text beside the picture. A narrower one scrolls instead. */
const LEAST_FLAT_WIDTH = 480;

export function EmbedExercise({ title, exercise }: { readonly title: string; readonly exercise: ExerciseView }) {
  const { controls } = useEmbedState((state) => state.options);
  useEffect(() => {
    document.title = title;
  }, [title]);
  const layout = useMeasuredPageLayout();
  const names = layoutClassNames(layout, 'reader');
  return (
    <main
      className={`embed ${layout.width < LEAST_FLAT_WIDTH ? names : names.replace('--low', '--flat')}`}
      data-wanted={HEIGHT}
    >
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
