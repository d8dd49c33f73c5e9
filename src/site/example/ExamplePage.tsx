/** "Your own example": a scenario's text beside its picture. */
import '../../activities/code-editor/code-editor.css';
import './example.css';
import { useDeferredValue, useState } from 'react';
import { LazyScenarioEditor } from '../../activities/example/LazyScenarioEditor';
import { lineOfStep, stepIndexOfLine } from '../../activities/example/preview';
import { ReadingNotes } from '../../activities/example/StepReading';
import { latestText, savedTexts, withTitles } from '../../activities/example/saved-texts';
import { type ExampleText, useExampleAddress, useExampleText } from '../../activities/example/useExampleText';
import { usePreview } from '../../activities/example/usePreview';
import { hasPuzzle, linesOf, withTable } from '../../engine/scenario-text';
import { EXAMPLE_TEXTS, SCENARIO_ERROR_TEXTS, SCENARIO_EXAMPLES, useTexts } from '../../i18n';
import { navigate } from '../../store/address/url-writer';
import type { ExampleLink } from '../../store/route';
import { Icon, IconButton, MenuButton, menuItem } from '../../ui';
import { useSettled } from '../../ui/useSettled';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from '../shell/PageShell';
import { ExampleActions } from './ExampleActions';
import { ExamplePicture } from './ExamplePicture';
import { Outline } from './Outline';
import { PuzzleCheck } from './PuzzleCheck';

/** A text longer than this many characters is too slow to run again after every keystroke. */
const LONG_TEXT = 4000;
const TYPING_PAUSE_MS = 300;

export function ExamplePage({ link }: { readonly link: ExampleLink }) {
  const example = useExampleText(link, useTexts(SCENARIO_EXAMPLES).threeLogs);
  return (
    <PageShell page="example" className="example">
      <Example key={example.opened} example={example} />
    </PageShell>
  );
}

function Example({ example }: { readonly example: ExampleText }) {
  const words = useTexts(EXAMPLE_TEXTS);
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
  useExampleAddress(example.isUnreadable ? null : text, whole);
  usePageTitle(`${preview.lesson.title || words.title} · Raftarium`);
  const skip = (line: number) => {
    example.replace(linesOf(text).toSpliced(line, 0, words.skip.line).join('\n'));
    const following = steps.find((step) => lineOfStep(step) > line && !step.isTable);
    goTo(following === undefined ? line : lineOfStep(following) + 1);
  };
  const append = (lines: readonly string[]) => {
    const longer = `${[text.trimEnd(), ...lines].join('\n')}\n`;
    example.replace(longer);
    goTo(linesOf(longer).length);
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
    <main className="example__main">
      <div className="example__text column">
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
        <p className="example__error" role="status">
          {example.isUnreadable ? words.unreadable : error && errors.error(error)}
        </p>
        <ReadingNotes lesson={isCurrent ? preview.lesson : null} />
        {whole !== null && hasPuzzle(whole) && <PuzzleCheck lesson={whole} />}
        <ExampleActions
          text={example.text}
          whole={whole}
          stepId={index === 0 ? null : steps[index].id}
          onText={example.replace}
        />
        <Grammar />
      </div>
      <ExamplePicture
        preview={preview}
        cursor={cursor}
        fault={error}
        onUndo={undo}
        onStep={(step) => goTo(lineOfStep(step))}
        onLines={isEditable && error === null ? append : null}
        onSkip={isEditable && error === null ? skip : null}
        onTable={
          !isCurrent ? null : (table, scene) => example.replace(withTable(example.text, table, scene) ?? example.text)
        }
      />
    </main>
  );
}

function Grammar() {
  const { grammar } = useTexts(EXAMPLE_TEXTS);
  return (
    <>
      <details className="example__grammar" open>
        <summary>{grammar.title}</summary>
        <GrammarLines lines={grammar.lines} />
        <p className="quiet">{grammar.note}</p>
      </details>
      <details className="example__grammar">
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
