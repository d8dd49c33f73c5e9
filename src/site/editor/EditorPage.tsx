/** "Your own example": a scenario's text beside its picture. */
import '../../activities/code-editor/code-editor.css';
import './editor.css';
import { useDeferredValue, useState } from 'react';
import { LazyScenarioEditor } from '../../activities/editor/LazyScenarioEditor';
import { lineOfStep, stepIndexOfLine } from '../../activities/editor/preview';
import { ReadingNotes } from '../../activities/editor/StepReading';
import { latestText, savedTexts, withTitles } from '../../activities/editor/saved-texts';
import type { StoryEdit } from '../../activities/editor/story-edits';
import { type EditorText, useEditorAddress, useEditorText } from '../../activities/editor/useEditorText';
import { usePreview } from '../../activities/editor/usePreview';
import { hasPuzzle, withTable } from '../../engine/scenario-text';
import { EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, SCENARIO_EXAMPLES, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import type { EditorLink } from '../../store/route';
import { Icon, IconButton, MenuButton, menuItem } from '../../ui';
import { useSettled } from '../../ui/useSettled';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from '../shell/PageShell';
import { EditorActions } from './EditorActions';
import { EditorPicture } from './EditorPicture';
import { Outline } from './Outline';
import { PuzzleCheck } from './PuzzleCheck';

/** A text longer than this many characters is too slow to run again after every keystroke. */
const LONG_TEXT = 4000;
const TYPING_PAUSE_MS = 300;

export function EditorPage({ link }: { readonly link: EditorLink }) {
  const example = useEditorText(link, useTexts(SCENARIO_EXAMPLES).threeLogs);
  return (
    <PageShell page="example" className="story-editor">
      <Example key={example.opened} example={example} />
    </PageShell>
  );
}

function Example({ example }: { readonly example: EditorText }) {
  const words = useTexts(EDITOR_TEXTS);
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const examples = useTexts(SCENARIO_EXAMPLES);
  const settled = useSettled(example.text, TYPING_PAUSE_MS);
  // `undo` is set only after an edit made by clicking, which should show up right away.
  const isTyping = example.text.length > LONG_TEXT && example.undo === null;
  const text = useDeferredValue(isTyping ? settled : example.text);
  const { preview, isCurrent, error, fault } = usePreview(text);
  const { steps } = preview;
  // `cursor` is the line that the picture should show, and `goal` is the line that the editor should jump to.
  const [cursor, setCursor] = useState(() => {
    const first = steps.find(({ id }) => id === example.stepId);
    return { line: first === undefined ? 0 : lineOfStep(first) };
  });
  const [goal, setGoal] = useState(cursor);
  const goTo = (line: number) => {
    setCursor({ line });
    setGoal({ line });
  };
  const index = stepIndexOfLine(steps, cursor.line);
  const whole = error === null ? preview.lesson : null;
  useEditorAddress(example.isUnreadable ? null : text, whole);
  usePageTitle(`${preview.lesson.title || words.title} · Raftarium`);
  const edit = (edited: StoryEdit) => {
    example.replace(edited.text);
    goTo(edited.line);
  };
  const { undo } = example;
  const isEditable = isCurrent && text === example.text;
  const own = () =>
    withTitles(savedTexts()).map(({ key, title, text: other }) =>
      menuItem(title, () => example.open(other), { id: key, checked: key === example.saved?.key }),
    );
  const manage = menuItem(words.manage, () => navigate('#teach'));
  const starts = () =>
    Object.values(examples).map((start) =>
      menuItem(start.slice('# '.length, start.indexOf('\n')), () => example.open(start)),
    );
  return (
    <main className="story-editor__main">
      <div className="story-editor__text column">
        <div className="wrap">
          <PageHeading>{words.title}</PageHeading>
          {undo === null ? null : <IconButton label={words.undo} icon={<Icon name="undo" />} onClick={undo} />}
          {(example.saved !== null || latestText() !== null) && (
            <MenuButton label={words.own} items={() => [...own(), { type: 'rule' }, manage]}>
              {words.own}
            </MenuButton>
          )}
          <MenuButton label={words.examples} items={starts}>
            {words.examples}
          </MenuButton>
        </div>
        <Outline steps={steps} index={index} onStep={(step) => goTo(lineOfStep(step))} />
        <LazyScenarioEditor
          label={words.editor}
          hint={words.leave}
          source={example.text}
          names={steps[index].scene.table.rows.map(({ name }) => name)}
          fault={fault}
          onChange={example.type}
          goTo={goal}
          onCursor={(line) => setCursor({ line })}
        />
        <p className="story-editor__error" role="status">
          {example.isUnreadable ? words.unreadable : error && errors.error(error)}
        </p>
        <ReadingNotes lesson={isCurrent ? preview.lesson : null} />
        {whole !== null && hasPuzzle(whole) && <PuzzleCheck lesson={whole} />}
        <EditorActions
          text={example.text}
          whole={whole}
          stepId={index === 0 ? null : steps[index].id}
          onText={example.replace}
        />
        <Grammar />
      </div>
      <EditorPicture
        preview={preview}
        cursor={cursor}
        fault={error}
        onUndo={undo}
        onStep={(step) => goTo(lineOfStep(step))}
        text={text}
        onEdit={isEditable ? edit : null}
        areQuestionsOpen
        onTable={
          !isCurrent ? null : (table, scene) => example.replace(withTable(example.text, table, scene) ?? example.text)
        }
      />
    </main>
  );
}

function Grammar() {
  const { grammar } = useTexts(EDITOR_TEXTS);
  return (
    <>
      <details className="story-editor__grammar" open>
        <summary>{grammar.title}</summary>
        <GrammarLines lines={grammar.lines} />
        <p className="quiet">{grammar.note}</p>
      </details>
      <details className="story-editor__grammar">
        <summary>{grammar.moreTitle}</summary>
        <GrammarLines lines={grammar.more} />
      </details>
    </>
  );
}

function GrammarLines({ lines }: { readonly lines: readonly (readonly string[])[] }) {
  return (
    <dl className="definitions">
      {lines.map(([line, meaning]) => (
        <div key={line}>
          <dt>
            <code translate="no">{line}</code>
          </dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  );
}
