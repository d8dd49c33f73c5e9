import { createLazyCache, useLocalizedResource, useTexts } from '../../i18n';
import { linkTo } from '../../store/address/url-writer';
import { practiceAddress, ruleOfOrigin } from '../../store/route';

// The list needs six text bundles, so it loads only for an exercise that was opened from a rule.
const PATHS = createLazyCache(async (language, rule = '') =>
  (await import('./exercise-list')).loadPath(language, rule),
);

/** The links to the next exercise of the rule that `from` names, and back to that rule. Null if it names none. */
export function useRulePath(key: string, from: string | undefined) {
  const { pages } = useTexts();
  const rule = ruleOfOrigin(from);
  const { data: path, failed } = useLocalizedResource(rule ? PATHS : null, rule);
  if (rule === undefined) return null;
  const list = practiceAddress({ rule });
  // While the list loads, the button already has its usual label, so that a tap on “Back” never leads forward.
  const next = path || failed ? path?.addressAfter(key) : list;
  return {
    end: next ? linkTo(pages.nextExercise, next) : linkTo(pages.backToList, list),
    skip: linkTo(path?.title ?? pages.practice, list),
  };
}
