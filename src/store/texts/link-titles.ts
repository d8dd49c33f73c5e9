/** Looks up the titles to show for links within the site. */

import { findPart } from '../../content/course';
import { FAQ_TOPICS } from '../../content/faq';
import {
  CHALLENGE_LIST_TEXTS,
  CHAPTER_LIST_TEXTS,
  LAB_TEXTS,
  type Language,
  SCENARIO_TEXTS,
  SUMMARY_TEXTS,
  USER_FUNCTION_TEXTS,
} from '../../i18n';
import { loadFaqTexts } from '../../i18n/faq-text-loaders';
import { LOOKUP, stepAddress } from '../route';
import { titleOfPart } from './part-title';

type Titles = Readonly<Record<string, string>>;

/** The functions that load a page's title, by kind of page. */
const TITLES: Readonly<Record<string, (language: Language, id: string) => Promise<string | undefined>>> = {
  story: async (language, id) => (await CHAPTER_LIST_TEXTS.load(language))[id]?.title,
  question: async (language, id) => {
    const topic = FAQ_TOPICS.find(({ questions }) => questions.some((question) => question.id === id));
    return topic === undefined ? undefined : (await loadFaqTexts(language, [topic.id]))[id]?.ask;
  },
  scenario: async (language, id) => ((await SCENARIO_TEXTS.load(language)) as Titles)[id],
  challenge: async (language, id) => ((await CHALLENGE_LIST_TEXTS.load(language)).titles as Titles)[id],
  summary: async (language, id) => {
    const { title, lines } = await SUMMARY_TEXTS.load(language);
    return id in lines ? `${title} · ${lines[id as keyof typeof lines].name}` : title;
  },
  write: async (language, id) => {
    const { title, exercises } = await USER_FUNCTION_TEXTS.load(language);
    return `${title} · ${exercises[id as keyof typeof exercises].title}`;
  },
  lab: async (language, id) => {
    const experiments: Readonly<Record<string, { readonly title: string }>> = (await LAB_TEXTS.load(language))
      .experiments;
    return experiments[id]?.title;
  },
};

type PlaceKind = 'story' | 'question' | 'scenario' | 'challenge' | 'lab' | 'summary' | 'write';

export interface TitledLink {
  readonly kind: PlaceKind;
  /** The URL hash, including the `#`. */
  readonly address: string;
  readonly title: string;
}

/** Rejects if a title can't be fetched. */
export function loadLinkTitles(language: Language, addresses: readonly string[]): Promise<readonly TitledLink[]> {
  return Promise.all(
    addresses.map(async (address) => {
      const [kind, id = ''] = address.split('=') as [PlaceKind, string?];
      const part = findPart(id);
      if (part !== undefined) return { kind, address: stepAddress(id, LOOKUP), title: titleOfPart(part, language) };
      return { kind, address: `#${address}`, title: (await TITLES[kind](language, id)) ?? id };
    }),
  );
}
