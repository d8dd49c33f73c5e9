import { EditorView, runScopeHandlers } from '@codemirror/view';
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { enableReactAct } from '../../testing/react-act';
import { TextEditor } from '../code-editor/TextEditor';
import { savedTexts } from './saved-texts';
import { useEditorText } from './useEditorText';

enableReactAct();

const LINK = { text: null, run: null };

function Editor() {
  const { text, type } = useEditorText(LINK, '');
  return <TextEditor label="" source={text} onChange={type} fault={null} language={() => []} />;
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
  return { view, paste };
}

const saved = () => savedTexts().map(({ text }) => text);

const FIRST = 'servers 3\nelect S1\nwrite x=1\n';
const SIMILAR = 'servers 3\nelect S2\nwrite x=1\n';

test.each([0, 1])('pasting a similar scenario over all but %i line breaks keeps both, even after undo', (breaks) => {
  const { view, paste } = openEditor();
  paste(FIRST);
  paste(SIMILAR.slice(0, SIMILAR.length - breaks), 0, FIRST.length - breaks);
  expect(saved()).toEqual([FIRST, SIMILAR]);
  act(() => void runScopeHandlers(view, new KeyboardEvent('keydown', { key: 'z', ctrlKey: true }), 'editor'));
  expect(view.state.doc.toString()).toBe(FIRST);
  expect(saved()).toEqual([FIRST, SIMILAR]);
});

test('replacing most of a scenario edits it', () => {
  const { paste } = openEditor();
  paste(`#\n${FIRST}`);
  paste('A: 1', 2);
  expect(saved()).toEqual(['#\nA: 1']);
});
