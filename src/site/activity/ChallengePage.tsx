/** A challenge on a page of its own, or within another page. */

import { type ReactNode, useEffect, useMemo } from 'react';
import { CHALLENGE_IDS } from '../../activities/challenge/challenge-ids';
import { type ChallengePlayer, createChallengePlayer } from '../../activities/challenge/challenge-player';
import type { PosedChallenge } from '../../activities/challenge/challenge-steps';
import {
  type ChallengeAnswers,
  type ChallengePoll,
  type ChallengeReview,
  type Prediction,
  useChallenge,
} from '../../activities/challenge/useChallenge';
import {
  type ExerciseAction,
  ExerciseControls,
  ExerciseMenu,
  ExerciseScene,
  type ExerciseView,
} from '../../activities/exercise/ExerciseFrame';
import {
  changeChallengeProgress,
  getChallengeProgress,
  useChallengeProgress,
} from '../../activities/progress/challenge-record';
import { LazyNextStepLink } from '../../activities/progress/LazyNextStepLink';
import { saveAttempt } from '../../activities/progress/practice-record';
import { finishPlaythrough } from '../../activities/progress/saved-playthroughs';
import { useRulePath } from '../../activities/progress/useRulePath';
import { useWayOn } from '../../activities/progress/useWayOn';
import { exerciseAddress } from '../../activities/progress/way-on';
import { type Challenge, challengeInstanceOf, progressWithAnswer } from '../../content/challenges';
import { nextUnansweredVariant } from '../../content/challenges/challenge-progress';
import { CHALLENGE_LIST_TEXTS, type ChallengeTexts, useTexts } from '../../i18n';
import { usePlaythrough } from '../../steps/playthrough';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { linkTo, replaceUrl } from '../../store/address/url-writer';
import { challengeAddress, practiceAddress } from '../../store/route';
import { hasReadChapters } from '../../store/stored-keys';
import { usePageTitle } from '../../views/layout/document-hooks';
import { layoutClassNames, usePageLayout } from '../../views/layout/layout-hooks';
import { ExercisePage } from './ExercisePage';
import { usePresentAsLectureShortcut } from './useLectureItems';

interface ChallengeProps {
  readonly challenge: Challenge;
  readonly words: ChallengeTexts;
  readonly variant: number;
}

interface Played {
  readonly posed: PosedChallenge;
  readonly player: ChallengePlayer;
}

/** Opens the challenge's run, paused. Returns null until the run is on stage. */
function usePlayed({ challenge, variant }: ChallengeProps): Played | null {
  const store = useAppStore();
  const posed = useMemo(
    () => ({ ...challenge, situation: challengeInstanceOf(challenge, variant) }),
    [challenge, variant],
  );
  const player = usePlayer(() => createChallengePlayer(store, posed));
  return player && { posed, player };
}

function saveAnswer({ challenge, variant }: ChallengeProps, { isRight, confidence }: Prediction): void {
  const name = `${challenge.id}.${variant}`;
  // Only the first answer to a variant counts for practice, because after that the reader has seen the solution.
  if (!(name in getChallengeProgress().answers)) saveAttempt(`challenge/${challenge.id}`, isRight ? 'right' : 'wrong');
  changeChallengeProgress((progress) => progressWithAnswer(progress, name, isRight, confidence));
}

/** A challenge's title, and the default buttons to show after its result. */
function useSurroundings({ challenge: { id }, variant }: ChallengeProps) {
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { pages } = useTexts();
  const following = CHALLENGE_IDS.at(CHALLENGE_IDS.indexOf(id) + 1);
  const other = nextUnansweredVariant(id, variant, useChallengeProgress().answers);
  return {
    title: contents.titles[id as keyof typeof contents.titles],
    another: linkTo(contents.another, challengeAddress({ challenge: id, variant: other })),
    end: following
      ? linkTo(pages.nextExercise, challengeAddress({ challenge: following, variant }))
      : linkTo(pages.backToList, practiceAddress({ kind: 'challenge' })),
  };
}

