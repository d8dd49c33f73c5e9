/**
 * Describes a challenge as data: a paused run, questions about what happens next, and answers that come from the run
 * itself. The texts are in `i18n`, under the same IDs.
 */

import type { LogIndex, ServerId, Term } from '../../engine/cluster-model';
import type { RuleId } from '../../engine/raft';
import type { AnyRun, Microseconds } from '../../engine/sim';
import type { StepClaim } from '../../engine/trace/step-subject';
import { seededRandom } from '../../engine/utils';
import type { StepCaptionValues } from '../chapters';
import { SeededRandom } from './seeded-random';

export { MAX_CHALLENGE_VARIANTS } from './variant-numbers';

export interface Challenge {
  /** Identifies the challenge in links, texts and saved progress. */
  readonly id: string;
  /** Whether to show the servers' logs. `client` says whether to show the clients' requests. */
  readonly logs: boolean;
  readonly client: boolean;
  /** Set if showing which entries are committed would give away the answer. */
  readonly hidesCommits?: true;
  /** Creates a situation from random numbers, or returns null if they don't produce one that makes a fair question. */
  draw(random: SeededRandom): ChallengeInstance | null;
}

/** A paused run, the questions about it, and the values for its texts. */
export type ChallengeInstance = PosedSituation & Source;

/**
 * The Raft rule that decides the outcome, with a `section` only if it differs from the rule's own. Other protocols give
 * just a section, and their rule's text is in `i18n`.
 */
type Source =
  { readonly rule: RuleId; readonly section?: string } | { readonly rule?: undefined; readonly section: string };

interface PosedSituation {
  readonly parts: readonly ChallengeQuestionPart[];
  /** Selects a variant of the question's text. Omitted if there's only one. */
  readonly ask?: string;
  /** Values for the placeholders in all texts. */
  readonly facts: StepCaptionValues;
  /** Selects the sentence that explains the outcome. */
  readonly outcome: string;
  readonly run: AnyRun;
  /** The time at which the run is paused. */
  readonly instant: Microseconds;
  /** The part of the run to play after the prediction. It ends when the answer is clear. */
  readonly play: RunSegment;
  /**
   * The follow-up to open in the sandbox. It's usually the same situation with one change, but some challenges leave
   * the change to the reader.
   */
  readonly change: RunInstant;
  /**
   * Set if the answer depends on random delays or timeouts that the reader can't see yet. The question then says so.
   */
  readonly needsLuck?: boolean;
  /** Notes to show beside the servers. */
  readonly notes?: ChallengeServerAnnotation;
  /** The only servers to draw, when the others would add nothing. */
  readonly drawn?: readonly ServerId[];
  /** The moment that the answer describes, if that's before the end of `play`. The picture stops there, with its messages. */
  readonly decidedAt?: Microseconds;
  /** The keys of the messages to leave out of the outcome. */
  readonly untold?: readonly number[];
  /** The tally to draw with the answer, or null if any would mislead. By default, the stage picks one. */
  readonly tally?: StepClaim | null;
  /** The rejections that the reader is asked to count, which are over by the time of the answer's picture. */
  readonly rejections?: { readonly by: ServerId; readonly count: number };
}

export interface RunInstant<R extends AnyRun = AnyRun> {
  readonly run: R;
  readonly time: Microseconds;
}

export interface RunSegment<R extends AnyRun = AnyRun> {
  readonly run: R;
  readonly from: Microseconds;
  readonly until: Microseconds;
}

export interface ChallengeQuestionPart {
  readonly id: string;
  /** `one` has exactly one right choice, `several` has any number, and `each` asks for a yes or no on every choice. */
  readonly form: 'one' | 'several' | 'each';
  readonly choices: readonly AnswerChoice[];
  /** Indexes of the right choices, in ascending order. */
  readonly answer: ChosenAnswerIndexes;
}

/** Indexes in a question's list of choices, in ascending order. */
export type ChosenAnswerIndexes = readonly number[];

export type AnswerChoice =
  | { readonly type: 'server'; readonly id: ServerId }
  | { readonly type: 'number'; readonly value: number }
  /** A range of numbers, where a null `to` means "or more". */
  | { readonly type: 'range'; readonly from: number; readonly to: number | null }
  /** A text from i18n. */
  | { readonly type: 'word'; readonly id: string }
  /** A command or a value. */
  | { readonly type: 'text'; readonly text: string }
  | { readonly type: 'entry'; readonly index: LogIndex; readonly term: Term }
  /**
   * A log, given as its entries' terms with 0 for a hole. `made` is a run that produces it, or null if the log is
   * impossible or the question doesn't need the run.
   */
  | {
      readonly type: 'log';
      readonly terms: readonly Term[];
      readonly made: RunSegment | null;
      /** Each entry's command, or null for an entry without one. */
      readonly commands?: readonly (string | null)[];
    };

export type ChallengeServerAnnotation =
  /** The time left on each election timer. `forced` is a timeout that the run brings on early. */
  | { readonly type: 'timers'; readonly forced?: { readonly server: number; readonly at: number } }
  /** The round-trip time to each server in milliseconds, or null to show none. Index 0 is S1. */
  | { readonly type: 'roundTrips'; readonly values: readonly (number | null)[] };

// Helpers for writing challenges.

