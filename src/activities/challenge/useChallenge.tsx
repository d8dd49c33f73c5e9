/** Runs a challenge as an exercise. It asks each part in turn, plays the run, and then explains the result. */
import { type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState, useSyncExternalStore } from 'react';
import { ANSWER_CONFIDENCES, type AnswerConfidence, type ChosenAnswerIndexes } from '../../content/challenges';
import { isSameAnswer, type RunSegment } from '../../content/challenges/challenge-builders';
import { frameAt } from '../../engine/trace/frame-at';
import { isRecord } from '../../engine/utils';
import { CHALLENGE_LIST_TEXTS, type ChallengeListTexts, type ChallengeTexts, useTexts } from '../../i18n';
import type { StageSelectionTarget } from '../../picture/stage/stage-types';
import { isIndexList, usePlaythrough, usePlaythroughValue } from '../../steps/playthrough';
import { traceOfStep } from '../../steps/step-stage';
import { useLatestViolation } from '../../store';
import { navigate } from '../../store/address/url-writer';
import { withSandboxOrigin } from '../../store/route';
import { type MenuItem, onSingleClick } from '../../ui';
import { LiveStage } from '../../views/LiveStage';
import { RaftGroupChooser } from '../../views/raft/RaftGroupChooser';
import { useRaftGroups } from '../../views/raft/useRaftGroups';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { type ExerciseAction, type ExerciseView, itemOfAction } from '../exercise/ExerciseFrame';
import { Answer, OpenPart, PartResult } from './ChallengeAnswers';
import { ChallengeRule, WhyButton } from './ChallengeRule';
import type { ChallengePlayer } from './challenge-player';
import { type PosedChallenge, questionStep } from './challenge-steps';
import {
  challengeFollowUpText,
  createChallengeTextFormatter,
  firstSentenceOf,
  wordsOfValues,
} from './challenge-text-formatter';
import { type Judgments, LogsToJudge } from './LogsToJudge';
import { runAddress } from './run-address';
import { rejectionNotes, restartNotes, serverNotesAt } from './server-notes';

/** The choices that the reader selected for each part. */
export type ChallengeAnswers = readonly ChosenAnswerIndexes[];

export interface Prediction {
  readonly answers: ChallengeAnswers;
  readonly confidence: AnswerConfidence;
  readonly isRight: boolean;
}

/** The state of a class poll, in which the outcome doesn't play until the instructor reveals it. */
export interface ChallengePoll {
  readonly isOpen: boolean;
  readonly isShown: boolean;
  readonly round: number;
  /**
   * The status to show when there's nothing left to answer, such as that the answer was sent or that the poll has
   * closed.
   */
  readonly message: string;
  /** This phone's answer, even if it was given in another tab or before a reload. Null if there's none yet. */
  readonly given: ChallengeAnswers | null;
}

export interface ChallengeReview {
  readonly lessonLink: ReactNode;
}

interface ChallengeOptions {
  readonly posed: PosedChallenge;
  readonly variant: number;
  readonly words: ChallengeTexts;
  readonly player: ChallengePlayer;
  readonly poll?: ChallengePoll | undefined;
  /** Set when the reader returns to a missed question. */
  readonly review?: ChallengeReview | undefined;
  /** The primary button after the result. `another` is the secondary one. */
  readonly end?: ExerciseAction | undefined;
  readonly another?: ExerciseAction | undefined;
  /** Navigates to a link within the site. */
  readonly open?: (address: string) => void;
  /** Called at the click that completes the answer. */
  readonly onPredict?: ((prediction: Prediction) => void) | undefined;
  /** Called once, when the outcome of a prediction is known. */
  readonly onResult?: (prediction: Prediction) => void;
}

const isJudgments = (value: unknown): value is Judgments =>
  isRecord(value) && Object.values(value).every((one) => typeof one === 'boolean');

const isConfidence = (value: unknown): value is AnswerConfidence => ANSWER_CONFIDENCES.some((one) => one === value);

