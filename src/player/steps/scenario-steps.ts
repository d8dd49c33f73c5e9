/** The steps of a scenario's text, for the player of steps. */
import {
  type CompiledScenario,
  type QuestionOption,
  type ScenarioView,
  type Sentence,
  subjectOfStep,
} from '../../engine/scenario-text';
import type { Run } from '../../engine/sim';
import type { Step, StepPicture } from './step';

export interface TextStep extends Step {
  readonly run: Run;
  /** Empty if the step says nothing. */
  readonly sentence: Sentence;
  /** Null unless the step asks. */
  readonly options: readonly QuestionOption[] | null;
  /** Of its `>` or `?`, from 1; null for the opening. */
  readonly line: number | null;
}

const SILENCE: Sentence = { text: '', spans: [] };

/**
 * The id of a step is its number in the text, from 1. Unless the first one stands still, a silent step `0` opens, so
 * that there is a picture to play from.
 *
 * @param usual the picture, as far as the text's own view lines do not change it
 */
export function stepsOfScenario(
  scenario: CompiledScenario,
  usual: StepPicture = { arrangement: 'rows' },
): readonly TextStep[] {
  const { run, start, steps, isTimed } = scenario;
  const pictureOf = ({ arrangement, focus, hidden, shown }: ScenarioView): StepPicture => ({
    ...usual,
    ...(focus && { focus }),
    ...(hidden.length > 0 && { isChosen: true }),
    ...(isTimed && { isTimed }),
    arrangement: arrangement ?? usual.arrangement,
    without: [...(usual.without ?? []).filter((part) => !shown.includes(part)), ...hidden],
  });
  const written = steps.map((step, i): TextStep => {
    const { at, sentence, options, line, view } = step;
    return {
      ...{ run, sentence, options, line },
      id: String(i + 1),
      time: at,
      caption: sentence.text,
      about: subjectOfStep(scenario, step),
      picture: options === null ? pictureOf(view) : { ...pictureOf(view), isQuestion: true },
    };
  });
  if (written[0]?.time === start) return written;
  const picture = pictureOf(scenario.view);
  // After lines, the opening rests like a step. Beside a single server, the spare ones stay out of sight.
  const isTold = start > scenario.tableAt || scenario.table.rows.length === 1;
  const about = isTold && { about: subjectOfStep(scenario, { subject: {}, sentSince: scenario.sentSince, at: start }) };
  return [{ id: '0', run, time: start, ...about, picture, sentence: SILENCE, options: null, line: null }, ...written];
}
