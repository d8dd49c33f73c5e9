import '../../activities/challenge/list.css';
import { type ReactNode, useId, useState } from 'react';
import { changeChallengeProgress, useChallengeProgress } from '../../activities/progress/challenge-record';
import { ProgressFileButtons } from '../../activities/progress/ProgressFileButtons';
import { forgetAttempts } from '../../activities/progress/practice-record';
import { isProgressSaved, useProgressValue } from '../../activities/progress/progress-store';
import { QUIZ_PREFIX } from '../../activities/progress/quiz-score';
import { forgetPlaythroughs } from '../../activities/progress/saved-playthroughs';
import {
  CHALLENGE_TOPICS,
  CHALLENGES,
  challengeScoreOf,
  EMPTY_CHALLENGE_PROGRESS,
  firstUnansweredVariant,
  MAX_CHALLENGE_VARIANTS,
} from '../../content/challenges';
import { CHALLENGE_LIST_TEXTS, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import { challengeAddress, challengeListAddress } from '../../store/route';
import { Button, Icon, onSingleClick } from '../../ui';
import { CopyLink } from '../../views/CopyLink';
import { PageHeading } from '../../views/layout/PageHeading';

export interface ChallengeListProps {
  /** The variant that every link opens, or null for the first one that hasn't been answered. */
  readonly assignedVariant: number | null;
  /** Whether the URL names an unknown challenge. */
  readonly fault: boolean;
  /** The challenge to show at the top of the list. */
  readonly first: ReactNode;
}

export function ChallengeList({ assignedVariant, fault, first }: ChallengeListProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const lost = fault ? (
    <p className="chapters__fault" role="status">
      {contents.noChallenge}
    </p>
  ) : null;
  return (
    <main className="page-body challenges">
      <div className="intro">
        <PageHeading>{contents.title}</PageHeading>
        <p>{contents.about}</p>
        {lost}
      </div>
      {first}
      {CHALLENGE_TOPICS.map((topic) => (
        <section key={topic} className="challenges__topic">
          <h2>{contents.topics[topic]}</h2>
          <ol className="ruled">
            {CHALLENGES.filter((entry) => entry.topic === topic).map(({ id, study }) => (
              <ChallengeRow key={id} id={id} study={study} assignedVariant={assignedVariant} />
            ))}
          </ol>
        </section>
      ))}
      <ProgressBox />
      <ClassBox assignedVariant={assignedVariant} />
    </main>
  );
}

interface ChallengeRowProps {
  readonly id: string;
  readonly study: string | null;
  readonly assignedVariant: number | null;
}

function ChallengeRow({ id, study, assignedVariant }: ChallengeRowProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { answers } = useChallengeProgress();
  const { answered, right } = challengeScoreOf({ answers, tasks: {} }, id);
  return (
    <li>
      <a
        className="challenges__row"
        href={challengeAddress({ challenge: id, variant: assignedVariant ?? firstUnansweredVariant(id, answers) })}
      >
        <span>{contents.titles[id as keyof typeof contents.titles]}</span>
        {study === null ? null : <span className="challenges__study">{contents.study(study)}</span>}
        {answered === 0 ? null : (
          <span className="challenges__score">
            {right === 0 ? null : <Icon name="check" size={13} />}
            {contents.score(right, answered)}
          </span>
        )}
      </a>
    </li>
  );
}

const NUMBERS = Array.from({ length: MAX_CHALLENGE_VARIANTS }, (_, i) => i + 1);

/** Lets instructors assign variants. Each variant number asks the same questions about different runs. */
function ClassBox({ assignedVariant }: { readonly assignedVariant: number | null }) {
  const texts = useTexts(CHALLENGE_LIST_TEXTS).forClass;
  const id = useId();
  const link = challengeListAddress(assignedVariant ?? 1);
  return (
    <section className="challenges__class" aria-label={texts.title}>
      <p>
        <strong>{texts.title}</strong> {texts.about}
      </p>
      <div className="wrap">
        <label htmlFor={id}>{texts.variant}</label>
        <select
          id={id}
          className="input"
          value={assignedVariant ?? ''}
          onChange={({ target }) => {
            navigate(challengeListAddress(target.value === '' ? null : Number(target.value)));
          }}
        >
          <option value="">{texts.any}</option>
          {NUMBERS.map((variant) => (
            <option key={variant} value={variant}>
              {variant}
            </option>
          ))}
        </select>
        {assignedVariant === null ? null : (
          <CopyLink
            text={texts.copy}
            copied={texts.copied}
            address={() => link}
            onRefused={() => {
              navigate(link);
            }}
          />
        )}
        <a className="button" href="#sheet">
          {texts.sheet}
        </a>
      </div>
    </section>
  );
}

/** The reader's score and links to the runs of finished tasks, with buttons to save, load, and clear that progress. */
function ProgressBox() {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const progress = useChallengeProgress();
  const isSaved = useProgressValue(isProgressSaved);
  const [asks, setAsks] = useState(false);
  const { answered, right, certain, certainRight } = challengeScoreOf(progress);
  const isEmpty = answered === 0 && Object.keys(progress.tasks).length === 0;
  const texts = contents.progress;
  const clear = () => {
    forgetAttempts('challenge');
    forgetPlaythroughs(QUIZ_PREFIX);
    changeChallengeProgress(() => EMPTY_CHALLENGE_PROGRESS);
    setAsks(false);
  };
  return (
    <section className="challenges__progress" aria-label={texts.title}>
      <p>
        {answered === 0 ? contents.fresh : contents.total(right, answered)}
        {certain === 0 ? '' : ` · ${contents.certain(certainRight, certain)}`} ·{' '}
        <span className="quiet">{isSaved ? texts.kept : texts.notKept}</span>
      </p>
      {Object.entries(progress.tasks).map(([id, link]) => (
        <p key={id}>
          {contents.tasks[id as keyof typeof contents.tasks]?.title}{' '}
          <a href={link}>
            {contents.task.done} {contents.task.yourRun}
          </a>
        </p>
      ))}
      <div className="wrap">
        {asks ? (
          <>
            <span role="status">{texts.sure}</span>
            <Button onClick={onSingleClick(clear)}>{texts.yes}</Button>
            <Button onClick={onSingleClick(() => setAsks(false))}>{texts.no}</Button>
          </>
        ) : (
          <>
            {!isEmpty && <Button onClick={onSingleClick(() => setAsks(true))}>{texts.clear}</Button>}
            <ProgressFileButtons />
          </>
        )}
      </div>
    </section>
  );
}
