/** What a scenario's captions, questions, labels, and title were written for. It's saved with the scenario, but never shared. */
import { groupBy, hashText, isRecord } from '../../engine/utils';

/** What's remembered about one caption, question, label, or title. */
export interface RecordedWords {
  /** Identifies the words; see `keyOfWords`. */
  readonly key: string;
  /**
   * The facts that held when the words were last written or kept. They may be false once one of these no longer holds.
   * Null if the words came with a mark, which only the author can then remove.
   */
  readonly facts: readonly string[] | null;
  /** The names of the servers at that time. */
  readonly names: readonly string[];
  /** A hash of the step's own lines, which tells steps with the same words apart. */
  readonly actions: string;
  /** Set if the words are ours. Without a language, they come from a converted run and can't be drafted again. */
  readonly ours?: { readonly words: string; readonly language?: string };
  /** Set while the text has a mark for these words, so that deleting the mark can count as keeping them. */
  readonly isMarked?: true;
  /** Set once the words have left the text. They're remembered for a while, because a step may be cut and pasted. */
  readonly isGone?: true;
}

export interface WordsRecord {
  readonly version: 1;
  readonly words: readonly RecordedWords[];
  /** A hash of the text that was last checked against this record. */
  readonly checked?: string;
  /** Set while a step has new words that aren't recorded yet, because the author is still typing its actions. */
  readonly isWriting?: true;
  /** The captions and the title that Make a figure drafted, until they're recorded. */
  readonly converted?: readonly string[];
}

export const EMPTY_RECORD: WordsRecord = { version: 1, words: [] };

export const isChecked = ({ checked }: WordsRecord, text: string): boolean => checked === hashText(text);

export type WordsKind = 'caption' | 'question' | 'label' | 'title';

export const keyOfWords = (kind: WordsKind, words: string): string => hashText(`${kind} ${words}`);

const isStrings = (value: unknown): boolean => Array.isArray(value) && value.every((one) => typeof one === 'string');

const isRecordedWords = (value: unknown): boolean =>
  isRecord(value) &&
  isStrings([value.key, value.actions]) &&
  isStrings(value.names) &&
  (value.facts === null || isStrings(value.facts)) &&
  (value.ours === undefined || (isRecord(value.ours) && typeof value.ours.words === 'string'));

/** A scenario whose record is missing or unreadable starts a new one, as a text from a file does. */
export function readWordsRecord(stored: unknown): WordsRecord {
  const isValid =
    isRecord(stored) &&
    stored.version === 1 &&
    Array.isArray(stored.words) &&
    stored.words.every(isRecordedWords) &&
    isStrings(stored.converted ?? []);
  return isValid ? (stored as unknown as WordsRecord) : EMPTY_RECORD;
}

/** The record for an edited copy that takes its original's place. The original knows what its words were written for. */
export function withOriginalRecord(copy: WordsRecord, original: WordsRecord): WordsRecord {
  const known = new Set(original.words.map(({ key }) => key));
  return { version: 1, words: [...original.words, ...copy.words.filter(({ key }) => !known.has(key))] };
}

type Identified = Pick<RecordedWords, 'key' | 'actions'> & { readonly facts?: RecordedWords['facts'] };

/** Finds what the record says about each of the text's words. */
export function pairWithRecord<Words extends Identified>(all: readonly Words[], record: WordsRecord) {
  const pairs = new Map<Words, RecordedWords>();
  const recorded = groupBy(record.words, ({ key }) => key);
  for (const [key, group] of groupBy(all, (one) => one.key)) {
    const left = new Set(recorded.get(key));
    const take = (fits: (words: Words, old: RecordedWords) => boolean) => {
      for (const words of group.filter((one) => !pairs.has(one))) {
        const old = [...left].find((one) => fits(words, one));
        if (old === undefined) continue;
        pairs.set(words, old);
        left.delete(old);
      }
    };
    // Steps with the same words are paired in order, unless one of them has been added or deleted.
    if ([...left].filter(({ isGone }) => !isGone).length !== group.length) {
      take((words, old) => !old.isGone && old.actions === words.actions && `${old.facts}` === `${words.facts}`);
      take((words, old) => !old.isGone && old.actions === words.actions);
    }
    take((_, old) => !old.isGone);
    take((words, old) => old.actions === words.actions);
  }
  return pairs;
}
