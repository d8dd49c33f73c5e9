/** A class poll on a question of a lecture, and how a presenter's remote steps through it. */
import { useLayoutEffect, useRef } from 'react';
import { choiceOfClass } from '../steps/turns';
import type { LectureSession } from './lecture-session';
import type { LectureOverlayState } from './overlay-state';
import { type ProjectedRunState, projectionOf, writeLook } from './phone-mirroring';
import type { ClassPollQuestion } from './poll';
import { type ActivePollQuestion, CUSTOM_POLL_LIMITS, type CustomPollWording, LOOK_MAX } from './sync/class-messages';
import { type LecturerState, sendPhoneDisplayState, useLecturerState } from './sync/lecturer-client';

/**
 * The state of a poll and its votes so far. Votes by phone are used if there are any, and otherwise the show of hands.
 */
export function classPollStateOf(
  poll: ClassPollQuestion,
  slide: ProjectedRunState,
  desk: LecturerState | null,
  hands: LectureOverlayState['hands'],
) {
  const { question, parts } = poll;
  const asked = desk?.steering.question?.id === question ? desk.steering.question : null;
  const begun = desk?.votes[question] ?? [];
  // A round that nobody answered doesn't count, so it can be held again.
  const votes = begun.filter(({ answered }) => answered > 0);
  const steerTo = (change: Pick<ActivePollQuestion, 'round' | 'isOpen' | 'isShown'>) => {
    const sizes = parts.map(({ choices }) => choices.length);
    const next = { id: question, parts: sizes, ...change, wording: wordingOf(poll, change.isShown) };
    const tell = async () => {
      // Phones already have a challenge's run, so it's sent only for other questions.
      const look = poll.text === undefined ? null : await writeLook(slide);
      await sendPhoneDisplayState({ question: next, look: look !== null && look.length <= LOOK_MAX ? look : null });
    };
    tell().catch(() => undefined);
  };
  return {
    asked,
    answered: begun.at(-1)?.answered ?? 0,
    isByPhone: votes.length > 0,
    rounds: votes.length > 0 ? votes.map(({ tally }) => tally) : (hands[question] ?? []),
    /** Opens a new round of voting. */
    ask: () => steerTo({ round: votes.length + 1, isOpen: true, isShown: false }),
    close: (isShown: boolean) => steerTo({ round: begun.length, isOpen: false, isShown }),
  };
}

/** A custom question's text for the phones. It includes the right answer only once that has been revealed. */
function wordingOf(
  { text, parts: [{ choices, answer }] }: ClassPollQuestion,
  isShown: boolean,
): CustomPollWording | undefined {
  if (text === undefined) return undefined;
  return {
    text: text.slice(0, CUSTOM_POLL_LIMITS.text),
    choices: choices.map((choice) => choice.slice(0, CUSTOM_POLL_LIMITS.choice)),
    isMultiple: answer.length > 1,
    ...(isShown && { answer }),
  };
}

/**
 * Lets a presenter's remote run a poll. During a class, Next first closes the QR code. At a question, it opens the
 * vote, then shows the results, and only then moves on. If the question's options can be played, it plays the one that
 * the audience chose.
 */
export function usePollRemoteControl(session: LectureSession): void {
  const desk = useLecturerState();
  /** Each vote's outcome is played only once, no matter how often the instructor goes back. */
  const playedVotes = useRef(new Set<string>());
  useLayoutEffect(() => {
    // An unreachable class server must not block the lecture.
    const hasClass = desk?.outage === null;
    session.divert(() => {
      const { place, show, side, improvised } = session.state();
      if (hasClass && show.qr) {
        session.controls.qr();
        return true;
      }
      const { steps } = session.plan;
      const step = steps[place.index];
      const { poll, isQuestion } = step;
      if (poll === undefined || !isQuestion) return false;
      const { asked, rounds, ask, close } = classPollStateOf(poll, projectionOf(step, steps), desk, show.hands);
      const isAtQuestion = side === 0 && place.goal === null && !improvised;
      const vote = `${poll.question} ${rounds.length}`;
      const isNew = isAtQuestion && !playedVotes.current.has(vote);
      const choice = isNew ? choiceOfClass(steps, place, rounds.at(-1)?.[0] ?? []) : null;
      if (hasClass && asked?.isOpen) close(false);
      else if (choice !== null) {
        playedVotes.current.add(vote);
        session.choose(choice);
      } else if (hasClass && isAtQuestion && asked === null && rounds.length === 0) ask();
      else return false;
      return true;
    });
    return () => session.divert(null);
  }, [session, desk]);
}
