import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { expect, test } from 'vitest';
import { CLASS_POLL_TEXTS, loadTexts, STEP_QUESTION_TEXTS, TextsProvider } from '../../i18n';
import { enableReactAct } from '../../testing/react-act';
import { en } from '../../testing/wording';
import { OwnQuestion } from './OwnQuestion';

enableReactAct();

test('a changed selection isn’t reported as sent', async () => {
  const [texts] = await Promise.all([loadTexts('en'), CLASS_POLL_TEXTS.load('en'), STEP_QUESTION_TEXTS.load('en')]);
  const box = document.createElement('div');
  const root = createRoot(box);
  const wording = { text: 'Which?', choices: ['A', 'B', 'C'], isMultiple: true };
  await act(async () =>
    root.render(
      <TextsProvider value={texts}>
        <OwnQuestion wording={wording} isOpen given={[[0]]} message={en.classPoll.sent} onAnswer={() => undefined}>
          {null}
        </OwnQuestion>
      </TextsProvider>,
    ),
  );
  expect(box.textContent).toContain(en.classPoll.sent);
  act(() => box.querySelectorAll('button')[1].click());
  expect(box.textContent).not.toContain(en.classPoll.sent);
  expect(box.textContent).toContain(en.classPoll.unconfirmed);
  expect(box.querySelectorAll('button')[3].textContent).toBe(en.classPoll.send);
  act(() => root.unmount());
});
