/** The code and content of each page. Nothing here imports React, so that a page downloads while React does. */
import {
  ANSWER_TEXTS,
  BOARD_TEXTS,
  CHALLENGE_LIST_TEXTS,
  CHAPTER_LIST_TEXTS,
  CLASS_POLL_TEXTS,
  DRAFT_TEXTS,
  EDITOR_TEXTS,
  EMBED_BUILDER_TEXTS,
  EXPLANATION_TEXTS,
  FIGURE_TEXTS,
  INSPECTOR_TEXTS,
  LAB_TEXTS,
  type Language,
  type LazyCache,
  LECTURE_EDITOR_TEXTS,
  LECTURE_TEXTS,
  LEVEL_TEXTS,
  LISTING_TEXTS,
  loadTexts,
  NOTICE_TEXTS,
  negotiateLanguage,
  PRACTICE_TEXTS,
  PROGRESS_TEXTS,
  PROTOCOL_TEXTS,
  PUZZLE_TEXTS,
  preferredLanguages,
  SCENARIO_ERROR_TEXTS,
  SCENARIO_EXAMPLES,
  SCENARIO_LIST_TEXTS,
  SCENARIO_TEXTS,
  SHARE_TEXTS,
  STEP_QUESTION_TEXTS,
  SUMMARY_TEXTS,
  TEACH_PAGE_TEXTS,
  TOUR_TEXTS,
  USER_FUNCTION_TEXTS,
  USER_PROTOCOL_TEXTS,
  WORKSHEET_TEXTS,
} from '../i18n';
import { GLOSSARY_TEXTS } from '../i18n/faq-text-loaders';
import { LAZY_PROTOCOL_TEXT_ADAPTER } from '../picture/texts/protocol-text-adapter';
import { loadAllScenarios, NON_RAFT_ADDRESS_PATTERN, preloadForAddress } from '../store/loading/preload-for-address';
import { NOT_FOUND, type PageId, parseRoute, type Route } from '../store/route';
import { loadSettings } from '../store/settings-storage';

/**
 * Loads a page's component.
 *
 * @param texts bundles to download along with its code. Any other bundle loads on first use, which costs a round trip.
 */
const page =
  <Page>(load: () => Promise<Page>, texts: readonly LazyCache<unknown>[] = []) =>
  async (language: Language): Promise<Page> => {
    const [component] = await Promise.all([load(), ...texts.map((bundle) => bundle.load(language))]);
    return component;
  };

const teach = page(
  async () => (await import('./teach/TeachPage')).TeachPage,
  [TEACH_PAGE_TEXTS, LECTURE_EDITOR_TEXTS, CHAPTER_LIST_TEXTS, PROGRESS_TEXTS],
);