export function useChallenge({ posed, variant, words, player, poll, ...options }: ChallengeOptions): ExerciseView {
  const { situation } = posed;
  const { parts } = situation;
  const texts = useTexts();
  const contents = useTexts(CHALLENGE_LIST_TEXTS);
  const isBroken = useLatestViolation() !== null;
  const groups = useRaftGroups();
  const { phase, steps } = useSyncExternalStore(player.subscribe, player.state);
  const playthrough = usePlaythrough();
  const fitsParts = (value: unknown): value is ChallengeAnswers =>
    Array.isArray(value) &&
    value.length <= parts.length &&
    value.every((chosen, i) => isIndexList(chosen) && chosen.every((place) => place < parts[i].choices.length));
  const [answers = [], setAnswers] = usePlaythroughValue(playthrough, 'answers', fitsParts);
  const [judged = {}, setJudged] = usePlaythroughValue(playthrough, 'judged', isJudgments);
  const [confidence = 'fair', setConfidence] = usePlaythroughValue(playthrough, 'confidence', isConfidence);
  const [isRuleOpen, setRuleOpen] = useState(false);
  const [isExample, setExample] = useState(false);
  const { frame, values, ...picture } = usePicture(posed, contents);
  const wording = useMemo(
    // The parts are asked one at a time here, so the sequel takes the situation's place instead of joining its part.
    () => createChallengeTextFormatter(situation, { ...words, sequel: undefined }, contents, texts, values),
    [situation, words, contents, texts, values],
  );
  const sequel = answers.length + 1 >= parts.length && words.sequel?.[situation.ask ?? 'ask'];
  const said = { wording, wordOf: picture.wordOf };
  const table = parts.find(({ form }) => form === 'each');
  const isAnswered = answers.length === parts.length;
  const isRevealed = phase === 'revealed' || isExample;
  const part = phase === 'predict' && poll?.isOpen !== false ? parts.at(answers.length) : undefined;
  const countRight = (given: ChallengeAnswers) => given.filter((one, i) => isSameAnswer(one, parts[i].answer)).length;
  const predictionOf = (given: ChallengeAnswers) => ({
    answers: given,
    confidence,
    isRight: countRight(given) === parts.length,
  });

  const reveal = () => {
    player.watch();
    // A question about possible logs has no outcome to play, only examples.
    if (table) player.skip();
  };
  const answer = (chosen: ChosenAnswerIndexes) => {
    const given = [...answers, chosen];
    setAnswers(given);
    if (given.length < parts.length) return;
    player.lock();
    options.onPredict?.(predictionOf(given));
    if (poll === undefined) reveal();
  };
  const takeBack = (kept: number) => {
    setAnswers(answers.slice(0, kept));
    if (phase !== 'predict') player.ask();
  };
  const [wasAnswered] = useState(isAnswered);
  // A resumed playthrough opens at its result.
  useLayoutEffect(() => {
    if (!wasAnswered) return;
    player.watch();
    player.skip();
  }, [wasAnswered, player]);
  const isReported = useRef(wasAnswered);
  useEffect(() => {
    if (!isRevealed || !isAnswered || isReported.current) return;
    isReported.current = true;
    options.onResult?.(predictionOf(answers));
  });
  // biome-ignore lint/correctness/useExhaustiveDependencies: only when the lecturer or another tab has changed the poll.
  useEffect(() => {
    if (poll === undefined) return;
    const { given } = poll;
    if (given !== null) {
      setAnswers(given);
      setJudged(Object.fromEntries(table?.choices.map((_, place) => [place, given[0].includes(place)]) ?? []));
    }
    const isOver = phase === 'running' || phase === 'revealed';
    if (poll.isShown) {
      if (!isOver) reveal();
    } else if (given === null) takeBack(0);
    else {
      if (isOver) player.ask();
      player.lock();
    }
  }, [poll?.round, poll?.isShown, JSON.stringify(poll?.given)]);

  const pick = (target: StageSelectionTarget | null) => {
    const id = target?.type === 'server' ? target.id : null;
    const place = part?.choices.findIndex((choice) => choice.type === 'server' && choice.id === id) ?? -1;
    if (place >= 0) answer([place]);
  };
  const watchExample = (stretch: RunSegment) => {
    setExample(true);
    player.watch(stretch);
  };
  const why = wording.fill(words.why[situation.outcome]);
  const scene = {
    moment: `${phase} ${answers.length} ${isExample}`,
    longest: why,
    picture:
      table && !isExample ? (
        <LogsToJudge
          {...{ part: table, facts: situation.facts, frame, wording, judged }}
          onJudge={part ? setJudged : null}
          onWatch={isRevealed ? watchExample : null}
        />
      ) : (
        <>
          {isRevealed && <RaftGroupChooser groups={groups} />}
          <LiveStage
            player={steps}
            view={({ id }) => ({ ...picture.viewOf(id, isRevealed), isHarm: isRevealed && isBroken })}
            selection={null}
            onSelect={part?.form === 'one' && part.choices[0].type === 'server' ? onSingleClick(pick) : undefined}
          />
          <ScreenReaderText announces={phase === 'running'} />
        </>
      ),
  };

  if (!isRevealed) {
    const yours = answers.map((chosen, i) => (
      <strong key={parts[i].id} data-unspoken>
        {table ? null : <Answer {...said} part={parts[i]} chosen={chosen} />}
      </strong>
    ));
    const sure: MenuItem = {
      type: 'group',
      id: 'sure',
      label: contents.confidence,
      items: ANSWER_CONFIDENCES.map((id) => ({
        ...itemOfAction({ label: contents.confidences[id], go: () => setConfidence(id) }),
        checked: id === confidence,
      })),
    };
    const conditions = wording.conditions.filter((text) => posed.logs || text !== contents.conditions.noNoop);
    const possible = table?.choices.flatMap((_, place) => (judged[place] ? place : [])) ?? [];
    const isJudged = Object.keys(judged).length === table?.choices.length;
    const mayChange = answers.length > 0 && (phase === 'predict' || phase === 'locked') && poll?.isOpen !== false;
    return {
      ...scene,
      sentence: sequel ? wording.fill(sequel) : wording.situation,
      aside: part ? (
        conditions.map((text) => <span key={text}>{text}</span>)
      ) : (
        <>
          {isAnswered &&
            !table && [
              <span key="" data-unspoken>
                {contents.yours}
              </span>,
              ...yours,
            ]}
          {phase !== 'running' && <span>{poll?.message}</span>}
        </>
      ),
      answers: part && !table && <OpenPart key={part.id} {...said} part={part} parts={parts} onAnswer={answer} />,
      next: part && table && { label: contents.check, go: () => answer(possible), isDisabled: !isJudged },
      other: phase === 'running' ? { label: contents.skip, go: player.skip } : null,
      onBack: mayChange ? () => takeBack(phase === 'locked' ? 0 : answers.length - 1) : null,
      items: part && poll === undefined ? [sure] : [],
    };
  }

  const { open = navigate } = options;
  const change = {
    label: texts.common.labeled(contents.changeOne, wording.fill(challengeFollowUpText(words, situation))),
    go: () => open(withSandboxOrigin(runAddress(situation.change), { challenge: posed.id, variant })),
  };
  const [right, count] = table
    ? [table.choices.filter((_, i) => judged[i] === table.answer.includes(i)).length, table.choices.length]
    : [countRight(answers), parts.length];
  const missed = parts.filter((one, i) => one !== table && !(isAnswered && isSameAnswer(answers[i], one.answer)));
  // Wrong answers are already marked with a cross, so only screen readers get the right-or-wrong headline. It's still
  // shown to a reader who was certain.
  const isObvious = isAnswered && missed.length > 0 && confidence !== 'certain';
  return {
    ...scene,
    sentence: (
      <>
        {isRuleOpen || options.review ? why : firstSentenceOf(why)}{' '}
        <WhyButton isOpen={isRuleOpen} onToggle={setRuleOpen} />
      </>
    ),
    aside: isRuleOpen ? (
      <span>
        <ChallengeRule {...situation} text={words.rule} />
      </span>
    ) : (
      <>
        <strong className={isObvious ? 'unseen' : undefined} data-verdict>
          {isAnswered ? headline(right, count, confidence, contents) : contents.late}
        </strong>
        {missed.map((one) => (
          <PartResult key={one.id} {...said} part={one} chosen={isAnswered ? answers[parts.indexOf(one)] : undefined} />
        ))}
        {options.review?.lessonLink}
      </>
    ),
    next: isExample ? { label: contents.backToLogs, go: () => leaveExample() } : options.end,
    other: isExample ? null : options.another,
    items: [...(table ? [] : [{ label: contents.again, go: () => player.watch() }]), change].map(itemOfAction),
  };

  function leaveExample() {
    player.skip();
    setExample(false);
  }
}

