import { EditorView, runScopeHandlers } from '@codemirror/view';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test, vi } from 'vitest';
import { draftTexts } from '../../i18n/en/scenario-text/drafts';
import { enableReactAct } from '../../testing/react-act';
import { TextEditor } from '../code-editor/TextEditor';
import { savedTexts } from './saved-texts';
import { type EditorText, useEditorText } from './useEditorText';

enableReactAct();

const LINK = { text: null, run: null };

let draft: EditorText;

function Editor() {
  draft = useEditorText(LINK, '', draftTexts);
  const [undo, redo] = [draft.undo, draft.redo].map((travel) => travel && (() => travel(0)));
  const { text, type } = draft;
  return <TextEditor label="" source={text} onChange={type} faults={[]} history={{ undo, redo }} language={() => []} />;
}

function openEditor() {
  const element = document.createElement('div');
  const root = createRoot(element);
  onTestFinished(() => {
    act(() => root.unmount());
    localStorage.clear();
    history.replaceState(null, '');
  });
  act(() => root.render(<Editor />));
  const view = EditorView.findFromDOM(element) as EditorView;
  const paste = (text: string, anchor = 0, head = view.state.doc.length) => {
    act(() => view.dispatch({ selection: { anchor, head } }));
    act(() => view.dispatch(view.state.replaceSelection(text), { userEvent: 'input.paste' }));
  };
  const press = (key: string) =>
    act(() => void runScopeHandlers(view, new KeyboardEvent('keydown', { key, ctrlKey: true }), 'editor'));
  return { view, paste, press };
}

const saved = () => savedTexts().map(({ text }) => text);

const FIRST = 'servers 3\nelect S1\nwrite x=1\n';
const SIMILAR = 'servers 3\nelect S2\nwrite x=1\n';

test.each([0, 1])('pasting a similar scenario over all but %i line breaks keeps both, even after undo', (breaks) => {
  const { view, paste, press } = openEditor();
  paste(FIRST);
  paste(SIMILAR.slice(0, SIMILAR.length - breaks), 0, FIRST.length - breaks);
  expect(saved()).toEqual([FIRST, SIMILAR]);
  press('z');
  expect(view.state.doc.toString()).toBe(FIRST);
  expect(saved()).toEqual([FIRST, SIMILAR]);
});

test('replacing most of a scenario edits it', () => {
  const { paste } = openEditor();
  paste(`#\n${FIRST}`);
  paste('A: 1', 2);
  expect(saved()).toEqual(['#\nA: 1']);
});

test('typing and edits in the picture are undone in order, from the text or from outside it', () => {
  vi.useFakeTimers({ toFake: ['Date'] });
  onTestFinished(() => void vi.useRealTimers());
  const { view, paste, press } = openEditor();
  const type = (text: string) => paste(text, view.state.doc.length);
  const shown = () => view.state.doc.toString();
  type('servers 3');
  act(() => void draft.replace({ text: 'servers 3\ncrash S1' }, 1));
  type('\n> A');
  type('h');
  vi.advanceTimersByTime(1000);
  type('a');

  press('z');
  expect(shown()).toBe('servers 3\ncrash S1\n> Ah');
  act(() => void draft.undo?.(3));
  expect(shown()).toBe('servers 3\ncrash S1');
  act(() => expect(draft.undo?.(2)).toBe(1));
  expect([shown(), saved()]).toEqual(['servers 3', ['servers 3']]);
  press('y');
  expect(shown()).toBe('servers 3\ncrash S1');
  type('\nheal');
  expect(draft.redo).toBeNull();
});
