import './chapters.css';
import type { ReactNode } from 'react';
import { useChallengeProgress } from '../../activities/challenge/progress-store';
import { dueExercises } from '../../activities/progress/due-exercises';
import { nextStepOf, resumeAddress } from '../../activities/progress/next-step';
import { ProgressFileButtons } from '../../activities/progress/ProgressFileButtons';
import { openStageOf, titleOfPart } from '../../activities/progress/path';
import { type Progress, useProgress } from '../../activities/progress/progress';
import { isLastChapterStep, type ReadingPosition } from '../../activities/progress/reading-progress';
import { exercisesOfTour, type TourExercise } from '../../activities/progress/tour-exercises';
import { latestAnswerOf } from '../../content/challenges/challenge-progress';
import { answerTo, finishedSelfTests, selfTest } from '../../content/challenges/self-test';
import { passedLevels } from '../../content/levels/passed-levels';
import { nextPuzzleOf, PUZZLES } from '../../content/puzzles';
import { isTour, TOURS } from '../../content/tours/catalogue';
import { type ChapterListTexts, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { practiceAddress, puzzleAddress, SELF_TEST_ADDRESS } from '../../store/route';
import { CHAPTER_SYLLABUS, chapterNumberOf, readingMinutesOf, type SyllabusChapter } from '../../store/texts/syllabus';
import { Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { ChapterThumbnail } from './ChapterThumbnail';
import { OperatorFaqLinks } from './OperatorFaqLinks';
import { PartTable } from './PartTable';

/** The topics, each with the chapter that begins it. */
const PARTS = [
  ['elections', 'replicated-state'],
  ['logs', 'log-replication'],
  ['further', 'leader-crashes'],
  ['practice', 'slow-disks'],
  ['others', 'two-phase-commit'],
] as const;
const STARTS = PARTS.map(([, first]) => chapterNumberOf(first) - 1);

/** The chapter whose picture is the cover of each tour. */
const COVERS: Readonly<Record<string, string>> = {
  tour: 'replicated-state',
  'tour-2': 'earlier-terms',
  'tour-3': 'members',
};

export interface ChapterListProps {
  readonly contents: ChapterListTexts;
  /** The address names an unknown chapter. */
  readonly fault: boolean;
}

/** One path: the tours with their parts, the summary and the test; then the chapters by topic. */
export function ChapterList({ contents, fault }: ChapterListProps) {
  const { list, story } = useTexts().pages;
  const words = useTexts(PROGRESS_TEXTS);
  const progress = useProgress();
  const { reading } = progress;
  return (
    <main className="page-body chapter-list">
      <PageHeading className="unseen">{list.title}</PageHeading>
      {fault ? (
        <p className="chapters__fault" role="status">
          {story.noChapter}
        </p>
      ) : null}
      <NextOnPath progress={progress} contents={contents} />
      <Path progress={progress} contents={contents} />
      <section className="chapter-list__part">
        <p className="chapter-list__about">{words.lookUp(CHAPTER_SYLLABUS.length)}</p>
        {PARTS.map(([part], i) => {
          const chapters = CHAPTER_SYLLABUS.slice(STARTS[i], STARTS[i + 1]);
          return (
            <details key={part} className="chapter-list__topic" open={chapters.some(({ id }) => id === reading.last)}>
              <summary>
                <h2>{words.parts[part]}</h2>
              </summary>
              <ol className="chapter-list__cards" start={STARTS[i] + 1}>
                {chapters.map((chapter) => (
                  <li key={chapter.id}>
                    <ChapterCard chapter={chapter} contents={contents} place={reading.places[chapter.id]} />
                  </li>
                ))}
              </ol>
              {part === 'practice' ? <OperatorFaqLinks /> : null}
            </details>
          );
        })}
      </section>
    </main>
  );
}

interface PathProps {
  readonly progress: Progress;
  readonly contents: ChapterListTexts;
}

/** The main button: what is due, or else what is left to do in a part that she has read, or else where she reads on. */
function NextOnPath({ progress, contents }: PathProps) {
  const { language, pages } = useTexts();
  const { list } = pages;
  const words = useTexts(PROGRESS_TEXTS);
  const { reading, answers } = progress;
  const next = nextStepOf(reading, answers);
  const due = dueExercises(progress);
  const stage = openStageOf(progress);
  const describeNext = () => {
    if (next.type === 'test') {
      const button = next.answered === 0 ? list.begin : words.next.finishTest(next.answered + 1);
      return { here: words.title, title: words.test, about: words.testAbout, button, cover: TOURS[0].id };
    }
    const { id } = next;
    const here = id === TOURS[0].id ? list.start : isTour(id) ? words.title : list.chapter(chapterNumberOf(id));
    const button = id in reading.places ? list.goOn(reading.places[id].step) : list.begin;
    return { here, ...contents[id], button, cover: id };
  };
  const describeExercise = () => {
    if (due.length > 0) {
      const { offer: title, offerAbout: about } = words.practice;
      const button = words.next.practise(due.length);
      return { here: words.title, title, about, button, cover: due[0].part.tour, address: practiceAddress() };
    }
    if (stage === undefined) return undefined;
    const { type, part, address } = stage;
    const { about, task: button } = words.stages[type];
    return {
      here: contents[part.tour].title,
      title: titleOfPart(part, language),
      about,
      button,
      cover: part.tour,
      address,
    };
  };
  const exercise = describeExercise();
  const { here, title, about, button, cover, address } = exercise ?? { ...describeNext(), address: next.address };
  return (
    <section className={`chapter-list__first${exercise ? ' is-exercise' : ''}`}>
      <div>
        <p className="chapter-list__here">{here}</p>
        <h2 className="chapter-list__title">{title}</h2>
        <p className="chapter-list__about">{about}</p>
        <div className="wrap">
          <a className="button button--primary" href={address}>
            {button}
          </a>
          {exercise && (
            <a className="button button--plain" href={next.address}>
              {next.type === 'test' ? words.test : words.next.readOn}
            </a>
          )}
        </div>
      </div>
      <ChapterThumbnail id={COVERS[cover] ?? cover} />
    </section>
  );
}

function Path({ progress, contents }: PathProps) {
  const { summary, levels, write } = useTexts().pages;
  const words = useTexts(PROGRESS_TEXTS);
  const { answers, puzzles, reading } = progress;
  const { places } = reading;
  const read = TOURS.filter(({ id }) => isLastChapterStep(id, places[id])).length;
  const minutes = TOURS.reduce((sum, chapter) => sum + readingMinutesOf(chapter), 0);
  const tests = finishedSelfTests(answers);
  const lastTest = tests === 0 ? [] : selfTest(tests - 1, answers);
  const right = lastTest.filter((item) => answerTo(item, answers)?.right).length;
  return (
    <section className="chapter-list__part sections">
      <div className="intro">
        <h2>{words.title}</h2>
        <p>{read === 0 ? words.about(minutes) : words.read(read, TOURS.length)}</p>
      </div>
      <ul className="chapter-list__cards path">
        {TOURS.map((chapter) => (
          <li key={chapter.id}>
            <ChapterCard chapter={chapter} contents={contents} place={places[chapter.id]} />
            <div>
              <PartTable tour={chapter.id} progress={progress} />
              <TourExercisesLink tour={chapter.id} />
            </div>
          </li>
        ))}
      </ul>
      <ul className="chapter-list__cards">
        <li>
          <Card
            href={puzzleAddress({ puzzle: nextPuzzleOf(puzzles) ?? PUZZLES[0].id })}
            picture={<Sign name="hand" />}
            title={words.puzzles}
            about={words.stages.break.about}
          />
        </li>
        <li>
          <Card href="#summary" picture={<Sign name="menu" />} title={summary} about={words.summaryAbout} />
        </li>
        <li>
          <Card href={SELF_TEST_ADDRESS} picture={<Sign name="check" />} title={words.test} about={words.testAbout}>
            {tests === 0 ? null : <p className="chapter__steps">{words.tested(right, lastTest.length)}</p>}
          </Card>
        </li>
      </ul>
      <p className="path__more wrap">
        {words.more} <a href="#challenges">{words.allChallenges}</a> <a href="#levels">{levels}</a>{' '}
        <a href="#write">{write}</a>
      </p>
      <p className="wrap quiet">
        {words.file.about} <ProgressFileButtons />
      </p>
    </section>
  );
}

/** Leads to the first of a tour's challenges and levels that is not done. Each of them leads to the next. */
function TourExercisesLink({ tour }: { readonly tour: string }) {
  const words = useTexts(PROGRESS_TEXTS);
  const progress = useChallengeProgress();
  const all = exercisesOfTour(tour, progress.answers);
  const isDone = ({ kind, id }: TourExercise) =>
    kind === 'levels' ? passedLevels(progress).has(id) : latestAnswerOf(id, progress.answers)?.right;
  const open = all.filter((exercise) => !isDone(exercise));
  return (
    <a className="path__exercises" href={(open.at(0) ?? all[0]).address}>
      {words.exercises(all.length - open.length, all.length)}
    </a>
  );
}

const Sign = ({ name }: { readonly name: 'menu' | 'check' | 'hand' }) => (
  <div className="still still--sign">
    <Icon name={name} size={32} />
  </div>
);

interface CardProps {
  readonly href: string;
  readonly picture: ReactNode;
  readonly title: ReactNode;
  readonly about: string;
  readonly children?: ReactNode;
}

function Card({ href, picture, title, about, children }: CardProps) {
  return (
    <a className="chapter" href={href}>
      {picture}
      <h3>{title}</h3>
      <p>{about}</p>
      {children}
    </a>
  );
}

interface ChapterCardProps {
  readonly chapter: SyllabusChapter;
  readonly contents: ChapterListTexts;
  /** Where the reader stopped, if anywhere. */
  readonly place: ReadingPosition | undefined;
}

function ChapterCard({ chapter, contents, place }: ChapterCardProps) {
  const { list } = useTexts().pages;
  const { id } = chapter;
  const isRead = isLastChapterStep(id, place);
  const title = (
    <>
      {isTour(id) ? null : <span className="chapter__number">{chapterNumberOf(id)} </span>}
      {contents[id].title}
    </>
  );
  return (
    <Card
      href={resumeAddress(id, place)}
      picture={isTour(id) ? null : <ChapterThumbnail id={id} />}
      title={title}
      about={contents[id].about}
    >
      <p className={`chapter__steps${isRead ? ' is-read' : ''}`}>
        {isRead ? list.read : place === undefined ? list.minutes(readingMinutesOf(chapter)) : list.goOn(place.step)}
      </p>
    </Card>
  );
}
