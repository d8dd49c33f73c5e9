/** The state of a class, such as who's connected, what's being asked, and who chose what. It has no network code. */
import {
  type ActivePollQuestion,
  type CustomPollWording,
  MAX_CLASS_SERVERS,
  type PhoneDisplayState,
  type PollBallot,
  type PollCounts,
  type PollRoundResult,
  parsePhoneDisplayState,
  parsePollBallot,
  pollRoundKey,
} from '../presenting/sync/class-messages';

/** Once this many phones are connected, new ones are rejected. */
export const MAX_PHONES = 5000;

/** There may be slightly more answers than connected phones, because some phones go to sleep after answering. */
const PLAUSIBLE_ANSWERS_PER_PHONE = 1.1;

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
  /** The class server has restarted, so no phone is connected. */
  | { readonly type: 'restart' };

type Vote = Extract<ClassRoomEvent, { type: 'vote' }>;

/** The answers to one question. */
interface Poll {
  readonly question: ActivePollQuestion;
  /** A custom question's text, which includes the right answer once that has been revealed. */
  readonly wording: CustomPollWording | undefined;
  /** Each round's ballots, keyed by the number that `numbers` gives each phone. */
  readonly rounds: Map<number, PollBallot>[];
}

export class ClassRoomModel {
  steering: PhoneDisplayState = { question: null, look: null };
  /** The latest connection of each connected phone. */
  private readonly open = new Map<string, { readonly connection: string; readonly server: number }>();
  /** Each phone's number, counting from 1 in the order in which they joined. */
  private readonly numbers = new Map<string, number>();
  private readonly polls = new Map<string, Poll>();
  private phonesAtClose = 0;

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
      case 'restart':
        this.open.clear();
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

  private hasPlace(phone: string): boolean {
    return this.open.has(phone) || this.open.size < MAX_PHONES;
  }

  private join({ phone, connection, server }: Extract<ClassRoomEvent, { type: 'join' }>): boolean {
    if (!this.hasPlace(phone)) return false;
    if (!this.numbers.has(phone)) this.numbers.set(phone, this.numbers.size + 1);
    this.open.set(phone, { connection, server });
    return true;
  }

  /** Disconnects a phone, unless it has already reconnected. */
  private leave(phone: string, connection: string): boolean {
    return this.open.get(phone)?.connection === connection && this.open.delete(phone);
  }

  /** Applies the instructor's command, and returns whether it was valid. */
  private applyInstruction(value: unknown): boolean {
    const next = parsePhoneDisplayState(value);
    if (next === null) return false;
    if (this.steering.question?.isOpen) this.phonesAtClose = this.open.size;
    this.steering = next;
    const { question } = next;
    if (question !== null) {
      const known = this.polls.get(question.id);
      const rounds = known?.question.parts.join() === question.parts.join() ? known.rounds : [];
      while (rounds.length < question.round) rounds.push(new Map());
      const wording = question.wording && { ...known?.wording, ...question.wording };
      this.polls.set(question.id, { question, rounds, wording });
    }
    return true;
  }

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
    const { question } = this.steering;
    const number = this.numbers.get(vote.phone);
    const ballot = this.ballotOf(vote);
    if (question === null || number === undefined || ballot === null) return false;
    this.polls.get(question.id)?.rounds[question.round - 1].set(number, ballot);
    return true;
  }

  count(): PollCounts {
    // A question for the students who play one server is reported only while it's the current question.
    const kept = [...this.polls.values()].filter(
      ({ question }) => question.server === undefined || question.id === this.steering.question?.id,
    );
    const votes = Object.fromEntries(kept.map(({ question, rounds }) => [question.id, rounds.map(voteOf(question))]));
    const players = [...this.open.values()].map(({ server }) => server);
    const groups = Array.from(
      { length: MAX_CLASS_SERVERS },
      (_, i) => players.filter((server) => server === i + 1).length,
    );
    const own = kept.flatMap(({ question, wording }) =>
      wording === undefined ? [] : [[question.id, wording] as const],
    );
    const wordings = own.length === 0 ? {} : { wordings: Object.fromEntries(own) };
    return { phones: this.open.size, groups, votes, ...wordings, surplus: this.surplus() };
  }

  private surplus(): PollCounts['surplus'] {
    const { question } = this.steering;
    if (question === null) return null;
    const answers = this.polls.get(question.id)?.rounds[question.round - 1].size ?? 0;
    const phones = question.isOpen ? this.open.size : Math.max(this.open.size, this.phonesAtClose);
    return answers > phones * PLAUSIBLE_ANSWERS_PER_PHONE ? { answers, phones } : null;
  }

  answerCount(): number {
    return [...this.polls.values()].flatMap(({ rounds }) => rounds).reduce((sum, { size }) => sum + size, 0);
  }

  /** All votes as CSV. In an answer, `|` separates the parts of the question, and options are numbered from 1. */
  csv(): string {
    const places = (ballot: PollBallot) => ballot.map((chosen) => chosen.map((place) => place + 1).join(' ')).join('|');
    const rows = [...this.polls].flatMap(([id, { rounds }]) =>
      rounds.flatMap((ballots, i) =>
        [...ballots].map(([phone, ballot]) => [id, i + 1, phone, places(ballot)].join(',')),
      ),
    );
    return ['question,round,phone,answer', ...rows, ''].join('\r\n');
  }
}

const voteOf =
  ({ parts }: ActivePollQuestion) =>
  (ballots: ReadonlyMap<number, PollBallot>): PollRoundResult => {
    const tally = parts.map((choices) => Array.from({ length: choices }, () => 0));
    for (const ballot of ballots.values()) {
      for (const [part, places] of ballot.entries()) for (const place of places) tally[part][place] += 1;
    }
    return { answered: ballots.size, tally };
  };
