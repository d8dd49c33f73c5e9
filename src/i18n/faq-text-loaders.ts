/** The texts of the FAQ and the glossary. Embeds need none of these, so the index doesn't export them. */
import type { faqListTexts } from './en/faq/contents';
import type { glossaryTexts } from './en/faq/glossary';
import type { Language } from './language';
import { importLanguageFile, languageFilesNamed, lazyTextBundle } from './text-bundle-loader';

export type FaqListTexts = typeof faqListTexts;

export interface FaqTexts {
  /** The question, worded the way people ask it. */
  readonly ask: string;
  /** The answer, in about three sentences. */
  readonly answer: string;
  /** A list of names, such as a message's fields or a leader's variables, each with its meaning. */
  readonly fields?: Readonly<Record<string, string>>;
  /** For a real bug, what its report says, including any way in which that differs from our run. */
  readonly report?: string;
  /** Step-by-step instructions, each with an optional command to type. */
  readonly howTo?: readonly { readonly says: string; readonly command?: string }[];
  /** A suggestion for what to try with the run. */
  readonly tryIt: string;
  /** Additional search terms, separated by commas. */
  readonly also: string;
}

const WORDS = import.meta.glob<Readonly<Record<string, FaqTexts>>>('./*/faq/*.ts', { import: 'faqTexts' });

/** The texts of the FAQ page, apart from the questions and answers. */
export const FAQ_LIST_TEXTS = lazyTextBundle(
  import.meta.glob<FaqListTexts>('./*/faq/contents.ts', { import: 'faqListTexts' }),
);

/** The glossary terms, by id. */
export type GlossaryTexts = typeof glossaryTexts;
export type GlossaryTermId = keyof GlossaryTexts;

export const GLOSSARY_TEXTS = lazyTextBundle(
  import.meta.glob<GlossaryTexts>('./*/faq/glossary.ts', { import: 'glossaryTexts' }),
);

/** The texts of the questions about these topics, by id. Rejects if they cannot be fetched. */
export async function loadFaqTexts(
  language: Language,
  topics: readonly string[],
): Promise<Readonly<Record<string, FaqTexts>>> {
  const files = await Promise.all(
    topics.map((topic) =>
      importLanguageFile<Readonly<Record<string, FaqTexts>>>(languageFilesNamed(WORDS, topic), language),
    ),
  );
  return Object.assign({}, ...files);
}
