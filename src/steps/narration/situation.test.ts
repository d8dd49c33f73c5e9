import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { entryAt } from '../../engine/cluster-model';
import { decodeRun } from '../../engine/share/run-link';
import { defaultRunConfig, MILLISECOND, type Run, SECOND } from '../../engine/sim';
import { becameLeader, commitIndexAdvance } from '../../engine/trace/explain/detect-server-changes';
import { explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, extendTrace, forkTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { assert } from '../../engine/utils';
import { situationTexts as en } from '../../i18n/en/explanations/situations';
import { type Situation, situationText } from '../../i18n/situation-text-params';
import { situationTexts as zh } from '../../i18n/zh/explanations/situations';
import { runArbitrary } from '../../testing/arbitrary/arbitrary-actions';
import { type ActionAt, ledTrace } from '../../testing/runs/led-trace';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { IS_FULL_TEST } from '../../testing/seeded-sample';
import { situationAt } from './situation';

const situationIn = (trace: Trace, milliseconds: number) =>
  situationAt(trace, frameAt(trace, milliseconds * MILLISECOND));

function said(trace: Trace, milliseconds: number, texts = en): string {
  const situation = situationAt(trace, frameAt(trace, milliseconds * MILLISECOND));
  if (situation.type === 'event') return explanationTopicOf(situation.transition);
  return situationText(texts, situation, true).says;
}

/** The types of the situations in a period, without consecutive repeats. */
function typesOf(trace: Trace, from: number, to: number): string[] {
  const all = Array.from(
    { length: (to - from) / 5 },
    (_, i) => situationAt(trace, frameAt(trace, (from + 5 * i) * MILLISECOND)).type,
  );
  return all.filter((type, i) => type !== all[i - 1]);
}

const crash = (at: number, server: number): ActionAt => [at, { type: 'crash', server }];
const write = (at: number, to: number | null): ActionAt => [
  at,
  { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '8' }, to },
];
/** A partition cuts S1 and S2 off, and S3 is elected by the other three. */
const CUT: ActionAt[] = [
  [200, { type: 'partition', groups: [[1, 2]] }],
  [260, { type: 'expireTimer', server: 3 }],
];

const once = (at: number, value: string, to: number): ActionAt => [
  at,
  { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value }, to, once: true },
];

const TRANSFER: ActionAt = [200, { type: 'transfer', server: 1, to: 2 }];

test('an outage after a transfer also says how long writes were blocked', () => {
  const trace = ledTrace(TRANSFER);
  extendTrace(trace, SECOND);
  const blocked = trace.spans[1].find(({ role }) => role === 'leader')!.from - 200 * MILLISECOND;
  expect(situationIn(trace, 260)).toMatchObject({ type: 'recovered', withTransfer: blocked });
  expect(said(trace, 260)).toMatch(/unavailable for \d+\sms, or \d+\sms counting the transfer/);
});

test('a write that a transfer rejected says so, and can be sent to the new leader', () => {
  const trace = ledTrace(TRANSFER, once(201, '9', 1));
  extendTrace(trace, SECOND);
  const { at } = transitionsBetween(trace, 0, SECOND).find(({ rules }) => rules.includes('holdForTransfer'))!;
  for (const time of [at / MILLISECOND + 0.5, 240, 900])
    expect(said(trace, time)).toBe('S1 rejected x←9 because it was transferring leadership.');
  expect(situationIn(trace, at / MILLISECOND + 0.5)).not.toHaveProperty('remedy');
  expect(situationIn(trace, 900)).toMatchObject({ remedy: { to: 2 } });
});

test('a reader who jumps to the end of a partition’s election is told about both leaders', () => {
  const trace = ledTrace(...CUT);
  const frame = frameAt(trace, 340 * MILLISECOND);
  expect([false, true].map((jumps) => situationAt(trace, frame, jumps).type)).toEqual(['recovered', 'twoLeaders']);
});

