/** The state of a class, such as who's connected, what's being asked, and who chose what. It has no network code. */
import {
  type ActivePollQuestion,
  type ClassSitting,
  type CustomPollWording,
  MAX_CLASS_SERVERS,
  type PhoneDisplayState,
  type PollBallot,
  type PollCounts,
  parsePhoneDisplayState,
  parsePollBallot,
  pollRoundKey,
  type SittingChange,
} from '../presenting/sync/class-messages';
import { PollRound } from './poll-round';

/** Once this many phones are connected, new ones are rejected. */
export const MAX_PHONES = 5000;

/**
 * An event in a class. `connection` distinguishes a phone's connections, and `server` is the Raft server whose role the
 * student plays, or 0 if there's none.
 */
export type ClassRoomEvent =
  | { readonly type: 'join'; readonly phone: string; readonly connection: string; readonly server: number }
  | { readonly type: 'leave'; readonly phone: string; readonly connection: string }
  /**
   * A vote includes its `question`, so that it can't count for another one and can be recovered if other events are
   * lost.
   */
  | { readonly type: 'vote'; readonly phone: string; readonly ballot: unknown; readonly question?: ActivePollQuestion }
  | { readonly type: 'steer'; readonly steering: unknown }
  | { readonly type: 'sitting'; readonly change: SittingChange }
  /** The class server has restarted, so no phone is connected. */
  | { readonly type: 'restart' };

type Vote = Extract<ClassRoomEvent, { type: 'vote' }>;

/** The answers to one question in one sitting. */
interface Poll {
  readonly question: ActivePollQuestion;
  readonly rounds: PollRound[];
}

const NOTHING_SHOWN: PhoneDisplayState = { question: null, look: null };

const ballotsOf = (polls: ReadonlyMap<string, Poll>) =>
  [...polls.values()].flatMap(({ rounds }) => rounds.map(({ ballots }) => ballots));

const answersIn = (polls: ReadonlyMap<string, Poll>): number =>
  ballotsOf(polls).reduce((sum, { size }) => sum + size, 0);

export class ClassRoomModel {
  steering = NOTHING_SHOWN;
  /** The latest connection of each connected phone. */
  private readonly open = new Map<
    string,
    { readonly connection: string; readonly server: number; readonly number: number }
  >();
  /** Each phone's number, counting from 1 in the order in which they joined. */
  private readonly numbers = new Map<string, number>();
  /** The polls of the current sitting, by the question's ID. */
  private polls = new Map<string, Poll>();
  private readonly sittings = [this.polls];
  /** The texts of custom questions, which include the right answer once that has been revealed. */
  private readonly wordings = new Map<string, CustomPollWording>();
  private status: ClassSitting['status'] = 'running';
  private interrupted: ClassSitting['interrupted'];
  private isPresenting = false;
  /** For each phone that has left, how many phones had ever joined by then. Phones with higher numbers came after it. */
  private readonly knownAtLeaving = new Map<number, number>();

  /** Applies an event, and returns whether it was accepted. The same events in the same order give equal rooms. */
  applyEvent(event: ClassRoomEvent): boolean {
    switch (event.type) {
      case 'join':
        return this.join(event);
      case 'leave':
        return this.leave(event.phone, event.connection);
      case 'vote':
        return this.vote(event);
      case 'steer':
        return this.applyInstruction(event.steering);
      case 'sitting':
        this.changeSitting(event.change);
        return true;
      case 'restart':
        for (const [phone, { connection }] of this.open) this.leave(phone, connection);
        if (this.isPresenting && this.status === 'running') this.status = 'resumed';
        return true;
    }
  }

  /**
   * Whether the event would be accepted now, except that a `leave` always passes. An event that fails this check
   * doesn't have to be written to the log.
   */
  accepts(event: ClassRoomEvent): boolean {
    switch (event.type) {
      case 'join':
        return this.hasPlace(event.phone);
      case 'leave':
      case 'sitting':
      case 'restart':
        return true;
      case 'vote':
        return this.ballotOf(event) !== null;
      case 'steer':
        return parsePhoneDisplayState(event.steering) !== null;
    }
  }

  /** Whether this phone has been here before. */
  knows(phone: string): boolean {
    return this.numbers.has(phone);
  }

  isConnected(phone: string): boolean {
    return this.open.has(phone);
  }

  get sittingNumber(): number {
    return this.sittings.length;
  }

  private hasPlace(phone: string): boolean {
    return this.open.has(phone) || this.open.size < MAX_PHONES;
  }

  private join({ phone, connection, server }: Extract<ClassRoomEvent, { type: 'join' }>): boolean {
    if (!this.hasPlace(phone)) return false;
    const number = this.numbers.get(phone) ?? this.numbers.size + 1;
    this.numbers.set(phone, number);
    this.open.set(phone, { connection, server, number });
    this.knownAtLeaving.delete(number);
    this.takeAttendance([number]);
    return true;
  }

  private currentRound(): PollRound | undefined {
    const { question } = this.steering;
    return question === null ? undefined : this.polls.get(question.id)?.rounds[question.round - 1];
  }

  private takeAttendance(phones: readonly number[]): void {
    if (!this.steering.question?.isOpen) return;
    this.currentRound()?.see(phones, { connected: this.open.size, known: this.numbers.size });
  }

