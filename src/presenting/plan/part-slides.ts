/**
 * Gives each part of a lecture its structure: its title on every slide, its key steps, and its opening and rule slides.
 */
import { type Language, LECTURE_TEXTS } from '../../i18n';
import { partsOf, withOpenings } from '../../steps/parts';
import { type DeckList, plainSentence, type Story } from '../../steps/step';
import { type LecturePlan, type SlideStep, textSlideOf } from './lecture-plan';

/**
 * Records each slide's part. If a part marks key steps, its other steps are minor, except for its first question with
 * playable options and the answers to the questions that are kept.
 */
export function withParts(slides: readonly SlideStep[]): readonly SlideStep[] {
  const inParts = partsOf(slides).flatMap(({ steps }) => {
    const [{ inPart }] = steps;
    const turn = steps.findIndex(({ question }) => question?.turn);
    const isKept = (i: number): boolean =>
      steps[i].isKey || i === turn || (steps[i - 1]?.isQuestion === true && isKept(i - 1));
    const namesKeySteps = steps.some(({ isKey }) => isKey);
    return steps.map((step, i) => ({ ...step, inPart, isMinor: namesKeySteps && !isKept(i) }));
  });
  return [...slides.slice(0, slides.length - inParts.length), ...inParts];
}

const slide = (id: string, heading: string, text: string): SlideStep => ({
  ...textSlideOf(id, heading),
  sentence: plainSentence(text),
});

const listSlideOf = ({ id, heading, sentence, speech, section, isNumbered }: DeckList): SlideStep => ({
  ...textSlideOf(id, heading),
  sentence,
  isList: true,
  ...(isNumbered && { isNumbered }),
  ...(speech && { speech, notes: speech }),
  ...(section && { part: heading, minutes: section.minutes }),
});

/** Adds a story's title slide and its list slides, and marks the optional slides. */
export async function withDeck(
  { title, steps }: LecturePlan,
  { subtitle, lists, optional }: NonNullable<Story['deck']>,
  language: Language,
): Promise<LecturePlan> {
  const { optionalNote } = await LECTURE_TEXTS.load(language);
  const slides = steps.map(
    (step): SlideStep => ({
      ...step,
      isSummarized: true,
      ...(optional.includes(step.id) && { isOptional: true, notes: `${optionalNote}\n${step.notes}`.trim() }),
    }),
  );
  const listsBefore = (id?: string) => lists.filter(({ section }) => section?.before === id).map(listSlideOf);
  // The title slide starts the first section.
  const [{ part, minutes, ...first }, ...rest] = slides.flatMap((step) => [...listsBefore(step.id), step]);
  const cover = { ...slide('title', title, subtitle), part, minutes, teaching: { rule: first.teaching?.rule } };
  return { title, steps: [cover, first, ...rest, ...listsBefore()], home: '#teach' };
}

/**
 * Adds each part's opening slide and rule slide.
 *
 * @param ruleHeading null to use the part's title
 */
export const withFrameSlides = (slides: readonly SlideStep[], ruleHeading: string | null): readonly SlideStep[] =>
  withOpenings(slides, ({ type, id, title, text, at }) => ({
    ...slide(id, type === 'opening' ? title : (ruleHeading ?? title), text),
    frames: type,
    ...(type === 'rule' && { follows: at.origin }),
    inPart: at.inPart,
    isSummarized: at.isSummarized,
    notes: (type === 'opening' && at.inPart?.notes) || '',
  }));

/** A rule can take three lines, and PowerPoint has room for ten. */
const RULES_ON_A_SLIDE = 3;

/**
 * Puts each part between its opening slide and its rule slide. A lecture with several rules also gets a title slide and
 * a closing summary of those rules, unless it already has them.
 *
 * @param groups the slides for each step of the lecture. `isWhole` is true for whole parts, and false for a single
 * step.
 */
export async function withOpeningsAndRules(
  title: string,
  groups: readonly { readonly slides: readonly SlideStep[]; readonly isWhole: boolean }[],
  language: Language,
): Promise<readonly SlideStep[]> {
  const words = await LECTURE_TEXTS.load(language);
  const isForeign = groups.some(
    ({ slides, isWhole }) => isWhole && partsOf(slides).some(({ steps }) => steps[0].voice?.isForeign),
  );
  const plain = groups
    .flatMap(({ slides, isWhole }) => (isWhole ? withFrameSlides(slides, isForeign ? null : words.rule) : slides))
    // A part that was split into steps still starts only once, at its opening.
    .map((one, i, all) => (all[i - 1]?.frames && all[i - 1].part === one.part ? { ...one, part: undefined } : one));
  const body = plain.some(({ follows }) => follows?.story)
    ? await (await import('./rule-slides')).withRuleCode(plain, language)
    : plain;
  const titles = groups.flatMap(({ slides, isWhole }) =>
    slides.flatMap(({ part, frames }) => (isWhole || frames ? (part ?? []) : [])),
  );
  const rules = body.flatMap(({ frames, isSummarized, sentence }) =>
    frames === 'rule' && !isSummarized ? sentence.text : [],
  );
  if (rules.length < 2) return body;
  const pages = Math.ceil(rules.length / RULES_ON_A_SLIDE);
  const summary = Array.from({ length: pages }, (_, page): SlideStep => {
    const some = rules.filter((_, i) => Math.floor((i * pages) / rules.length) === page);
    return { ...slide(`rules-${page + 1}`, isForeign ? title : words.rules, some.join('\n')), isList: true };
  });
  const hasOwnTitle = title === '' || (body[0].heading !== undefined && !body[0].frames);
  const first = hasOwnTitle ? [] : [slide('title', title, titles.join(' · '))];
  return [...first, ...body, ...summary];
}
