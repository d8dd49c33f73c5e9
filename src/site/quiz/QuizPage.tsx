import '../../activities/chapter/chapter.css';
import { linkTo } from '../../store/address/url-writer';
import '../../activities/challenge/challenges.css';
import './quiz.css';
import { type ReactNode, useEffect } from 'react';
import { loadChallenge } from '../../activities/challenge/load-challenge';
import { ExerciseControls, ExerciseScene } from '../../activities/exercise/ExerciseFrame';
import { changeChallengeProgress, useChallengeProgress } from '../../activities/progress/challenge-record';
import { answersInQuiz, firstUnanswered, isQuizScore, startScore } from '../../activities/progress/quiz-score';
import { currentSelfTest, variantToPractice } from '../../activities/progress/self-test';
import { findChallenge } from '../../content/challenges';
import { progressWithQuizResult, type SavedAnswers } from '../../content/challenges/challenge-progress';
import { parseWorksheet, type WorksheetItem, worksheetQuizAddress } from '../../content/challenges/worksheet-items';
import { type Language, PROGRESS_TEXTS, useLocalizedResource, useTexts, WORKSHEET_TEXTS } from '../../i18n';
import { isCount, PlaythroughContext, usePlaythrough, usePlaythroughValue } from '../../steps/playthrough';
import { navigate } from '../../store/address/url-writer';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { practiceAddress, SELF_TEST_ADDRESS } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { HasNavigatedProvider, PageHeading } from '../../views/layout/PageHeading';
import { InlineChallenge, type InlineChallengeProps } from '../activity/ChallengePage';
import { PracticeFrame } from '../activity/PracticeFrame';
import { PlaythroughPart, usePagePlaythrough, usePinnedValue } from '../activity/page-playthrough';
import { PageShell } from '../shell/PageShell';
import { CourseEnd } from './CourseEnd';
import { LessonLink } from './LessonLink';
import { QuizResult } from './QuizResult';
import { REVIEW_DONE, useReview } from './useReview';

type QuizQuestion = WorksheetItem & InlineChallengeProps;

async function loadQuestion(language: Language, { id, variant }: WorksheetItem): Promise<readonly QuizQuestion[]> {
  const entry = findChallenge(id);
  if (entry === null) return [];
  return [{ id, ...(await loadChallenge(entry, language)), variant }];
}

const loadQuestions = async (language: Language, items: string): Promise<readonly QuizQuestion[]> =>
  (await Promise.all(parseWorksheet(items).map((item) => loadQuestion(language, item)))).flat();

interface QuizPageProps {
  readonly items: string;
  readonly review: string | undefined;
}

/** A series of challenges, the score, and a review of the ones that the reader missed. */
export function QuizPage(props: QuizPageProps) {
  const { answers } = useChallengeProgress();
  usePageTitle(`${useTexts(WORKSHEET_TEXTS).quiz.title} · Raftarium`);
  return `#quiz=${props.items}` === SELF_TEST_ADDRESS ? (
    <OwnQuiz items={currentSelfTest(answers)} />
  ) : (
    <LoadedQuiz {...props} />
  );
}

/** Puts the questions in the URL, so that a reload or Back returns to the same ones. */
function OwnQuiz({ items }: { readonly items: readonly WorksheetItem[] }) {
  const address = worksheetQuizAddress(items);
  useEffect(() => navigate(address, { replace: true }), [address]);
  return null;
}

function LoadedQuiz({ items, review }: QuizPageProps) {
  const texts = useTexts(WORKSHEET_TEXTS).quiz;
  const { pages } = useTexts();
  const { data: questions, failed, retry } = useLocalizedResource(loadQuestions, items);
  if (questions?.length) {
    // Each screen's heading takes the focus, because the focused button has disappeared.
    return (
      <HasNavigatedProvider value={true}>
        <Quiz questions={questions} review={review} />
      </HasNavigatedProvider>
    );
  }
  return (
    <PageShell page="quiz">
      {questions === undefined ? (
        <PageLoadingFallback failed={failed} retry={retry} />
      ) : (
        <main className="page-body">
          <PageHeading>{texts.none}</PageHeading>
          <a href={practiceAddress({ kind: 'challenge' })}>{pages.practice}</a>
        </main>
      )}
    </PageShell>
  );
}

