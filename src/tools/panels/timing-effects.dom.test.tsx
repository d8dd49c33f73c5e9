/** Uses the controls in Timing as a reader would, and judges them by what the simulation does afterward. */
import { median } from 'd3';
import * as fc from 'fast-check';
import { act } from 'react';
import { afterEach, expect, test, vi } from 'vitest';
import { loadTour } from '../../activities/chapter/load-lesson';
import { runToTakeOver } from '../../activities/reader/take-over';
import { SCENARIOS } from '../../content/scenarios';
import { TOURS } from '../../content/tours/catalog';
import { compileLesson } from '../../engine/scenario-text';
import {
  type AnyRun,
  type Flight,
  isServerToServerPacket,
  MILLISECOND as MS,
  movesOf,
  type Run,
  SECOND,
  simulateRaftRun,
  siteOf,
} from '../../engine/sim';
import { ableLeaderOf } from '../../engine/trace/reach';
import { DIALOG_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { type AppStore, StoreProvider } from '../../store';
import { createFakeEnvironment } from '../../testing/fake-environment';
import { enableReactAct } from '../../testing/react-act';
import { runsOf, sampleUnlessFull, TEST_SEED } from '../../testing/seeded-sample';
import { createStrictRoot } from '../../testing/strict-root';
import { showOutage } from '../../views/show-outage';
import { TimingPanel } from './TimingPanel';

enableReactAct();
afterEach(() => vi.useRealTimers());

const { app: words, outages } = await DIALOG_TEXTS.load('en');

type Start = () => { readonly run: AnyRun; readonly time: number };

const written =
  (lines: string): Start =>
  () => {
    const lesson = compileLesson(lines.replaceAll(' / ', '\n'));
    const { run, end } = lesson.ok ? lesson.value.scenes[0] : expect.fail(lesson.error.type);
    return { run, time: end };
  };

const SITES =
  'servers 5 / site A: S1 S2 / site B: S3 S4 / site C: S5 / round trip A B 12 ms / round trip A C 70 ms / round trip B C 50 ms';
const OWN_LINES = 'timeout S4 120 ms / delay S1 to S2 40 ms / loss S1 to S3 20% / elect S1';
const WRITTEN = { own: written(`servers 5 / ${OWN_LINES}`), sites: written(`${SITES} / ${OWN_LINES}`) };

const tours = await Promise.all(TOURS.map(({ id }) => loadTour('en', id)));
const STARTS: Record<string, Start> = Object.fromEntries([
  ...SCENARIOS.flatMap(({ id, run, until }) =>
    [0, 0.5, 1].map((part) => [`${id} at ${part}`, () => ({ run, time: Math.round(until * part) })]),
  ),
  ...tours.flatMap((tour) =>
    tour.steps.map((step) => [`${tour.id}/${step.id}`, () => runToTakeOver(tour, step, step.time)]),
  ),
]);

function panelIn(box: HTMLElement) {
  const enter = (input: HTMLInputElement, value: string) => {
    // React ignores an event if the value was set through its own setter.
    Reflect.set(HTMLInputElement.prototype, 'value', value, input);
    act(() => void input.dispatchEvent(new Event('input', { bubbles: true })));
  };
  const named = <One extends HTMLElement>(selector: string, text: string) =>
    [...box.querySelectorAll<One>(selector)].find((one) => one.textContent === text) ?? expect.fail(text);
  const field = (label: string) =>
    box.querySelector(`[id="${named<HTMLLabelElement>('label', label).htmlFor}"]`) as HTMLInputElement;
  const thumb = (name: string) => box.querySelector(`[aria-label="${name}"]`) as HTMLInputElement;
  return {
    shown: (name: string) => thumb(name).getAttribute('aria-valuetext')?.replaceAll('\u00a0', ' '),
    text: () => box.textContent.replaceAll('\u00a0', ' '),
    press: (label: string) => act(() => named('button', label).click()),
    type(label: string, value: number | string) {
      enter(field(label), String(value));
      act(() => void field(label).form?.dispatchEvent(new Event('submit', { bubbles: true })));
    },
    /** Drags thumbs of one slider to these stops. */
    drag(stops: Record<string, number>) {
      for (const [name, stop] of Object.entries(stops)) {
        // A thumb that's already nearest to this stop has to leave it first.
        for (const to of [Math.abs(stop - 1), stop]) enter(thumb(name), String(to));
        act(() => void thumb(name).dispatchEvent(new Event('pointerup', { bubbles: true })));
      }
      act(() => void vi.advanceTimersByTime(1000));
    },
  };
}

type Panel = ReturnType<typeof panelIn>;

async function afterUsing(start: Start, use: (panel: Panel, store: AppStore) => void): Promise<AppStore> {
  const { store } = createFakeEnvironment();
  const { run, time } = start();
  store.openRun(run, time);
  const box = document.createElement('div');
  const root = createStrictRoot(box);
  await act(async () =>
    root.render(
      <TextsProvider value={loadAllTextsSync('en')}>
        <StoreProvider value={store}>
          <TimingPanel />
        </StoreProvider>
      </TextsProvider>,
    ),
  );
  vi.useFakeTimers();
  use(panelIn(box), store);
  act(() => root.unmount());
  vi.useRealTimers();
  return store;
}

/** What happens next once every server is up. Timers are in milliseconds on each server's own clock. */
function observe(store: AppStore) {
  const length = Math.max(5 * SECOND, 2 * store.frame().timing.electionMax);
  const from = store.time();
  const ids = store.frame().servers.map(({ id }) => id);
  store.actTogether([
    { type: 'heal' },
    ...ids.flatMap((server) => (['restart', 'resume'] as const).map((type) => ({ type, server }))),
  ]);
  const run = store.getState().session.trace.run as Run;
  const seen = {
    timeouts: [] as number[],
    heartbeats: [] as number[],
    sent: [] as Flight[],
    copies: 0,
    requests: 0,
    isLed: false,
  };
  simulateRaftRun(run, from + length, ({ at, kind, events }, { hosts }) => {
    if (at < from) return;
    for (const { electionAt, electionSetAt, heartbeatAt, heartbeatSetAt, clockRate, server } of hosts) {
      const ownTime = (time: number) => Math.round((time * clockRate) / 1e6 / MS);
      seen.isLed ||= server.role === 'leader';
      if (Number.isFinite(electionAt)) seen.timeouts.push(ownTime(electionAt - electionSetAt));
      if (Number.isFinite(heartbeatAt) && heartbeatSetAt > from)
        seen.heartbeats.push(ownTime(heartbeatAt - heartbeatSetAt));
    }
    for (const event of at > from ? events : []) {
      if (event.type === 'send' && isServerToServerPacket(event.flight.packet)) seen.sent.push(event.flight);
      if (event.type === 'duplicate') seen.copies++;
      if (event.type === 'invoke' && kind === 'client') seen.requests++;
    }
  });
  const isLocal = ({ packet }: Flight) => siteOf(run.config.sites, packet.from) === siteOf(run.config.sites, packet.to);
  const delaysOf = (flights: Flight[]) => flights.map(({ sentAt, arrivesAt }) => (arrivesAt - sentAt) / MS);
  const [local, far] = [seen.sent.filter(isLocal), seen.sent.filter((one) => !isLocal(one))].map(delaysOf);
  return { ...seen, local, far, hasTail: store.frame().network.quality.shape === 'tail' };
}

function expectWithin(values: readonly number[], min: number, max = min): void {
  expect(values.length).toBeGreaterThan(0);
  expect([...new Set(values)].filter((value) => value < min || value > max)).toEqual([]);
}

const { timing, sliders, network } = words;
const timeoutsOf1To2Seconds = (panel: Panel) => panel.drag({ [timing.electionMax]: 20, [timing.electionMin]: 18 });

const CONTROLS: Record<
  string,
  [use: (panel: Panel, hasSites: boolean) => void, judge: (seen: ReturnType<typeof observe>) => void]
> = {
  timeouts: [timeoutsOf1To2Seconds, ({ timeouts }) => expectWithin(timeouts, 1000, 2000)],
  etcd: [
    (panel) => panel.press(sliders.etcd),
    ({ timeouts, heartbeats, isLed }) => {
      expectWithin(timeouts, 1000, 2000);
      if (isLed) expectWithin(heartbeats, 100);
    },
  ],
  heartbeat: [
    (panel) => panel.type(timing.heartbeat, 33),
    ({ heartbeats, isLed }) => isLed && expectWithin(heartbeats, 33),
  ],
  load: [(panel) => panel.drag({ [sliders.load]: 6 }), ({ requests }) => expect(requests).toBeGreaterThan(0)],
  noLoad: [(panel) => panel.drag({ [sliders.load]: 0 }), ({ requests }) => expect(requests).toBe(0)],
  loss: [
    (panel) => panel.drag({ [sliders.loss]: 15 }),
    ({ sent }) => expect(new Set(sent.map(({ dropReason }) => dropReason))).toEqual(new Set(['loss'])),
  ],
  duplication: [
    (panel) => panel.type(network.duplication, 100),
    ({ sent, copies }) =>
      expectWithin([copies], sent.filter(({ dropReason }) => dropReason === null).length || 1, sent.length),
  ],
  latency: [
    (panel, hasSites) => panel.drag({ [hasSites ? sliders.latencyWithinSite : sliders.latency]: 1 }),
    ({ local, hasTail }) => expectWithin(hasTail ? [median(local) ?? 0] : local, 4, 8),
  ],
};

const ownMoves = (store: AppStore) => movesOf(store.getState().session.run).filter(({ isReaders }) => isReaders);

async function expectEffect(start: Start, control: string): Promise<void> {
  const [use, judge] = CONTROLS[control];
  const store = await afterUsing(start, (panel) => use(panel, start().run.config.sites !== undefined));
  // A server with no peers sends no messages, and as the leader it has no election timer.
  fc.pre(store.frame().servers.some(({ configuration }) => configuration.voters.length > 1));
  expect(ownMoves(store).length).toBeLessThanOrEqual(1);
  judge(observe(store));
}

test('after taking over any scenario or tour step, each control has its effect in one move', async () => {
  const anyOf = (all: object) => fc.constantFrom(...Object.keys(all));
  await fc.assert(
    fc.asyncProperty(anyOf(STARTS), anyOf(CONTROLS), (start, control) => expectEffect(STARTS[start], control)),
    { seed: TEST_SEED, numRuns: runsOf(240) },
  );
});

test.each(Object.keys(CONTROLS))('%s overrides a user’s own lines, with sites or without', async (control) => {
  for (const start of Object.values(WRITTEN)) await expectEffect(start, control);
});

test.each(sampleUnlessFull(Object.keys(CONTROLS), 3))(
  'with an outage selected, %s changes the run only when it’s applied',
  async (control) => {
    const [use, judge] = CONTROLS[control];
    for (const start of Object.values(WRITTEN)) {
      const store = await afterUsing(start, (panel, store) => {
        act(() => {
          store.seek(crashLeader(store) + 2 * SECOND);
          showOutage(store);
        });
        const { run } = store.getState().session;
        use(panel, run.config.sites !== undefined);
        panel.type(network.duplication, control === 'duplication' ? 100 : 1);
        expect(store.getState()).toMatchObject({ session: { run }, playback: { playing: false } });
        panel.press(outages.apply);
      });
      expect(store.getState().view.whatIf).toBeNull();
      expect(ownMoves(store)).toHaveLength(2);
      judge(observe(store));
    }
  },
);

test('the controls read the draft back, and show the cluster again once the reader stops exploring', async () => {
  await afterUsing(WRITTEN.own, (panel, store) => {
    act(() => {
      store.seek(crashLeader(store) + 2 * SECOND);
      showOutage(store);
    });
    timeoutsOf1To2Seconds(panel);
    act(() => store.seek(0));
    expect(panel.shown(timing.electionMin)).toBe('1,000–2,000 ms');
    act(() => store.seek(SECOND));
    panel.press(outages.stop);
    expect(panel.shown(timing.electionMin)).toBe('120–300 ms');
  });
});

test('applying a draft gives the cluster what the plot showed, even if its settings have changed since', async () => {
  await afterUsing(WRITTEN.sites, (panel, store) => {
    const shown = () => [timing.electionMin, timing.heartbeat, sliders.loss].map(panel.shown);
    act(() => store.seek(crashLeader(store) + 2 * SECOND));
    timeoutsOf1To2Seconds(panel);
    panel.type(network.loss, 10);
    act(() => showOutage(store));
    panel.type(timing.heartbeat, 30);
    const explored = shown();
    expect(explored[0]).toBe('120–300 ms');
    expect(panel.text()).toContain('replaces the cluster’s current settings');
    panel.press(outages.apply);
    expect(shown()).toEqual(explored);
  });
});

test('the panel names a server’s own timeout until a new range replaces it', async () => {
  await afterUsing(WRITTEN.own, (panel, store) => {
    act(() => store.seek(crashLeader(store) + 2 * SECOND));
    panel.press(outages.explore);
    expect(panel.text()).toContain('120 ms on S4');
    expect(panel.text()).not.toContain(sliders.whyRandom);
    for (const max of [301, 300]) panel.type(timing.electionMax, max);
    expect(panel.text()).toContain(sliders.whyRandom);
  });
});

test('retyping the highest loss applies it to every link', async () => {
  await afterUsing(WRITTEN.own, (panel) => {
    panel.type(network.loss, '20.0');
    expect(panel.shown(sliders.loss)).toBe('20%');
  });
});

test('the controls show what servers and links have of their own, until the reader overrides it', async () => {
  await afterUsing(WRITTEN.own, (panel, store) => {
    const shown = () => [timing.electionMin, sliders.loss, sliders.latency].map(panel.shown);
    const before = ['120–300 ms', '0%–20%', '12–40 ms'];
    expect(shown()).toEqual(before);
    panel.type(timing.heartbeat, 50);
    expect(shown()).toEqual(before);
    // These are the values that the other servers and links already have.
    panel.type(timing.electionMin, 150);
    panel.type(network.loss, 0);
    panel.type(network.latencyMax, 18);
    expect(shown()).toEqual(['150–300 ms', '0%', '12–18 ms']);
    for (let i = 0; i < 3; i++) act(() => store.undo());
    expect(shown()).toEqual(before);
  });
});

test('with sites, an exact latency leaves the round trips alone', async () => {
  const store = await afterUsing(written(`${SITES} / loss S1 to S3 20% / elect S1`), (panel) =>
    panel.type(network.localMin, 9),
  );
  const { local, far } = observe(store);
  expectWithin(local, 9);
  expect(new Set(far)).toEqual(new Set([6, 35]));
});

test('with sites, one Undo after a reload ends a total loss', async () => {
  const lossy = await afterUsing(WRITTEN.sites, (panel) => panel.type(network.loss, 100));
  const { store } = createFakeEnvironment({ hash: await lossy.link() });
  expect(store.frame().network.quality.loss).toBe(1_000_000);
  store.undo();
  const lost = observe(store).sent.filter(({ dropReason }) => dropReason !== null);
  expect(new Set(lost.map(({ packet }) => `${packet.from}>${packet.to}`))).toEqual(new Set(['1>3']));
});

function crashLeader(store: AppStore): number {
  store.act({ type: 'crash', server: ableLeaderOf(store.frame())?.id ?? expect.fail() });
  return store.time();
}

test('with timeouts of 1–2 s, the tour’s cluster has no leader for about that long after a crash', async () => {
  const store = await afterUsing(STARTS['tour/timer'], timeoutsOf1To2Seconds);
  store.seek(store.time() + 3 * SECOND);
  const crashedAt = crashLeader(store);
  const hasLeaderAfter = (time: number) => {
    store.seek(crashedAt + time);
    return ableLeaderOf(store.frame()) !== undefined;
  };
  expect([900 * MS, 3 * SECOND].map(hasLeaderAfter)).toEqual([false, true]);
});

test('in Figure 7 with some load, writes resume soon after the leader crashes', async () => {
  const store = await afterUsing(STARTS['figure-7 at 1'], (panel) => {
    panel.drag({ [timing.electionMin]: 8, [timing.electionMax]: 14 });
    panel.drag({ [sliders.load]: 4 });
  });
  store.seek(store.time() + SECOND);
  const crashedAt = crashLeader(store);
  store.seek(crashedAt + 1500 * MS);
  const done = store.frame().clients[0].recent.filter(({ status }) => status === 'ok');
  expect(Math.max(...done.map(({ finishedAt }) => finishedAt))).toBeGreaterThan(crashedAt + 150 * MS);
});

test('a leader with very rare heartbeats survives etcd’s defaults', async () => {
  const store = await afterUsing(written('servers 3 / timeout 20 to 21 s / heartbeat 10 s / elect S1'), (panel) =>
    panel.press(sliders.etcd),
  );
  store.seek(5 * SECOND);
  expect(store.time()).toBe(5 * SECOND);
  expect(ableLeaderOf(store.frame())).toMatchObject({ id: 1, term: 1 });
});