function headline(right: number, count: number, confidence: AnswerConfidence, contents: ChallengeListTexts): string {
  if (right === count) return confidence === 'guess' ? contents.lucky : contents.right;
  const said = right === 0 ? contents.wrong : contents.partly(right, count);
  return confidence === 'certain' ? `${said} ${contents.overconfident}` : said;
}

/** Builds the localized notes and labels for a challenge's pictures. */
function usePicture(posed: PosedChallenge, contents: ChallengeListTexts) {
  return useMemo(() => {
    const step = questionStep(posed);
    const frame = frameAt(traceOfStep(step), step.time);
    const { notes: kind } = posed.situation;
    const notes = serverNotesAt(kind, frame, contents) ?? restartNotes(step, contents);
    const answerNotes = rejectionNotes(posed.situation, frame, contents);
    const words = wordsOfValues(step, contents);
    return {
      frame,
      values: words,
      wordOf: words && ((command: string) => words[command.split('←')[1]] ?? command),
      // Time-left notes only appear on the question. Once the timers run, their rings show the time left.
      viewOf: (id: string, isRevealed: boolean) => ({
        words,
        notes: id === step.id || kind?.type === 'roundTrips' ? notes : isRevealed ? answerNotes : undefined,
      }),
    };
  }, [posed, contents]);
}
