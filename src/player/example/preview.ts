/** What an editor shows of a text while it is being typed. */
import { type NotApplicable, tableOfFrame } from '../../engine/log-questions';
import {
  type CompiledScenario,
  compileScenario,
  type LogTable,
  linesOf,
  parseScenario,
  type ScenarioError,
} from '../../engine/scenario-text';
import { isLinkCut } from '../../engine/sim/cluster-state';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame } from '../../engine/trace/frame-types';
import { stepsOfScenario, type TextStep } from '../steps/scenario-steps';
import { traceOfStep } from '../steps/step-stage';

export interface ScenarioPreview {
  readonly scenario: CompiledScenario;
  /** The first one shows the table as it is typed. */
  readonly steps: readonly TextStep[];
}

export interface ReadText {
  /** If a line cannot be carried out, what happens before it. Null if the text cannot be read. */
  readonly preview: ScenarioPreview | null;
  readonly error: ScenarioError | null;
}

export function previewOf(text: string): ReadText {
  const whole = compileScenario(text);
  if (whole.ok) return { preview: withSteps(whole.value, text), error: null };
  const { error } = whole;
  const beginning = linesOf(text)
    .slice(0, error.line - 1)
    .join('\n');
  const before = parseScenario(text).ok ? compileScenario(beginning) : null;
  return { preview: before?.ok ? withSteps(before.value, beginning) : null, error };
}

function withSteps(scenario: CompiledScenario, text: string): ScenarioPreview {
  const [first, ...rest] = stepsOfScenario(scenario);
  const parsed = parseScenario(text);
  const setup = parsed.ok ? parsed.value.setup.at(0) : undefined;
  if (setup === undefined) return { scenario, steps: [first, ...rest] };
  const silent = { sentence: { text: '', spans: [] }, options: null };
  const table = { ...silent, id: 'table', run: first.run, time: scenario.tableAt, picture: first.picture, line: null };
  return { scenario, steps: [table, { ...first, line: setup.line }, ...rest] };
}

/** The step that a line belongs to. */
export const stepIndexOfLine = (steps: readonly TextStep[], line: number): number =>
  Math.max(
    0,
    steps.findLastIndex((step) => step.line !== null && step.line <= line),
  );

/** The questions ignore cuts, which must be said where the picture shows one. */
export const hasCutLink = ({ servers, network }: Frame): boolean =>
  servers.some((from) => servers.some((to) => from !== to && isLinkCut(network, from.id, to.id)));

/** What the questions are about at a step. A typed table leaves terms and votes open; a cluster that has run does not. */
export function tableAtStep(step: TextStep, { table: typed, tableAt }: CompiledScenario): LogTable | NotApplicable {
  const table = tableOfFrame(frameAt(traceOfStep(step), step.time));
  return typeof table !== 'string' && step.time === tableAt ? typed : table;
}
