import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, onTestFinished, test } from 'vitest';
import { enableReactAct } from '../../testing/react-act';
import { savedTexts } from './saved-texts';
import { type ExampleText, useExampleText } from './useExampleText';

enableReactAct();

const LINK = { text: null, run: null };

test('replacing a whole text begins a new one, and the old one stays saved', () => {
  let example: ExampleText;
  const Editor = () => {
    example = useExampleText(LINK, '');
    return null;
  };
  const root = createRoot(document.createElement('div'));
  onTestFinished(() => {
    act(() => root.unmount());
    localStorage.clear();
    history.replaceState(null, '');
  });
  act(() => root.render(<Editor />));
  for (const text of ['servers 3\nelect S1', 'servers 3\nelect S2', 'A: 1\nB: 1\nC: 1']) act(() => example.type(text));
  const saved = savedTexts().map(({ text }) => text);
  expect(saved.toSorted()).toEqual(['A: 1\nB: 1\nC: 1', 'servers 3\nelect S2']);
});
