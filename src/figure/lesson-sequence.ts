/** Makes a sequence diagram of a lesson's steps, with their captions. */

import { compileLesson, lessonOfRun } from '../engine/scenario-text';
import { upgradedTextOf } from '../engine/scenario-text/tables/print-table';
import type { AnyRun } from '../engine/sim';
import type { SequenceTexts } from '../i18n';
import { planSequence, sequenceAt, sequenceRange } from '../picture/sequence/build-sequence';
import { SequenceReader } from '../picture/sequence/sequence-reader';
import { CLIENTS, type Sequence, type SequenceRow, type SequenceStory } from '../picture/sequence/sequence-types';
import type { StageTexts } from '../picture/stage/stage-types';
import { violationsOf } from '../steps/safety-status';
import type { TextStep } from '../steps/scenario-steps';
import { traceOfStep } from '../steps/step-stage';
import { warningOfStep } from '../steps/step-warning';
import { violationAt } from '../steps/violation-at';
import { stepsOfFigure } from './figure-content';

/** A diagram has no picture at rest to put a label on, so the label follows the caption, after its target. */
function captionOf({ sentence, scene, line }: TextStep): string {
  const points = scene.steps.find((one) => one.line === line)?.points ?? [];
  const labels = points.flatMap(({ target, name, words }) => (target && words ? `(${name}: ${words})` : []));
  return [sentence.text, ...labels].join(' ').trim();
}

/** The steps of a scene that its author wrote, each with the time after which it plays. */
export function writtenStepsOf(steps: readonly TextStep[], scene: TextStep['scene']) {
  return steps
    .filter((step) => step.scene === scene && step.line !== null && !step.standsAt)
    .map((step, i, all) => ({ step, after: all[i - 1]?.time ?? scene.start, text: captionOf(step) }));
}

type WrittenStep = ReturnType<typeof writtenStepsOf>[number];

/** A diagram can't change its columns, so it has every one that's in focus while something happens. */
function focusOf(written: readonly WrittenStep[], { view }: TextStep['scene']): number[] | undefined {
  const active = written.filter(({ step, after }) => step.time > after);
  const focuses = (active.length > 0 ? active : written).map(({ step }) => step.picture?.focus);
  const all = focuses.length > 0 ? focuses : [view.focus];
  if (all.some((focus) => !focus)) return undefined;
  return all.flatMap((focus) => (focus ? [...(focus.client ? [CLIENTS] : []), ...focus.servers] : []));
}

const isCaption = ({ band }: SequenceRow) => band?.kind === 'caption';

/** @param first a step in the same scene as `last`. Without it, the diagram includes the lines above the first step. */
export function sequenceOfSteps(
  steps: readonly TextStep[],
  first: TextStep | undefined,
  last: TextStep,
  texts: SequenceTexts,
): Sequence {
  const { scene, time } = last;
  const isInRange = ({ step }: WrittenStep) => step.number >= (first?.number ?? 0) && step.number <= last.number;
  const written = writtenStepsOf(steps, scene).filter(isInRange);
  // The first caption marks where the range starts, so it's kept even if it's empty.
  const captions = written.filter(({ text }, i) => text !== '' || i === 0);
  const trace = traceOfStep(last);
  violationAt(trace, time);
  const story = { captions, untold: scene.unaskedLosses, focus: focusOf(written, scene) };
  const planned = planSequence(
    new SequenceReader(trace, texts, undefined, story),
    time,
    undefined,
    violationsOf(trace),
  );
  const played = sequenceAt(planned, time);
  // No time passes in the steps that only comment on the outcome.
  const rows = [...played.rows, ...planned.rows.filter((row) => isCaption(row) && row.from > time)];
  const start = first === undefined ? 0 : rows.findIndex(isCaption);
  const range = sequenceRange({ ...played, rows, hidesTimes: !scene.isTimed }, Math.max(0, start), rows.length);
  return withoutIdleClient({ ...range, rows: range.rows.filter(({ band }) => band?.text !== '') });
}

/** A diagram shows the outcome, so it names the rules that are off even if a question would keep them secret. */
export function warningOfScene(step: TextStep, texts: StageTexts): string {
  const { run, hasImpossibleStart, isLucky, time } = step;
  return warningOfStep({ run, hasImpossibleStart, isLucky }, texts, violationAt(traceOfStep(step), time));
}

function withoutIdleClient(sequence: Sequence): Sequence {
  const { rows, columns } = sequence;
  const isActive = rows.some(({ events }) =>
    events.some(
      (event) =>
        event.column === CLIENTS || (event.type !== 'note' && [event.arrow.from, event.arrow.to].includes(CLIENTS)),
    ),
  );
  return isActive || columns.length === 1 ? sequence : { ...sequence, columns: columns.filter((id) => id !== CLIENTS) };
}

/** The captions of the scenario that a run was compiled from, as far as the run still follows it. */
export function storyOfRun(run: AnyRun): SequenceStory | undefined {
  const text = upgradedTextOf(run);
  if (text === undefined) return undefined;
  const compiled = compileLesson(text);
  const lesson = lessonOfRun(run) ?? (compiled.ok ? compiled.value : null);
  if (lesson === null) return undefined;
  const steps = stepsOfFigure(lesson);
  const same = (a: unknown, b: unknown) => JSON.stringify(a) === JSON.stringify(b);
  const followed = lesson.scenes.map((scene) => {
    const { actions, config } = scene.run;
    const count = actions.findIndex((action, i) => !same(action, run.actions[i]));
    const [own, other] = [actions, run.actions].map((all) => all[count < 0 ? actions.length : count]?.at ?? Infinity);
    const isSameStart = config.servers === run.config.servers && same(config.options.off, run.config.options.off);
    return { scene, until: isSameStart ? Math.min(own, other) : 0 };
  });
  const { scene, until } = followed.reduce((a, b) => (b.until > a.until ? b : a));
  const captions = writtenStepsOf(steps, scene).filter(({ step, text }) => text !== '' && step.time < until);
  return { captions, untold: until > scene.end ? scene.unaskedLosses : [] };
}
