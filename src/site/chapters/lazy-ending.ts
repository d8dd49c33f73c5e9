/** Lazy components that only appear in a failure story or at the end of a part or chapter. */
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

/** Whether a part ends by showing its rule's code. That needs a summary `line`, which the first tour's parts lack. */
export const endsWithCode = ({ key, line }: CoursePart): boolean => line !== undefined && key in RULE_LINES;

/** Preloads a part's ending a few steps ahead, so that it appears at once. Any failure is reported when it renders. */
export function usePreloadedEnding(near: CoursePart | undefined): void {
  const { language } = useTexts();
  useEffect(() => {
    if (near === undefined) return;
    const parts = [PartRule, PartOffers, ...(endsWithCode(near) ? [PartCode] : [])];
    void Promise.allSettled(parts.map((one) => one.load(language)));
  }, [near, language]);
}