  /** Disconnects a phone, unless it has already reconnected. */
  private leave(phone: string, connection: string): boolean {
    const here = this.open.get(phone);
    if (here?.connection !== connection) return false;
    this.knownAtLeaving.set(here.number, this.numbers.size);
    return this.open.delete(phone);
  }

  /** Applies the instructor's command, and returns whether it was valid. */
  private applyInstruction(value: unknown): boolean {
    const next = parsePhoneDisplayState(value);
    if (next === null) return false;
    const sitting = this.sittingNumber > 1 ? this.sittingNumber : undefined;
    const question = next.question && { ...next.question, sitting };
    // The saved answers are graded by the right one, which the phones don't get until it's revealed.
    const shown =
      question?.wording && !question.isShown
        ? { ...question, wording: { ...question.wording, answer: undefined } }
        : question;
    this.steering = { ...next, question: shown };
    this.isPresenting = true;
    if (question === null) return true;
    const known = this.polls.get(question.id);
    const rounds = known?.question.parts.join() === question.parts.join() ? known.rounds : [];
    while (rounds.length < question.round) rounds.push(new PollRound());
    this.polls.set(question.id, { question, rounds });
    if (question.wording) this.wordings.set(question.id, { ...this.wordings.get(question.id), ...question.wording });
    this.takeAttendance([...this.open.values()].map(({ number }) => number));
    return true;
  }

  private changeSitting(change: SittingChange): void {
    const hasAnswers = answersIn(this.polls) > 0;
    const { question } = this.steering;
    if (change !== 'stop') this.interrupted = undefined;
    else if (hasAnswers && question?.isOpen) this.interrupted = question.id;
    if (change === 'new') {
      // A sitting without answers is still new, so a repeated request changes nothing.
      if (!hasAnswers) return;
      this.polls = new Map();
      this.sittings.push(this.polls);
      this.status = 'running';
      if (question !== null) this.steering = NOTHING_SHOWN;
    } else if (change === 'continue') {
      this.status = 'resumed';
      this.knownAtLeaving.clear();
    } else {
      this.steering = NOTHING_SHOWN;
      this.isPresenting = false;
      this.status = hasAnswers && (change === 'stop' || this.status === 'ended') ? 'ended' : 'running';
    }
  }

  /** Whether a phone has left, and a new one has joined since. A locked phone looks the same, so only the instructor can tell. */
  private readonly isReplaced = (phone: number): boolean =>
    (this.knownAtLeaving.get(phone) ?? Infinity) < this.numbers.size;

  /** The vote's ballot, or null if it's invalid or this phone may not answer right now. */
  private ballotOf({ phone, ballot, question: answered }: Vote): PollBallot | null {
    const { question } = this.steering;
    const here = this.open.get(phone);
    if (question === null || !question.isOpen || here === undefined) return null;
    if (question.server !== undefined && question.server !== here.server) return null;
    if (answered !== undefined && pollRoundKey(answered) !== pollRoundKey(question)) return null;
    return parsePollBallot(ballot, question);
  }

  /** Counts a ballot, replacing any earlier one from the same phone in this round. Returns whether it was accepted. */
  private vote(vote: Vote): boolean {
    const number = this.numbers.get(vote.phone);
    const ballot = this.ballotOf(vote);
    if (number === undefined || ballot === null) return false;
    this.currentRound()?.ballots.set(number, ballot);
    return true;
  }

  count(): PollCounts {
    // A question for the students who play one server is reported only while it's the current question.
    const kept = [...this.polls.values()].filter(
      ({ question }) => question.server === undefined || question.id === this.steering.question?.id,
    );
    const votes = Object.fromEntries(
      kept.map(({ question, rounds }) => [question.id, rounds.map((round) => round.result(question, this.isReplaced))]),
    );
    const players = [...this.open.values()].map(({ server }) => server);
    const groups = Array.from(
      { length: MAX_CLASS_SERVERS },
      (_, i) => players.filter((server) => server === i + 1).length,
    );
    return {
      phones: this.open.size,
      groups,
      sitting: {
        number: this.sittingNumber,
        answers: answersIn(this.polls),
        status: this.status,
        ...(this.interrupted !== undefined && { interrupted: this.interrupted }),
      },
      votes,
      ...(this.wordings.size > 0 && { wordings: Object.fromEntries(this.wordings) }),
      surplus: this.currentRound()?.surplus() ?? null,
    };
  }

  /** The number of answers in all sittings. */
  answerCount(): number {
    return this.sittings.reduce((sum, polls) => sum + answersIn(polls), 0);
  }

  /**
   * All votes as CSV. In an answer, `|` separates the parts of the question, and options are numbered from 1. The last
   * column is the number of the sitting.
   */
  csv(): string {
    const places = (ballot: PollBallot) => ballot.map((chosen) => chosen.map((place) => place + 1).join(' ')).join('|');
    const rows = this.sittings.flatMap((polls, sitting) =>
      [...polls].flatMap(([id, { rounds }]) =>
        rounds.flatMap(({ ballots }, i) =>
          [...ballots].map(([phone, ballot]) => [id, i + 1, phone, places(ballot), sitting + 1].join(',')),
        ),
      ),
    );
    return ['question,round,phone,answer,class', ...rows, ''].join('\r\n');
  }
}