test('an election, a write and a crash are told as they go on', () => {
  const trace = ledTrace(write(300, 1), crash(600, 1), [700, { type: 'expireTimer', server: 2 }]);
  expect(typesOf(trace, 0, 1500).join(' ')).toBe(
    'leaderless election elected heartbeats sending copying committed heartbeats leaderless election recovered away',
  );
  expect(said(trace, 250)).toMatchInlineSnapshot(
    `"S1 is the leader. Its heartbeats (the dots) reset the followers’ timers."`,
  );
  expect(said(trace, 650)).toMatchInlineSnapshot(`"S1 is down. Without its heartbeats, the followers will time out."`);
});

test('a restarted follower catches up', () => {
  const trace = ledTrace(crash(200, 3), write(300, 1), [600, { type: 'restart', server: 3 }]);
  expect(typesOf(trace, 590, 1200)).toEqual(['away', 'back', 'catchingUp', 'caughtUp', 'heartbeats']);
  expect(said(trace, 640)).toMatchInlineSnapshot(`"S3 is behind and catching up with S1’s log."`);
});

test('only a server that had crashed is back after a restart', () => {
  const restart: ActionAt = [600, { type: 'restart', server: 3 }];
  expect(typesOf(ledTrace(crash(590, 3), restart), 600, 700)).toContain('back');
  expect(typesOf(ledTrace([590, { type: 'pause', server: 3 }], restart), 600, 700)).not.toContain('back');
  expect(typesOf(ledTrace(restart), 600, 700)).not.toContain('back');
});

test('a leader is cut off, then there are two, for as long as the cut lasts', () => {
  const trace = ledTrace(...CUT, [5000, { type: 'heal' }]);
  expect(said(trace, 210)).toMatchInlineSnapshot(`"S1 can’t reach a majority, but it still thinks it’s the leader."`);
  expect(said(trace, 350)).toBe('S3 is the new leader. The cluster was unavailable for 100\u00a0ms.');
  expect(said(trace, 4999)).toBe(said(trace, 450));
  expect(said(trace, 450)).toMatchInlineSnapshot(
    `"There are two leaders, S1 and S3. Only S3 has a majority behind it."`,
  );
  expect(said(trace, 350, zh)).toMatchInlineSnapshot(`"S3 成为新的领导者。集群有 100 毫秒不可用。"`);
  expect(typesOf(trace, 4990, 5500)).toEqual(expect.arrayContaining(['deposed', 'heartbeats']));
});

test('a write that was sent once stays lost, until the reader sends it again', () => {
  const demo: ActionAt[] = [...CUT, once(400, '2', 1), once(600, '7', 3), [800, { type: 'heal' }]];
  const valuesOf = (trace: Trace) => frameAt(trace, 6 * SECOND).servers.map(({ values }) => values.get('x'));
  const trace = ledTrace(...demo);
  expect(said(trace, 450)).toMatchInlineSnapshot(`"x←2 stays uncommitted because S1 can’t reach a majority."`);
  expect(valuesOf(trace)).toEqual(Array(5).fill('7'));
  expect(said(trace, 1200)).toMatchInlineSnapshot(
    `"Your write x←2 was lost. It never reached a majority, and S3 overwrote it."`,
  );
  const lost = situationAt(trace, frameAt(trace, 1200 * MILLISECOND));
  assert(lost.type === 'lostWrite' && lost.remedy !== undefined, 'it offers to send it again');
  expect(valuesOf(ledTrace(...demo, [1200, lost.remedy]))).toEqual(Array(5).fill('2'));
});

test('a write whose leader has crashed can be sent again, and is executed once', () => {
  const add: ActionAt = [
    300,
    { type: 'clientRequest', client: 1, operation: { type: 'inc', key: 'x' }, to: 1, once: true },
  ];
  const steps: ActionAt[] = [add, crash(328, 1), [400, { type: 'expireTimer', server: 2 }]];
  const open = situationAt(ledTrace(...steps), frameAt(ledTrace(...steps), SECOND));
  assert(open.type === 'unanswered' && open.remedy !== undefined, 'it says so');
  const { servers, clients } = frameAt(ledTrace(...steps, [1000, open.remedy]), 2 * SECOND);
  expect([servers[1].values.get('x'), clients[0].recent[0].status]).toEqual(['1', 'ok']);
});

