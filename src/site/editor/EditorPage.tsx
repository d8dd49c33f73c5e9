/** The editor: a scenario's text beside its picture. */
import '../../activities/code-editor/code-editor.css';
import './editor.css';
import { useDeferredValue, useEffect, useMemo, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { matchLines } from '../../activities/code-editor/match-lines';
import { LazyScenarioEditor } from '../../activities/editor/LazyScenarioEditor';
import {
  isOnlyTable,
  lineOfStep,
  linesOfStep,
  type PreviewStep,
  stepIndexOfLine,
} from '../../activities/editor/preview';
import { ReadingNotes } from '../../activities/editor/StepReading';
import { hasBackupLabel } from '../../activities/editor/scenario-names';
import type { StoryEdit } from '../../activities/editor/story-edits';
import { useDraftsAhead } from '../../activities/editor/useDraftsAhead';
import { type EditorText, useEditorAddress, useEditorText } from '../../activities/editor/useEditorText';
import { usePreview } from '../../activities/editor/usePreview';
import { eachError, hasPuzzle, isImpossibleRow, linesOf, withTable } from '../../engine/scenario-text';
import { DRAFT_TEXTS, EDITOR_TEXTS, SCENARIO_ERROR_TEXTS, SCENARIO_EXAMPLES, useTexts } from '../../i18n';
import { historyState, navigate, updateHistoryState } from '../../store/address/url-writer';
import { unclaimedShortcutKey } from '../../store/commands/shortcuts';
import { lazyComponent } from '../../store/loading/lazy-component';
import { type EditorLink, editorAddress } from '../../store/route';
import { useMayLoseWork } from '../../store/useMayLoseWork';
import { Button, MenuButton, type MenuItem, menuItem, useFocusableScroll } from '../../ui';
import { announce } from '../../ui/announcer';
import { useEventListener } from '../../ui/useEventListener';
import { useSettled } from '../../ui/useSettled';
import { usePageTitle } from '../../views/layout/document-hooks';
import {
  layoutClassNames,
  PageLayoutProvider,
  useMeasuredPageLayout,
  usePageLayout,
} from '../../views/layout/layout-hooks';
import { PageHeading } from '../../views/layout/PageHeading';
import { HeaderFrame } from '../shell/PageHeader';
import { EditorActions } from './EditorActions';
import { EditorPicture } from './EditorPicture';
import { OriginalNotice } from './OriginalNotice';
import { Outline } from './Outline';
import { ScenarioLectures } from './ScenarioLectures';
import { TitleField } from './TitleField';
import { TitleNotice } from './TitleNotice';
import { useBeforeLeaving } from './useBeforeLeaving';

/** A text longer than this many characters is too slow to run again after every keystroke. */
const LONG_TEXT = 4000;
const TYPING_PAUSE_MS = 300;
const BLANK_SIZES = [3, 5];

const PuzzleCheck = lazyComponent(async () => (await import('./PuzzleCheck')).PuzzleCheck);
const SyntaxReference = lazyComponent(async () => (await import('./SyntaxReference')).SyntaxReference);

export function EditorPage({ link }: { readonly link: EditorLink }) {
  const draft = useEditorText(link, useTexts(SCENARIO_EXAMPLES).threeLogs, useTexts(DRAFT_TEXTS));
  const layout = useMeasuredPageLayout();
  return (
    <PageLayoutProvider value={layout}>
      <div className={`${layoutClassNames(layout, 'learn')} story-editor`}>
        <Editor key={draft.opened} draft={draft} />
      </div>
    </PageLayoutProvider>
  );
}

/** The line to select at first. A reload keeps the step, and a saved story skips its empty servers. */
function firstLineIn(steps: readonly PreviewStep[], { stepId, saved }: EditorText): number {
  const { line } = historyState();
  if (typeof line === 'number') return line;
  const isEmpty = saved !== null && steps[0].scene.table.rows.every(({ log }) => log.length === 0);
  const first = steps.find((step) => (stepId === undefined ? isEmpty && step.line !== null : step.id === stepId));
  return first === undefined ? 0 : lineOfStep(first);
}

function Editor({ draft }: { readonly draft: EditorText }) {
  const { keyName, common } = useTexts();
  const words = useTexts(EDITOR_TEXTS);
  const errors = useTexts(SCENARIO_ERROR_TEXTS);
  const examples = useTexts(SCENARIO_EXAMPLES);
  const isPhone = usePageLayout().form === 'narrow';
  const mayLoseWork = useMayLoseWork();
  const settled = useSettled(draft.text, TYPING_PAUSE_MS);
  const deferred = useDeferredValue(draft.text.length > LONG_TEXT ? settled : draft.text);
  // Typing shows in the text at once, but a move has nothing to show until its picture is ready.
  const [isTyping, setTyping] = useState(false);
  const text = draft.isTyped && isTyping ? deferred : draft.text;
  const { preview, isCurrent, error, faults } = usePreview(text);
  const messages = draft.missing ? [words[draft.missing]] : error ? eachError(error).map(errors.error) : [];
  const errorScroll = useFocusableScroll<HTMLDivElement>(words.errors);
  const { steps, lesson } = preview;
  // `cursor` is the line that the picture should show, and `goal` is the line that the editor should jump to.
  const [cursor, setCursor] = useState(() => ({ line: firstLineIn(steps, draft) }));
  const index = stepIndexOfLine(steps, cursor.line);
  useDraftsAhead(lesson);
  const selectedLine = lineOfStep(steps[index]);
  useEffect(() => updateHistoryState({ line: selectedLine }), [selectedLine]);
  const [goal, setGoal] = useState(cursor);
  const goTo = (line: number) => {
    setCursor({ line });
    setGoal({ line });
  };
  const marked = useMemo(() => (preview.steps.length > 1 ? linesOfStep(preview, index) : null), [preview, index]);
  const whole = error === null ? lesson : null;
  useEditorAddress(draft.missing ? null : text, whole);
  const name = lesson.title || words.title;
  usePageTitle(`${draft.saved && hasBackupLabel(draft.saved) ? words.fromBackup(name) : name} · Raftarium`);

  const edit = (edited: StoryEdit) => {
    const result = draft.replace(edited, cursor.line);
    if (result.ok) goTo(result.value.lineOf(edited.line));
    return result;
  };
  /** Changes lines above the selected step, or its table, and keeps the step selected. */
  const replace = (next: string) => {
    const line = matchLines(linesOf(next), linesOf(draft.text))[selectedLine - 1] + 1;
    edit({ text: next, line: line || selectedLine });
  };
  const settle = () => {
    const line = draft.settle(cursor.line);
    if (line !== cursor.line) setCursor({ line });
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: a line that's still being typed doesn't count yet.
  useEffect(() => void settle(), [cursor.line]);
  useBeforeLeaving(settle);
  const [undo, redo] = [draft.undo, draft.redo].map((travel) => travel && (() => goTo(travel(cursor.line))));
  const undoAloud =
    undo &&
    (() => {
      announce(words.undone);
      undo();
    });
  useEventListener('document', 'keydown', (event) => {
    const travel = { 'Ctrl+z': undo, 'Ctrl+Shift+z': redo, 'Ctrl+y': redo }[unclaimedShortcutKey(event) ?? ''];
    if (travel === undefined || document.querySelector('dialog[open]') !== null) return;
    event.preventDefault();
    travel?.();
  });

  const [isSyntaxOpen, setSyntaxOpen] = useState(false);
  // The reader's choice lasts until the whole text is replaced, so a pasted table always gets its answers.
  const [wantsQuestions, setWantsQuestions] = useState<boolean | null>(null);
  const areQuestionsOpen = wantsQuestions ?? (isOnlyTable(lesson) || (error !== null && isImpossibleRow(error)));
  const toggleQuestions = () => setWantsQuestions(!areQuestionsOpen);
  const type = (typed: string, replacesAll: boolean) => {
    draft.type(typed, replacesAll, cursor.line);
    setTyping(true);
    if (replacesAll) setWantsQuestions(null);
  };
  const stopTyping = () => {
    setTyping(false);
    settle();
  };
  const [isTextOpen, setTextOpen] = useState(false);
  const isTextHidden = isPhone && !isTextOpen;
  // On a phone, the text editor is a large download that many authors never need.
  const [wasTextOpen, setWasTextOpen] = useState(false);
  if (!isTextHidden && !wasTextOpen) setWasTextOpen(true);
  const textBox = useRef<HTMLDivElement>(null);
  const toggleText = () => {
    // A phone shows its keyboard only if the focus moves during the tap.
    flushSync(() => {
      setTextOpen(!isTextOpen);
      setGoal({ ...cursor });
    });
    if (!isTextOpen) textBox.current?.querySelector<HTMLElement>('[role="textbox"]')?.focus();
  };

  const starts = () =>
    Object.values(examples).map((start) =>
      menuItem(start.slice('# '.length, start.indexOf('\n')), () => navigate(editorAddress(start))),
    );
  const items = (): MenuItem[] => {
    const forPhone: MenuItem[] = [
      { type: 'group', id: 'examples', label: words.examples, items: starts() },
      menuItem(words.ask, toggleQuestions, { checked: areQuestionsOpen, isToggle: true }),
    ];
    return [
      ...BLANK_SIZES.map((size) =>
        menuItem(words.blank.label(size), () => navigate(editorAddress(`${words.blank.line(size)}\n`))),
      ),
      menuItem(words.own, () => navigate('#scenarios')),
      ...(isPhone ? forPhone : []),
      { type: 'rule' },
      menuItem(words.undo, () => undo?.(), { disabled: undo === null, keyName: keyName('Ctrl+z') }),
      menuItem(words.redo, () => redo?.(), { disabled: redo === null, keyName: keyName('Ctrl+Shift+z') }),
    ];
  };
  return (
    <>
      <HeaderFrame page="example">
        {!isPhone && (
          <a className="story-editor__list" href="#scenarios">
            {words.own}
          </a>
        )}
        <TitleField text={draft.text} saved={draft.saved} onText={replace} />
        {isPhone && (
          <Button variant="plain" aria-expanded={isTextOpen} onClick={toggleText}>
            {words.text}
          </Button>
        )}
        <EditorActions
          text={draft.text}
          whole={whole}
          step={steps[index]}
          savedAs={draft.saved?.key}
          onText={replace}
          items={items}
        />
      </HeaderFrame>
      <main className="story-editor__main">
        <PageHeading className="unseen">{common.labeled(words.title, lesson.title || words.untitled)}</PageHeading>
        {/* biome-ignore lint/a11y/noStaticElementInteractions: it only notices that the focus has left the text. */}
        <div ref={textBox} onBlur={stopTyping} className={`story-editor__text ${isTextHidden ? 'is-closed' : ''}`}>
          {!isTextHidden && <OriginalNotice draft={draft} />}
          <Outline steps={steps} index={index} onStep={(step) => goTo(lineOfStep(step))} />
          {wasTextOpen && (
            <LazyScenarioEditor
              label={words.editor}
              hint={words.leave}
              source={draft.text}
              autoFocus={isPhone && isTextOpen}
              names={steps[index].scene.table.rows.map(({ name }) => name)}
              faults={faults}
              marked={marked}
              history={{ undo, redo }}
              onChange={type}
              goTo={goal}
              onCursor={(line) => setCursor({ line })}
            />
          )}
          <div className="story-editor__error" {...errorScroll} role="status">
            {messages.map((message) => (
              <p key={message}>{message}</p>
            ))}
          </div>
          <ReadingNotes lesson={isCurrent ? lesson : null} step={steps[index]} />
          {whole !== null && hasPuzzle(whole) && <PuzzleCheck lesson={whole} />}
          {mayLoseWork && draft.saved !== null && <p className="story-editor__notes quiet">{words.actions.storage}</p>}
          <div className="story-editor__help">
            <Button variant="plain" aria-expanded={isSyntaxOpen} onClick={() => setSyntaxOpen(!isSyntaxOpen)}>
              {words.syntax}
            </Button>
            <MenuButton hideArrow className="button button--plain" label={words.examples} items={starts}>
              {words.examples}
            </MenuButton>
            <Button variant="plain" aria-expanded={areQuestionsOpen} onClick={toggleQuestions}>
              {words.ask}
            </Button>
          </div>
          {isSyntaxOpen && <SyntaxReference />}
        </div>
        <div className="story-editor__view">
          <ScenarioLectures savedAs={draft.saved?.key} text={text} hasError={error !== null} />
          {isTextHidden && <OriginalNotice draft={draft} />}
          <TitleNotice text={draft.text} onText={replace} />
          <EditorPicture
            preview={preview}
            cursor={cursor}
            fault={error}
            onUndo={undoAloud}
            onStep={(step) => goTo(lineOfStep(step))}
            text={text}
            onEdit={isCurrent && text === draft.text ? edit : null}
            areQuestionsOpen={areQuestionsOpen}
            onTable={!isCurrent ? null : (table, scene) => replace(withTable(draft.text, table, scene) ?? draft.text)}
          />
        </div>
      </main>
    </>
  );
}
