/** Shows authors how their scenario was interpreted, by describing what happens in a step. */
import './step-reading.css';
import { useDeferredValue, useMemo } from 'react';
import { STEP_IDS } from '../../content/step-ids';
import { assumedTermsOf } from '../../engine/log-questions';
import { stepEffectsOf } from '../../engine/log-questions/step-effects';
import { type Lesson, notesOfLesson } from '../../engine/scenario-text';
import { EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import type { TextStep } from '../../steps/scenario-steps';

/** If a step has too many effects to list, only this many are shown from each end of the list. */
const SHOWN_AT_EACH_END = 20;

export function StepReading({ step: { scene, line, time } }: { readonly step: TextStep }) {
  const texts = useTexts(EDITOR_TEXTS).reading;
  const written = scene.steps.find((step) => step.line === line);
  // If the first step has no actions, describe the setup that comes before it in the scenario.
  const isSetup = (written ?? scene.steps[0]) === scene.steps[0] && time === scene.start && time > scene.tableAt;
  const from = isSetup ? scene.tableAt : (written?.from ?? time);
  const effects = useMemo(() => stepEffectsOf(scene, from, time), [scene, from, time]);
  if (scene.end === scene.tableAt && scene.steps.length === 0) return null;
  const omitted = effects.length - 2 * SHOWN_AT_EACH_END;
  const said =
    omitted > 1
      ? `${texts.effects(effects.slice(0, SHOWN_AT_EACH_END))} ${texts.omitted(omitted)} ${texts.effects(effects.slice(-SHOWN_AT_EACH_END))}`
      : texts.effects(effects);
  return (
    <div className="step-reading">
      <b>{isSetup ? texts.setupTitle : texts.title}</b>
      <p>{said || (from === time ? texts.noActions : texts.noEffects)}</p>
      <p className="quiet">{texts.captionFirst}</p>
    </div>
  );
}

interface ReadingNotesProps {
  /** Null while there's no lesson for the current text. */
  readonly lesson: Lesson | null;
  readonly step: TextStep | undefined;
}

export function ReadingNotes({ lesson, step }: ReadingNotesProps) {
  const { assumedAtStart } = useTexts(EDITOR_TEXTS).reading;
  const { note } = useTexts(SCENARIO_ERROR_TEXTS);
  // Finding the notes replays every scene, which the picture shouldn't wait for.
  const checked = useDeferredValue(lesson, null);
  const notes = useMemo(() => (checked ? notesOfLesson(checked, STEP_IDS) : []), [checked]);
  // A scene that's only a table has its assumptions next to the answers about it.
  const scene = lesson && step && step.scene.end > step.scene.tableAt ? step.scene : null;
  const assumed = scene ? assumedTermsOf(scene.table, scene.run.config.options.off.length > 0) : [];
  return (
    <ul className="story-editor__notes quiet" aria-live="polite">
      {notes.map(note).map((text) => (
        <li key={text}>{text}</li>
      ))}
      {assumed.length > 0 && <li>{assumedAtStart(assumed)}</li>}
    </ul>
  );
}
