import { expect, test } from 'vitest';
import { EMPTY_LOG } from '../../engine/cluster-model';
import { type Action, type Run, simulateRaftRun } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace } from '../../engine/trace/trace-operations';
import { homePageTexts } from '../../i18n/en/site/home';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { nextDemoAction } from './demo-script';
import { createHomeNarrator, type HomeNarrationEvent, putsIn } from './home-narration';
import { createHomePageRun, HOME_PAGE_RUN_START_TIME, storeWordAction, withOneKey } from './home-page-run';
import { createNarrationPacer, narrationIndexAt } from './narration-pacer';

const crash = (server: number): Action => ({ type: 'crash', server });
const restart = (server: number): Action => ({ type: 'restart', server });

/** The home page's run, with actions at these milliseconds after the reader arrives. */
function runWith(...acts: readonly (readonly [number, Action])[]): Run {
  const run = createHomePageRun(['tea', 'bread', 'milk']);
  return {
    ...run,
    actions: [...run.actions, ...acts.map(([at, action]) => ({ at: HOME_PAGE_RUN_START_TIME + at * 1000, action }))],
  };
}

const say = (saying: HomeNarrationEvent): string =>
  (homePageTexts.say[saying.type] as (saying: HomeNarrationEvent) => string)(saying);

const sentences = (run: Run, until: number): string[] =>
  createHomeNarrator(
    run,
    HOME_PAGE_RUN_START_TIME,
  )(HOME_PAGE_RUN_START_TIME + until * 1000).map(({ event }) => say(event));

test('the first page opens with a word on its way, which is committed within three seconds', () => {
  const run = createHomePageRun(['tea', 'bread', 'milk'], false);
  const told = createHomeNarrator(run, HOME_PAGE_RUN_START_TIME)(HOME_PAGE_RUN_START_TIME + 1_000_000);
  expect(told.map(({ event }) => say(event))).toMatchInlineSnapshot(`
    [
      "S4 is the leader. It adds “milk” to its log and sends it to the other servers.",
      "A majority has stored “milk”, so it’s committed. What if S4 crashes now?",
    ]
  `);
  expect(told[0].most).toBeLessThan(2500);
});

test('a word survives the crash of the leader, and of two more', () => {
  const told = runWith(
    [200, storeWordAction('plums', 4)],
    [400, crash(4)],
    [1100, crash(1)],
    [1300, crash(3)],
    [1800, restart(4)],
  );
  expect(sentences(told, 2000)).toMatchInlineSnapshot(`
    [
      "S4 is the leader. Send it a word, and all five servers will store it.",
      "S4 is the leader. It adds “plums” to its log and sends it to the other servers.",
      "A majority has stored “plums”, so it’s committed. What if S4 crashes now?",
      "The leader, S4, crashes. Without its heartbeats, the other servers’ timers run down.",
      "S2 times out and starts term 2. Each term begins with an election and has at most one leader.",
      "S5 votes for S2, which now has two of the three votes it needs.",
      "S2 is the leader of term 2, with three of five votes. It still has “plums”.",
      "S1 crashes. The remaining three are just enough for a majority.",
      "Without a majority, nothing new can commit, but “plums” is still there. Try restarting a server.",
      "S4 is back. With three servers running, there’s a majority again.",
    ]
  `);
});

test('a word that only the crashed leader had is told again', () => {
  const told = sentences(runWith([200, storeWordAction('plums', 4)], [202, crash(4)]), 1500);
  expect(told.at(-2)).toMatchInlineSnapshot(
    `"S1 is the leader of term 2, with three of five votes. It never got “plums”, so the client retries."`,
  );
  expect(told.at(-1)).toMatchInlineSnapshot(
    `"A majority has stored “plums”, so it’s committed. Its color shows that it’s from term 2."`,
  );
});

