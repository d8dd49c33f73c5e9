/** Adds the pseudocode that implements a rule to its slide, in the built-in lectures. */
import { loadTour } from '../../activities/chapter/load-lesson';
import { ruleCodeOf } from '../../activities/chapter/rule-code';
import { partWithStep } from '../../content/course';
import { slideIdsOf, tourSectionsOf } from '../../content/ready-lectures';
import { isReadyLecture } from '../../content/tours/catalog';
import { type Language, LISTING_TEXTS } from '../../i18n';
import { createLazyCache } from '../../i18n/lazy-cache';
import type { SlideStep } from './lecture-plan';

/** The keys of the parts whose code a rule slide shows. Only ready-made lectures and the second tour show code. */
function partsStatedBy({ follows }: SlideStep): readonly string[] {
  const { story = null, stepId = '' } = follows ?? {};
  if (!isReadyLecture(story)) return story === 'tour-2' ? [partWithStep(story, stepId)?.key ?? []].flat() : [];
  return tourSectionsOf(story)
    .filter((section) => slideIdsOf(section).includes(stepId))
    .flatMap(({ tour, parts }) => parts.map((part) => `${tour}/${part}`));
}

/** Finding a part's code replays its tour, which is too slow to repeat for every edit of a lecture. */
const RULE_CODE = createLazyCache(async (language, key = '') => {
  const [tour, texts] = await Promise.all([loadTour(language, key.split('/')[0]), LISTING_TEXTS.load(language)]);
  return [ruleCodeOf(tour, key, texts) ?? []].flat();
});

export async function withRuleCode(slides: readonly SlideStep[], language: Language): Promise<readonly SlideStep[]> {
  return Promise.all(
    slides.map(async (slide) => {
      const found = partsStatedBy(slide).map((key) => RULE_CODE.load(language, key));
      const ruleCode = (await Promise.all(found)).flat();
      return ruleCode.length === 0 ? slide : { ...slide, ruleCode };
    }),
  );
}
