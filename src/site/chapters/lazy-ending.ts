/** What only a failure's story or the end of a part or a chapter shows. No other step needs its texts and code. */
import { useEffect } from 'react';
import type { CoursePart } from '../../content/course';
import { RULE_LINES } from '../../content/listing-links';
import { CHALLENGE_LIST_TEXTS, type Language, LISTING_TEXTS, PUZZLE_TEXTS, SUMMARY_TEXTS, useTexts } from '../../i18n';
import { lazyComponent } from '../../store/loading/lazy-component';

const loadTitles = (language: Language) =>
  Promise.all([CHALLENGE_LIST_TEXTS.load(language), PUZZLE_TEXTS.load(language)]);

export const PartRule = lazyComponent(
  async (language) => (await Promise.all([import('./PartRule'), SUMMARY_TEXTS.load(language)]))[0].PartRule,
);

export const PartCode = lazyComponent(
  async (language) => (await Promise.all([import('./PartCode'), LISTING_TEXTS.load(language)]))[0].PartCode,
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

/** Only a closing screen shows a rule's code, so the first tour has none. */
export const endsWithCode = ({ key, line }: CoursePart): boolean => line !== undefined && key in RULE_LINES;

/** Loads them a few steps ahead, so that the end of a part appears at once. A failure is reported there. */
export function usePreloadedEnding(near: CoursePart | undefined): void {
  const { language } = useTexts();
  useEffect(() => {
    if (near === undefined) return;
    const parts = [PartRule, PartOffers, ...(endsWithCode(near) ? [PartCode] : [])];
    void Promise.allSettled(parts.map((one) => one.load(language)));
  }, [near, language]);
}
