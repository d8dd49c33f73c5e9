/** Makes runs the way a reader does, by clicking the sandbox's own buttons while a new cluster plays. */
import { act } from 'react';
import { createRoot } from 'react-dom/client';
import type { Run } from '../../engine/sim';
import { leadersOf } from '../../engine/trace/reach';
import { CLIENT_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { createAppStore } from '../../store';
import { StoreProvider } from '../../store/store-hooks';
import { QuickActions } from '../../views/QuickActions';
import { createFakeEnvironment } from '../fake-environment';

/** A button's label, or what a button on a server's card does. */
export type Click =
  'Crash' | 'Restart' | 'Write' | 'Partition' | 'Heal' | 'crash follower' | 'isolate leader' | 'isolate follower';

const FRAME_MS = 50;

/** @param pause the real milliseconds between clicks. A reader waits longer if the next button is still disabled. */
export async function clickedRun(clicks: readonly Click[], seed: number, pause: number, servers = 5): Promise<Run> {
  await CLIENT_TEXTS.load('en');
  const { page, environment, store: unused } = createFakeEnvironment();
  unused.dispose();
  let draws = 0;
  const store = createAppStore({ ...environment, hash: () => '', randomSeed: () => seed * 1000 + draws++ });
  if (servers !== 5) store.newCluster(servers);
  store.setAuto(true);
  store.showOutcomes(true);
  const host = document.createElement('div');
  const root = createRoot(host);
  await act(() =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <QuickActions />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  const wait = (ms: number) =>
    act(() => {
      for (let passed = 0; passed < ms; passed += FRAME_MS) page.pass(FRAME_MS);
    });
  const waitFor = async <Found,>(find: () => Found | undefined): Promise<Found> => {
    for (let tries = 0; tries < 200; tries++) {
      const found = find();
      if (found !== undefined) return found;
      await wait(250);
    }
    throw new Error(`The reader got stuck in ${clicks.join(', ')}.`);
  };
  const leader = () => waitFor(() => leadersOf(store.frame()).at(0)?.id);
  await leader();
  for (const click of clicks) {
    await wait(pause);
    const [command, target] = click.split(' ');
    if (target === undefined) {
      const buttons = () => [...host.querySelectorAll('button')];
      const button = await waitFor(() => buttons().find((one) => !one.disabled && one.textContent?.startsWith(click)));
      await act(() => button.click());
    } else {
      const id = await leader();
      const follower = ((id + (seed % (servers - 1))) % servers) + 1;
      await act(() => store.act({ type: command as 'crash' | 'isolate', server: target === 'leader' ? id : follower }));
    }
  }
  const { run } = store.getState().session;
  await act(() => root.unmount());
  store.dispose();
  return run as Run;
}
