/** Checks that lectures, their key steps, and the courses never use a glossary term before introducing it. */

import { describe, expect, test } from 'vitest';
import { TOUR_PARTS } from '../../activities/chapter/tour-parts';
import { parseWorksheet } from '../../content/challenges/worksheet-items';
import { GLOSSARY_TERMS } from '../../content/faq/glossary';
import { findPuzzle } from '../../content/puzzles';
import { SYLLABI, type SyllabusItem } from '../../content/syllabi';
import { defaultEditionOf, READY_LECTURES } from '../../content/tours/catalog';
import { createLecture, type LectureStep } from '../../engine/share/lecture-file';
import { loadTexts, PUZZLE_TEXTS } from '../../i18n';
import { GLOSSARY_TEXTS } from '../../i18n/faq-text-loaders';
import { loadCustomLecturePlan } from '../../presenting/plan/custom-lecture-plan';
import { keyStepsOf, type SlideStep } from '../../presenting/plan/lecture-plan';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { stepsBehindTurn } from '../../steps/turns';
import { importLinkCodec } from '../../store';
import { markGlossaryTerms } from '../shell/glossary/find-terms';

const partItems = (keys: readonly string[]) => keys.map((id): SyllabusItem => ({ kind: 'part', id }));

function lectureStepsOf({ kind, id }: SyllabusItem): LectureStep[] {
  const [chapter, cue] = id.split('/');
  if (kind === 'part') return [{ type: 'part', chapter, cue }];
  return parseWorksheet(kind === 'quiz' ? id : `${id}.1`).map(({ id: challenge, variant }) => ({
    type: 'challenge',
    challenge,
    variant,
  }));
}

describe.each(['en', 'zh-CN'] as const)('in %s', async (language) => {
  const [parts, glossary, puzzles, texts, links] = await Promise.all([
    TOUR_PARTS.load(language),
    GLOSSARY_TEXTS.load(language),
    PUZZLE_TEXTS.load(language),
    loadTexts(language),
    importLinkCodec(),
  ]);

  /**
   * The text of a syllabus item that's checked for terms: a puzzle's captions and hints, or the slides' captions,
   * questions, and lines.
   */
  async function wordsOf(item: SyllabusItem): Promise<readonly string[]> {
    const puzzle = item.kind === 'puzzle' && findPuzzle(item.id);
    if (puzzle) return puzzles[puzzle.id].split('\n').filter((line) => /^(>|hint|提示)/.test(line));
    const { steps } = await loadCustomLecturePlan(createLecture('', lectureStepsOf(item)), { texts, links });
    const behind = steps.flatMap((_, i) => stepsBehindTurn(steps, i).map(({ step }) => step));
    return [
      ...[...steps, ...behind].flatMap(({ sentence, question }) => [sentence.text, question?.sentence?.text ?? '']),
      ...steps.flatMap(({ lines = [] }) => lines),
    ];
  }

  const partOf = (term: string) => {
    const { chapter, stepId } = GLOSSARY_TERMS[term] ?? {};
    return parts.find(({ tour, steps }) => tour.id === chapter && steps.some(({ id }) => id === stepId))?.key;
  };

  async function termsTooEarlyIn(items: readonly SyllabusItem[]): Promise<string[]> {
    const found = items.map(async (item, i) => {
      const taught = items.slice(0, i + 1).flatMap(({ kind, id }) => (kind === 'part' ? id : []));
      const terms = markGlossaryTerms(await wordsOf(item), glossary).flat();
      return terms.flatMap((one) =>
        typeof one === 'string' || taught.includes(partOf(one.term) ?? '') ? [] : `${item.id}: ${one.text}`,
      );
    });
    return (await Promise.all(found)).flat();
  }

  test.each(Object.entries(SYLLABI))('%s', async (_, items) => {
    expect(await termsTooEarlyIn(items)).toEqual([]);
  });

  /**
   * The glossary terms that slides use too early. A term is introduced by the step that defines it or by appearing in
   * bold.
   */
  function unexplainedIn(slides: readonly SlideStep[], isKnown: (term: string) => boolean = () => false): string[] {
    const termsIn = (text: string) =>
      markGlossaryTerms([text], glossary)[0].flatMap((one) => (typeof one === 'string' ? [] : one.term));
    const known = new Set<string>();
    return slides.flatMap((slide, i) => {
      const { id, sentence, origin, heading, isList } = slide;
      if (heading !== undefined && !isList) return [];
      // A section's opening has no bold text, so it introduces a term by saying what it's called.
      for (const term of termsIn(slide.teaching?.opening?.split(/is called|这叫/)[1] ?? '')) known.add(term);
      for (const term of sentence.spans.flatMap(({ bold, text }) => (bold ? termsIn(text) : []))) known.add(term);
      for (const [term, { chapter, stepId }] of Object.entries(GLOSSARY_TERMS))
        if ((origin?.story === chapter && origin.stepId === stepId) || id === `${chapter}-${stepId}`) known.add(term);
      const said = [slide, ...stepsBehindTurn(slides, i).map(({ step }) => step)].map((one) => one.sentence.text);
      return said.flatMap(termsIn).flatMap((term) => (known.has(term) || isKnown(term) ? [] : `${id}: ${term}`));
    });
  }

  const planOf = async (keys: readonly string[]) =>
    (await loadCustomLecturePlan(createLecture('', partItems(keys).flatMap(lectureStepsOf)), { texts, links })).steps;

  test('the two ready lectures, one after the other', async () => {
    const core = (await loadStoryPlan('45-minutes', language))?.steps ?? [];
    const second = (await loadStoryPlan('second-lecture', language))?.steps ?? [];
    const short = await Promise.all(READY_LECTURES.map((id) => loadStoryPlan(defaultEditionOf(id), language)));
    expect(unexplainedIn(short.flatMap((plan) => plan!.steps))).toEqual([]);
    expect(unexplainedIn([...core, ...second])).toEqual([]);
    expect(unexplainedIn(core.filter(({ id }) => id !== 'tour-2-commit-index'))).toContainEqual(
      expect.stringContaining('index'),
    );
  });

  test('the key steps of each part introduce the part’s own terms', async () => {
    const plans = await Promise.all(parts.map(({ key }) => planOf([key])));
    const found = plans.flatMap((slides, i) =>
      unexplainedIn(keyStepsOf(slides), (term) => partOf(term) !== parts[i].key).map(
        (fault) => `${parts[i].key} ${fault}`,
      ),
    );
    expect(found).toEqual([]);
  });

  test('a lecture that leaves out a needed part is noticed', async () => {
    const keys = ['tour/raft', 'tour/ready', 'tour-2/append'];
    expect(await termsTooEarlyIn(partItems(keys))).toContainEqual(expect.stringMatching(/append: (index|索引)$/));
  });
});
