import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { MILLISECOND as MS } from '../../engine/sim';
import { DIALOG_TEXTS, EXPLANATION_TEXTS, POINTER_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StoreProvider } from '../../store/store-hooks';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { narrationAt } from '../../testing/narration/read-along';
import { enableReactAct } from '../../testing/react-act';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { createStrictRoot } from '../../testing/strict-root';
import { en, facts, matching, narration } from '../../testing/wording';
import { AnswerPane } from './AnswerPane';
import { SandboxHeadline, type SandboxHeadlineProps } from './SandboxHeadline';

enableReactAct();

async function open(at: number, actions: ActionAt[], props: SandboxHeadlineProps = {}) {
  await Promise.all([DIALOG_TEXTS, EXPLANATION_TEXTS, POINTER_TEXTS].map((bundle) => bundle.load('en')));
  const { store, page } = createFakeEnvironment();
  store.openRun(ledTrace(...actions).run, at * MS);
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  onTestFinished(async () => {
    await act(() => root.unmount());
    store.dispose();
  });
  await act(() =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <header>
            <SandboxHeadline {...props} />
          </header>
          <aside>
            <AnswerPane />
          </aside>
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  const textOf = (selector: string) => host.querySelector(selector)?.textContent;
  return { store, page, textOf, why: () => host.querySelector<HTMLElement>('.why__more') };
}

test('“Why?” answers the sentence on the screen, although the run has moved on', async () => {
  const { store, page, textOf, why } = await open(200, [
    [100, { type: 'crash', server: 3 }],
    [200, { type: 'restart', server: 3 }],
  ]);
  const back = narration('back', { servers: [3] });
  await act(() => {
    store.setRate(1 / 10);
    store.play();
  });
  const present = () => narrationAt(store.getState().session.trace, store.settledFrame().time).says;
  while (present() === back) await act(async () => page.pass(20));
  expect(textOf('header span')).toBe(back);
  await act(() => why()?.click());
  await act(async () => page.pass(20));
  expect([textOf('header span'), textOf('aside b'), store.getState().view.panel]).toEqual([back, back, 'why']);
});

test('a selected server doesn’t change the answer', async () => {
  const { store, textOf } = await open(700, [
    [200, { type: 'partition', groups: [[1, 2]] }],
    [260, { type: 'expireTimer', server: 3 }],
  ]);
  await act(() => store.select({ type: 'server', id: 5 }));
  expect(textOf('aside h2')).toMatch(matching(en.ruleExplanations.winElection.question(facts({ server: 3 }))));
});

test('a sentence without an answer shows no “Why?”', async () => {
  const healed: ActionAt[] = [
    [200, { type: 'isolate', server: 2 }],
    [210, { type: 'heal' }],
  ];
  expect((await open(210, healed)).why()).toBeNull();
  expect((await open(500, healed)).why()).not.toBeNull();
  const pointing = await open(205, [[200, { type: 'partition', groups: [[1, 2]] }]], { pointed: { type: 'cut' } });
  expect(pointing.why()?.closest('.unseen')).toBeInstanceOf(HTMLElement);
});
