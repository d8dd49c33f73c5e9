/** What only the end of a part or a chapter shows, or only a failure's story. It needs texts and code that no other step does. */
import { useEffect } from 'react';
import { CHALLENGE_LIST_TEXTS, type Language, LISTING_TEXTS, PUZZLE_TEXTS, SUMMARY_TEXTS, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';

const loadTitles = (language: Language) =>
  Promise.all([CHALLENGE_LIST_TEXTS.load(language), PUZZLE_TEXTS.load(language)]);

export const PartRule = lazyComponent(
  async (language) => (await Promise.all([import('./PartRule'), SUMMARY_TEXTS.load(language)]))[0].PartRule,
);

export const FailureLine = lazyComponent(
  async (language) => (await Promise.all([import('./FailureLine'), LISTING_TEXTS.load(language)]))[0].FailureLine,
);

export const PartOffers = lazyComponent(
  async (language) => (await Promise.all([import('./PartOffers'), loadTitles(language)]))[0].PartOffers,
);

export const ExerciseMenu = lazyComponent(
  async (language) => (await Promise.all([import('./ExerciseMenu'), loadTitles(language)]))[0].ExerciseMenu,
);

/** Loads them a few steps ahead, so that the end of a part appears at once. A failure is reported there. */
export function usePreloadedEnding(isNear: boolean): void {
  const { language } = useTexts();
  useEffect(() => {
    if (isNear) void Promise.allSettled([PartRule.load(language), PartOffers.load(language)]);
  }, [isNear, language]);
}