test('a word told to two of five is no promise until a third is back', () => {
  const early = [100, 200, 300].map((at, i) => [at, crash(i + 1)] as const);
  const told = sentences(runWith(...early, [400, storeWordAction('plums', 4)], [800, restart(1)]), 1000);
  expect(told.slice(-3)).toMatchInlineSnapshot(`
    [
      "S4 adds “plums” to its log but can’t commit it without a majority.",
      "S1 is back, and S4 sends it the entries it missed.",
      "A majority has stored “plums”, so it’s committed and can’t be lost.",
    ]
  `);
});

test('whenever the leader crashes in the first minute, somebody is elected and knows the words', () => {
  for (let at = 10; at < 2000; at += 90) {
    const told = createHomeNarrator(
      runWith([at, crash(4)]),
      HOME_PAGE_RUN_START_TIME,
    )(HOME_PAGE_RUN_START_TIME + (at + 900) * 1000);
    expect(told.map(({ event }) => event.type)).toEqual(['leads', 'leaderDown', 'asks', 'vote', 'elected']);
    expect(told[4].event).toMatchObject({ word: 'milk', knows: true });
  }
});

test('each sentence comes before its motion, silence is short, and one can count the votes', () => {
  const run = runWith([400, crash(4)]);
  const narrator = createHomeNarrator(run, HOME_PAGE_RUN_START_TIME);
  let time = HOME_PAGE_RUN_START_TIME + 400_000;
  const scenes = () => narrator(time + 700_000);
  const tempo = createNarrationPacer({ time: () => time, scenes, usual: 1 / 30, isStill: () => false });
  /** When each sentence appeared, and when its event happened, in real milliseconds. */
  const shown: Record<string, number> = {};
  const moved: Record<string, number> = {};
  for (let now = 0; now < 11_000; now += 10) {
    const told = narrator(time + 1);
    const { at, event } = told[narrationIndexAt(told, time)];
    shown[event.type] ??= now;
    if (time >= at) moved[event.type] ??= now;
    time += Math.floor(tempo(10));
  }
  for (const type of ['asks', 'vote', 'elected']) expect(moved[type] - shown[type]).toBeGreaterThanOrEqual(290);
  expect(shown.asks - shown.leaderDown).toBeLessThanOrEqual(2500);
  expect(moved.elected - shown.asks).toBeGreaterThanOrEqual(3000);
});

test('a word stands beside the leader soon after the sentence about it, though the client first asks who is down', () => {
  const run = runWith([400, crash(4)], [1100, crash(1)], [1300, crash(3)], [1500, storeWordAction('plums', 4)]);
  const narrator = createHomeNarrator(run, HOME_PAGE_RUN_START_TIME);
  for (const isStill of [false, true]) {
    let time = HOME_PAGE_RUN_START_TIME + 1_500_000;
    const scenes = () => narrator(time + 700_000);
    const tempo = createNarrationPacer({ time: () => time, scenes, usual: 1 / 30, isStill: () => isStill });
    for (let now = 0; now <= 300; now += 10) time += Math.floor(tempo(10));
    const leader = simulateRaftRun(run, time).hosts.find(
      ({ status, server }) => status === 'up' && server.role === 'leader',
    );
    expect(putsIn(leader?.server.log ?? EMPTY_LOG).at(-1)?.text).toBe('plums');
  }
});

test('whatever the reader does, in whatever order, the last sentence is true', () => {
  let seed = 1;
  const random = (below: number) => {
    seed = (seed * 48271) % 2147483647;
    return seed % below;
  };
  for (let i = 0; i < 60; i++) {
    const down = new Set<number>();
    const acts: (readonly [number, Action])[] = [];
    for (let at = 50; at < 3000; at += 30 + random(500)) {
      const server = 1 + random(5);
      if (random(4) === 0) acts.push([at, storeWordAction(`w${at}`, acts.length + 4)]);
      else if (down.delete(server)) acts.push([at, restart(server)]);
      else {
        acts.push([at, crash(server)]);
        down.add(server);
      }
    }
    const run = runWith(...acts);
    const until = HOME_PAGE_RUN_START_TIME + 4_000_000;
    const { event } = createHomeNarrator(run, HOME_PAGE_RUN_START_TIME)(until).at(-1) ?? expect.fail();
    const { hosts } = simulateRaftRun(run, until);
    const up = hosts.filter(({ status }) => status === 'up');
    expect(event).toMatchObject({ up: 5 - down.size, all: 5 });
    expect(say(event)).not.toMatch(/undefined|NaN|\bno (?!leader)/);
    const leaders = up.filter(({ server }) => server.role === 'leader').map(({ id }) => id);
    if (event.type === 'elected') expect(leaders).toContain(event.server);
    if (event.type === 'kept') {
      const holders = hosts.filter(({ server }) => putsIn(server.log).some(({ text }) => text === event.word));
      expect(holders.length).toBeGreaterThanOrEqual(3);
    }
  }
});