test('with a rule off there is a sentence, and it names the harm', () => {
  const options = { ...defaultRunConfig(5).options, off: ['noElectionRestriction'] } as const;
  const trace = ledTrace(
    [100, { type: 'setOptions', options }],
    crash(200, 3),
    write(300, 1),
    [600, { type: 'restart', server: 3 }],
    [601, { type: 'expireTimer', server: 3 }],
  );
  expect(said(trace, 400)).toMatchInlineSnapshot(`"S1 has committed x←8."`);
  expect(said(trace, 700)).toMatchInlineSnapshot(`"Entry 2 (x←8) was committed, but the leader, S3, doesn’t have it."`);
});

test('too few servers are told from too few links', () => {
  expect(said(ledTrace(crash(200, 1), crash(201, 2)), 320)).toMatchInlineSnapshot(
    `"S1 is down. Without its heartbeats, the followers will time out."`,
  );
  expect(said(ledTrace(crash(200, 1), crash(201, 2), crash(202, 3)), 900)).toMatchInlineSnapshot(
    `"Two of five servers are up, and a majority is three."`,
  );
  expect(said(ledTrace(crash(200, 3), [201, { type: 'partition', groups: [[1, 2]] }]), 900)).toMatchInlineSnapshot(
    `"No server can reach a majority."`,
  );
});

test('a split vote is named, also behind a cut, and so is its end', () => {
  expect(said(ledTrace([200, { type: 'alignTimers' }]), 260)).toMatchInlineSnapshot(
    `"The vote is split, so no candidate has a majority in term 2."`,
  );
  const trace = ledTrace(CUT[0], [260, { type: 'alignTimers' }]);
  expect(typesOf(trace, 250, 1500).slice(0, 3)).toEqual(['leaderCutOff', 'splitVote', 'election']);
  const times = Array.from({ length: 100 }, (_, i) => 300 + 5 * i);
  expect(times.map((at) => situationIn(trace, at))).toContainEqual(
    expect.objectContaining({ type: 'election', isAfterTie: true }),
  );
});

test('candidates in a minority are no split vote', () => {
  const trace = ledTrace([200, { type: 'partition', groups: [[4, 5]] }]);
  expect(typesOf(trace, 200, 3000)).toEqual(['cutOff', 'away', 'termClimbs']);
});

test('PreVote gets the credit when an isolated server stays in its term', () => {
  const options = { ...defaultRunConfig().options, preVote: true };
  const trace = ledTrace([100, { type: 'setOptions', options }], [200, { type: 'isolate', server: 4 }]);
  expect(typesOf(trace, 200, 1200)).toEqual(['cutOff', 'away', 'termStays']);
});

test('Sticky leader gets the credit even if one removed server denies the other its vote', () => {
  const link = decodeRun('AfqoZ-7QYH__6vpH0vS9SxyA5Mc');
  assert(link.ok, 'the link can be read');
  const run = link.value as Run;
  const action = { type: 'setOptions', options: { ...run.config.options, stickyLeader: true } } as const;
  const trace = createTrace({ ...run, actions: [...run.actions, { at: 1045 * MILLISECOND, action }] });
  expect(typesOf(trace, 1200, 2000)).toEqual(['ignored']);
});

test('a write is lost once it is overwritten, and not before', () => {
  const trace = ledTrace(...CUT, write(400, 1), [9000, { type: 'heal' }], crash(12_000, 5));
  expect(said(trace, 8999)).toMatchInlineSnapshot(
    `"There are two leaders, S1 and S3. Only S3 has a majority behind it."`,
  );
  expect(said(trace, 9300)).toMatchInlineSnapshot(
    `"Your write x←8 was lost. It never reached a majority, and S3 overwrote it."`,
  );
  expect(said(trace, 11_999)).toMatchInlineSnapshot(
    `"S3 is the leader. Its heartbeats (the dots) reset the followers’ timers."`,
  );
  expect(said(trace, 12_100)).toMatchInlineSnapshot(`"S5 is down, but S3 still has a majority."`);
});

test('a write that its client has sent again is explained when it reappears', () => {
  const trace = ledTrace(...CUT, write(400, 1), [500, { type: 'heal' }]);
  expect(said(trace, 900)).toMatchInlineSnapshot(`"S3 overwrote x←8, but the client retried, so x←8 is back."`);
});

