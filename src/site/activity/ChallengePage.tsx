import { type ReactNode, useEffect, useMemo, useRef } from 'react';
import { ChallengeTimeline } from '../../activities/challenge/ChallengeTimeline';
import {
  type ChallengePhase,
  type ChallengePlayer,
  createChallengePlayer,
} from '../../activities/challenge/challenge-player';
import { choicesMarkedYes, predictionOf } from '../../activities/challenge/prediction';
import { type ChallengeStageProps, useChallengeStageProps } from '../../activities/challenge/stage-overlay';
import { useChallengeFrame } from '../../activities/challenge/useChallengeFrame';
import { LazyNextStepLink } from '../../activities/progress/LazyNextStepLink';
import { NextExerciseLink } from '../../activities/progress/NextExerciseLink';
import {
  type Challenge,
  type ChallengeInstance,
  type ChosenAnswerIndexes,
  challengeInstanceOf,
} from '../../content/challenges';
import { coreTopicOf } from '../../content/core-topics';
import { CHALLENGE_LIST_TEXTS, type ChallengeTexts, type Language, languageInfo, useTexts } from '../../i18n';
import { usePlayer } from '../../steps/usePlayer';
import { useAppStore } from '../../store';
import { hasReadChapters } from '../../store/stored-keys';
import { RecentOperations } from '../../views/client/RecentOperations';
import { DisabledRulesNote } from '../../views/DisabledRulesNote';
import { LiveStage } from '../../views/LiveStage';
import { usePageTitle } from '../../views/layout/document-hooks';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { RaftGroupChooser } from '../../views/raft/RaftGroupChooser';
import { useRaftGroups } from '../../views/raft/useRaftGroups';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { ActivityLayout } from './ActivityLayout';
import { AddQuestionToLecture, usePresentAsLectureShortcut } from './AddQuestionToLecture';
import { ChallengeBreadcrumb, useSaveAnswerWhenRevealed, useSyncChallengeAddress } from './challenge-parts';

export interface ChallengePageProps {
  readonly className: string;
  readonly challenge: Challenge;
  readonly words: ChallengeTexts;
  readonly variant: number;
  /** The address names an unknown variant. */
  readonly lost: boolean;
  /** The tour among whose exercises it was opened. */
  readonly tour?: string | undefined;
}

/** How long the answer is shown on the stage before the explanation, in real milliseconds. */
const RESULT_DELAY_MS = 1000;

interface PlayedChallenge {
  readonly situation: ChallengeInstance;
  readonly player: ChallengePlayer;
}

/** Opens the frozen run; null until it is on stage. */
function usePlayedChallenge({ challenge, variant }: InlineChallengeProps): PlayedChallenge | null {
  const store = useAppStore();
  const situation = useMemo(() => challengeInstanceOf(challenge, variant), [challenge, variant]);
  const player = usePlayer(() => createChallengePlayer(store, situation, RESULT_DELAY_MS));
  return player === null ? null : { situation, player };
}

/** A challenge on a page of its own. */
export function ChallengePage(props: ChallengePageProps) {
  const played = usePlayedChallenge(props);
  return played === null ? null : <ChallengeActivity {...props} {...played} />;
}

function ChallengeActivity(props: ChallengePageProps & PlayedChallenge) {
  const { className, challenge, variant, lost, tour } = props;
  const texts = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const { id } = challenge;
  const title = contents.titles[id as keyof typeof contents.titles];
  usePageTitle(texts.pages.titles.story(title));
  useSyncChallengeAddress(id, variant, tour);
  const head = (asked: string) => (
    <>
      <ChallengeBreadcrumb id={id} variant={variant} lost={lost} tour={tour} />
      <PageHeading className="unseen">{title}</PageHeading>
      <p className="challenge__ask">{asked}</p>
    </>
  );
  const foot = (phase: ChallengePhase) => (
    <>
      {phase === 'revealed' && tour === undefined && hasReadChapters() ? (
        <LazyNextStepLink className="button challenge__go-on" />
      ) : null}
      <AddQuestionToLecture challenge={id} variant={variant} />
    </>
  );
  const { phase, question, pictures, line } = useChallenge(props, { head, foot });
  return (
    <ActivityLayout
      className={`${className} challenge challenge--${phase}${challenge.logs ? ' learn--logs' : ''}`}
      page="challenge"
      title={title}
      question={question}
      pictures={pictures}
      line={line}
    >
      <ScreenReaderText announces={phase === 'running'} />
    </ActivityLayout>
  );
}

export interface InlineChallengeProps extends Pick<ChallengePageProps, 'challenge' | 'words' | 'variant'> {
  readonly tour?: string | undefined;
  /** After the result; by default the links of the challenge's own page. */
  readonly nextSteps?: ReactNode;
  /** Set in a class poll: the answer is sent, and the run waits for the lecturer. */
  readonly asked?: AskedByLecturer;
}

interface AskedByLecturer {
  readonly isOpen: boolean;
  readonly isShown: boolean;
  readonly round: number;
  /** The text shown once the answer has been sent. */
  readonly message: string;
  /** What this phone answered before a reload. */
  readonly given: readonly ChosenAnswerIndexes[] | null;
  /** Receives the indexes of the chosen options of each part. */
  readonly onAnswer: (picks: readonly ChosenAnswerIndexes[]) => void;
}

/** A challenge within another page. */
export function InlineChallenge(props: InlineChallengeProps) {
  const played = usePlayedChallenge(props);
  return played === null ? null : <ChallengeBlock {...props} {...played} />;
}

