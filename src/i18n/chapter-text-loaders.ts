/** The texts of the chapters, loaded one chapter at a time. */
import { withUnbrokenNumbers } from './format-numbers';
import type { Language } from './language';
import { importLanguageFile, languageFilesNamed } from './text-bundle-loader';

interface ChapterTitle {
  readonly title: string;
  readonly about: string;
}

/** The chapters' titles, by chapter ID. */
export type ChapterListTexts = Readonly<Record<string, ChapterTitle>>;

/** A caption, and a suggestion of what to try. Both may contain placeholders. */
interface StepText {
  readonly say: string;
  readonly tryIt?: string;
  /** The label of the button that goes to the next step. Defaults to "Next". */
  readonly next?: string;
  /** A note for the instructor, usually a question to ask the class. The audience doesn't see it. */
  readonly ask?: string;
  /** A prediction for the reader to make. The next step shows the answer. */
  readonly predict?: StepPrediction;
}

/** A prediction's texts can use the same placeholders as the step's caption. */
interface StepPrediction {
  readonly question: string;
  readonly options: readonly string[];
  /** The index of the right option. */
  readonly right: number;
}

export interface ChapterCaptions {
  /**
   * The chapter's suggestion for what to try. The last step shows it unless it has its own, and the sandbox can use it
   * when the reader takes over.
   */
  readonly tryIt: string;
  /** The names of the chapter's parts. */
  readonly parts: Readonly<Record<string, string>>;
  readonly steps: Readonly<Record<string, StepText>>;
  /** Translations of the words that this chapter's servers store, for the picture. */
  readonly words?: Readonly<Record<string, string>>;
  /** For chapters that compare protocols: how each of them fares, by part and protocol. */
  readonly outcomes?: Readonly<Record<string, Readonly<Record<string, string>>>>;
}

const CAPTIONS = import.meta.glob<ChapterCaptions>('./*/stories/*.ts', { import: 'chapterCaptions' });

/** The suggestion for what to try at a step. The last step falls back to the chapter's suggestion. */
export const tryItTextAtStep = ({ steps, tryIt }: ChapterCaptions, stepId: string, isLast: boolean): string | null =>
  steps[stepId].tryIt ?? (isLast ? tryIt : null);

/** The captions of an existing chapter. Rejects if they cannot be fetched. */
export const loadChapterCaptions = (language: Language, chapter: string): Promise<ChapterCaptions> =>
  importLanguageFile(languageFilesNamed(CAPTIONS, chapter), language);

/** The value of a placeholder: servers, a number in digits, a small number in words, or text. */
export type CaptionPlaceholderValue =
  | { readonly servers: readonly number[] }
  | { readonly number: number }
  | { readonly count: number }
  | { readonly text: string };

interface CaptionWords {
  servers(ids: readonly number[]): string;
  number(count: number): string;
  capital(text: string): string;
}

/**
 * Fills the placeholders of a caption. Those without a value stay as they are, so that tests find them.
 *
 * @param words `texts.common`
 */
export function fillCaptionPlaceholders(
  template: string,
  facts: Readonly<Record<string, CaptionPlaceholderValue>>,
  words: CaptionWords,
): string {
  const filled = template.replace(/\{(\w+)\}/g, (written, name: string, place: number) => {
    const fact = facts[name];
    if (fact === undefined) return written;
    const text = wordsOfFact(fact, words);
    return 'count' in fact && SENTENCE_BOUNDARY.test(template.slice(0, place)) ? words.capital(text) : text;
  });
  return withUnbrokenNumbers(filled);
}

/** The end of a sentence, or the start of the text. */
const SENTENCE_BOUNDARY = /(^|[.!?] )$/;

function wordsOfFact(fact: CaptionPlaceholderValue, words: CaptionWords): string {
  if ('servers' in fact) return words.servers(fact.servers);
  if ('count' in fact) return words.number(fact.count);
  return 'number' in fact ? String(fact.number) : fact.text;
}
