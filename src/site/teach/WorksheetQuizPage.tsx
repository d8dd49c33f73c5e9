import '../../player/chapter/chapter.css';
import '../../player/challenge/challenges.css';
import '../../player/challenge/list.css';
import './quiz.css';
import { useMemo, useState } from 'react';
import { CHALLENGE_LIST_TEXTS, type Language, useLocalizedResource, useTexts, WORKSHEET_TEXTS } from '../../i18n';
import { findChallenge, MAX_CHALLENGE_VARIANTS } from '../../lessons/challenges';
import { parseWorksheet, type WorksheetItem, worksheetQuizAddress } from '../../lessons/challenges/worksheet-items';
import { loadChallenge } from '../../player/challenge/load-challenge';
import { useChallengeProgress } from '../../player/challenge/progress-store';
import { usePageTitle } from '../../player/layout/document-hooks';
import { PageHeading } from '../../player/layout/PageHeading';
import { PageLoadingFallback } from '../../player/loading/lazy-component';
import { challengeAddress } from '../../player/route';
import { Button, Icon } from '../../ui';
import { InlineChallenge, type InlineChallengeProps } from '../activity/ChallengePage';
import { PageShell } from '../shell/PageShell';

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
  const { data: questions, failed, retry } = useLocalizedResource(loadQuestions, items);
  usePageTitle(useTexts(WORKSHEET_TEXTS).quiz.pageTitle);
  return (
    <PageShell page="quiz">
      {questions === undefined ? <PageLoadingFallback {...{ failed, retry }} /> : <Quiz questions={questions} />}
    </PageShell>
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
    const open = questions.findIndex(({ id, variant }) => answers[`${id}.${variant}`] === undefined);
    return open < 0 ? count : open;
  });
  const question = questions[place];
  if (count === 0) {
    return (
      <main className="chapters quiz">
        <PageHeading>{texts.none}</PageHeading>
        <a href="#challenges">{contents.all}</a>
      </main>
    );
  }
  if (question === undefined) return <Result questions={questions} />;
  return (
    <main className="chapters quiz">
      <PageHeading className="quiz__step">{texts.step(place + 1, count)}</PageHeading>
      <InlineChallenge
        key={question.id}
        {...question}
        nextSteps={
          <div className="verdict__buttons wrap">
            <Button variant="primary" onClick={() => setPlace(place + 1)}>
              {place + 1 < count ? texts.next : texts.end}
            </Button>
          </div>
        }
      />
    </main>
  );
}

function Result({ questions }: QuizProps) {
  const texts = useTexts(WORKSHEET_TEXTS).quiz;
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { answers } = useChallengeProgress();
  const titles: Readonly<Record<string, string>> = contents.titles;
  const isRight = ({ id, variant }: WorksheetItem) => answers[`${id}.${variant}`]?.right === true;
  const others = useMemo(
    () => questions.map(({ id, variant }) => ({ id, variant: (variant % MAX_CHALLENGE_VARIANTS) + 1 })),
    [questions],
  );
  return (
    <main className="chapters quiz">
      <div className="intro">
        <PageHeading>{texts.result(questions.filter(isRight).length, questions.length)}</PageHeading>
        <p>{texts.resultAbout}</p>
      </div>
      <ol className="quiz__result ruled">
        {questions.map((question) => (
          <li key={question.id}>
            <Icon name={isRight(question) ? 'check' : 'close'} size={16} />
            <span className="unseen">{isRight(question) ? texts.right : texts.wrong}: </span>
            <a href={challengeAddress({ challenge: question.id, variant: question.variant })}>{titles[question.id]}</a>
          </li>
        ))}
      </ol>
      <div>
        <a className="button" href={worksheetQuizAddress(others)}>
          {texts.again}
        </a>
      </div>
    </main>
  );
}