test('a confirmation that was under way does not hide that too few are left', () => {
  const word = [200, storeWordAction('plums', 4)] as const;
  const kept = createHomeNarrator(
    runWith(word),
    HOME_PAGE_RUN_START_TIME,
  )(HOME_PAGE_RUN_START_TIME + 400_000).find(({ event }) => event.type === 'kept');
  const before = Math.floor(((kept?.at ?? 0) - HOME_PAGE_RUN_START_TIME) / 1000) - 4;
  const told = runWith(word, [before, crash(1)], [before + 1, crash(2)], [before + 2, crash(3)]);
  expect(sentences(told, 2000).at(-1)).toMatchInlineSnapshot(
    `"Without a majority, nothing new can commit, but “plums” is still there. Try restarting a server."`,
  );
});

test('a crash before the first frame is told', () => {
  expect(sentences(runWith([0, crash(4)]), 1)).toMatchInlineSnapshot(`
    [
      "The leader, S4, crashes. Without its heartbeats, the other servers’ timers run down.",
    ]
  `);
});

test('a word that a healthy cluster is told is sent once', () => {
  const run = createHomePageRun(['tea', 'bread', 'milk']);
  for (let at = 700_000; at < 1_500_000; at += 20_000) {
    const told = { ...run, actions: [...run.actions, { at, action: storeWordAction('plums', 4) }] };
    let requests = 0;
    simulateRaftRun(told, at + 300_000, ({ at: time, events }) => {
      if (time >= at)
        requests += events.filter((e) => e.type === 'send' && e.flight.packet.type === 'ClientRequest').length;
    });
    expect(requests).toBe(1);
  }
});

test('a majority is told only once the leader has counted it', () => {
  const run = createHomePageRun(['tea', 'bread', 'milk'], false);
  const told = createHomeNarrator(run, HOME_PAGE_RUN_START_TIME)(HOME_PAGE_RUN_START_TIME + 1_000_000);
  const kept = told.findIndex(({ event }) => event.type === 'kept');
  const begins = told[kept].at - 1;
  expect([narrationIndexAt(told, begins - 1), narrationIndexAt(told, begins)]).toEqual([kept - 1, kept]);
  const leader = frameAt(createTrace(run), begins).servers.find(({ role }) => role === 'leader');
  expect(leader?.commitIndex).toBe(leader?.log.index);
});

const eventsOf = (run: Run, until: number) =>
  createHomeNarrator(run, HOME_PAGE_RUN_START_TIME)(HOME_PAGE_RUN_START_TIME + until * 1000).map(({ event }) => event);

const PARTITION: Action = { type: 'partition', groups: [[3, 4]] };

test('a partitioned leader is replaced, and steps down when the network heals', () => {
  const events = eventsOf(
    runWith([200, PARTITION], [1500, storeWordAction('plums', 4)], [2500, { type: 'heal' }]),
    3000,
  );
  expect(events[1]).toMatchObject({ type: 'partitioned', majority: [1, 2, 5], stranded: 4 });
  expect(events.slice(-5).map(({ type }) => type)).toEqual(['elected', 'partitioned', 'kept', 'healed', 'stepsDown']);
});

test('four running servers are not called a majority when a partition splits them evenly', () => {
  expect(eventsOf(runWith([200, PARTITION], [210, crash(1)]), 3000).at(-1)).toMatchObject({
    type: 'partitioned',
    majority: [],
  });
});

