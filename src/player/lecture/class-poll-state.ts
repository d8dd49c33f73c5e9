/** A class poll on a question of a lecture, and how a presenter's remote steps through it. */
import { useLayoutEffect } from 'react';
import type { ActivePollQuestion } from '../sync/class-messages';
import { type LecturerState, sendPhoneDisplayState, useLecturerState } from '../sync/lecturer-client';
import type { LectureSession } from './lecture-session';
import type { LectureOverlayState } from './overlay-state';
import type { ClassPollQuestion } from './poll';

/** What the class has been asked, and its votes so far: by phone, or else by hand. */
export function classPollStateOf(
  { question, parts }: ClassPollQuestion,
  desk: LecturerState | null,
  hands: LectureOverlayState['hands'],
) {
  const asked = desk?.steering.question?.id === question ? desk.steering.question : null;
  const begun = desk?.votes[question] ?? [];
  // A round without an answer was no vote, and may be held again.
  const votes = begun.filter(({ answered }) => answered > 0);
  const steerTo = (change: Pick<ActivePollQuestion, 'round' | 'isOpen' | 'isShown'>) => {
    const sizes = parts.map(({ choices }) => choices.length);
    sendPhoneDisplayState({ question: { id: question, parts: sizes, ...change }, look: null }).catch(() => undefined);
  };
  return {
    asked,
    answered: begun.at(-1)?.answered ?? 0,
    isByPhone: votes.length > 0,
    rounds: votes.length > 0 ? votes.map(({ tally }) => tally) : (hands[question] ?? []),
    /** Asks for the first time, or once more. */
    ask: () => steerTo({ round: votes.length + 1, isOpen: true, isShown: false }),
    close: (isShown: boolean) => steerTo({ round: begun.length, isOpen: false, isShown }),
  };
}

/** In a class, the next step first closes the QR code. At a question it asks, then shows the bars, and only then goes on. */
export function usePollRemoteControl(session: LectureSession): void {
  const desk = useLecturerState();
  useLayoutEffect(() => {
    // An unreachable class server must not block the lecture.
    if (desk?.outage !== null) return undefined;
    session.divert(() => {
      const { place, show, side, improvised } = session.state();
      if (show.qr) {
        session.controls.qr();
        return true;
      }
      const { poll, isQuestion } = session.plan.cues[place.index];
      if (poll === undefined || !isQuestion) return false;
      const { asked, rounds, ask, close } = classPollStateOf(poll, desk, show.hands);
      const isAtQuestion = side === 0 && place.goal === null && !improvised;
      if (asked?.isOpen) close(false);
      else if (isAtQuestion && asked === null && rounds.length === 0) ask();
      else return false;
      return true;
    });
    return () => session.divert(null);
  }, [session, desk]);
}
