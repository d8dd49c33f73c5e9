/** A class poll on a question of a lecture, and how a presenter's remote steps through it. */
import { useLayoutEffect } from 'react';
import { choiceOfClass } from '../steps/turns';
import type { LectureSession } from './lecture-session';
import type { NextMove } from './next-move';
import { NO_LECTURE_OVERLAYS } from './overlay-state';
import type { ClassPollQuestion, PollPhase } from './poll';
import type { PollTally } from './sync/class-messages';
import { changeSitting, type LecturerState, useLecturerState } from './sync/lecturer-client';

type PollSession = Pick<LectureSession, 'state' | 'setPoll' | 'setHands' | 'enterSitting'>;

/**
 * Whether a question's answers may all be from an earlier sitting. Unless their phones have all gone, they're the
 * lecture's own if it asked the question or if the sitting was resumed.
 */
function holdsEarlierAnswers(question: string, isAsked: boolean, { steering, sitting, votes }: LecturerState): boolean {
  // An open vote, or results that are on the projector, don't vanish when more students join.
  if (steering.question?.id === question && (isAsked || steering.question.isOpen)) return false;
  const rounds = (votes[question] ?? []).filter(({ answered }) => answered > 0);
  if (rounds.length > 0 && rounds.every(({ answered, departed }) => departed === answered)) return true;
  return sitting.status !== 'resumed' && (sitting.status === 'ended' || (!isAsked && rounds.length > 0));
}

/** Whether the server was stopped in the middle of one of this lecture's polls, so the same class is still in the room. */
export function wasInterrupted(session: PollSession, { sitting: { interrupted }, sittingId }: LecturerState): boolean {
  const { sitting, polls } = session.state().show;
  return interrupted !== undefined && sitting === sittingId && polls[interrupted] !== undefined;
}

/**
 * The state of a poll and its votes so far. Votes by phone are used if there are any, unless hands were counted after
 * them.
 */
export function classPollStateOf({ question }: ClassPollQuestion, session: PollSession, desk: LecturerState | null) {
  const { show } = session.state();
  const isSameSitting = desk === null || (show.sitting ?? desk.sittingId) === desk.sittingId;
  const { hands, polls } = isSameSitting ? show : NO_LECTURE_OVERLAYS;
  const saved = polls[question];
  const isEarlier =
    desk !== null && !wasInterrupted(session, desk) && holdsEarlierAnswers(question, saved !== undefined, desk);
  const begun = isEarlier ? [] : (desk?.votes[question] ?? []);
  // A round that nobody answered doesn't count, so it can be held again.
  const votes = begun.filter(({ answered }) => answered > 0);
  // If the lecture was opened again in the middle of a class, only the server knows about the earlier votes.
  const isOpen = desk?.steering.question?.id === question && desk.steering.question.isOpen;
  const phase: PollPhase = (isEarlier ? undefined : saved) ?? { round: isOpen ? begun.length : votes.length, isOpen };
  const isByPhone = votes.length > 0 && !phase.isByHand;
  const byHand = isEarlier && desk.outage === null ? [] : (hands[question] ?? []);
  const rounds = isByPhone ? votes.map(({ tally }) => tally) : byHand;
  const { answered = 0, phones = desk?.phones ?? 0 } = begun[phase.round - 1] ?? {};
  const isCutShort = phase.isOpen ? desk?.outage !== null : phase.isCutShort === true;
  const isPartial = isByPhone && isCutShort && answered > 0;
  const askIn = async (isNewSitting: boolean) => {
    if (isNewSitting) {
      // A failure needs no message of its own, because the lecture warns of an outage.
      const sitting = await changeSitting('new').catch(() => null);
      if (sitting === null) return;
      session.enterSitting(sitting);
    }
    session.setPoll(question, { round: isNewSitting ? 1 : votes.length + 1, isOpen: true });
  };
  return {
    phase,
    answered,
    /** How many phones have been there to answer. */
    phones,
    isByPhone,
    isEarlier,
    /** The most answers in one round whose phones have made way for new ones. */
    departed: Math.max(0, ...votes.map(({ departed }) => departed)),
    /** Whether the instructor has to say whose answers these are. Some phones lock during any vote, so it takes most of them. */
    isInDoubt: desk?.outage === null && votes.some((round) => 2 * round.departed > round.answered),
    /** Whether an outage may have kept some answers out of the last of the `rounds`. */
    isPartial,
    rounds,
    /** Opens a new round of voting. If the class holds earlier answers, this starts a new sitting first. */
    ask: () => askIn(isEarlier),
    askNewClass: () => askIn(true),
    close: () => session.setPoll(question, { ...phase, isOpen: false, isCutShort }),
    /** Records a show of hands. It replaces a round by phone that's still open, or that an outage cut short. */
    countHands: (tally: PollTally) => {
      const isUnfinished = isPartial || (isByPhone && phase.isOpen && answered > 0);
      session.setHands(question, [...(isUnfinished ? rounds.slice(0, -1) : rounds), tally]);
      if (phase.round > 0) session.setPoll(question, { round: phase.round, isOpen: false, isByHand: true });
    },
  };
}

/**
 * Lets a presenter's remote run a poll. During a class, Next first closes the QR code. At a question, it opens the
 * vote, then shows the results, and only then moves on. If the question's options can be played, it plays the one that
 * the audience chose.
 */
export function pollMoveOf(session: LectureSession, desk: LecturerState | null): NextMove | null {
  // An unreachable class server must not block the lecture.
  const hasClass = desk?.outage === null;
  const { place, show, side, improvised } = session.state();
  if (hasClass && show.qr) return { type: 'hideQr', run: session.controls.qr };
  const { steps } = session.plan;
  const { poll, isQuestion } = steps[place.index];
  if (poll === undefined || !isQuestion) return null;
  const { phase, answered, rounds, isInDoubt, ask, close } = classPollStateOf(poll, session, desk);
  const isAtQuestion = side === 0 && place.goal === null && !improvised;
  // Going on would show one class's votes to another, and then give the answer away.
  if (isAtQuestion && isInDoubt) return { type: 'askAboutClass', run: () => undefined };
  if (phase.isOpen && (hasClass || answered > 0)) return { type: 'closeVote', run: close };
  if (!isAtQuestion) return null;
  const choice = phase.played === rounds.length ? null : choiceOfClass(steps, place, rounds.at(-1)?.[0] ?? []);
  if (choice === null)
    return hasClass && phase.round === 0 && rounds.length === 0 ? { type: 'openVote', run: ask } : null;
  const play = () => {
    session.setPoll(poll.question, { ...phase, played: rounds.length });
    session.choose(choice);
  };
  return { type: 'choice', choice: poll.parts[0].choices[choice], run: play };
}

export function usePollRemoteControl(session: LectureSession): void {
  const desk = useLecturerState();
  useLayoutEffect(() => {
    session.divert(() => pollMoveOf(session, desk));
    return () => session.divert(null);
  }, [session, desk]);
}
