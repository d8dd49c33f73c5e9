import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { encodeRun } from '../../engine/share/run-link';
import { defaultRunConfig, type Run, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import { DIALOG_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StoreProvider } from '../../store';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { narrator } from '../../testing/narration/read-along';
import { enableReactAct } from '../../testing/react-act';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { createStrictRoot } from '../../testing/strict-root';
import { inspectorServerStateOf } from '../../views/inspector/server-state';
import { NumericOptions } from './RaftOptionFields';

enableReactAct();
await DIALOG_TEXTS.load('en');

const setPriorities = (at: number, priorities: number[]): ActionAt => [
  at,
  { type: 'setOptions', options: { ...defaultRunConfig().options, priorities } },
];

/** S6 joins after the other five got their priorities. */
const withS6 = (priorities: number[], ...later: ActionAt[]) =>
  ledTrace(
    setPriorities(100, priorities),
    [110, { type: 'addServer' }],
    [120, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5, 6], joint: false }],
    ...later,
  );

async function openFields(trace: ReturnType<typeof ledTrace>) {
  const { store } = createFakeEnvironment({ hash: `#run=${encodeRun(trace.run as Run)}&t=400` });
  const box = document.createElement('div');
  const root = createStrictRoot(box);
  onTestFinished(() => act(() => root.unmount()));
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <NumericOptions />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  const inputs = [...box.querySelectorAll<HTMLInputElement>('.priorities input')];
  return {
    shown: inputs.map(({ value }) => Number(value)),
    /** Returns the priorities that the run then has. */
    type(server: number, value: number) {
      const input = inputs[server - 1];
      // React ignores an event if the value was set through its own setter.
      Reflect.set(HTMLInputElement.prototype, 'value', String(value), input);
      for (const type of ['input', 'submit'])
        act(() => void (type === 'input' ? input : input.form)?.dispatchEvent(new Event(type, { bubbles: true })));
      return frameAt(store.getState().session.trace, SECOND).options.priorities;
    },
  };
}

test('an added server shows priority 1, and keeps it when another server’s priority changes', async () => {
  const { shown, type } = await openFields(withS6([3, 1, 1, 1, 0]));
  expect(shown).toEqual([3, 1, 1, 1, 0, 1]);
  expect(type(2, 2)).toEqual([3, 2, 1, 1, 0, 1]);
});

test.each([
  { before: [2, 2, 2, 2, 1], value: 2, after: [2, 2, 2, 2, 2] },
  { before: [1, 1, 1, 1, 0], value: 1, after: [] },
])('making the priorities equal changes no other server’s: $before', async ({ before, value, after }) => {
  const { type } = await openFields(ledTrace(setPriorities(100, before)));
  expect(type(5, value)).toEqual(after);
});

test('the inspector shows priority 1 for an added server, and none in a cluster without priorities', () => {
  const shownIn = (priorities: number[]) => inspectorServerStateOf(frameAt(withS6(priorities), SECOND), 6)?.priority;
  expect([shownIn([3, 1, 1, 1, 0]), shownIn([])]).toEqual([1, null]);
});

test('an added server that gives way to a higher priority is said to have priority 1', () => {
  const trace = withS6(
    [1, 1, 1, 1, 1],
    [300, { type: 'transfer', server: 1, to: 6 }],
    setPriorities(500, [1, 2, 1, 1, 1]),
  );
  const step = transitionsBetween(trace, 0, 2 * SECOND).find(({ rules }) => rules.includes('yieldToPriority'));
  const { why } = narrator.explain(trace, { ...(step ?? expect.fail()), rules: ['yieldToPriority'] });
  expect(why).toContain('S2 has priority 2, while S6 has only 1.');
});
