/** The messages between the class server, the phones and the lecture, and their validation. */
import { isRecord } from '../../engine/utils';

/** The text of a question that phones don't already have, such as an instructor's own. It has one part. */
export interface CustomPollWording {
  readonly text: string;
  readonly choices: readonly string[];
  readonly isMultiple: boolean;
  /** The indexes of the right choices. The server keeps them from the phones until they're revealed. */
  readonly answer?: readonly number[];
}

/** In characters. Longer texts are truncated on phones and in the table of answers. */
export const CUSTOM_POLL_LIMITS = { text: 1000, choice: 200 } as const;

export interface ActivePollQuestion {
  /** The question's ID. For a challenge, that's the challenge's ID and variant, as in `healing.2`. */
  readonly id: string;
  /** How many choices each part has. */
  readonly parts: readonly number[];
  /** The round of voting, counting from 1. The class may vote again after a discussion. */
  readonly round: number;
  readonly isOpen: boolean;
  /** Whether the answer has been revealed, so that phones may show it. */
  readonly isShown: boolean;
  /** The server whose group of students is asked. By default, the whole class is. */
  readonly server?: number;
  readonly wording?: CustomPollWording;
  /** The number of the sitting, from the second one on. The server sets it. */
  readonly sitting?: number;
}

export interface PhoneDisplayState {
  readonly question: ActivePollQuestion | null;
  /**
   * The URL hash for the run and time on the projector. Null if there's none for the phones to show, as when the run
   * would give away an answer.
   */
  readonly look: string | null;
  /** How many groups of students are playing the servers of a cluster. By default, there are none. */
  readonly groups?: number;
}

/** The indexes chosen in each part. */
export type PollBallot = readonly (readonly number[])[];

/** The vote count for each option of each part. */
export type PollTally = readonly (readonly number[])[];

export interface PollRoundResult {
  readonly answered: number;
  /** How many phones were connected at some point during the round, including any that have been locked since. */
  readonly phones: number;
  /** How many answers are from phones that left before a new phone joined, and so may be from an earlier audience. */
  readonly departed: number;
  readonly tally: PollTally;
}

/**
 * One meeting of a class, such as a trial or one section. All sittings share the class's URL and file, but each has its
 * own answers. The interface calls a sitting a class.
 */
export interface ClassSitting {
  /** Counts from 1. */
  readonly number: number;
  readonly answers: number;
  /**
   * `ended` means that the answers seem to be from an earlier audience, because the server was stopped. `resumed`
   * means that they belong to the next lecture that opens, because the server crashed in mid-lecture or the instructor
   * said so.
   */
  readonly status: 'running' | 'ended' | 'resumed';
  /** The ID of the question that was open when the server was stopped. The lecture that asked it resumes the sitting. */
  readonly interrupted?: string;
}

const SITTING_CHANGES = ['new', 'continue', 'exit', 'stop'] as const;

/** The instructor starts a `new` sitting, decides to `continue` one, `exit`s a lecture, or `stop`s the server. */
export type SittingChange = (typeof SITTING_CHANGES)[number];

export const isSittingChange = (value: unknown): value is SittingChange =>
  SITTING_CHANGES.includes(value as SittingChange);

/** The counts that the instructor sees. */
export interface PollCounts {
  readonly phones: number;
  /** How many phones play each server, from S1 on. */
  readonly groups: readonly number[];
  readonly sitting: ClassSitting;
  /**
   * The rounds of each question in this sitting, by its `id`. A question for one server's group of students is included only
   * while it's the current question.
   */
  readonly votes: Readonly<Record<string, readonly PollRoundResult[]>>;
  /** The `wording` of each question in any sitting that has one, by its `id`. */
  readonly wordings?: Readonly<Record<string, CustomPollWording>>;
  /** Set if the current round has more answers than the number of phones can account for. */
  readonly surplus: { readonly answers: number; readonly phones: number } | null;
}

/** Why answers aren't being stored. If the file can't be written, the class continues in memory. */
export type StorageTrouble = 'redisAway' | 'redisFull' | 'notWritten';

/** The state that the class server sends to the instructor. */
export interface ServerToLecturerMessage extends PollCounts {
  readonly steering: PhoneDisplayState;
  /** Identifies the sitting among those of all classes. */
  readonly sittingId: string;
  /** The URL that phones open to join. */
  readonly address: string;
  readonly trouble: StorageTrouble | null;
}