interface QuizProps extends Pick<QuizPageProps, 'review'> {
  readonly questions: readonly QuizQuestion[];
}

function Quiz({ questions, review }: QuizProps) {
  const texts = useTexts(WORKSHEET_TEXTS).quiz;
  const saved = useChallengeProgress().answers;
  const playthrough = usePagePlaythrough(worksheetQuizAddress(questions));
  const [score, setScore] = usePinnedValue(playthrough, 'score', isQuizScore, () => startScore(questions, saved));
  const answers = answersInQuiz(questions, score, saved);
  // Back and a reload return to the same question, while a link resumes at the first unanswered one.
  const [place, setPlace] = usePinnedValue(playthrough, `place/${playthrough.visit}`, isCount, () =>
    firstUnanswered(questions, answers),
  );
  const record = ({ id, variant }: WorksheetItem, isRight: boolean) => {
    setScore({ ...score, results: { ...score.results, [id]: isRight } });
    changeChallengeProgress((progress) => progressWithQuizResult(progress, `${id}.${variant}`, isRight));
  };
  const [question, count] = [questions.at(place), questions.length];
  return (
    <PlaythroughContext value={playthrough}>
      {question === undefined ? (
        <AnsweredQuiz questions={questions} review={review} answers={answers} />
      ) : (
        <Question
          {...question}
          heading={texts.step(place + 1, count)}
          end={{ label: place + 1 < count ? texts.next : texts.end, go: () => setPlace(place + 1) }}
          onAnswered={(isRight) => record(question, isRight)}
        />
      )}
    </PlaythroughContext>
  );
}

function AnsweredQuiz({ questions, review, answers }: QuizProps & { readonly answers: SavedAnswers }) {
  const texts = useTexts(PROGRESS_TEXTS).result;
  const { missed, next, isCourseFinished } = useReview(questions, answers);
  const place = missed.findIndex(({ id }) => id === review);
  const address = worksheetQuizAddress(questions);
  const toResults = (
    <a className="button button--plain" href={address}>
      {texts.results}
    </a>
  );
  if (review === REVIEW_DONE && isCourseFinished) return <CourseEnd action={toResults} />;
  if (place < 0) {
    return (
      <PageShell page="quiz">
        <QuizResult questions={questions} answers={answers} />
      </PageShell>
    );
  }
  return (
    <PlaythroughPart name={`review/${review}`}>
      <ReviewedQuestion
        {...missed[place]}
        heading={texts.reviewing(place + 1, missed.length)}
        action={toResults}
        review={{ lessonLink: <LessonLink challenge={missed[place].id} /> }}
        end={next ? linkTo(next.isEnd ? texts.finish : texts.nextMistake, next.address) : linkTo(texts.back, address)}
      />
    </PlaythroughPart>
  );
}

type QuestionProps = QuizQuestion & { readonly heading: string; readonly action?: ReactNode };

/** A missed question with its explanation, followed by a new variant, which the reader can't answer from memory. */
function ReviewedQuestion(missed: QuestionProps) {
  const { newCase } = useTexts(PROGRESS_TEXTS).result;
  const { answers } = useChallengeProgress();
  const [variant, setVariant] = usePlaythroughValue(usePlaythrough(), 'variant', isCount);
  if (variant !== undefined) return <Question {...missed} variant={variant} />;
  return <Question {...missed} end={{ label: newCase, go: () => setVariant(variantToPractice(missed.id, answers)) }} />;
}

function Question({ heading, action, ...question }: QuestionProps) {
  const { title } = useTexts(WORKSHEET_TEXTS).quiz;
  return (
    <PlaythroughPart name={`${question.id}.${question.variant}`}>
      <InlineChallenge
        {...question}
        layOut={(exercise) => (
          <PracticeFrame page="quiz" title={title} place={heading} action={action} items={exercise.items}>
            <main>
              <PageHeading className="unseen">{heading}</PageHeading>
              <ExerciseScene exercise={exercise} />
            </main>
            <footer>
              <ExerciseControls exercise={exercise} />
            </footer>
          </PracticeFrame>
        )}
      />
    </PlaythroughPart>
  );
}
