import { useChallengeProgress } from '../../activities/progress/challenge-record';
import { NextStepLink } from '../../activities/progress/NextStepLink';
import { answerTo, retryOf } from '../../activities/progress/self-test';
import { findChallenge } from '../../content/challenges';
import type { SavedAnswers } from '../../content/challenges/challenge-progress';
import { type WorksheetItem, worksheetQuizAddress } from '../../content/challenges/worksheet-items';
import { coreTopicOf } from '../../content/core-topics';
import { CHALLENGE_LIST_TEXTS, PROGRESS_TEXTS, useTexts, WORKSHEET_TEXTS } from '../../i18n';
import { challengeAddress } from '../../store/route';
import { hasReadChapters } from '../../store/stored-keys';
import { Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { LessonLink } from './LessonLink';
import { useReview } from './useReview';

interface QuizResultProps {
  readonly questions: readonly WorksheetItem[];
  /** The answers that count in this playthrough. */
  readonly answers: SavedAnswers;
}

/** Shows the score by topic, where to study each missed question, and what to do next. */
export function QuizResult({ questions, answers }: QuizResultProps) {
  const texts = useTexts(WORKSHEET_TEXTS).quiz;
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const words = useTexts(PROGRESS_TEXTS);
  const others = retryOf(questions, useChallengeProgress().answers);
  const { next } = useReview(questions, answers);
  const isRight = (item: WorksheetItem) => answerTo(item, answers)?.right === true;
  const topicOf = ({ id }: WorksheetItem) => {
    const core = coreTopicOf(id);
    return core === undefined ? contents.topics[findChallenge(id)?.topic ?? 'elections'] : words.topics[core.id];
  };
  const willReturn = questions.some((question) => !isRight(question) && coreTopicOf(question.id));
  return (
    <main className="page-body">
      <div className="intro">
        <PageHeading>{texts.result(questions.filter(isRight).length, questions.length)}</PageHeading>
        <p>{next?.isEnd === false ? words.result.about : texts.resultAbout}</p>
      </div>
      <div className="wrap">
        {next ? (
          <a className="button button--primary next-step" href={next.address}>
            {next.isEnd ? words.result.finish : words.next.review}
          </a>
        ) : (
          (willReturn || hasReadChapters()) && <NextStepLink className="button button--primary" />
        )}
        <a className="button next-step" href={worksheetQuizAddress(others)}>
          {texts.again}
        </a>
        <a className="button next-step" href="#learn">
          {words.result.progress}
        </a>
      </div>
      {[...new Set(questions.map(topicOf))].map((topic) => {
        const asked = questions.filter((question) => topicOf(question) === topic);
        return (
          <section key={topic} className="quiz__result">
            <h2 className="row apart">
              {topic} <span className="quiet">{texts.result(asked.filter(isRight).length, asked.length)}</span>
            </h2>
            <ol className="ruled">
              {asked.map((question) => (
                <Answered key={question.id} {...question} isRight={isRight(question)} />
              ))}
            </ol>
          </section>
        );
      })}
    </main>
  );
}

function Answered({ id, variant, isRight }: WorksheetItem & { readonly isRight: boolean }) {
  const texts = useTexts(WORKSHEET_TEXTS).quiz;
  const titles: Readonly<Record<string, string>> = useTexts(CHALLENGE_LIST_TEXTS).titles;
  return (
    <li className={isRight ? undefined : 'is-wrong'}>
      <Icon name={isRight ? 'check' : 'close'} size={16} />
      <span className="unseen">{isRight ? texts.right : texts.wrong}: </span>
      <a href={challengeAddress({ challenge: id, variant })}>{titles[id]}</a>
      {!isRight && <LessonLink challenge={id} />}
    </li>
  );
}
