/** The texts of the challenges. Questions are loaded by topic. */
import type { challengeListTexts as english } from './en/challenges/contents';
import type { Language } from './language';
import { importLanguageFile, languageFilesNamed } from './text-bundle-loader';

export type ChallengeListTexts = typeof english;

/**
 * The texts of one challenge, with placeholders. `ask` and `why` can have several wordings, and each instance of the
 * challenge picks one of each.
 */
export interface ChallengeTexts {
  readonly ask: Readonly<Record<string, string>>;
  /** What happens next, by the keys of `ask`. It introduces the last part, if the earlier ones are about the present. */
  readonly sequel?: Readonly<Record<string, string>>;
  /** The prompt for each part of the question. */
  readonly parts: Readonly<Record<string, string>>;
  /** The labels for this challenge's choices, in addition to those that all challenges share. */
  readonly words?: Readonly<Record<string, string>>;
  readonly why: Readonly<Record<string, string>>;
  /** The rule behind the answer. Raft challenges omit it, because they refer to one of Raft's rules instead. */
  readonly rule?: string;
  /** The change to suggest after the challenge, keyed by the outcome or by a key of `ask`. */
  readonly change: Readonly<Record<string, string>>;
}

/** The texts of the questions about a protocol other than Raft. */
export type ProtocolChallengeTexts = Readonly<Record<string, ChallengeTexts & { readonly rule: string }>>;

const WORDS = import.meta.glob<Readonly<Record<string, ChallengeTexts>>>('./*/challenges/*.ts', {
  import: 'challengeTexts',
});

/** The texts of all challenges of a topic, by id. Rejects if they cannot be fetched. */
export const loadChallengeTexts = (
  language: Language,
  topic: string,
): Promise<Readonly<Record<string, ChallengeTexts>>> => importLanguageFile(languageFilesNamed(WORDS, topic), language);
