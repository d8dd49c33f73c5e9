/** The contents of the course. */
import type { ReactNode } from 'react';
import { MainLinks } from '../../activities/progress/MainLinks';
import { nextStepOf } from '../../activities/progress/next-step';
import { type Progress, useProgress } from '../../activities/progress/progress';
import { isProgressSaved, useProgressValue } from '../../activities/progress/progress-store';
import { isLastChapterStep } from '../../activities/progress/reading-progress';
import { useNextStep } from '../../activities/progress/useNextStep';
import { type CoursePart, partsOfTour, readingMinutesOf } from '../../content/course';
import { isTour, TOURS } from '../../content/tours/catalog';
import { CHAPTER_LIST_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { chapterAddress, practiceAddress, SELF_TEST_ADDRESS, stepAddress, summaryAddress } from '../../store/route';
import { CHAPTER_SUBJECTS } from '../../store/texts/listed-chapters';
import { titleOfPart } from '../../store/texts/part-title';
import { useMayLoseWork } from '../../store/useMayLoseWork';
import { Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { ArticleLink } from '../shell/ArticleLink';
import { BackupButtons } from '../shell/backup/BackupButtons';
import { PictureCard } from '../shell/contents/PictureCard';
import { PART_THUMBNAILS } from '../shell/contents/part-thumbnails';
import { PageShell } from '../shell/PageShell';

export function ContentsPage() {
  const { pages } = useTexts();
  const words = useTexts(PROGRESS_TEXTS);
  const progress = useProgress();
  const isSaved = useProgressValue(isProgressSaved);
  const mayLoseWork = useMayLoseWork();
  const isTestNext = useNextStep().address === SELF_TEST_ADDRESS;
  return (
    <PageShell page="learn" className="contents-page">
      <main className="page-body contents">
        <div className="contents__head">
          <div className="intro">
            <PageHeading>{words.course.title}</PageHeading>
            <p>{nextStepOf(progress).type === 'finished' ? words.ending.title : words.course.about}</p>
            {!isSaved && <p role="status">{words.file.cannotSave}</p>}
            <div className="wrap">
              {!isTestNext && (
                <a className="button" href={SELF_TEST_ADDRESS}>
                  {words.course.test}
                </a>
              )}
              <ArticleLink />
            </div>
          </div>
          <MainLinks />
        </div>
        {TOURS.map(({ id }, i) => (
          <Tour key={id} id={id} number={i + 1} progress={progress}>
            {i + 1 === TOURS.length && (
              <>
                <Tile href={summaryAddress()} when={words.course.atTheEnd} title={pages.summary}>
                  {words.course.summary}
                </Tile>
                <Tile href={practiceAddress()} when={words.course.anyTime} title={pages.practice}>
                  {words.course.practice}
                </Tile>
              </>
            )}
          </Tour>
        ))}
        <RunningChapters progress={progress} />
        <footer className="stack quiet">
          <BegunChapters progress={progress} />
          <p className="wrap">
            {isSaved && mayLoseWork && words.file.about} <BackupButtons />
          </p>
        </footer>
      </main>
    </PageShell>
  );
}

interface TourProps {
  readonly id: string;
  readonly number: number;
  readonly progress: Progress;
  /** Additional tiles to show. */
  readonly children: ReactNode;
}

function Tour({ id, number, progress, children }: TourProps) {
  const { course } = useTexts(PROGRESS_TEXTS);
  const { title } = useTexts(CHAPTER_LIST_TEXTS)[id];
  return (
    <section className="contents__tour">
      <header className="contents__tile">
        <p>{course.tour(number)}</p>
        <h2 className="voice">{title}</h2>
        <p>{course.tours[number - 1]}</p>
      </header>
      {partsOfTour(id).map((part, i) => (
        <Part key={part.key} part={part} number={i + 1} isRead={part.key in progress.practice.read} />
      ))}
      {children}
    </section>
  );
}

function Part({
  part,
  number,
  isRead,
}: {
  readonly number: number;
  readonly part: CoursePart;
  readonly isRead: boolean;
}) {
  const { language } = useTexts();
  const { course } = useTexts(PROGRESS_TEXTS);
  return (
    <PictureCard
      href={stepAddress(part.key)}
      pictures={PART_THUMBNAILS}
      id={part.key}
      number={number}
      title={titleOfPart(part, language)}
      mark={isRead ? course.read : course.minutes(readingMinutesOf([part]))}
      isDone={isRead}
    >
      {course.parts[part.key]}
    </PictureCard>
  );
}

/** The chapters for operators, which follow the course but don't count toward it. */
function RunningChapters({ progress: { reading } }: { readonly progress: Progress }) {
  const { pages } = useTexts();
  const { course } = useTexts(PROGRESS_TEXTS);
  const titles = useTexts(CHAPTER_LIST_TEXTS);
  return (
    <section className="contents__tour">
      <header className="contents__tile">
        <p>{course.afterCourse}</p>
        <h2 className="voice">{pages.running}</h2>
        <p>{course.running}</p>
      </header>
      {CHAPTER_SUBJECTS.running.map((id, i) => (
        <a key={id} className="contents__tile contents__chapter" href={stepAddress(id)}>
          <h3 className="voice">
            <span className="quiet">{i + 1}</span> {titles[id].title}{' '}
            {isLastChapterStep(id, reading.places[id]) && (
              <span className="contents__mark">
                <Icon name="check" size={18} />
                <span className="unseen">{course.read}</span>
              </span>
            )}
          </h3>
          <p>{titles[id].about}</p>
        </a>
      ))}
    </section>
  );
}

function Tile({ href, when, title, children }: Readonly<Record<'href' | 'when' | 'title' | 'children', string>>) {
  return (
    <a className="contents__tile" href={href}>
      <p>{when}</p>
      <h2 className="voice">{title}</h2>
      <p>{children}</p>
    </a>
  );
}

function BegunChapters({ progress: { reading } }: { readonly progress: Progress }) {
  const { course } = useTexts(PROGRESS_TEXTS);
  const titles = useTexts(CHAPTER_LIST_TEXTS);
  const begun = Object.entries(reading.places).filter(
    ([id, place]) => Object.hasOwn(titles, id) && !isTour(id) && !isLastChapterStep(id, place),
  );
  if (begun.length === 0) return null;
  return (
    <p className="flow">
      {course.begun}
      {begun.map(([chapter, { cue }]) => (
        <a key={chapter} href={chapterAddress({ chapter, stepId: cue })}>
          {titles[chapter].title}
        </a>
      ))}
    </p>
  );
}