export const pollRoundKey = (question: ActivePollQuestion | null): string | null =>
  question && `${question.id} ${question.round}${question.sitting === undefined ? '' : ` ${question.sitting}`}`;

export function isFromEarlierSitting(roundKey: string | undefined, { id, sitting = 1 }: ActivePollQuestion): boolean {
  const [question, , number = 1] = roundKey?.split(' ') ?? [];
  return question === id && Number(number) < sitting;
}

const PARTS_MOST = 8;
const CHOICES_MOST = 40;
const ROUNDS_MOST = 99;
const SITTINGS_MOST = 9999;
export const LOOK_MAX = 20_000;
export const MAX_CLASS_SERVERS = 9;

const isCount = (value: unknown, most: number): value is number =>
  Number.isInteger(value) && (value as number) >= 1 && (value as number) <= most;

export function parsePhoneDisplayState(value: unknown): PhoneDisplayState | null {
  if (!isRecord(value)) return null;
  const { question, look, groups } = value;
  const isLook = look === null || (typeof look === 'string' && look.startsWith('#') && look.length <= LOOK_MAX);
  if (!isLook || !(groups === undefined || isCount(groups, MAX_CLASS_SERVERS))) return null;
  const played = groups === undefined ? {} : { groups };
  if (question === null) return { question, look, ...played };
  const found = parsePollQuestion(question);
  return found === null ? null : { question: found, look, ...played };
}

export function parsePollQuestion(value: unknown): ActivePollQuestion | null {
  if (!isRecord(value)) return null;
  const { id, parts, round, isOpen, isShown, server, sitting } = value;
  if (typeof id !== 'string' || !/^[a-z0-9-]{1,60}\.\d{1,2}$/.test(id)) return null;
  if (!Array.isArray(parts) || parts.length === 0 || parts.length > PARTS_MOST) return null;
  if (!parts.every((count) => isCount(count, CHOICES_MOST)) || !isCount(round, ROUNDS_MOST)) return null;
  if (typeof isOpen !== 'boolean' || typeof isShown !== 'boolean') return null;
  const question = { id, parts, round, isOpen, isShown, ...(isCount(sitting, SITTINGS_MOST) && { sitting }) };
  if (value.wording !== undefined) {
    const wording = parseWording(value.wording, parts);
    return wording && { ...question, wording };
  }
  if (server === undefined) return question;
  return isCount(server, MAX_CLASS_SERVERS) ? { ...question, server } : null;
}

function parseWording(value: unknown, parts: readonly number[]): CustomPollWording | null {
  if (!isRecord(value) || parts.length !== 1) return null;
  const { text, choices, isMultiple, answer } = value;
  const isText = (one: unknown, most: number): one is string => typeof one === 'string' && one.length <= most;
  if (!isText(text, CUSTOM_POLL_LIMITS.text) || typeof isMultiple !== 'boolean') return null;
  if (!Array.isArray(choices) || choices.length !== parts[0]) return null;
  if (!choices.every((choice) => isText(choice, CUSTOM_POLL_LIMITS.choice))) return null;
  if (answer === undefined) return { text, choices, isMultiple };
  const right = parsePollBallot([answer], { parts });
  return right && { text, choices, isMultiple, answer: right[0] };
}

/** A ballot that fits the question, or null. */
export function parsePollBallot(value: unknown, { parts }: Pick<ActivePollQuestion, 'parts'>): PollBallot | null {
  if (!Array.isArray(value) || value.length !== parts.length) return null;
  const fits = value.every(
    (places, i) =>
      Array.isArray(places) &&
      places.length <= parts[i] &&
      new Set(places).size === places.length &&
      places.every((place) => place === 0 || isCount(place, parts[i] - 1)),
  );
  return fits ? (value as PollBallot) : null;
}

/** Whether a value is the ID of a server that a phone can play, or 0 for none. */
export const isPhoneServerId = (value: unknown): value is number => value === 0 || isCount(value, MAX_CLASS_SERVERS);

/** Phones generate their own random names, which other phones never see. */
export const isPhoneName = (value: unknown): value is string =>
  typeof value === 'string' && /^[\w-]{16,40}$/.test(value);
