/** The page for an exercise, with the same header as a tour. */
import type { ComponentProps, ReactNode } from 'react';
import { ExerciseControls, ExerciseScene, type ExerciseView } from '../../activities/exercise/ExerciseFrame';
import type { MenuItem } from '../../ui';
import { layoutClassNames, usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { ExerciseTitle, type ExerciseTitleProps, ReaderHeader } from '../shell/ReaderHeader';
import { type ChallengeVariant, useLectureItems } from './useLectureItems';

interface ExerciseHeaderProps
  extends Omit<ComponentProps<typeof ReaderHeader>, 'children' | 'items'>,
    ExerciseTitleProps {
  /** Identifies the exercise when the reader adds it to a lecture. */
  readonly place: ChallengeVariant;
  readonly items: readonly MenuItem[];
}

export function ExerciseHeader({ title, list, place, items, ...frame }: ExerciseHeaderProps) {
  const lecture = useLectureItems(place);

  return (
    <ReaderHeader {...frame} items={() => [...items, ...lecture.items]}>
      <ExerciseTitle title={title} list={list} />
      <div className="head__space" />

      {lecture.dialog}
    </ReaderHeader>
  );
}

interface ExercisePageProps extends Omit<ExerciseHeaderProps, 'items'> {
  readonly exercise: ExerciseView;
  /** An error message if the URL is invalid, or else null. */
  readonly fault: string | null;
  /** Shown at the end of the row of controls. */
  readonly children?: ReactNode;
}

export function ExercisePage({ exercise, fault, children, ...header }: ExercisePageProps) {
  const layout = usePageLayout();
  const aside = (
    <>
      {fault && <span>{fault}</span>}
      {exercise.aside}
    </>
  );
  return (
    <div className={`${layoutClassNames(layout, 'learn')} ${layoutClassNames(layout, 'reader')} tour`}>
      <ExerciseHeader {...header} items={exercise.items} />
      <main>
        <PageHeading className="unseen">{header.title}</PageHeading>
        <ExerciseScene exercise={{ ...exercise, aside }} />
      </main>
      <footer>
        <ExerciseControls exercise={exercise}>{children}</ExerciseControls>
      </footer>
    </div>
  );
}
