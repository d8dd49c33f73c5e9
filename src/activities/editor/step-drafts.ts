/** Drafts the captions and the title of the text in the editor. Summarizing a step is slow, so summaries outlast edits. */
import type { CompiledScenario, ScenarioStep } from '../../engine/scenario-text';
import { hashText, memoize } from '../../engine/utils';
import type { DraftTexts } from '../../i18n';
import type { TitleFact } from '../../i18n/draft-text-params';
import { captionOfParts, summaryOfStretch } from '../../steps/drafts/run-steps';
import { titleFactsOf } from '../../steps/drafts/run-title';
import type { SummaryPart } from '../../steps/drafts/step-moves';
import { captionLine } from '../../steps/drafts/text-lines';

interface Summary {
  readonly parts: readonly SummaryPart[];
  readonly titleFacts: readonly TitleFact[];
}

const MAX_SUMMARIES = 2000;
/** By `historiesOf`, with the least recently used first. */
const summaries = new Map<string, Summary>();

/** For each step, a hash of everything that its scene's run has done by its end. Names don't affect what happens. */
const historiesOf = memoize(({ run, steps, unaskedLosses }: CompiledScenario): ReadonlyMap<ScenarioStep, string> => {
  const { names: _, timerStops = [], ...config } = run.config;
  let history = hashText(JSON.stringify([run.seed, config]));
  let done = -1;
  return new Map(
    steps.map((step) => {
      const { from, at } = step;
      const actions = run.actions
        .filter((one) => one.at > done && one.at <= at)
        .map((one) => [one, one.action.type === 'drop' && unaskedLosses.includes(one.action.message)]);
      const stops = timerStops.flatMap((stop) =>
        stop.to > done && stop.from <= at ? [stop.from, Math.min(stop.to, at)] : [],
      );
      history = hashText(JSON.stringify([history, from, at, actions, stops]));
      done = at;
      return [step, history];
    }),
  );
});

export function summaryOf(scene: CompiledScenario, step: ScenarioStep): Summary {
  const history = historiesOf(scene).get(step) as string;
  const summary = summaries.get(history) ?? summarize(scene, step);
  summaries.delete(history);
  summaries.set(history, summary);
  if (summaries.size > MAX_SUMMARIES) summaries.delete(summaries.keys().next().value as string);
  return summary;
}

function summarize({ run, unaskedLosses: untold }: CompiledScenario, { from, at }: ScenarioStep): Summary {
  const stretch = { run, from, at, untold };
  const sentences = summaryOfStretch(stretch);
  return { parts: sentences.map(({ part }) => part), titleFacts: titleFactsOf(stretch, sentences) };
}

/** A caption as it's typed after its `>`. */
export const typedFormOf = (caption: string): string => captionLine(caption).slice('> '.length);

export const draftOf = (scene: CompiledScenario, step: ScenarioStep, texts: DraftTexts): string =>
  typedFormOf(captionOfParts(summaryOf(scene, step).parts, scene.run.config.names, texts));
