import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { parseLectureAddress } from '../../presenting/lecture-address';
import { LectureSessionProvider } from '../../presenting/lecture-hooks';
import { BROWSER_SERVICES, LectureSession } from '../../presenting/lecture-session';
import { loadStoryPlan } from '../../presenting/plan/story-plan';
import { importLinkCodec } from '../../store';
import { StoreProvider } from '../../store/store-hooks';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { enableReactAct } from '../../testing/react-act';
import { createStrictRoot } from '../../testing/strict-root';
import { PresenterView } from './PresenterView';

enableReactAct();

test('the notes and the list of slides follow the caption during an animation, and stay there after a crash', async () => {
  const plan = (await loadStoryPlan('second-lecture-core-2', 'en'))!;
  const { store, page } = createFakeEnvironment();
  const ignore = () => undefined;
  const session = new LectureSession(
    store,
    plan,
    parseLectureAddress('#lecture=second-lecture&cue=tour-3-read')!,
    { ...BROWSER_SERVICES, savedState: null, replaceState: ignore, openWindow: ignore },
    await importLinkCodec(),
  );
  const host = document.createElement('div');
  const root = createStrictRoot(host);
  onTestFinished(async () => {
    await act(() => root.unmount());
    session.dispose();
  });
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <LectureSessionProvider value={session}>
            <PresenterView onEdit={ignore} />
          </LectureSessionProvider>
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  const next = plan.steps[session.state().place.index + 1];
  const expectNext = () => {
    expect(host.querySelector('.presenter__notes p')?.textContent).toBe(next.notes);
    expect(host.querySelector('.presenter__steps [aria-current]')?.textContent).toContain(next.name);
  };
  await act(async () => session.controls.next());
  await act(async () => page.pass(100));
  expect(session.state().place.goal).not.toBeNull();
  expectNext();
  await act(async () => void store.act({ type: 'crash', server: 3 }));
  await act(async () => page.pass(100));
  expect(session.state()).toMatchObject({ improvised: true, place: { goal: null } });
  expectNext();
});
