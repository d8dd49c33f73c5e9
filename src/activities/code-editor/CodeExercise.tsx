/** A coding exercise: the editor, the buttons that run the function, and the result. Used on the site and in embeds. */
import './code-editor.css';
import { type ComponentType, type ReactNode, useMemo } from 'react';
import { USER_FUNCTION_TEXTS, type UserFunctionTexts, useTexts } from '../../i18n';
import { Button } from '../../ui';
import { type UserFunctionExercise, userCodeErrorSentence } from '../../user-code/rules';
import type { CodeEditorProps } from './CodeEditor';
import { UserCodeConsole } from './UserCodeConsole';
import { UserFunctionOutcomeMessage } from './UserFunctionOutcomeMessage';
import { useUserFunction } from './useUserFunction';

interface TaskProps {
  readonly exercise: UserFunctionExercise;
  readonly source: string;
  readonly onChange: (source: string) => void;
  readonly onJudged?: (isRight: boolean) => void;
  readonly Editor: ComponentType<CodeEditorProps>;
  /** Whether the code runs immediately. Code from a link is untrusted, so it waits for a click. */
  readonly isTrusted: boolean;
  readonly onRun?: () => void;
  readonly head: ReactNode;
  /** Shown beside the buttons that run the code. */
  readonly actions?: ReactNode;
  /** Shown after a correct answer. */
  readonly next: ReactNode;
  /** Whether the page has a panel that shows the proof of a violation. */
  readonly hasProof?: boolean;
}

export function CodeExercise({ exercise, source, onChange, onJudged, Editor, isTrusted, onRun, ...parts }: TaskProps) {
  const { id } = exercise;
  const texts = useTexts(USER_FUNCTION_TEXTS);
  const { result, printed, play, hunt, stop, watch } = useUserFunction(
    { id, source },
    isTrusted,
    onJudged ?? (() => undefined),
  );
  const error = result?.type === 'failed' ? result.error : null;
  const faults = useMemo(
    () =>
      error === null || error.line === null
        ? []
        : [{ line: error.line, text: userCodeErrorSentence(error, id, texts) }],
    [error, id, texts],
  );
  const run = (start: () => void) => {
    onRun?.();
    start();
  };
  const isBusy = result?.type === 'searching';
  return (
    <>
      {parts.head}
      <p>{texts.exercises[id].answer}</p>
      <Editor
        label={texts.editor}
        hint={texts.leave}
        source={source}
        onChange={onChange}
        fields={texts.fields}
        syntaxError={texts.errors.syntax}
        faults={faults}
      />
      <div className="wrap">
        <Button variant="primary" onClick={isBusy ? stop : () => run(hunt)}>
          {isBusy ? texts.stop : texts.hunt}
        </Button>
        <Button
          variant="plain"
          onClick={() => {
            showStage();
            run(play);
          }}
        >
          {texts.play}
        </Button>
        {parts.actions}
      </div>
      <UserCodeConsole label={texts.console} lines={printed} />
      <UserFunctionOutcomeMessage
        id={id}
        result={result}
        texts={texts}
        next={parts.next}
        hasProof={parts.hasProof === true}
        onWatch={(found) => {
          showStage();
          watch(found);
        }}
      />
      <ExerciseReference exercise={exercise} texts={texts} />
    </>
  );
}

/** Scrolls to the stage, which is below the code on phones. */
export const showStage = () => document.getElementById('stage')?.scrollIntoView({ block: 'nearest' });

/** The function's parameters, and the rule from the paper. */
function ExerciseReference({
  exercise,
  texts,
}: {
  readonly exercise: UserFunctionExercise;
  readonly texts: UserFunctionTexts;
}) {
  const fields = texts.fields as Readonly<Record<string, string>>;
  return (
    <>
      <h2 className="write__more">{texts.given}</h2>
      <dl className="write__given definitions">
        {exercise.given.map((name) => (
          <div key={name}>
            <dt>
              <code translate="no">{name}</code>
            </dt>
            <dd>{fields[name]}</dd>
          </div>
        ))}
      </dl>
      <details className="write__more">
        <summary>{texts.paper}</summary>
        <p>
          {texts.exercises[exercise.id].paper} <small>{exercise.section}</small>
        </p>
      </details>
    </>
  );
}
