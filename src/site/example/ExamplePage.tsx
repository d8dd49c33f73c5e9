/** "Your own example": a scenario's text beside its picture. */
import '../../learn/code-editor/code-editor.css';
import './example.css';
import { useDeferredValue, useState } from 'react';
import { notesOfLesson, withTable } from '../../engine/scenario-text';
import { EXAMPLE_TEXTS, SCENARIO_ERROR_TEXTS, SCENARIO_EXAMPLES, useTexts } from '../../i18n';
import { LazyScenarioEditor } from '../../learn/example/LazyScenarioEditor';
import { stepIndexOfLine } from '../../learn/example/preview';
import { usePreview } from '../../learn/example/usePreview';
import { CHAPTERS } from '../../lessons/chapters/catalogue';
import { TOURS } from '../../lessons/tours/catalogue';
import type { ExampleLink } from '../../store/route';
import { Icon, IconButton, MenuButton, type MenuItem } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { PageShell } from '../shell/PageShell';
import { ExampleActions } from './ExampleActions';
import { ExampleDownloads } from './ExampleDownloads';
import { ExamplePicture } from './ExamplePicture';
import { useExampleAddress, useExampleText } from './useExampleText';

const STORY_IDS = [...TOURS, ...CHAPTERS].map(({ id }) => id);

export function ExamplePage({ link }: { readonly link: ExampleLink }) {
  const words = useTexts(EXAMPLE_TEXTS);
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const examples = useTexts(SCENARIO_EXAMPLES);
  const example = useExampleText(link, examples.threeLogs);
  const text = useDeferredValue(example.text);
  const { preview, isCurrent, error, fault } = usePreview(text);
  const [cursor, setCursor] = useState({ link, line: 0 });
  if (cursor.link !== link) setCursor({ link, line: 0 });
  const whole = error === null ? preview.lesson : null;
  useExampleAddress(example.isUnreadable ? null : text, whole);
  usePageTitle(`${preview.lesson.title || words.title} · Raftarium`);
  const replace = (next: string) => {
    example.replace(next);
    setCursor({ link, line: 0 });
  };
  const { undo } = example;
  const starts = (): MenuItem[] =>
    Object.entries(examples).map(([id, start]) => ({
      type: 'item',
      id,
      label: start.slice('# '.length, start.indexOf('\n')),
      onSelect: () => replace(start),
    }));
  return (
    <PageShell page="example" className="example">
      <main className="example__main">
        <div className="example__text">
          <div className="wrap">
            <PageHeading>{words.title}</PageHeading>
            {undo === null ? null : <IconButton label={words.undo} icon={<Icon name="undo" />} onClick={undo} />}
            <MenuButton label={words.examples} items={starts}>
              {words.examples}
            </MenuButton>
          </div>
          <LazyScenarioEditor
            label={words.editor}
            hint={words.leave}
            source={example.text}
            names={preview.steps[stepIndexOfLine(preview.steps, cursor.line)].scene.table.rows.map(({ name }) => name)}
            fault={fault}
            onChange={example.type}
            onCursor={(line) => setCursor({ link, line })}
          />
          <p className="example__error" role="status">
            {example.isUnreadable ? words.unreadable : error && errors.error(error)}
          </p>
          <ul className="example__notes quiet" aria-live="polite">
            {(isCurrent ? notesOfLesson(preview.lesson, STORY_IDS) : []).map(errors.note).map((note) => (
              <li key={note}>{note}</li>
            ))}
          </ul>
          <ExampleActions text={example.text} whole={whole} onText={replace} />
          <ExampleDownloads whole={whole} />
          <Grammar />
        </div>
        <ExamplePicture
          preview={preview}
          cursor={cursor}
          fault={error}
          onUndo={undo}
          onTable={!isCurrent ? null : (table, scene) => replace(withTable(example.text, table, scene) ?? example.text)}
        />
      </main>
    </PageShell>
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
    <dl>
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
