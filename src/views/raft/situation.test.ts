import fc from 'fast-check';
import { expect, test } from 'vitest';
import { entryAt } from '../../engine/cluster-model';
import { decodeRun } from '../../engine/share/run-link';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Run,
  SECOND,
  withRecordedAction,
} from '../../engine/sim';
import { becameLeader, commitIndexAdvance } from '../../engine/trace/explain/detect-server-changes';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, extendTrace, forkTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { assert } from '../../engine/utils';
import { situationTexts as en } from '../../i18n/en/explanations/situations';
import { type Situation, situationText } from '../../i18n/situation-text-params';
import { situationTexts as zh } from '../../i18n/zh/explanations/situations';
import { runArbitrary } from '../../testing/arbitrary-actions';
import { IS_FULL_TEST } from '../../testing/seeded-sample';
import { situationAt } from './situation';

type Step = readonly [milliseconds: number, action: Action];

/** S1 leads five servers from about 50 ms on. */
function traceOf(...steps: Step[]): Trace {
  const all: Step[] = [[20, { type: 'expireTimer', server: 1 }], ...steps];
  const start = createRaftRun(3, defaultRunConfig(5));
  return createTrace(all.reduce((run, [at, action]) => withRecordedAction(run, at * MILLISECOND, action), start));
}

function said(trace: Trace, milliseconds: number, texts = en): string | null {
  const situation = situationAt(trace, frameAt(trace, milliseconds * MILLISECOND));
  return situation && situationText(texts, situation, true).join(' ');
}

const crash = (at: number, server: number): Step => [at, { type: 'crash', server }];
const write = (at: number, to: number | null): Step => [
  at,
  { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: '8' }, to },
];
/** S3 wins on the other side. */
const CUT: Step[] = [
  [200, { type: 'partition', groups: [[1, 2]] }],
  [260, { type: 'expireTimer', server: 3 }],
];

test('a healthy cluster, a write and a new leader need no name', () => {
  const trace = traceOf(write(200, 1), crash(400, 1), [420, { type: 'expireTimer', server: 2 }]);
  for (let at = 0; at < 1500; at += 25) expect(said(trace, at)).toBeNull();
});

test('a leader is cut off, then there are two, for as long as the cut lasts', () => {
  const trace = traceOf(...CUT, [5000, { type: 'heal' }]);
  expect(said(trace, 210)).toMatch(/^S1 is cut off from a majority/);
  for (const at of [350, 4999])
    expect(said(trace, at)).toBe('Two leaders: S1 of term 1 and S3 of term 2. Only S3 can commit new writes.');
  expect(said(trace, 350, zh)).toContain('只有 S3 能提交');
  expect(said(trace, 5300)).toBeNull();
});

test('too few servers are told from too few links', () => {
  expect(said(traceOf(crash(200, 1), crash(201, 2)), 210)).toBeNull();
  expect(said(traceOf(crash(200, 1), crash(201, 2), crash(202, 3)), 900)).toMatch(
    /^Three of five are down: a write sent now/,
  );
  expect(said(traceOf(crash(200, 3), [201, { type: 'partition', groups: [[1, 2]] }]), 900)).toMatch(/^Nobody reaches/);
});

test('a split vote is named until the next action', () => {
  const trace = traceOf([200, { type: 'alignTimers' }], write(3000, null));
  expect(said(trace, 260)).toMatch(/^A split vote: S2, S3, S4 and S5 are candidates in term 2, and none can/);
  expect(said(trace, 2900)).toMatch(/^A split vote: .* S\d won term \d\.$/);
  expect(said(trace, 3100)).toBeNull();
});

test('candidates in a minority are no split vote', () => {
  const trace = traceOf([200, { type: 'partition', groups: [[4, 5]] }]);
  for (let at = 200; at < 3000; at += 50) expect(said(trace, at)).toBeNull();
});

test('a write is lost once it is overwritten, and not before', () => {
  const trace = traceOf(...CUT, write(400, 1), [9000, { type: 'heal' }], crash(12_000, 5));
  expect(said(trace, 8999)).toMatch(/^Two leaders/);
  for (const at of [9300, 11_999])
    expect(said(trace, at)).toBe('Your x←8 is lost: S3 overwrote it. It had never been committed.');
  expect(said(trace, 12_100)).toBeNull();
});

