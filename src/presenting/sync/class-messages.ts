/** The messages between the class server, the phones and the lecture, and their validation. */
import { isRecord } from '../../engine/utils';

/** A lecturer's own question, which has one part. */
export interface OwnPollWording {
  readonly text: string;
  readonly choices: readonly string[];
  readonly isMultiple: boolean;
  /** The indexes of the right choices; absent until they are told. */
  readonly answer?: readonly number[];
}

/** In characters. Longer words are cut on phones and in the table of answers. */
export const OWN_POLL_LIMITS = { text: 1000, choice: 200 } as const;

/** A question to the class. */
export interface ActivePollQuestion {
  /** A challenge with its variant, as in `healing.2`. */
  readonly id: string;
  /** How many choices each part has. */
  readonly parts: readonly number[];
  /** From 1; the class may vote again after a discussion. */
  readonly round: number;
  readonly isOpen: boolean;
  /** Phones may show the outcome of the run. */
  readonly isShown: boolean;
  /** The server whose group is asked; by default all are. */
  readonly server?: number;
  readonly wording?: OwnPollWording;
}

/** What the phones show. */
export interface PhoneDisplayState {
  readonly question: ActivePollQuestion | null;
  /** The run and instant on the projector, as a link from `#` on; null if there is none. */
  readonly look: string | null;
  /** How many groups play the servers of a cluster; by default there are none. */
  readonly groups?: number;
}

/** The indexes chosen in each part. */
export type PollBallot = readonly (readonly number[])[];

/** The vote count for each option of each part. */
export type PollTally = readonly (readonly number[])[];

/** What came of one round. */
export interface PollRoundResult {
  readonly answered: number;
  readonly tally: PollTally;
}

/** What the lecturer sees. */
export interface PollCounts {
  readonly phones: number;
  /** How many phones play each server, from S1 on. */
  readonly groups: readonly number[];
  /** The rounds of each question so far, by its `id`. */
  readonly votes: Readonly<Record<string, readonly PollRoundResult[]>>;
  /** The lecturer's own questions so far, by `id`. */
  readonly wordings?: Readonly<Record<string, OwnPollWording>>;
  /** Set if the current vote has more answers than its phones explain. */
  readonly surplus: { readonly answers: number; readonly phones: number } | null;
}

/** Why answers are not stored. While the file is not written, the class goes on in memory. */
export type StorageTrouble = 'redisAway' | 'redisFull' | 'notWritten';

/** What the server tells the lecturer. */
export interface ServerToLecturerMessage extends PollCounts {
  readonly steering: PhoneDisplayState;
  /** What phones open. */
  readonly address: string;
  readonly isRedisDown: boolean;
  readonly trouble: StorageTrouble | null;
}

/** Names one vote on one question. */
export const pollRoundKey = (question: ActivePollQuestion | null): string | null =>
  question && `${question.id} ${question.round}`;

const PARTS_MOST = 8;
const CHOICES_MOST = 40;
const ROUNDS_MOST = 99;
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
  const { id, parts, round, isOpen, isShown, server } = value;
  if (typeof id !== 'string' || !/^[a-z0-9-]{1,60}\.\d{1,2}$/.test(id)) return null;
  if (!Array.isArray(parts) || parts.length === 0 || parts.length > PARTS_MOST) return null;
  if (!parts.every((count) => isCount(count, CHOICES_MOST)) || !isCount(round, ROUNDS_MOST)) return null;
  if (typeof isOpen !== 'boolean' || typeof isShown !== 'boolean') return null;
  if (value.wording !== undefined) {
    const wording = parseWording(value.wording, parts);
    return wording && { id, parts, round, isOpen, isShown, wording };
  }
  if (server === undefined) return { id, parts, round, isOpen, isShown };
  return isCount(server, MAX_CLASS_SERVERS) ? { id, parts, round, isOpen, isShown, server } : null;
}

function parseWording(value: unknown, parts: readonly number[]): OwnPollWording | null {
  if (!isRecord(value) || parts.length !== 1) return null;
  const { text, choices, isMultiple, answer } = value;
  const isText = (one: unknown, most: number): one is string => typeof one === 'string' && one.length <= most;
  if (!isText(text, OWN_POLL_LIMITS.text) || typeof isMultiple !== 'boolean') return null;
  if (!Array.isArray(choices) || choices.length !== parts[0]) return null;
  if (!choices.every((choice) => isText(choice, OWN_POLL_LIMITS.choice))) return null;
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

/** The server that a phone plays, or 0. */
export const isPhoneServerId = (value: unknown): value is number => value === 0 || isCount(value, MAX_CLASS_SERVERS);

/** Phones generate their own random names, which other phones never see. */
export const isPhoneName = (value: unknown): value is string =>
  typeof value === 'string' && /^[\w-]{16,40}$/.test(value);
