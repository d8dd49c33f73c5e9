/** What makes a part a unit in a lecture: its name on each slide, its key steps, its opening and its rule. */
import { KEY_STEPS } from '../../content/tours/key-steps';
import { type Language, LECTURE_TEXTS } from '../../i18n';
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
 * Puts each part between its opening and its rule. Several parts get a title slide, and end with their rules.
 *
 * @param groups the slides of each step of a lecture; `isWhole` if they are whole parts, and not a single step of one
 */
export async function withOpeningsAndRules(
  title: string,
  groups: readonly { readonly slides: readonly SlideStep[]; readonly isWhole: boolean }[],
  language: Language,
): Promise<readonly SlideStep[]> {
  const words = await LECTURE_TEXTS.load(language);
  const slide = (id: string, heading: string, text?: string, inPart?: SlideStep['inPart']): SlideStep[] =>
    text === undefined ? [] : [{ ...textSlideOf(id, heading), sentence: plainSentence(text), inPart }];
  const parts = groups.flatMap(({ slides, isWhole }) => (isWhole ? partsOf(slides) : []));
  const isForeign = parts.some(({ steps }) => steps[0].voice?.isForeign);
  const body = groups.flatMap(({ slides }) =>
    slides.flatMap((step) => {
      const part = parts.find(({ steps }) => steps.includes(step));
      if (part === undefined) return step;
      const [{ teaching, inPart }] = part.steps;
      const rule = step === part.steps.at(-1) ? teaching?.rule : undefined;
      return [
        ...slide(`${part.id}-opening`, part.title, step === part.steps[0] ? teaching?.opening : undefined, inPart),
        step,
        ...slide(`${part.id}-closing`, isForeign ? part.title : words.rule, rule, inPart),
      ];
    }),
  );
  const rules = parts.flatMap(({ steps }) => steps[0].teaching?.rule ?? []);
  if (rules.length < 2) return body;
  const pages = Math.ceil(rules.length / RULES_ON_A_SLIDE);
  const summary = Array.from({ length: pages }, (_, page): SlideStep => {
    const some = rules.filter((_, i) => Math.floor((i * pages) / rules.length) === page);
    return { ...slide(`rules-${page + 1}`, isForeign ? title : words.rules, some.join('\n'))[0], isList: true };
  });
  const hasOwnTitle = title === '' || groups[0].slides[0]?.heading !== undefined;
  const first = hasOwnTitle ? [] : slide('title', title, parts.map((part) => part.title).join(' · '));
  return [...first, ...body, ...summary];
}
