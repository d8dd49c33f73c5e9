/** A chapter with its texts. Cached, so that nothing flickers when readers take over and come back. */
import { type ChapterCaptions, createLazyCache, type Language, loadCaptions } from '../../i18n';
import { GLOSSARY_TEXTS } from '../../i18n/question-texts';
import type { Chapter } from '../../lessons/chapters';
import { chapterTextsId, findChapterVersion } from '../../lessons/chapters/catalogue';
import { loadProtocolWording } from '../../picture/texts/protocol-wording';

export interface LoadedChapter {
  readonly chapter: Chapter;
  readonly captions: ChapterCaptions;
}

async function loadBook(language: Language, id: string): Promise<LoadedChapter | null> {
  const entry = findChapterVersion(id);
  if (entry === null) return null;
  const [{ chapter }, captions] = await Promise.all([
    entry.load(),
    loadCaptions(language, chapterTextsId(entry)),
    // Before the first caption, which would be read aloud again if its words were marked later.
    GLOSSARY_TEXTS.load(language).catch(() => undefined),
    loadProtocolWording(language, entry.id),
  ]);
  return { chapter, captions };
}

/** By the id of the chapter's texts; null if there is no such chapter. */
export const CHAPTER_CACHE = createLazyCache((language, id = '') => loadBook(language as Language, id));

/** Five logs fit below a large stage, but not with requests or more servers, or with a choice between runs. */
export const isChapterCrowded = ({ acts, client }: Chapter): boolean =>
  acts.length > 1 || acts[0].scenario.run.config.servers + (client ? 2 : 0) > 5;