test('a write that its client has sent again names its new entry', () => {
  const trace = traceOf(...CUT, write(400, 1), [500, { type: 'heal' }]);
  expect(said(trace, 3000)).toBe(
    'Your x←8 was lost: S3 overwrote it. The client sent it again, and it became entry 3.',
  );
});

test('a lost message is named with its sender and its receiver', () => {
  const { key, to } = frameAt(traceOf(), 25 * MILLISECOND).messages[0];
  expect(said(traceOf([25, { type: 'drop', message: key }]), 900)).toBe(
    `S1’s vote request to S${to} was lost. S1 needs a majority, not every vote.`,
  );
});

test('a sixth server waits, joins and has joined', () => {
  const voters = [1, 2, 3, 4, 5, 6];
  const trace = traceOf(
    [200, { type: 'addServer' }],
    [300, { type: 'changeMembers', server: 1, voters, joint: false }],
  );
  expect(said(trace, 250)).toMatch(/^S6 is no member yet/);
  expect(said(trace, 310)).toMatch(/^S6 is joining/);
  expect(said(trace, 900)).toBe('S6 has joined. There are six members now, and a majority is four.');
});

test.each([
  ['AQDQUqjHG_qB4H5H', 6000, /^S5 was removed, but does not know.*Sticky leader/],
  ['AQDQsPMx_DXMF5onNk5wgCLz', 4000, /^S2 is heard, but hears nobody.*PreVote/],
  ['Af1Y4eeRFFgAAEgKKpIgI0kUBKt2gKV3ggEQAmBnkw', 3075, /^S1 cannot win term 2: its log is behind, so S2, S4 and S5/],
  // S4 is about to win term 3.
  ['AUBWUHSCjFG_FMf8AFBQ', 1771, /^A split vote: .* in term 2\./],
])('the run %s has its cause at %i ms', (link, at, cause) => {
  const run = decodeRun(link);
  assert(run.ok, 'the link can be read');
  expect(said(createTrace(run.value), at)).toMatch(cause);
});

test('one broken link is named, with whom it leaves without heartbeats', () => {
  const cut = (at: number, from: number, to: number): Step => [at, { type: 'cut', from, to }];
  const trace = traceOf(cut(200, 3, 1), cut(300, 1, 3));
  expect(said(trace, 250)).toBe('The link from S3 to S1 is broken. A leader needs a majority, not every link.');
  expect(said(trace, 310)).toBe('The link between S1 and S3 is broken. S3 gets no heartbeats, so it times out.');
});

/** What a leader does: it wins a term or commits. `isNew`: the election or entry began after the sentence. */
interface Feat {
  readonly type: 'wins' | 'commits';
  readonly server: number;
  readonly term: number;
  readonly isNew: boolean;
}

/** What happens in the next second if nobody does anything but write to every server. */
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

function rulesOut(situation: Situation, { type, server, term, isNew }: Feat): boolean {
  switch (situation.type) {
    case 'tooFewUp':
    case 'noMajority':
      return isNew;
    case 'leaderCutOff':
      return type === 'commits' && isNew && server === situation.leader;
    case 'twoLeaders':
      return (
        isNew && server !== situation.able && situation.leaders.some((one) => one.id === server && one.term === term)
      );
    case 'splitVote':
      return term === situation.term && situation.candidates.includes(server);
    case 'staleCandidate':
      return term === situation.term && server === situation.server;
    default:
      return false;
  }
}

test('what a sentence says cannot happen does not', () => {
  const seen = new Set<string>();
  const holds = fc.property(runArbitrary, (any) => {
    const actions = any.actions.filter(({ action }) => action.type !== 'decide' && action.type !== 'setOptions');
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
      const now = JSON.stringify(situation);
      if (situation !== null && now !== before) {
        seen.add(situation.type);
        expect(
          featsAfter(trace, time).filter((feat) => rulesOut(situation, feat)),
          `${now} at ${time}`,
        ).toEqual([]);
      }
      before = now;
    }
  });
  const examples = [CUT, [crash(200, 1), crash(201, 2), crash(202, 3)]].map((steps): [Run] => [
    traceOf(...steps).run as Run,
  ]);
  fc.assert(holds, { numRuns: IS_FULL_TEST ? 60 : 14, examples });
  expect([...seen]).toEqual(expect.arrayContaining(['tooFewUp', 'leaderCutOff', 'twoLeaders']));
});
