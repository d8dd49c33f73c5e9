import type { ChallengeCatalogEntry } from '../../content/challenges';
import { type Language, loadChallengeTexts } from '../../i18n';

/** Loads a challenge along with its texts. */
export async function loadChallenge(entry: ChallengeCatalogEntry, language: Language) {
  const [challenge, words] = await Promise.all([entry.load(), loadChallengeTexts(language, entry.topic)]);
  return { challenge, words: words[entry.id] };
}