/** A run that's paused at `instant`, and then plays until the answer is clear. */
export const pausedRun = <R extends AnyRun>(run: R, instant: Microseconds, until: Microseconds) => ({
  run,
  instant,
  play: { run, from: instant, until },
});

export const serverAnswerChoice = (id: ServerId): AnswerChoice => ({ type: 'server', id });
export const numberAnswerChoice = (value: number): AnswerChoice => ({ type: 'number', value });
export const wordAnswerChoice = (id: string): AnswerChoice => ({ type: 'word', id });
const NOBODY = wordAnswerChoice('nobody');
export const valueAnswerChoice = (text: string): AnswerChoice => ({ type: 'text', text });
export const rangeAnswerChoice = (from: number, to: number | null): AnswerChoice => ({ type: 'range', from, to });

/** The integers in [from, to]. */
export const integersBetween = (from: number, to: number): number[] =>
  Array.from({ length: to - from + 1 }, (_, i) => from + i);

/** A question with exactly one right choice. If none of the choices is right, the situation is drawn again. */
export function singleChoiceQuestion(
  id: string,
  choices: readonly AnswerChoice[],
  right: (choice: AnswerChoice) => boolean,
): ChallengeQuestionPart {
  const place = choices.findIndex(right);
  return { id, form: 'one', choices, answer: place < 0 ? [] : [place] };
}

const isServer =
  (id: ServerId | null) =>
  (choice: AnswerChoice): boolean =>
    id === null ? choice === NOBODY : choice.type === 'server' && choice.id === id;

export const matchesNumberChoice =
  (value: number) =>
  (choice: AnswerChoice): boolean =>
    choice.type === 'number'
      ? choice.value === value
      : choice.type === 'range' && value >= choice.from && (choice.to === null || value <= choice.to);

/** Asks for one of the servers. `right` is null if the answer is "none", which `orNobody` allows. */
export const whichServerQuestion = (
  id: string,
  among: readonly ServerId[],
  right: ServerId | null,
  orNobody = false,
): ChallengeQuestionPart =>
  singleChoiceQuestion(id, [...among.map(serverAnswerChoice), ...(orNobody ? [NOBODY] : [])], isServer(right));

export const howManyQuestion = (id: string, from: number, to: number, right: number): ChallengeQuestionPart =>
  singleChoiceQuestion(id, integersBetween(from, to).map(numberAnswerChoice), matchesNumberChoice(right));

export const whichWordQuestion = (id: string, words: readonly string[], right: string): ChallengeQuestionPart =>
  singleChoiceQuestion(id, words.map(wordAnswerChoice), (choice) => choice.type === 'word' && choice.id === right);

export const yesOrNoQuestion = (id: string, right: boolean): ChallengeQuestionPart =>
  whichWordQuestion(id, ['yes', 'no'], right ? 'yes' : 'no');

/** Asks for one of the values. `right` is null if the answer is "none", which `orNone` allows. */
export const whichValueQuestion = (
  id: string,
  values: readonly string[],
  right: string | null,
  orNone = false,
): ChallengeQuestionPart =>
  singleChoiceQuestion(
    id,
    [...values.map(valueAnswerChoice), ...(orNone ? [wordAnswerChoice('none')] : [])],
    (choice) => (choice.type === 'text' ? choice.text === right : right === null),
  );

export function multipleChoiceQuestion(
  id: string,
  choices: readonly AnswerChoice[],
  isRight: (choice: AnswerChoice, place: number) => boolean,
  form: ChallengeQuestionPart['form'] = 'several',
): ChallengeQuestionPart {
  return { id, form, choices, answer: choices.flatMap((choice, place) => (isRight(choice, place) ? [place] : [])) };
}

export function isSameAnswer(a: ChosenAnswerIndexes, b: ChosenAnswerIndexes): boolean {
  return a.length === b.length && a.every((place, i) => place === b[i]);
}

/** How many times to draw a situation for a variant before giving up on finding a fair one. */
const MAX_DRAWS = 2000;

const instanceCache = new Map<string, ChallengeInstance>();

/**
 * A variant of a challenge. The same number always gives the same variant.
 *
 * @param variant an integer in [1, MAX_CHALLENGE_VARIANTS]
 */
export function challengeInstanceOf(challenge: Pick<Challenge, 'id' | 'draw'>, variant: number): ChallengeInstance {
  const name = `${challenge.id}.${variant}`;
  // This key is unique, because no two challenges have the same ID.
  const known = instanceCache.get(name) ?? generateFairChallengeInstance(challenge, variant);
  instanceCache.set(name, known);
  return known;
}

/** Generates a variant, retrying with new random numbers until its situation is fair. */
function generateFairChallengeInstance(challenge: Pick<Challenge, 'id' | 'draw'>, variant: number): ChallengeInstance {
  for (let attempt = 0; attempt < MAX_DRAWS; attempt++) {
    const posed = challenge.draw(new SeededRandom(seededRandom(streamOf(challenge.id), variant, attempt), variant));
    if (posed?.parts.every(({ form, answer }) => form !== 'one' || answer.length > 0)) return posed;
  }
  throw new Error(`Challenge ${challenge.id}.${variant}: no fair situation found.`);
}

/** A number derived from the id, so that each challenge has its own random numbers. */
function streamOf(id: string): number {
  let number = 7;
  for (const letter of id) number = (Math.imul(number, 31) + (letter.codePointAt(0) ?? 0)) >>> 0;
  return number;
}