export interface ChallengePageProps extends ChallengeProps {
  /** Whether the URL's variant is malformed. */
  readonly lost: boolean;
  /** Where the reader continues after the challenge, as in `ChallengeLink`. */
  readonly from?: string | undefined;
}

export function ChallengePage(props: ChallengePageProps) {
  const played = usePlayed(props);
  return played && <PlayedPage {...props} {...played} />;
}

function PlayedPage(props: ChallengePageProps & Played) {
  const { challenge, variant, lost, from, player } = props;
  const { id } = challenge;
  const { pages } = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { title, end, another } = useSurroundings(props);
  const playthrough = usePlaythrough();
  const path = useRulePath(`challenge/${id}`, from);
  const wayOn = useWayOn(from) ?? path;
  const { answers } = useChallengeProgress();
  const exercise = useChallenge({
    ...props,
    end: wayOn?.end ?? end,
    another: from ? linkTo(another.label, exerciseAddress(`challenge/${id}`, from, answers)) : another,
    onPredict: (prediction) => {
      saveAnswer(props, prediction);
      finishPlaythrough(playthrough);
    },
  });
  usePageTitle(pages.titles.story(title));
  useEffect(() => replaceUrl(challengeAddress({ challenge: id, variant, from })), [id, variant, from]);
  const label = contents.number(CHALLENGE_IDS.indexOf(id) + 1, CHALLENGE_IDS.length);
  const isWide = usePageLayout().form === 'wide';
  const offersPath = isWide && from === undefined && player.state().phase === 'revealed' && hasReadChapters();
  return (
    <ExercisePage
      page="challenge"
      title={title}
      list={wayOn?.skip ?? { label, address: practiceAddress({ kind: 'challenge' }) }}
      place={{ challenge: id, variant }}
      exercise={exercise}
      fault={lost ? contents.noVariant : null}
    >
      {offersPath && <LazyNextStepLink className="button button--plain" />}
    </ExercisePage>
  );
}

export interface InlineChallengeProps extends ChallengeProps {
  /**
   * The button shown after the result. Defaults to the buttons on the challenge's own page, or to none in a class poll.
   */
  readonly end?: ExerciseAction;
  /** Called at the click that completes the answer. */
  readonly onAnswered?: (isRight: boolean) => void;
  /** Shows the whole explanation with the result, along with a link to the step that teaches it. */
  readonly review?: ChallengeReview;
  /** Replaces the default layout, for a challenge that fills its page. */
  readonly layOut?: (exercise: ExerciseView) => ReactNode;
  /** Set when the challenge is a class poll. The answer is sent to that poll. */
  readonly asked?: ChallengePoll & { readonly onAnswer: (answers: ChallengeAnswers) => void };
}

export function InlineChallenge(props: InlineChallengeProps) {
  const played = usePlayed(props);
  return played && <PlayedBlock {...props} {...played} />;
}

function PlayedBlock({ end, asked, onAnswered, layOut, ...props }: InlineChallengeProps & Played) {
  const { title, ...usual } = useSurroundings(props);
  const exercise = useChallenge({
    ...props,
    ...(end || asked ? { end } : usual),
    poll: asked,
    onPredict: (prediction) => {
      // Answers to a class poll don't count toward the reader's own progress.
      if (asked === undefined) saveAnswer(props, prediction);
      else asked.onAnswer(prediction.answers);
      onAnswered?.(prediction.isRight);
    },
  });
  usePresentAsLectureShortcut({ challenge: props.challenge.id, variant: props.variant });
  const layout = usePageLayout();
  if (layOut) return layOut(exercise);
  return (
    <div className={`${layoutClassNames(layout, 'reader')} exercise-inline`}>
      <h2 className="unseen">{title}</h2>
      <ExerciseScene exercise={exercise} />
      <ExerciseControls exercise={exercise}>
        <ExerciseMenu items={exercise.items} />
      </ExerciseControls>
    </div>
  );
}
