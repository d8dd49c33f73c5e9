import '../../activities/code-editor/code-editor.css';
import { useMemo, useState } from 'react';
import { LazyScenarioEditor } from '../../activities/editor/LazyScenarioEditor';
import { stepIndexOfLine } from '../../activities/editor/preview';
import { ReadingNotes, StepReading } from '../../activities/editor/StepReading';
import { usePreview } from '../../activities/editor/usePreview';
import { useTableEditor } from '../../activities/editor/useTableEditor';
import { describeEach, withTable } from '../../engine/scenario-text';
import { LECTURE_LIMITS } from '../../engine/share/lecture-file';
import { EDITOR_TEXTS, LECTURE_EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { Stage } from '../../picture/stage/Stage';
import { stillOfStep } from '../../steps/step-stage';
import { hasActions } from './has-actions';

export interface ScenarioStepEditorProps {
  readonly text: string;
  readonly onChange: (text: string) => void;
}

/** Edits a plain question in its row of the lecture. Any other scenario is left to the editor, which checks its captions. */
export function ScenarioStepEditor(props: ScenarioStepEditorProps) {
  const { needsEditor } = useTexts(LECTURE_EDITOR_TEXTS).scenarios;
  const [wasPlain] = useState(() => hasActions(props.text) === false);
  return wasPlain ? <QuestionBox {...props} /> : <p className="editor__words quiet">{needsEditor}</p>;
}

/** If an action is typed here, the box locks when the focus leaves it, so that it doesn't interrupt the typing. */
function QuestionBox({ text, onChange }: ScenarioStepEditorProps) {
  const { stage } = useTexts();
  const { needsEditor } = useTexts(LECTURE_EDITOR_TEXTS).scenarios;
  const isOutgrown = useMemo(() => hasActions(text) === true, [text]);
  const [isTyping, setTyping] = useState(false);
  const isLocked = isOutgrown && !isTyping;
  const words = useTexts(EDITOR_TEXTS);
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const { preview, isCurrent, error, faults } = usePreview(text);
  const [line, setLine] = useState(0);
  const { steps, lesson } = preview;
  const step = steps[stepIndexOfLine(steps, line)];
  const scenario = step.scene;
  const table = isCurrent && step.time === scenario.tableAt ? scenario.table : null;
  const editor = useTableEditor(table, (next) =>
    onChange(withTable(text, next, lesson.scenes.indexOf(scenario)) ?? text),
  );
  return (
    <div className="editor__words editor__scenario">
      {/* biome-ignore lint/a11y/noStaticElementInteractions: it only watches the focus of the field inside it. */}
      <div
        inert={isLocked}
        onFocus={() => setTyping(true)}
        // Switching to another window doesn't count as leaving.
        onBlur={() => setTyping(!document.hasFocus())}
      >
        <LazyScenarioEditor
          label={words.editor}
          hint={words.leave}
          source={text}
          names={scenario.table.rows.map(({ name }) => name)}
          faults={faults}
          onChange={(next) => onChange(next.slice(0, LECTURE_LIMITS.scenario))}
          onCursor={setLine}
        />
        <p role="status">{error && describeEach(error, errors.error)}</p>
        <ReadingNotes lesson={isCurrent ? lesson : null} step={step} />
        {isCurrent && <StepReading step={step} />}
      </div>
      {!step.hasNoCluster && (
        <div inert={isLocked}>
          <div style={{ height: 54 * scenario.table.rows.length + 70 }}>
            <Stage {...stillOfStep(step, steps)} texts={stage} overlay={editor.overlay} />
          </div>
          {editor.menu}
          <small>{table && words.table.hint}</small>
        </div>
      )}
      <p className="editor__outgrown" aria-live="polite">
        {isOutgrown && needsEditor}
      </p>
    </div>
  );
}
