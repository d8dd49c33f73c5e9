import { act } from 'react';
import { createRoot } from 'react-dom/client';
import { assert, expect, test } from 'vitest';
import type { Run } from '../../engine/sim';
import { DIALOG_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { seekSynchronously } from '../../store/playback/seek-synchronously';
import { StoreProvider } from '../../store/store-hooks';
import { rulesOf } from '../../testing/comparison/check-rules-panel';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { enableReactAct } from '../../testing/react-act';
import { RuleConsequence } from './RuleConsequence';

enableReactAct();

test('a rule’s decision is told in the past tense only once the reader has reached it', async () => {
  const { page: clock, store } = createFakeEnvironment({ hash: '#run=AV4PAElJg1wqCyeUvdc&t=1067' });
  const [needed] = rulesOf(store.getState().session.run as Run).needed;
  const { decision } = needed;
  assert(decision);
  const { comparison } = await DIALOG_TEXTS.load('en');
  const page = document.createElement('div');
  const root = createRoot(page);
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <RuleConsequence {...needed} />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  const goTo = (time: number) =>
    act(async () => {
      seekSynchronously(store, time);
      clock.pass(20);
    });
  await goTo(decision.at - 1);
  expect(page.textContent).toContain(comparison.needed.ahead(decision.at));
  expect(page.textContent).not.toContain(comparison.decision(decision));
  await goTo(decision.at);
  expect(page.textContent).toContain(comparison.decision(decision));
  act(() => root.unmount());
  store.dispose();
});
