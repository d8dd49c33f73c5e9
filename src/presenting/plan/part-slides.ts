/** What makes a part a unit in a lecture: its name on each slide, its key steps, its opening and its rule. */
import { KEY_STEPS } from '../../content/tours/key-steps';
import { type Language, PART_TEXTS } from '../../i18n';
import { partsOf } from '../../steps/parts';
import { plainSentence } from '../../steps/step';
import { type SlideStep, textSlideOf } from './lecture-plan';

/**
 * Tells each slide its part. The key steps are the part's first turn with its answer, and those that a tour names. In
 * other lessons they are the first, the last, and those with words in bold.
 *
 * @param story null for a typed lesson
 */
export function withParts(slides: readonly SlideStep[], story: string | null): readonly SlideStep[] {
  const inParts = partsOf(slides).flatMap(({ id, title, steps }) => {
    const named = KEY_STEPS[`${story}/${id}`]?.split(' ');
    const inPart = { title, notes: steps[0].notes, key: named && `${story}/${id}` };
    const turn = steps.findIndex(({ question }) => question?.turn);
    const isKey = ({ id, sentence }: SlideStep, i: number) =>
      (turn >= 0 && (i === turn || i === turn + 1)) ||
      (named?.includes(id) ?? (i === 0 || i === steps.length - 1 || sentence.spans.some(({ bold }) => bold)));
    // A question is not left without its answer.
    const isKept = (step: SlideStep, i: number): boolean =>
      isKey(step, i) || (steps[i - 1]?.isQuestion === true && isKept(steps[i - 1], i - 1));
    // A chapter names no key steps and has no words in bold, so it keeps all its steps.
    const isChapter = story !== null && named === undefined;
    return steps.map((step, i) => ({ ...step, inPart, isMinor: !isChapter && !isKept(step, i) }));
  });
  return [...slides.slice(0, slides.length - inParts.length), ...inParts];
}

/** More rules do not fit on one slide. */
const RULES_ON_A_SLIDE = 5;

/**
 * Puts each part of a tour between its opening and its rule. Several parts get a title slide, and end with their rules.
 *
 * @param groups the slides of each step of a lecture; `isPart` if that step is a whole part
 */
export async function withOpeningsAndRules(
  title: string,
  groups: readonly { readonly slides: readonly SlideStep[]; readonly isPart: boolean }[],
  language: Language,
): Promise<readonly SlideStep[]> {
  if (!groups.some(({ isPart }) => isPart)) return groups.flatMap(({ slides }) => slides);
  const words = await PART_TEXTS.load(language);
  const known: Readonly<Record<string, { opening: string; rule: string } | undefined>> = words.parts;
  const slide = (id: string, heading: string, text: string, inPart?: SlideStep['inPart']): SlideStep => ({
    ...textSlideOf(id, heading),
    sentence: plainSentence(text),
    inPart,
  });
  const parts: { title: string; rule: string }[] = [];
  const body = groups.flatMap(({ slides, isPart }) => {
    const { id, inPart } = slides.at(0) ?? {};
    const said = isPart ? known[inPart?.key ?? ''] : undefined;
    if (said === undefined || inPart === undefined) return slides;
    parts.push({ title: inPart.title, rule: said.rule });
    return [
      slide(`${id}-opening`, inPart.title, said.opening, inPart),
      ...slides,
      slide(`${id}-rule`, words.rule, said.rule, inPart),
    ];
  });
  if (parts.length < 2) return body;
  const pages = Math.ceil(parts.length / RULES_ON_A_SLIDE);
  const rules = Array.from({ length: pages }, (_, page): SlideStep => {
    const some = parts.filter((_, i) => Math.floor((i * pages) / parts.length) === page);
    return { ...slide(`rules-${page + 1}`, words.rules, some.map(({ rule }) => rule).join('\n')), isList: true };
  });
  const hasOwnTitle = title === '' || groups[0].slides[0]?.heading !== undefined;
  const first = hasOwnTitle ? [] : [slide('title', title, parts.map((part) => part.title).join(' · '))];
  return [...first, ...body, ...rules];
}
