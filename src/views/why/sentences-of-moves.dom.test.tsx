/** Makes moves in a cluster with sites, and reads the headline. */

import { act } from 'react';
import { expect, onTestFinished, test } from 'vitest';
import { exactly, MILLISECOND as MS, pairsOf, SECOND } from '../../engine/sim';
import { ableLeaderOf } from '../../engine/trace/reach';
import { EXPLANATION_TEXTS, type Language, POINTER_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { LANGUAGES } from '../../i18n/language';
import { type AppStore, StoreProvider } from '../../store';
import { createNewClusterRun } from '../../store/new-cluster-run';
import { applyWhatIf, changeAllLinks, changeLinks, changeSettings, changeTiming } from '../../store/setting-moves';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { expectGolden } from '../../testing/golden';
import { enableReactAct } from '../../testing/react-act';
import { presetSites } from '../../testing/runs/preset-sites';
import { createStrictRoot } from '../../testing/strict-root';
import { SiteMenu } from '../SiteMenus';
import { showOutage } from '../show-outage';
import { SandboxHeadline } from './SandboxHeadline';

enableReactAct();

/** Opens 2+2+1 with S2 as the leader. */
async function open(language: Language = 'en', reduced = false) {
  await Promise.all([EXPLANATION_TEXTS.load(language), POINTER_TEXTS.load(language)]);
  const texts = loadAllTextsSync(language);
  const words = texts.stage.sites;
  const { sites, roundTrips } = presetSites('2+2+1', words.examples);
  const run = createNewClusterRun(5, 1, () => 1, { sites, roundTrips, isQuiet: true });
  const { store, page } = createFakeEnvironment({ reduced });
  store.openRun({ ...run, actions: [{ at: MS, action: { type: 'expireTimer', server: 2 }, by: 'script' }] }, SECOND);
  store.showOutcomes(reduced || null);
  const host = document.body.appendChild(document.createElement('div'));
  const root = createStrictRoot(host);
  onTestFinished(() => act(() => root.unmount()));
  const render = (site?: number) =>
    act(async () =>
      root.render(
        <TextsProvider value={texts}>
          <StoreProvider value={store}>
            <SandboxHeadline remedyBox={document.body} />
            {site !== undefined && (
              <SiteMenu
                site={site}
                sites={sites}
                anchor={host.getBoundingClientRect()}
                allows={() => true}
                onClose={() => {}}
              />
            )}
          </StoreProvider>
        </TextsProvider>,
      ),
    );
  const press = (label: string) => {
    const buttons = [...document.querySelectorAll<HTMLElement>('button, [role="menuitem"]')];
    act(() => (buttons.find(({ textContent }) => textContent === label) ?? expect.fail(label)).click());
  };
  await render();
  return {
    store,
    press,
    async seek(time: number) {
      act(() => store.seek(time));
      await act(async () => page.pass(1000));
      expect(store.time()).toBe(time);
    },
    async choose(site: number, item: 'crash' | 'restart' | 'isolate' | 'rejoin' | 'cut' | 'repair', named = site) {
      await render(site);
      press(texts.stage.moves.labels[item](sites[named].name));
      await render();
    },
    says: () => host.querySelector('.why__sentence span')?.textContent?.replaceAll('\u00a0', ' '),
    sites,
  };
}

type Page = Awaited<ReturnType<typeof open>>;

const inMenu =
  (...choices: Parameters<Page['choose']>[]) =>
  async ({ choose }: Page) => {
    for (const choice of choices) await choose(...choice);
  };
const inTiming =
  (move: (store: AppStore) => void) =>
  async ({ store }: Page) =>
    act(() => move(store));
const ETCD = { heartbeat: 100 * MS, electionMin: SECOND, electionMax: 2 * SECOND };
const etcd = (store: AppStore) => changeTiming(store, ETCD, { preVote: true, checkQuorum: true });
const loss = (rate: number) => (store: AppStore) => changeAllLinks(store, { loss: rate });
const roundTrip = (store: AppStore) =>
  changeSettings(store, () => ({ actions: [{ type: 'setRoundTrip', one: 0, other: 1, time: exactly(100 * MS) }] }));
const applied = (...changes: ((store: AppStore) => void)[]) =>
  inTiming((store) => {
    store.act({ type: 'crash', server: 2 });
    store.seek(3 * SECOND);
    showOutage(store);
    for (const change of changes) change(store);
    applyWhatIf(store);
  });

const MOVES = {
  'crash the leader’s site': inMenu([0, 'crash']),
  'crash another site': inMenu([1, 'crash']),
  'restart it': inMenu([1, 'crash'], [1, 'restart']),
  'isolate the leader’s site': inMenu([0, 'isolate']),
  'isolate another site': inMenu([1, 'isolate']),
  'isolate a second site': inMenu([2, 'isolate'], [1, 'isolate']),
  'rejoin it': inMenu([1, 'isolate'], [1, 'rejoin']),
  'rejoin it while a link is cut': inMenu([0, 'cut', 2], [1, 'isolate'], [1, 'rejoin']),
  'cut two sites apart': inMenu([1, 'cut', 2]),
  'repair their links': inMenu([1, 'cut', 2], [1, 'repair', 2]),
  'a round trip': inTiming((store) => store.act({ type: 'setRoundTrip', one: 0, other: 1, time: exactly(100 * MS) })),
  'two round trips': inTiming((store) =>
    store.actTogether([1, 2].map((other) => ({ type: 'setRoundTrip', one: 0, other, time: exactly(100 * MS) }))),
  ),
  'loss on all links': inTiming((store) => changeAllLinks(store, { loss: 50_000 })),
  'loss on one link': inTiming((store) => changeLinks(store, [{ from: 1, to: 5 }], { loss: 50_000 })),
  'latency within sites': inTiming((store) => changeAllLinks(store, { latency: exactly(3 * MS) })),
  'the timeouts': inTiming((store) => changeTiming(store, { electionMin: 200 * MS, electionMax: 400 * MS })),
  'the heartbeat interval': inTiming((store) => changeTiming(store, { heartbeat: 30 * MS })),
  'etcd’s defaults': inTiming(etcd),
  'apply etcd’s defaults': applied(etcd),
  'apply them with another heartbeat': applied(etcd, (store) => changeTiming(store, { heartbeat: 30 * MS })),
  'apply a round trip and etcd’s defaults': applied(roundTrip, etcd),
  'apply loss and a round trip': applied(loss(50_000), roundTrip),
  'apply etcd’s defaults after taking back the loss': applied(loss(50_000), etcd, loss(0)),
};

test.each(LANGUAGES)('each move gets one sentence in the reader’s terms: %s', async (language) => {
  const lines: string[] = [];
  for (const [name, move] of Object.entries(MOVES)) {
    const page = await open(language);
    await move(page);
    lines.push(`${name}: ${page.says()}`);
  }
  expectGolden(`words/moves-${language}`, lines.join('\n'));
});

test('with reduced motion, a site’s servers crash together', async () => {
  const { store, choose } = await open('en', true);
  await choose(0, 'crash');
  const [first, second] = store.getState().session.run.actions.slice(1);
  expect([second.action.type, second.at - first.at]).toEqual(['crash', 1]);
  expect(store.time()).toBeGreaterThan(second.at + 100 * MS);
});

test('with 600 ms round trips, the caption names the cause, and its remedy ends the elections', async () => {
  const { store, sites, says, press, choose, seek } = await open();
  act(() =>
    store.actTogether(pairsOf(sites).map((pair) => ({ type: 'setRoundTrip', ...pair, time: exactly(600 * MS) }))),
  );
  await choose(0, 'crash');
  await choose(0, 'restart');
  await seek(4 * SECOND);
  expect(says()).toBe(
    'Servers keep timing out. A round trip between sites takes up to 600 ms, and timeouts are 150–300 ms.',
  );
  press('Lengthen the timeouts');
  await seek(20 * SECOND);
  const { id, term } = ableLeaderOf(store.frame()) ?? expect.fail();
  await seek(40 * SECOND);
  expect(ableLeaderOf(store.frame())).toMatchObject({ id, term });
});
