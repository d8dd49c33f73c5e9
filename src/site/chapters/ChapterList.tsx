import './chapters.css';
import { type ReactNode, useState } from 'react';
import { useChallengeProgress } from '../../activities/challenge/progress-store';
import { nextStepOf, resumeAddress } from '../../activities/progress/next-step';
import { PuzzleRow } from '../../activities/progress/PuzzleRow';
import {
  isLastChapterStep,
  loadReadingProgress,
  type ReadingPosition,
  type ReadingProgress,
} from '../../activities/progress/reading-progress';
import { solvedPuzzles } from '../../activities/progress/solved-puzzles';
import { answerTo, finishedSelfTests, mistakesToAskAgain, selfTest } from '../../content/challenges/self-test';
import { nextPuzzleOf, PUZZLES } from '../../content/puzzles';
import { isTour, TOURS } from '../../content/tours/catalogue';
import { type ChapterListTexts, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { MISTAKES_ADDRESS, puzzleAddress, SELF_TEST_ADDRESS } from '../../store/route';
import { CHAPTER_SYLLABUS, chapterNumberOf, readingMinutesOf, type SyllabusChapter } from '../../store/texts/syllabus';
import { Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { ChapterThumbnail } from './ChapterThumbnail';
import { LazyMissedTurns } from './LazyMissedTurns';
import { OperatorFaqLinks } from './OperatorFaqLinks';
import { TourExercises } from './TourExercises';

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

/** One path: the tours with their exercises, the summary and the test; then the chapters by topic. */
export function ChapterList({ contents, fault }: ChapterListProps) {
  const { list, story } = useTexts().pages;
  const words = useTexts(PROGRESS_TEXTS);
  const [reading] = useState(() => loadReadingProgress());
  return (
    <main className="page-body chapter-list">
      <PageHeading className="unseen">{list.title}</PageHeading>
      {fault ? (
        <p className="chapters__fault" role="status">
          {story.noChapter}
        </p>
      ) : null}
      <NextOnPath reading={reading} contents={contents} />
      <Path reading={reading} contents={contents} />
      <p className="chapter-list__about">{words.lookUp(CHAPTER_SYLLABUS.length)}</p>
      {PARTS.map(([part], i) => (
        <section key={part} className="chapter-list__part sections">
          <h2>{words.parts[part]}</h2>
          <ol className="chapter-list__cards" start={STARTS[i] + 1}>
            {CHAPTER_SYLLABUS.slice(STARTS[i], STARTS[i + 1]).map((chapter) => (
              <li key={chapter.id}>
                <ChapterCard chapter={chapter} contents={contents} place={reading.places[chapter.id]} />
              </li>
            ))}
          </ol>
          {part === 'practice' ? <OperatorFaqLinks /> : null}
        </section>
      ))}
    </main>
  );
}

interface PathProps {
  readonly reading: ReadingProgress;
  readonly contents: ChapterListTexts;
}

/** Where the reader should begin or continue. */
function NextOnPath({ reading, contents }: PathProps) {
  const { list } = useTexts().pages;
  const words = useTexts(PROGRESS_TEXTS);
  const next = nextStepOf(reading, useChallengeProgress().answers);
  const goOn = (id: string) => (id in reading.places ? list.goOn(reading.places[id].step) : list.begin);
  const describe = () => {
    const test = { here: words.title, title: words.test, about: words.testAbout };
    switch (next.type) {
      case 'tour':
        return {
          here: next.id === TOURS[0].id ? list.start : words.title,
          ...contents[next.id],
          button: goOn(next.id),
        };
      case 'chapter':
        return { here: list.chapter(chapterNumberOf(next.id)), ...contents[next.id], button: goOn(next.id) };
      case 'test':
        return { ...test, button: next.answered === 0 ? list.begin : words.next.finishTest(next.answered + 1) };
      case 'mistakes':
        return { ...test, about: words.result.about, button: words.next.mistakes(next.count) };
    }
  };
  const { here, title, about, button } = describe();
  return (
    <a className="chapter-list__first" href={next.address}>
      <div>
        <p className="chapter-list__here">{here}</p>
        <p className="chapter-list__title">{title}</p>
        <p className="chapter-list__about">{about}</p>
        <span className="button button--primary">{button}</span>
      </div>
      <ChapterThumbnail id={'id' in next ? (COVERS[next.id] ?? next.id) : COVERS.tour} />
    </a>
  );
}

function Path({ reading, contents }: PathProps) {
  const { summary, levels, write } = useTexts().pages;
  const words = useTexts(PROGRESS_TEXTS);
  const { answers } = useChallengeProgress();
  const { places } = reading;
  const read = TOURS.filter(({ id }) => isLastChapterStep(id, places[id])).length;
  const minutes = TOURS.reduce((sum, chapter) => sum + readingMinutesOf(chapter), 0);
  const tests = finishedSelfTests(answers);
  const lastTest = tests === 0 ? [] : selfTest(tests - 1, answers);
  const right = lastTest.filter((item) => answerTo(item, answers)?.right).length;
  const mistakes = mistakesToAskAgain(answers).length;
  return (
    <section className="chapter-list__part sections">
      <div className="intro">
        <h2>{words.title}</h2>
        <p>{read === 0 ? words.about(minutes) : words.read(read, TOURS.length)}</p>
      </div>
      <ul className="path ruled">
        {TOURS.map((chapter) => (
          <li key={chapter.id}>
            <ChapterCard chapter={chapter} contents={contents} place={places[chapter.id]} />
            <div>
              <LazyMissedTurns tour={chapter.id} />
              <TourExercises tour={chapter.id} />
            </div>
          </li>
        ))}
        <li>
          <Card
            href={puzzleAddress({ puzzle: nextPuzzleOf(solvedPuzzles()) ?? PUZZLES[0].id })}
            picture={<Sign name="hand" />}
            title={words.puzzles}
            about={words.puzzlesAbout}
          />
          <PuzzleRow />
        </li>
        <li>
          <Card href="#summary" picture={<Sign name="menu" />} title={summary} about={words.summaryAbout} />
        </li>
        <li>
          <Card href={SELF_TEST_ADDRESS} picture={<Sign name="check" />} title={words.test} about={words.testAbout}>
            {tests === 0 ? null : <p className="chapter__steps">{words.tested(right, lastTest.length)}</p>}
          </Card>
          {mistakes === 0 ? null : (
            <a className="button path__mistakes" href={MISTAKES_ADDRESS}>
              {words.next.mistakes(mistakes)}
            </a>
          )}
        </li>
      </ul>
      <p className="path__more wrap">
        {words.more} <a href="#challenges">{words.allChallenges}</a> <a href="#levels">{levels}</a>{' '}
        <a href="#write">{write}</a>
      </p>
    </section>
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
      picture={<ChapterThumbnail id={COVERS[id] ?? id} />}
      title={title}
      about={contents[id].about}
    >
      <p className={`chapter__steps${isRead ? ' is-read' : ''}`}>
        {isRead ? list.read : place === undefined ? list.minutes(readingMinutesOf(chapter)) : list.goOn(place.step)}
      </p>
    </Card>
  );
}