test('an automatic client’s retry is explained too', () => {
  const trace = ledTrace([60, { type: 'setClients', interval: 50 * MILLISECOND }], ...CUT, [1500, { type: 'heal' }]);
  expect(said(trace, 1700)).toMatchInlineSnapshot(`"S3 overwrote x←6, but the client retried, so x←6 is back."`);
});

test('a lost write stops being the subject once a steady load has moved on', () => {
  const lost = [...CUT, once(400, '2', 1), [800, { type: 'heal' }]] satisfies Parameters<typeof ledTrace>;
  const typeIn = (trace: ReturnType<typeof ledTrace>) => situationAt(trace, frameAt(trace, 2500 * MILLISECOND)).type;
  expect(typeIn(ledTrace(...lost))).toBe('unanswered');
  expect(typeIn(ledTrace(...lost, [1200, { type: 'setClients', interval: 100 * MILLISECOND, steady: true }]))).not.toBe(
    'unanswered',
  );
});

test('every write that healing discards is mentioned, even past the end of the new leader’s log', () => {
  const trace = ledTrace(...CUT, once(400, '2', 1), once(450, '3', 1), [800, { type: 'heal' }]);
  expect(said(trace, 1000)).toMatchInlineSnapshot(
    `"x←2 and x←3 were lost. They never reached a majority, and S3 overwrote them."`,
  );
  expect(said(trace, 1000, zh)).toContain('x←2、x←3');
});

test('a lost message is named with its sender and its receiver', () => {
  const { key } = frameAt(ledTrace(), 25 * MILLISECOND).messages[0];
  const trace = ledTrace([25, { type: 'drop', message: key }]);
  expect(said(trace, 100)).toMatchInlineSnapshot(`"S1’s vote request to S2 was lost."`);
  expect(said(trace, 900)).toMatchInlineSnapshot(
    `"S1 is the leader. Its heartbeats (the dots) reset the followers’ timers."`,
  );
});

test('a sixth server waits, joins and has joined', () => {
  const voters = [1, 2, 3, 4, 5, 6];
  const trace = ledTrace(
    [200, { type: 'addServer' }],
    [300, { type: 'changeMembers', server: 1, voters, joint: false }],
  );
  expect(said(trace, 250)).toMatchInlineSnapshot(`"S6 isn’t a member yet. Only a leader can add it."`);
  expect(said(trace, 310)).toMatchInlineSnapshot(`"S6 is joining. It has to catch up before it becomes a voter."`);
  expect(said(trace, 600)).toMatchInlineSnapshot(`"S6 has joined. A majority is now four of six."`);
});

test('a new server that crashes blocks other changes until it’s removed', () => {
  const trace = ledTrace(
    [100, { type: 'addServer' }],
    [200, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5, 6], joint: false }],
    [201, { type: 'crash', server: 6 }],
    [700, { type: 'addServer' }],
    [900, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5], joint: false }],
  );
  expect(said(trace, 600)).toMatchInlineSnapshot(
    `"S6 can’t catch up while it’s down. Other membership changes wait until it’s back or removed."`,
  );
  expect(said(trace, 710)).toBe(said(trace, 600));
  expect(said(trace, 910)).toMatchInlineSnapshot(`"S1 canceled the change before appending it, so S6 won’t join."`);
  expect(typesOf(trace, 900, 1500)).toEqual(['canceledJoin', 'heartbeats']);
});

