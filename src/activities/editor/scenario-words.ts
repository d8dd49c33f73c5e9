/** Lists the words in a scenario's text that an edit can make false, each with what it's about today. */

import { type CompiledScenario, linesOf, parseLesson } from '../../engine/scenario-text';
import { isMarkLine, isTitleMarkLine } from '../../engine/scenario-text/syntax/mark-lines';
import { subjectOf } from '../../engine/scenario-text/syntax/sentences';
import { keyOfTarget } from '../../engine/trace/step-subject';
import { hashText } from '../../engine/utils';
import type { DraftTexts } from '../../i18n';
import type { TitleFact } from '../../i18n/draft-text-params';
import { tellingFactsOf, titleOfFacts } from '../../steps/drafts/run-title';
import { previewOf } from './preview';
import { titleLineOf, typedTitleOf } from './scenario-title';
import { draftOf, summaryOf } from './step-drafts';
import { typedCaptionAt } from './step-lines';
import { entriesAt, type StepOutcome, standingOfTarget, stepOutcomesOf } from './step-outcomes';
import { keyOfWords, type WordsKind } from './words-record';

/** A step or the title. All of its words share one mark, which goes below `line`. */
export interface WordsPlace {
  readonly line: number;
  /** The last line at which the cursor is still in it. A question includes the step that answers it. */
  readonly last: number;
  readonly markLines: readonly number[];
  readonly isTitle?: true;
}

export interface ScenarioWords {
  readonly kind: WordsKind;
  readonly place: WordsPlace;
  readonly typed: string;
  readonly key: string;
  readonly actions: string;
  readonly names: readonly string[];
  /** What the words are about, or undefined if the text doesn't play that far. */
  readonly facts: readonly string[] | undefined;
  /** Everything that's true today, if that's more than `facts`. A title needn't be about the most telling steps. */
  readonly allFacts?: readonly string[];
  /** Undefined for a question or a label, which only an author writes. */
  readonly draft?: (() => string) | undefined;
}

const hashOf = (value: unknown): string => hashText(JSON.stringify(value));

/** The entries at the indexes that the words name, before and after their step. */
const namedEntries = (words: string, { before, after }: StepOutcome) =>
  subjectOf(words, []).cells?.map(({ from, to }) => [before, after].map((facts) => entriesAt(facts, from, to)));

/**
 * Null if the text can't be parsed.
 *
 * @param source the text to play, which may differ from `text` in its captions. With `scope`, only that part plays.
 */
export function wordsOf(
  text: string,
  source: { text: string; scope?: string },
  texts: DraftTexts,
): readonly ScenarioWords[] | null {
  const parsed = parseLesson(text);
  if (!parsed.ok) return null;
  const lines = linesOf(text);
  const { scope = source.text } = source;
  const { preview, error } = previewOf(scope);
  const scenes = preview?.lesson.scenes ?? [];
  const steps = parsed.value.scenes.flatMap(({ steps: own, names }, i, all) =>
    own.map((step, k) => {
      const end = own[k + 1]?.line ?? all[i + 1]?.line ?? lines.length + 1;
      return { step, names, end };
    }),
  );
  // The preview of a text with an error ends partway through a step, or just before one.
  const played = new Map(scenes.flatMap(stepOutcomesOf).map((one) => [one.step.line, one]));
  for (const { step, end } of steps) if (error !== null && end > error.line) played.delete(step.line);

  const words = steps.flatMap(({ step, names, end }, i): ScenarioWords[] => {
    const { line, sentence, options, prediction, points = [], hints = [], turn, instructions } = step;
    const asked = options ?? prediction?.options;
    const next = asked && steps[i + 1];
    const markLines = lines.slice(line, end - 1).flatMap((one, k) => (isMarkLine(one) ? line + k + 1 : []));
    const place = { line, last: (next?.end ?? end) - 1, markLines };
    const [own, answer] = [played.get(line), next && played.get(next.step.line)];
    const isPlayed = own !== undefined && (!asked || answer !== undefined);
    const actions = hashOf(instructions.map(({ instruction }) => instruction));
    const describe = (
      kind: WordsKind,
      typed: string,
      factsOf: (played: StepOutcome) => unknown,
      suffix = '',
    ): ScenarioWords => ({
      kind,
      place,
      typed,
      key: keyOfWords(kind, typed + suffix),
      actions,
      names,
      facts: isPlayed ? [hashOf([own.effect, namedEntries(typed, own), factsOf(own)])] : undefined,
    });
    const caption = options ? '' : typedCaptionAt(lines, line);
    const question = asked && [
      (prediction?.question ?? sentence).text,
      ...asked.map((option) => `${option.correct} ${option.text}`),
      ...(turn?.detours.map((detour) => detour.sentence.text) ?? []),
    ];
    return [
      caption && {
        ...describe('caption', caption, () => null),
        draft: own && (() => draftOf(own.scene, own.step, texts)),
      },
      question && describe('question', question.join('\n'), (one) => [answer?.effect, detourEffectsOf(one)]),
      ...hints.map((hint) => describe('question', hint, () => null)),
      ...points.map(
        ({ target, words: label }) =>
          target && label && describe('label', label, (one) => standingOfTarget(one, target), keyOfTarget(target)),
      ),
    ].filter((one): one is ScenarioWords => Boolean(one));
  });
  const isWhole = error === null && scope === source.text;
  return [...titleWordsOf(text, parsed.value.scenes[0].names, isWhole ? scenes : null, texts), ...words];
}

const detourEffectsOf = ({ step }: StepOutcome) =>
  step.turn?.detours.map((detour) => stepOutcomesOf(detour).at(-1)?.effect);

/** A title is about what happened, and to whom, so it stays true if only the details of that step change. */
function gistOf(fact: TitleFact): string {
  return hashText(JSON.stringify(fact, ['type', 'server', 'leader', 'servers', 'write', 'change', 'isDuringWrite']));
}

function titleWordsOf(
  text: string,
  names: readonly string[],
  scenes: readonly CompiledScenario[] | null,
  texts: DraftTexts,
): ScenarioWords[] {
  const typed = typedTitleOf(text);
  if (typed === '') return [];
  const line = titleLineOf(text);
  const markLines = linesOf(text).flatMap((one, i) => (isTitleMarkLine(one) ? i + 1 : []));
  const place = { line, last: line, markLines, isTitle: true } as const;
  const title = { kind: 'title', place, typed, key: keyOfWords('title', typed), actions: '', names } as const;
  if (scenes === null) return [{ ...title, facts: undefined }];
  const bySteps = scenes.flatMap((scene) => scene.steps.map((step) => summaryOf(scene, step).titleFacts));
  const [{ run, table }] = scenes;
  return [
    {
      ...title,
      facts: tellingFactsOf(bySteps.flat()).map(gistOf),
      allFacts: bySteps.flat().map(gistOf),
      draft: () => titleOfFacts(bySteps, run.config.names, table.rows.length, texts),
    },
  ];
}