/** Plays the demo as the page does, and returns each caption with the real second at which it appears. */
function playDemo(seconds: number, pause: number) {
  let run = createHomePageRun(homePageTexts.words, false);
  let narrator = createHomeNarrator(run, HOME_PAGE_RUN_START_TIME);
  let time = HOME_PAGE_RUN_START_TIME;
  const scenes = () => narrator(time + 700_000);
  const pace = createNarrationPacer({ time: () => time, scenes, usual: 1 / 30, isStill: () => false });
  const shown: { at: number; since: number; event: HomeNarrationEvent }[] = [];
  for (let now = 0; now < seconds * 1000; now += 50) {
    const { at, event, least } = scenes()[narrationIndexAt(scenes(), time)];
    if (at !== shown.at(-1)?.at) shown.push({ at, since: now, event });
    const waited = now - shown[shown.length - 1].since;
    const isDue = waited > 0 && waited % Math.max(pause, least) === 0;
    const action = isDue ? nextDemoAction(event, frameAt(createTrace(run), time), run, homePageTexts.words) : null;
    if (action !== null) {
      run = { ...run, actions: [...run.actions, { at: time, action }] };
      narrator = createHomeNarrator(run, HOME_PAGE_RUN_START_TIME);
    }
    time += Math.floor(pace(50));
  }
  return { run, time, shown };
}

test('within a minute, the demo explains terms, writes in each, and loses an uncommitted word', () => {
  const { run, time, shown } = playDemo(52, 3200);
  expect(shown.map(({ since, event }) => `${Math.round(since / 1000)} ${say(event)}`)).toMatchInlineSnapshot(`
    [
      "0 S4 is the leader. It adds “milk” to its log and sends it to the other servers.",
      "2 A majority has stored “milk”, so it’s committed. What if S4 crashes now?",
      "5 The leader, S4, crashes. Without its heartbeats, the other servers’ timers run down.",
      "7 S5 times out and starts term 2. Each term begins with an election and has at most one leader.",
      "12 S2 votes for S5, which now has two of the three votes it needs.",
      "13 S5 is the leader of term 2, with three of five votes. It still has “milk”.",
      "16 S5 is the leader. It adds “eggs” to its log and sends it to the other servers.",
      "18 A majority has stored “eggs”, so it’s committed. Its color shows that it’s from term 2.",
      "21 S4 is back, and S5 sends it the entries it missed.",
      "24 S5 is cut off from the majority. It still thinks it’s the leader, but it can’t commit new writes.",
      "28 S2 times out first, starts term 3, and asks the others to vote for it.",
      "30 S3 votes for S2, which now has two of the three votes it needs.",
      "31 S2 is the leader of term 3, with three of five votes. It still has “eggs”.",
      "34 S5, still in term 2, adds “jam” to its log. It can’t reach a majority, so it can’t commit it.",
      "38 S2 is the leader. It adds “oats” to its log and sends it to the other servers.",
      "40 A majority has stored “oats”, so it’s committed and can’t be lost.",
      "43 The network heals, and the servers can reach each other again.",
      "45 “jam” was never committed, and term 3’s leader has another entry in its place, so S5 deletes it.",
      "49 The leader, S2, crashes. Without its heartbeats, the other servers’ timers run down.",
      "51 S3 times out first, starts term 4, and asks the others to vote for it.",
    ]
  `);
  for (const written of [run, withOneKey(run)]) {
    for (const { server } of simulateRaftRun(written, time).hosts) {
      const words = putsIn(server.log).map(({ text }) => text);
      expect(words).toEqual(['tea', 'bread', 'milk', 'eggs', 'oats']);
    }
  }
});

test.each(sampleUnlessFull([3200, 3250, 3400, 4000], 1))(
  'the demo goes on and on when it waits %i ms between actions',
  (pause) => {
    const { shown } = playDemo(300, pause);
    expect(shown.filter(({ event }) => event.type === 'replaced').length).toBeGreaterThanOrEqual(4);
  },
);