test.each([
  ['AQDQUqjHG_qB4H5H', 6000, { type: 'removed', server: 5 }],
  ['AcGogo1QYH__9lfh9L0vUMcgnyY', 1400, { type: 'removed', server: 2, hasEntry: true, replayWith: 'stickyLeader' }],
  ['Ae8wSIHQyGnKI8WcBqAUBPxdcBqBmT4Gtr_GAoi2q38YCOEJngYW18jB2g', 1348, { type: 'unanswered', isCommitted: true }],
  ['AQDQsPMx_DXMF5onNk5wgCLz', 4000, { type: 'deaf', server: 2, replayWith: 'noPreVote' }],
  ['Af1Y4eeRFFgAAEgKKpIgI0kUBKt2gKV3ggEQAmBnkw', 3075, { type: 'staleCandidate', server: 1, term: 2 }],
  ['AUBWUHSCjFG_FMf8AFBQ', 1771, { type: 'election', isAfterTie: true, candidates: [4, 5], term: 3 }],
  // A waiting client, an earlier write, or a setting must not hide what happened to the leader.
  ['Acm04_1QUutoChfgAN3e', 325, { fallen: 1 }],
  ['AcN0Y__Qku3-LO93QE-MBRNv8YCOcs8Wn4Iat-CGq3u6APLl', 520, { type: 'election', term: 2 }],
  ['AcjJi5oQM128WcyfAFCM', 205, { type: 'elected', leader: { id: 4, term: 1 } }],
  ['AcjJi5oQc128WcyfAZ-MBRc-8WskyTMnwAgX', 386, { type: 'election', term: 2 }],
])('the run %s has its cause at %i ms', (link, at, cause) => {
  const run = decodeRun(link);
  assert(run.ok, 'the link can be read');
  expect(situationIn(createTrace(run.value), at)).toMatchObject(cause);
});

test('a removed server is named with the leader that it deposed, and never with a term that is over', () => {
  const trace = ledTrace([300, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4], joint: false }]);
  const times = Array.from({ length: 200 }, (_, i) => 400 + 10 * i);
  expect(times.map((at) => situationIn(trace, at))).toContainEqual(
    expect.objectContaining({ type: 'removed', server: 5, deposed: 1 }),
  );
  for (const frame of times.map((at) => frameAt(trace, at * MILLISECOND))) {
    const situation = situationAt(trace, frame);
    if ('term' in situation) expect(situation.term).toBe(Math.max(...frame.servers.map(({ term }) => term)));
  }
});

test('an action that changes no situation is told itself', () => {
  const trace = ledTrace(...CUT, crash(600, 2));
  expect(situationIn(trace, 610)).toMatchObject({ type: 'stopped', server: 2 });
  expect(said(trace, 800)).toMatchInlineSnapshot(
    `"There are two leaders, S1 and S3. Only S3 has a majority behind it."`,
  );
});

test('one broken link is named, with whom it leaves without heartbeats', () => {
  const cut = (at: number, from: number, to: number): ActionAt => [at, { type: 'cut', from, to }];
  const trace = ledTrace(cut(200, 3, 1), cut(300, 1, 3));
  expect(said(trace, 250)).toMatchInlineSnapshot(`"The link from S3 to S1 is broken."`);
  expect(said(trace, 310)).toMatchInlineSnapshot(`"The link between S1 and S3 is broken. S3 gets no heartbeats."`);
});

test('slow messages and a healed cut are no split vote', () => {
  const quality = { ...defaultRunConfig().network, latency: { min: 300_000, max: 400_000 } };
  const slow = typesOf(ledTrace([200, { type: 'setNetwork', quality }]), 200, 2000);
  expect(slow).toContain('election');
  expect(slow).not.toContain('splitVote');
  const healed = typesOf(ledTrace([200, { type: 'isolate', server: 4 }], [1200, { type: 'heal' }]), 1190, 1400);
  expect(healed.slice(0, 4)).toEqual(['termClimbs', 'healed', 'returning', 'disrupted']);
});

test('a read gets its answer, and a stale one is named', () => {
  const read = (to: number): ActionAt => [
    700,
    { type: 'clientRequest', client: 1, operation: { type: 'read', key: 'x', mode: 'stale' }, to },
  ];
  const steps = [once(100, '2', 1), ...CUT, once(400, '7', 3)];
  expect(said(ledTrace(...steps, read(1)), 760)).toMatchInlineSnapshot(
    `"That’s a stale read. S1 answered x = 2, but x = 7 was already committed."`,
  );
  expect(said(ledTrace(...steps, read(3)), 760)).toMatchInlineSnapshot(
    `"S3 answered x = 7. It didn’t check, so the value could be stale."`,
  );
});

test('an earlier write that arrives later is named', () => {
  const trace = ledTrace(crash(200, 1), [210, { type: 'expireTimer', server: 2 }], write(220, 1), once(300, '5', 2), [
    400,
    { type: 'restart', server: 1 },
  ]);
  expect(typesOf(trace, 400, 1200)).toContain('lateWrite');
});