export const PAGE_IMPORTS = {
  home: page(async () => (await import('./home/HomePage')).HomePage),
  learn: page(async () => (await import('./learn/ContentsPage')).ContentsPage, [PROGRESS_TEXTS, CHAPTER_LIST_TEXTS]),
  notFound: page(async () => (await import('./shell/NotFoundPage')).NotFoundPage),
  story: page(async () => (await import('./chapters/StoryPage')).StoryPage),
  practice: page(async () => (await import('./practice/PracticePage')).PracticePage, [PROGRESS_TEXTS, PRACTICE_TEXTS]),
  reference: page(
    async () => (await import('./reference/ReferencePage')).ReferencePage,
    [PROGRESS_TEXTS, CHAPTER_LIST_TEXTS],
  ),
  play: page(async () => (await import('./sandbox/SandboxPage')).SandboxPage, [INSPECTOR_TEXTS]),
  scenarios: page(
    async () => (await import('./scenarios/ScenariosPage')).ScenariosPage,
    [SCENARIO_LIST_TEXTS, SCENARIO_EXAMPLES, PROGRESS_TEXTS],
  ),
  example: page(
    async () => (await import('./editor/EditorPage')).EditorPage,
    [EDITOR_TEXTS, DRAFT_TEXTS, BOARD_TEXTS, ANSWER_TEXTS, SCENARIO_ERROR_TEXTS, SCENARIO_EXAMPLES],
  ),
  questions: page(async () => (await import('./questions/FaqPage')).FaqPage),
  challenge: page(
    async () => (await import('./challenges/ChallengesPage')).ChallengesPage,
    [CHALLENGE_LIST_TEXTS, PROGRESS_TEXTS],
  ),
  server: page(
    async () => (await import('./be-a-server/BeAServerPage')).BeAServerPage,
    [CHALLENGE_LIST_TEXTS, LEVEL_TEXTS],
  ),
  puzzle: page(
    async () => (await import('./puzzle/PuzzlePage')).PuzzlePage,
    [BOARD_TEXTS, PUZZLE_TEXTS, TOUR_TEXTS, PROGRESS_TEXTS],
  ),
  round: page(
    async () => (await import('./practice/RoundPage')).RoundPage,
    [PROGRESS_TEXTS, TOUR_TEXTS, STEP_QUESTION_TEXTS],
  ),
  explain: page(async () => (await import('./practice/ExplainPage')).ExplainPage, [PROGRESS_TEXTS, TOUR_TEXTS]),
  summary: page(
    async () => (await import('./summary/SummaryPage')).SummaryPage,
    [SUMMARY_TEXTS, LISTING_TEXTS, GLOSSARY_TEXTS, CHAPTER_LIST_TEXTS],
  ),
  embed: page(async () => {
    // The iframe builder opens with a scenario selected, so it needs the scenarios at once.
    const [{ EmbedBuilderPage }] = await Promise.all([import('./embed-builder/EmbedBuilderPage'), loadAllScenarios()]);
    return EmbedBuilderPage;
  }, [EMBED_BUILDER_TEXTS, SHARE_TEXTS, FIGURE_TEXTS, SCENARIO_TEXTS, CHAPTER_LIST_TEXTS, PROTOCOL_TEXTS]),
  lab: page(async () => (await import('./lab/LabPage')).LabPage, [LAB_TEXTS]),
  teach,
  course: teach,
  handout: page(async () => (await import('./teach/HandoutPage')).HandoutPage, [TEACH_PAGE_TEXTS, LECTURE_TEXTS]),
  quiz: page(
    async () => (await import('./quiz/QuizPage')).QuizPage,
    [WORKSHEET_TEXTS, CHALLENGE_LIST_TEXTS, CHAPTER_LIST_TEXTS, PROGRESS_TEXTS, TOUR_TEXTS],
  ),
  sheet: page(
    async () => (await import('./teach/WorksheetPage')).WorksheetPage,
    [WORKSHEET_TEXTS, CHALLENGE_LIST_TEXTS, LECTURE_TEXTS],
  ),
  class: page(async () => (await import('./class/ClassPage')).ClassPage, [CLASS_POLL_TEXTS]),
  write: page(
    async () => (await import('./write/WriteCodePage')).WriteCodePage,
    [USER_FUNCTION_TEXTS, USER_PROTOCOL_TEXTS, NOTICE_TEXTS, EXPLANATION_TEXTS, INSPECTOR_TEXTS, CHALLENGE_LIST_TEXTS],
  ),
  lecture: page(async () => (await import('./lecture/LecturePage')).LecturePage, [LECTURE_TEXTS]),
} satisfies Record<PageId, (language: Language) => Promise<unknown>>;

/** Loads what a page shows first, so that it renders once, without a fallback. */
export async function loadPageContent(route: Route, hash: string, language: Language): Promise<unknown> {
  if (route.page === 'story') {
    const { CHAPTERS_PAGE_CACHE, chaptersPageKey } = await import('./chapters/load-chapters');
    return CHAPTERS_PAGE_CACHE.load(language, chaptersPageKey(route));
  }
  // A link into the summary scrolls to its place, so the figures above that place need their final height.
  if (route.page === 'summary' && route.place !== '')
    return (await import('./summary/lazy-figures')).loadFigures(language);
  if (route.page === 'questions') {
    const { FAQ_PAGE_CACHE, faqPageKey } = await import('./questions/load-faq-content');
    return FAQ_PAGE_CACHE.load(language, faqPageKey(route.question));
  }
  if (route.page === 'course') return (await import('../activities/chapter/tour-parts')).TOUR_PARTS.load(language);
  if (route.page === 'play' && route.back !== null && 'chapter' in route.back)
    await (await import('./sandbox/SandboxPage')).ChapterSandbox.load(language);
  // Preload the other protocols' strings, or Raft's would appear briefly.
  return NON_RAFT_ADDRESS_PATTERN.test(hash) ? LAZY_PROTOCOL_TEXT_ADAPTER.load(language) : undefined;
}

/** Starts all the downloads for a URL hash. The page itself reports any that fail. */
export function prefetchAddress(hash: string): void {
  const route = parseRoute(hash) ?? NOT_FOUND;
  const settings = loadSettings();
  const language = negotiateLanguage(settings.language, preferredLanguages());
  void Promise.allSettled([
    PAGE_IMPORTS[route.page](language),
    loadTexts(language),
    preloadForAddress(hash),
    loadPageContent(route, hash, language),
  ]);
}
