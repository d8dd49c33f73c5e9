/** A class poll on a question of a lecture, and how a presenter's remote steps through it. */
import { useLayoutEffect } from 'react';
import { choiceOfClass } from '../steps/turns';
import type { LectureSession } from './lecture-session';
import type { ClassPollQuestion, PollPhase } from './poll';
import { type LecturerState, useLecturerState } from './sync/lecturer-client';

/**
 * The state of a poll and its votes so far. Votes by phone are used if there are any, and otherwise the show of hands.
 */
export function classPollStateOf({ question }: ClassPollQuestion, session: LectureSession, desk: LecturerState | null) {
  const { hands, polls } = session.state().show;
  const begun = desk?.votes[question] ?? [];
  // A round that nobody answered doesn't count, so it can be held again.
  const votes = begun.filter(({ answered }) => answered > 0);
  // If the lecture was opened again in the middle of a class, only the server knows about the earlier votes.
  const isOpen = desk?.steering.question?.id === question && desk.steering.question.isOpen;
  const phase: PollPhase = polls[question] ?? { round: isOpen ? begun.length : votes.length, isOpen };
  return {
    phase,
    answered: begun[phase.round - 1]?.answered ?? 0,
    isByPhone: votes.length > 0,
    rounds: votes.length > 0 ? votes.map(({ tally }) => tally) : (hands[question] ?? []),
    /** Opens a new round of voting. */
    ask: () => session.setPoll(question, { round: votes.length + 1, isOpen: true }),
    close: () => session.setPoll(question, { ...phase, isOpen: false }),
  };
}

/**
 * Lets a presenter's remote run a poll. During a class, Next first closes the QR code. At a question, it opens the
 * vote, then shows the results, and only then moves on. If the question's options can be played, it plays the one that
 * the audience chose.
 */
export function usePollRemoteControl(session: LectureSession): void {
  const desk = useLecturerState();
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
      const { poll, isQuestion } = steps[place.index];
      if (poll === undefined || !isQuestion) return false;
      const { phase, rounds, ask, close } = classPollStateOf(poll, session, desk);
      const isAtQuestion = side === 0 && place.goal === null && !improvised;
      const isNew = isAtQuestion && phase.played !== rounds.length;
      const choice = isNew ? choiceOfClass(steps, place, rounds.at(-1)?.[0] ?? []) : null;
      if (hasClass && phase.isOpen) close();
      else if (choice !== null) {
        session.setPoll(poll.question, { ...phase, played: rounds.length });
        session.choose(choice);
      } else if (hasClass && isAtQuestion && phase.round === 0 && rounds.length === 0) ask();
      else return false;
      return true;
    });
    return () => session.divert(null);
  }, [session, desk]);
}
