/** The texts of the chapters, loaded one chapter at a time. */
import type { Language } from './language';
import { importLanguageFile, languageFilesNamed } from './text-bundle-loader';

interface ChapterTitle {
  readonly title: string;
  readonly about: string;
}

/** Titles by the ids of the chapters. */
export type ChapterListTexts = Readonly<Record<string, ChapterTitle>>;

/** A caption, and a suggestion of what to try. Both may contain placeholders. */
interface StepText {
  readonly say: string;
  readonly tryIt?: string;
  /** What the button to the next step says; "Next" by default. */
  readonly next?: string;
  /** What a lecturer can ask the audience here, before a later step answers it. Only the presenter sees it. */
  readonly ask?: string;
  /** What the reader may guess here. The next step shows the answer. */
  readonly predict?: StepPrediction;
}

/** Its texts may have the placeholders of the step's caption. */
interface StepPrediction {
  readonly question: string;
  readonly options: readonly string[];
  /** The index of the right option. */
  readonly right: number;
}

export interface ChapterCaptions {
  /** What to try: shown at the end, and when the reader takes over at a step without its own suggestion. */
  readonly tryIt: string;
  /** Names of the parts. */
  readonly parts: Readonly<Record<string, string>>;
  readonly steps: Readonly<Record<string, StepText>>;
  /** How the picture writes the words that the servers of this chapter remember. */
  readonly words?: Readonly<Record<string, string>>;
  /** For chapters that compare protocols: how each of them fares, by step and protocol. */
  readonly each?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  /** For chapters with drawings. */
  readonly figures?: FigureTexts;
}

/** The texts in drawings of other protocols, and in the table that compares them. */
export interface FigureTexts {
  /** Titles of the drawings, by their ids. */
  readonly titles: Readonly<Record<string, string>>;
  /** Roles, states, messages. */
  readonly words: Readonly<Record<string, string>>;
  readonly table: {
    readonly head: readonly string[];
    readonly rows: readonly (readonly string[])[];
  };
}

const CAPTIONS = import.meta.glob<ChapterCaptions>('./*/stories/*.ts', { import: 'chapterCaptions' });

/** What to try at a step: its own suggestion, or at the end that of the chapter. */
export const tryItTextAtStep = ({ steps, tryIt }: ChapterCaptions, stepId: string, isLast: boolean): string | null =>
  steps[stepId].tryIt ?? (isLast ? tryIt : null);

/** The captions of an existing chapter. Rejects if they cannot be fetched. */
export const loadChapterCaptions = (language: Language, chapter: string): Promise<ChapterCaptions> =>
  importLanguageFile(languageFilesNamed(CAPTIONS, chapter), language);

// How a caption is filled from the state.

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

/** Keeps a number on the same line as its unit or noun. */
export const withUnbrokenNumbers = (text: string): string => text.replace(/ (?=\d)|(?<=\d) (?=ms|毫秒)/g, '\u00a0');

/** The end of a sentence, or the start of the text. */
const SENTENCE_BOUNDARY = /(^|[.!?] )$/;

function wordsOfFact(fact: CaptionPlaceholderValue, words: CaptionWords): string {
  if ('servers' in fact) return words.servers(fact.servers);
  if ('count' in fact) return words.number(fact.count);
  return 'number' in fact ? String(fact.number) : fact.text;
}
