/** Adds the pseudocode that implements a rule to its slide, in the built-in lectures. */
import { loadTour } from '../../activities/chapter/load-lesson';
import { ruleCodeOf } from '../../activities/chapter/rule-code';
import { partWithStep } from '../../content/course';
import { slideIdsOf, tourSectionsOf } from '../../content/ready-lectures';
import { isReadyLecture } from '../../content/tours/catalog';
import { type Language, LISTING_TEXTS } from '../../i18n';
import type { SlideStep } from './lecture-plan';

/** The parts of the course whose code a rule slide shows. Only ready-made lectures and the second tour show code. */
function partsStatedBy({ follows }: SlideStep): readonly { readonly tour: string; readonly key: string }[] {
  const { story = null, stepId = '' } = follows ?? {};
  if (!isReadyLecture(story)) return story === 'tour-2' ? [partWithStep(story, stepId) ?? []].flat() : [];
  return tourSectionsOf(story)
    .filter((section) => slideIdsOf(section).includes(stepId))
    .flatMap(({ tour, parts }) => parts.map((part) => ({ tour, key: `${tour}/${part}` })));
}

export async function withRuleCode(slides: readonly SlideStep[], language: Language): Promise<readonly SlideStep[]> {
  const texts = await LISTING_TEXTS.load(language);
  return Promise.all(
    slides.map(async (slide) => {
      const found = partsStatedBy(slide).map(async ({ tour, key }) =>
        ruleCodeOf(await loadTour(language, tour), key, texts),
      );
      const ruleCode = (await Promise.all(found)).filter((code) => code !== null);
      return ruleCode.length === 0 ? slide : { ...slide, ruleCode };
    }),
  );
}
