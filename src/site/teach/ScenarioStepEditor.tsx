import '../../activities/code-editor/code-editor.css';
import { useState } from 'react';
import { LazyScenarioEditor } from '../../activities/editor/LazyScenarioEditor';
import { stepIndexOfLine } from '../../activities/editor/preview';
import { ReadingNotes, StepReading } from '../../activities/editor/StepReading';
import { usePreview } from '../../activities/editor/usePreview';
import { useTableEditor } from '../../activities/editor/useTableEditor';
import { describeEach, withTable } from '../../engine/scenario-text';
import { LECTURE_LIMITS } from '../../engine/share/lecture-file';
import { EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, useTexts } from '../../i18n';
import { Stage } from '../../picture/stage/Stage';
import { stillOfStep } from '../../steps/step-stage';

export interface ScenarioStepEditorProps {
  readonly text: string;
  readonly onChange: (text: string) => void;
}

export function ScenarioStepEditor({ text, onChange }: ScenarioStepEditorProps) {
  const { stage } = useTexts();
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
      <div>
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
        <div>
          <div style={{ height: 54 * scenario.table.rows.length + 70 }}>
            <Stage {...stillOfStep(step, steps)} texts={stage} overlay={editor.overlay} />
          </div>
          {editor.menu}
          <small>{table && words.table.hint}</small>
        </div>
      )}
    </div>
  );
}
