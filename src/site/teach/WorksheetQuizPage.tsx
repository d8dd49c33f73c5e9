import '../../activities/chapter/chapter.css';
import '../../activities/challenge/challenges.css';
import '../../activities/challenge/list.css';
import './quiz.css';
import { useEffect, useState } from 'react';
import { loadChallenge } from '../../activities/challenge/load-challenge';
import { useChallengeProgress } from '../../activities/challenge/progress-store';
import { findChallenge } from '../../content/challenges';
import { answerTo, currentSelfTest } from '../../content/challenges/self-test';
import { parseWorksheet, type WorksheetItem, worksheetQuizAddress } from '../../content/challenges/worksheet-items';
import { CHALLENGE_LIST_TEXTS, type Language, useLocalizedResource, useTexts, WORKSHEET_TEXTS } from '../../i18n';
import { PageLoadingFallback } from '../../store/loading/lazy-component';
import { SELF_TEST_ADDRESS } from '../../store/route';
import { usePageTitle } from '../../views/layout/document-hooks';
import { HasNavigatedProvider, PageHeading } from '../../views/layout/PageHeading';
import { InlineChallenge, type InlineChallengeProps } from '../activity/ChallengePage';
import { PageShell } from '../shell/PageShell';
import { QuizResult } from './QuizResult';

type QuizQuestion = WorksheetItem & InlineChallengeProps;

async function loadQuestion(language: Language, { id, variant }: WorksheetItem): Promise<readonly QuizQuestion[]> {
  const entry = findChallenge(id);
  if (entry === null) return [];
  return [{ id, ...(await loadChallenge(entry, language)), variant }];
}

const loadQuestions = async (language: Language, items: string): Promise<readonly QuizQuestion[]> =>
  (await Promise.all(parseWorksheet(items).map((item) => loadQuestion(language, item)))).flat();

/** Challenges one after the other, and how many were right. */
export function WorksheetQuizPage({ items }: { readonly items: string }) {
  const { answers } = useChallengeProgress();
  usePageTitle(useTexts(WORKSHEET_TEXTS).quiz.pageTitle);
  return (
    <PageShell page="quiz">
      {`#quiz=${items}` === SELF_TEST_ADDRESS ? (
        <OwnQuiz items={currentSelfTest(answers)} />
      ) : (
        <LoadedQuiz items={items} />
      )}
    </PageShell>
  );
}

/** Puts the questions into the address, so that a reload or Back returns to the same ones. */
function OwnQuiz({ items }: { readonly items: readonly WorksheetItem[] }) {
  const address = worksheetQuizAddress(items);
  useEffect(() => window.location.replace(address), [address]);
  return null;
}

function LoadedQuiz({ items }: { readonly items: string }) {
  const { data: questions, failed, retry } = useLocalizedResource(loadQuestions, items);
  return questions === undefined ? (
    <PageLoadingFallback failed={failed} retry={retry} />
  ) : (
    <Quiz questions={questions} />
  );
}

interface QuizProps {
  readonly questions: readonly QuizQuestion[];
}

function Quiz({ questions }: QuizProps) {
  const texts = useTexts(WORKSHEET_TEXTS).quiz;
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { answers } = useChallengeProgress();
  const count = questions.length;
  // After a reload it goes on where it was left.
  const [place, setPlace] = useState(() => {
    const open = questions.findIndex((item) => answerTo(item, answers) === undefined);
    return open < 0 ? count : open;
  });
  const question = questions[place];
  const goOn = () => {
    setPlace(place + 1);
    window.scrollTo({ top: 0, behavior: 'instant' });
  };
  if (count === 0) {
    return (
      <main className="page-body quiz">
        <PageHeading>{texts.none}</PageHeading>
        <a href="#challenges">{contents.all}</a>
      </main>
    );
  }
  // Moves the focus to the new heading, because the focused button has disappeared.
  const page =
    question === undefined ? (
      <QuizResult questions={questions} />
    ) : (
      <main className="page-body quiz">
        <PageHeading key={place} className="quiz__step">
          {texts.step(place + 1, count)}
        </PageHeading>
        <InlineChallenge
          key={question.id}
          {...question}
          end={{ label: place + 1 < count ? texts.next : texts.end, go: goOn }}
        />
      </main>
    );
  return <HasNavigatedProvider value={true}>{page}</HasNavigatedProvider>;
}