test('an entry on a majority that was never committed is named when a leader without it is elected', () => {
  const [{ run, end }] = lessonOrThrow(
    'S1: 1 | 2, down / S2: 1 | 2 / S3: 1 | 2 / S4: 1 | / S5: 1 | 3\nelect S5',
  ).scenes;
  expect(said(createTrace(run), end / MILLISECOND)).toMatchInlineSnapshot(
    `"Entry 2 reached a majority but was never committed, so S5 can overwrite it."`,
  );
});

/** A leader winning a term or committing. `isNew` means that the election or entry began after the sentence. */
interface Feat {
  readonly type: 'wins' | 'commits';
  readonly server: number;
  readonly term: number;
  readonly isNew: boolean;
}

/** The wins and commits in the next second, if the only further action is a write to every server. */
function featsAfter(past: Trace, time: number): Feat[] {
  const { servers } = frameAt(past, time);
  const writes = servers.map(({ id }) => ({ at: time + id, action: write(0, id)[1] }));
  const trace = forkTrace(past, {
    ...past.run,
    actions: [...past.run.actions.filter(({ at }) => at <= time), ...writes],
  });
  extendTrace(trace, time + SECOND);
  return transitionsBetween(trace, time, time + SECOND).flatMap((step): Feat[] => {
    const { server, after } = step;
    if (server === null || after?.role !== 'leader') return [];
    const { currentTerm: term, log, commitIndex = 0 } = after;
    if (becameLeader(step)) return [{ type: 'wins', server, term, isNew: term > servers[server - 1].term }];
    if (log === undefined || commitIndexAdvance(step) === null) return [];
    const isNew = servers.every((one) => entryAt(one.log, commitIndex)?.term !== entryAt(log, commitIndex)?.term);
    return [{ type: 'commits', server, term, isNew }];
  });
}

/** A test for what a situation says can't happen, or null if it makes no such claim. */
function ruledOutBy(situation: Situation): ((feat: Feat) => boolean) | null {
  switch (situation.type) {
    case 'tooFewUp':
    case 'noMajority':
      return ({ isNew }) => isNew;
    case 'leaderCutOff':
      return ({ type, isNew, server }) => type === 'commits' && isNew && server === situation.leader;
    case 'twoLeaders':
      return ({ isNew, server, term }) =>
        isNew && server !== situation.able && situation.leaders.some((one) => one.id === server && one.term === term);
    case 'splitVote':
      return ({ term }) => term === situation.term;
    case 'staleCandidate':
      return ({ term, server }) => term === situation.term && server === situation.server;
    default:
      return null;
  }
}

test('what a sentence says cannot happen does not', async () => {
  const seen = new Set<string>();
  const holds = fc.property(runArbitrary, (any) => {
    const actions = any.actions.filter(({ action }) => !['decide', 'setOptions', 'wipe'].includes(action.type));
    const { options, clients } = any.config;
    const config = {
      ...any.config,
      initial: null,
      options: { ...options, off: [] },
      clients: { ...clients, count: 3 },
    };
    const trace = createTrace({ ...any, config, actions });
    let before = '';
    for (let time = 0; time < 2500 * MILLISECOND; time += 7 * MILLISECOND) {
      const situation = situationAt(trace, frameAt(trace, time));
      const now = situation.type === 'event' ? '' : JSON.stringify(situation);
      if (situation.type !== 'event' && now !== before) {
        seen.add(situation.type);
        expect(situationText(en, situation, true).says.length, now).toBeLessThanOrEqual(110);
        const isRuledOut = ruledOutBy(situation);
        if (isRuledOut) expect(featsAfter(trace, time).filter(isRuledOut), `${now} at ${time}`).toEqual([]);
      }
      before = now;
    }
  });
  const examples = [CUT, [crash(200, 1), crash(201, 2), crash(202, 3)]].map((steps): [Run] => [
    ledTrace(...steps).run as Run,
  ]);
  await fc.assert(holds, { numRuns: IS_FULL_TEST ? 60 : 7, examples });
  expect([...seen]).toEqual(expect.arrayContaining(['tooFewUp', 'leaderCutOff', 'twoLeaders']));
});
