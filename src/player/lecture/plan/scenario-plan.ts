/** A scenario as a lecture: its steps are the cues, and a step that asks is a poll. */
import type { CompiledScenario } from '../../../engine/scenario-text';
import { formatInstant, type Language, STEP_QUESTION_TEXTS } from '../../../i18n';
import { stepsOfScenario, type TextStep } from '../../steps/scenario-steps';
import { rightChoicesOf } from '../../steps/step';
import type { ClassPollQuestion } from '../poll';
import { createLectureCue, type LectureCue } from './lecture-plan';

/** Rejects when loading the texts fails. */
export async function lectureCuesOfScenario(
  scenario: CompiledScenario,
  language: Language,
): Promise<readonly LectureCue[]> {
  const words = await STEP_QUESTION_TEXTS.load(language);
  const { run, title } = scenario;
  const steps = stepsOfScenario(scenario);
  const cueOf = ({ id, time, sentence, about, picture, line }: TextStep): LectureCue => {
    const caption = line === null ? (title ?? words.start) : sentence.text;
    const cue = createLectureCue(run, { at: time, name: caption || formatInstant(time) }, 0, caption);
    return { ...cue, id, about, picture, ...(line !== null && { sentence }) };
  };
  const askedAt = (step: TextStep | undefined) => {
    if (!step?.options) return null;
    const poll = pollOf(run.text ?? '', step);
    const right = poll.parts[0].answer.map((i) => poll.parts[0].choices[i]);
    return { poll, answer: right.length === 0 ? [] : [words.answerIs(right)] };
  };
  return steps.flatMap((step, i): LectureCue[] => {
    const asked = askedAt(step);
    if (asked === null) {
      const before = askedAt(steps[i - 1]);
      return [{ ...cueOf(step), ...(before && { poll: before.poll, lines: before.answer }) }];
    }
    const { poll, answer } = asked;
    const question: LectureCue = {
      ...cueOf(step),
      poll,
      lines: poll.parts[0].choices,
      notes: answer.join(''),
      isQuestion: true,
    };
    const runDecides = steps[i + 1]?.options === null;
    return runDecides
      ? [question]
      : [question, { ...cueOf(step), id: `${step.id}-answer`, poll, lines: answer, continues: true }];
  });
}

/** So that a hall can call them out. Options that are letters themselves, such as servers A and B, get no others. */
const withLetters = (choices: readonly string[]): readonly string[] =>
  choices.some((choice) => /^[A-Z]$/i.test(choice))
    ? choices
    : choices.map((choice, i) => `${String.fromCharCode(65 + i)}. ${choice}`);

function pollOf(text: string, { id, sentence, options }: TextStep): ClassPollQuestion {
  const choices = withLetters((options ?? []).map((option) => option.text));
  // The same words may be asked about another table, so the whole text names the question.
  const hash = [...text].reduce((sum, letter) => Math.imul(sum ^ (letter.codePointAt(0) ?? 0), 0x01000193), 1) >>> 0;
  return {
    question: `own-${hash.toString(36)}-${id}.1`,
    text: sentence.text,
    parts: [{ label: '', choices, answer: rightChoicesOf(options ?? []) }],
  };
}
