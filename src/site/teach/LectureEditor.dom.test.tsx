import { act } from 'react';
import { afterEach, expect, onTestFinished, test } from 'vitest';
import { createLecture } from '../../engine/share/lecture-file';
import { TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { closeSavedLectureStore, getSavedLectureStore } from '../../presenting/saved-lectures';
import { StoreProvider } from '../../store/store-hooks';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { enableReactAct } from '../../testing/react-act';
import { createStrictRoot } from '../../testing/strict-root';
import { en } from '../../testing/wording';
import { LectureEditor } from './LectureEditor';

afterEach(() => {
  localStorage.clear();
  closeSavedLectureStore();
});

enableReactAct();

async function editorOf(id: string) {
  const host = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(host);
  onTestFinished(() => act(() => root.unmount()));
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={createFakeEnvironment().store}>
          <LectureEditor id={id} />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  return host;
}

test('Ctrl+Z takes back removing, moving, and adding steps, the latest first', async () => {
  const shelf = getSavedLectureStore();
  const id = shelf.add(
    createLecture(
      '',
      [...'ABC'].map((title) => ({ type: 'text', title })),
    ),
  );
  const titles = () => shelf.getState()[0].lecture.steps.map((step) => ('title' in step ? step.title : ''));
  const host = await editorOf(id);
  const { removeStep, later, addText } = en.lectureEditor;
  const history = [];
  for (const name of [removeStep(1), later(1), addText]) {
    history.push(titles());
    const buttons = [...host.querySelectorAll('button')];
    await act(async () =>
      buttons.find((one) => [one.getAttribute('aria-label'), one.textContent].includes(name))!.click(),
    );
  }
  expect(titles()).toEqual(['C', 'B', en.lectureEditor.newTitle]);
  for (const before of history.reverse()) {
    await act(async () => void window.dispatchEvent(new KeyboardEvent('keydown', { key: 'z', ctrlKey: true })));
    expect(titles()).toEqual(before);
  }
});

test('a step keeps its scenario’s picture when the scenario is gone', async () => {
  const text = 'servers 3\n> S1 wins.\nelect S1';
  const id = getSavedLectureStore().add(createLecture('', [{ type: 'scenario', text, savedAs: 'deleted' }]));
  expect((await editorOf(id)).querySelectorAll('.editor__thumbnail.is-poster')).toHaveLength(1);
});
