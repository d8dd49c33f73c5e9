import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { previewOf, type ScenarioPreview } from '../../activities/editor/preview';
import { DRAFT_TEXTS, EDITOR_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { enableReactAct } from '../../testing/react-act';
import { createStrictRoot } from '../../testing/strict-root';
import { en } from '../../testing/wording';
import { StoryControls } from './StoryControls';
import { useStoryEditing } from './useStoryEditing';

enableReactAct();
document.documentElement.dataset.motion = 'reduce';

/** Shows the controls of a scenario's last step. Returns the texts that they go on to produce. */
async function openControls(text: string): Promise<string[]> {
  await Promise.all([EDITOR_TEXTS.load('en'), DRAFT_TEXTS.load('en')]);
  const edits: string[] = [];
  const preview = previewOf(text).preview as ScenarioPreview;
  function Controls() {
    const editing = useStoryEditing({
      text,
      preview,
      step: preview.steps.at(-1) ?? null,
      fault: null,
      onEdit: (edit) => edits.push(edit.text),
      onRefused: ({ type }) => expect.unreachable(type),
    });
    return editing && <StoryControls offered={[]} editing={editing} selected={null} hasCluster />;
  }
  const element = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(element);
  onTestFinished(() => {
    act(() => root.unmount());
    element.remove();
  });
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <Controls />
      </TextsProvider>,
    ),
  );

  return edits;
}

function press(...labels: string[]) {
  for (const label of labels) {
    const button = [...document.querySelectorAll('button')].find(
      (one) => (one.getAttribute('aria-label') ?? one.textContent) === label,
    );
    act(() => (button ?? expect.unreachable(label)).click());
  }
}

function submit(name: string) {
  const input = document.querySelector('input') as HTMLInputElement;
  act(() => {
    Object.getOwnPropertyDescriptor(HTMLInputElement.prototype, 'value')?.set?.call(input, name);
    input.dispatchEvent(new Event('input', { bubbles: true }));
  });
  act(() => input.form?.requestSubmit());
}

test('Rename says why it refuses a name, and then makes one edit', async () => {
  const edits = await openControls('servers 3\n> A step\nelect S1');
  press(en.editor.step.menu, 'S1', en.editor.rename.item);
  submit('S2');
  expect(document.querySelector('dialog')?.textContent).toContain(en.editor.rename.faults.ofServer('S2'));
  submit('Ann');
  expect(edits).toEqual(['servers Ann S2 S3\n> A step\nelect Ann']);
  expect(document.querySelector('dialog')).toBeNull();
});

test('a step offers to hold more messages, and to release the one that waits', async () => {
  const edits = await openControls('servers 3\nelect S1\n> A write\nwrite x←1, held for S2\n');
  const { late } = en.editor;
  press(late.hold, late.holdFor('S3'), late.releaseLink('S1', 'S2'));
  expect(edits).toEqual([expect.stringMatching(/held for S3\n$/), expect.stringMatching(/release S1 to S2\n$/)]);
});