function ChallengeBlock(props: InlineChallengeProps & PlayedChallenge) {
  const { challenge, variant } = props;
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const narrow = usePageLayout().form === 'narrow';
  usePresentAsLectureShortcut({ challenge: challenge.id, variant });
  const head = (asked: string) => (
    <>
      <h2 className="unseen">{contents.titles[challenge.id as keyof typeof contents.titles]}</h2>
      <p className="challenge__ask">{asked}</p>
    </>
  );
  const { phase, question, pictures } = useChallenge(props, { head });
  return (
    <div className={`story challenge challenge--${phase} challenges__live${narrow ? ' learn--narrow' : ''}`}>
      {question}
      <div className="story__pictures">{pictures}</div>
      <ScreenReaderText announces={phase === 'running'} />
    </div>
  );
}

interface ChallengeSurroundings {
  readonly head: (asked: string) => ReactNode;
  readonly foot?: (phase: ChallengePhase) => ReactNode;
}

/** A frozen run and a question, then the outcome with its explanation. */
function useChallenge(
  {
    challenge,
    words,
    variant,
    nextSteps,
    tour,
    asked: byLecturer,
    situation,
    player,
  }: InlineChallengeProps & PlayedChallenge,
  { head, foot }: ChallengeSurroundings,
) {
  const texts = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const narrow = usePageLayout().form === 'narrow';
  const { id, logs: hasLogs } = challenge;
  // The tours do not introduce the diagram, the list of operations, or keys, so their challenges leave these out.
  const followsTours = coreTopicOf(id) !== undefined;
  const { phase, prediction, setPrediction, wording, stage, panel } = useChallengeFrame({
    id,
    variant,
    situation,
    words,
    player,
    hasLogs,
    nextSteps,
    tour: tour === undefined ? undefined : { id: tour, next: <NextExerciseLink tour={tour} after={id} /> },
    vote: byLecturer,
    onLock: (made) =>
      byLecturer === undefined
        ? player.run()
        : byLecturer.onAnswer(situation.parts.map((part) => choicesMarkedYes(made, part))),
  });
  const given = byLecturer?.given ?? null;
  // Follows an answer that was given before a reload, or in another tab of the phone.
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the answer is another.
  useEffect(() => {
    if (given === null) return;
    setPrediction(predictionOf(situation.parts, given));
    player.lock();
  }, [player, JSON.stringify(given)]);
  useSaveAnswerWhenRevealed(id, variant, phase, situation, prediction);
  useFollowedLecturer(player, byLecturer);
  const asked = wording.question;
  const brief = isBrief(asked, situation, texts.language) ? ' is-brief' : '';
  const question = (
    <section
      id="question"
      className={`narration challenge__column${brief}`}
      aria-label={contents.question}
      tabIndex={-1}
    >
      {head(asked)}
      {panel}
      {foot?.(phase)}
    </section>
  );
  const pictures = (
    <>
      <DisabledRulesNote className="narration__modified challenge__off" />
      <ChallengeStage {...stage} isInWords={followsTours && !asksAboutValues(situation)} />
      {narrow ? question : null}
      {challenge.client && !followsTours ? <Clients /> : null}
    </>
  );
  const line = (
    <ChallengeTimeline player={player} situation={situation} phase={phase} compact={narrow || followsTours} />
  );
  return { phase, question: narrow ? null : question, pictures, line };
}

/** The lecturer decides when to vote again, and when the run goes on. */
function useFollowedLecturer(player: ChallengePlayer, asked: AskedByLecturer | undefined): void {
  const { isShown = false, round = 1, given = null } = asked ?? {};
  // biome-ignore lint/correctness/useExhaustiveDependencies: once a round.
  useEffect(() => {
    if (given === null && round > 1) player.unlock();
  }, [player, round]);
  useEffect(() => {
    if (!isShown) return;
    player.lock();
    player.run();
  }, [player, isShown]);
}

function isBrief(asked: string, { parts }: ChallengeInstance, language: Language): boolean {
  return (
    asked.length <= languageInfo(language).briefQuestion &&
    parts.length < 3 &&
    parts.every(({ form }) => form !== 'each')
  );
}

/** Whether the question depends on the values in the entries. */
const asksAboutValues = ({ parts, run }: ChallengeInstance): boolean =>
  parts.some(({ choices }) => choices.some(({ type }) => type === 'text')) ||
  run.actions.some(({ action }) => action.type === 'clientRequest' && action.operation.type !== 'put');

function Clients() {
  const { app } = useTexts();
  return (
    <section className="story__client" aria-label={app.regions.client}>
      <h2>{app.client.title}</h2>
      <RecentOperations count={2} />
    </section>
  );
}

/** The frozen cluster, with notes next to the servers and the user's choice marked. */
function ChallengeStage({ isInWords, ...props }: ChallengeStageProps & { readonly isInWords: boolean }) {
  const texts = useTexts();
  const { values } = useTexts(CHALLENGE_LIST_TEXTS);
  const states = useRaftGroups();
  const { view, ...own } = useChallengeStageProps(props, useAppStore().select);
  const words = useMemo(() => Object.fromEntries(values.map((word, i) => [i + 1, word])), [values]);
  const box = useRef<HTMLElement>(null);
  // On phones the button that starts the run is below the stage, so the stage is scrolled back into view.
  useEffect(() => {
    if (props.phase === 'running') box.current?.scrollIntoView({ block: 'nearest' });
  }, [props.phase]);
  return (
    <section
      ref={box}
      className={`story__stage challenge__stage${states.length === 0 ? '' : ' has-groups'}`}
      aria-label={texts.app.regions.stage}
    >
      <RaftGroupChooser groups={states} />
      <LiveStage
        {...own}
        view={isInWords ? { ...view, words, without: [...(view.without ?? []), 'keys', 'values'] } : view}
      />
    </section>
  );
}
