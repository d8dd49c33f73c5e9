/** The Practice page's lists of exercises, for one rule or of one kind. */

import type { ReactNode } from 'react';
import { useChallengeProgress } from '../../activities/progress/challenge-record';
import { addressOf, type ListedExercise, loadExerciseList } from '../../activities/progress/exercise-list';
import { mistakesOf } from '../../activities/progress/practice-round';
import { useProgress } from '../../activities/progress/progress';
import { hasBeenRight } from '../../activities/progress/schedule';
import { puzzleStatusOf } from '../../activities/progress/solved-puzzles';
import { challengeScoreOf } from '../../content/challenges/challenge-progress';
import { findPart } from '../../content/course';
import { exerciseKeysOf, PRACTICE_RULES } from '../../content/practice-rules';
import { CHALLENGE_LIST_TEXTS, createLazyCache, PRACTICE_TEXTS, PROGRESS_TEXTS, useTexts } from '../../i18n';
import { originOfRule, type PracticeLink, practiceAddress, roundAddress, stepAddress } from '../../store/route';
import { titleOfPart } from '../../store/texts/part-title';
import { Icon } from '../../ui';
import { PageHeading } from '../../views/layout/PageHeading';
import { Thumbnail } from '../../views/Thumbnail';
import { BackToListLink } from '../shell/BackToListLink';
import { PART_THUMBNAILS } from '../shell/contents/part-thumbnails';
import { ClassBox, ProgressBox } from './ChallengeBoxes';
import { useIsDone } from './useIsDone';

const EXERCISES = createLazyCache(loadExerciseList);

export function ExercisesOfRule({ rule: id }: { readonly rule: string }) {
  const { language } = useTexts();
  const texts = useTexts(PRACTICE_TEXTS);
  const exercises = useTexts(EXERCISES).filter(({ group }) => group === id);
  const [title, about] = texts.groups[id] ?? [];
  const rule = PRACTICE_RULES.find((one) => one.id === id);
  const part = rule && findPart(rule.part);
  const questions = rule ? exerciseKeysOf(rule).filter((key) => /^(turn|written)\//.test(key)) : [];
  const progress = useProgress();
  const isMissed = mistakesOf(progress).some(({ key }) => questions.includes(key));
  const isAnswered = !isMissed && questions.every((key) => hasBeenRight(progress.practice.attempts[key]));
  const { done } = useTexts(PROGRESS_TEXTS);
  return (
    <>
      <div className="practice__rule">
        <div className="intro">
          <BackToListLink href={practiceAddress()}>{texts.allRules}</BackToListLink>
          <PageHeading>{title}</PageHeading>
          <p>{about}</p>
          {part && (
            <div className="wrap">
              <a className="button" href={stepAddress(part.key, originOfRule(id))}>
                {texts.learn(titleOfPart(part, language))}
              </a>
              <a className="button" href={roundAddress(questions, originOfRule(id))}>
                {isAnswered && <Icon name="check" size={16} />}
                {texts.questions}
                {isAnswered && <span className="unseen">{done}</span>}
                {isMissed && <span className="contents__mark">{texts.missed}</span>}
              </a>
            </div>
          )}
        </div>
        {part && <Thumbnail pictures={PART_THUMBNAILS} id={part.key} />}
      </div>
      {[...new Set(exercises.map(({ kind }) => kind))].map((kind) => (
        <Kind key={kind} kind={kind}>
          <ul>
            {exercises
              .filter((one) => one.kind === kind)
              .map((one) => (
                <Row key={one.id} exercise={one} href={addressOf(one, id)} />
              ))}
          </ul>
        </Kind>
      ))}
    </>
  );
}

export function ExercisesOfKind({ kind: chosen = 'story', variant }: PracticeLink) {
  const { groups } = useTexts(PRACTICE_TEXTS);
  const exercises = useTexts(EXERCISES);
  // Clearing the answers changes the variants that the links open.
  useChallengeProgress();
  return (chosen === 'story' ? ([chosen, 'example'] as const) : [chosen]).map((kind) => (
    <Kind key={kind} kind={kind}>
      <div className="stack">
        <ol>
          {exercises
            .filter((one) => one.kind === kind)
            .map((one, i) => (
              <Row
                key={one.id}
                exercise={{ ...one, about: one.about || (groups[one.group]?.[0] ?? '') }}
                href={addressOf(one, undefined, variant)}
                number={i + 1}
              />
            ))}
        </ol>
        {kind === 'challenge' && (
          <>
            <ProgressBox />
            <ClassBox assignedVariant={variant} />
          </>
        )}
      </div>
    </Kind>
  ));
}

function Kind({ kind, children }: { readonly kind: ListedExercise['kind']; readonly children: ReactNode }) {
  const [name, about] = useTexts(PRACTICE_TEXTS).kinds[kind];
  return (
    <section className="contents__tour practice__kind">
      <header className="contents__tile">
        <h2 className="voice">{name}</h2>
        <p>{about}</p>
      </header>
      {children}
    </section>
  );
}

interface RowProps {
  readonly exercise: ListedExercise;
  readonly href: string;
  readonly number?: number;
}

function Row({ exercise: { kind, id, key, title, about }, href, number }: RowProps) {
  const { done, puzzleStatuses } = useTexts(PROGRESS_TEXTS);
  const { score } = useTexts(CHALLENGE_LIST_TEXTS);
  const progress = useChallengeProgress();
  const { lastWrong } = useTexts(PRACTICE_TEXTS);
  const isMissed = mistakesOf(useProgress()).some((mistake) => mistake.key === key);
  const isDone = useIsDone()(key);
  const { right, answered } = challengeScoreOf(progress, id);
  const isChallenge = kind === 'challenge';
  const isHinted = kind === 'puzzle' && puzzleStatusOf(id) === 'hinted';
  const mark = isChallenge && answered > 0 ? score(right, answered) : isHinted ? puzzleStatuses.hinted : isDone && done;
  return (
    <li>
      <a className="practice__exercise" href={href}>
        <h3 className="voice">
          <span className="quiet">{number}</span> {title}
        </h3>
        <span className="contents__mark">
          {isDone && !isMissed && <Icon name="check" size={16} />} {(!isMissed || isChallenge) && <span>{mark}</span>}
          {isMissed && (isChallenge && mark ? ` · ${lastWrong}` : lastWrong)}
        </span>
        <p>{about}</p>
      </a>
    </li>
  );
}
