import { describe, expect, it } from 'vitest';
import { appendToLog, EMPTY_CONFIGURATION, EMPTY_LOG, type Log, type Role, truncateFrom } from '../cluster-model';
import {
  createRaftCluster,
  createRaftRun,
  type ServerSummary,
  type SimulatedCluster,
  type Transition,
  type TransitionEvent,
} from '../sim';
import { ElectionSafetyCheck } from './election-safety';
import { LeaderAppendOnlyCheck } from './leader-append-only';
import { LeaderCompletenessCheck } from './leader-completeness';
import { LogMatchingCheck } from './log-matching';
import type { SafetyPropertyCheck } from './safety-property';
import { StateMachineSafetyCheck } from './state-machine-safety';

const put = (value: string) =>
  ({ type: 'client', client: 1, serial: 1, oldest: 1, operation: { type: 'put', key: 'x', value } }) as const;

const state = (currentTerm: number, role: Role, log: Log = EMPTY_LOG, commitIndex = 0): ServerSummary => ({
  status: 'up',
  role,
  currentTerm,
  votedFor: null,
  commitIndex,
  lastApplied: 0,
  log,
  snapshot: null,
  configuration: EMPTY_CONFIGURATION,
});

let count = 0;

/** A transition that changes a server's state. */
function change(
  server: number,
  before: ServerSummary,
  after: ServerSummary,
  events: TransitionEvent[] = [],
): Transition {
  count++;
  const nothing = { cause: 0, client: null, flight: null, action: null, rules: [] };
  return { ...nothing, seq: count, at: count, kind: 'deliver', server, events, before, after };
}

const cluster = (): SimulatedCluster => createRaftCluster(createRaftRun(1));

const judge = (check: SafetyPropertyCheck, ...transitions: Transition[]) =>
  transitions.map((transition) => check.check(transition, cluster())?.property ?? null);

describe('Election Safety', () => {
  const win = (server: number, term: number) => change(server, state(term, 'candidate'), state(term, 'leader'));

  it('allows one leader per term, and the same one again', () => {
    expect(judge(new ElectionSafetyCheck(), win(1, 1), win(2, 2), win(2, 2))).toEqual([null, null, null]);
  });

  it('detects a second leader in a term', () => {
    expect(judge(new ElectionSafetyCheck(), win(1, 3), win(2, 3))).toEqual([null, 'electionSafety']);
  });
});

describe('Leader Append-Only', () => {
  const log = appendToLog(appendToLog(EMPTY_LOG, 1, put('1')), 1, put('2'));

  it('allows a leader to append, and a follower to delete', () => {
    const appended = change(1, state(1, 'leader', log), state(1, 'leader', appendToLog(log, 1, put('3'))));
    const deleted = change(2, state(1, 'follower', log), state(1, 'follower', truncateFrom(log, 2)));
    expect(judge(new LeaderAppendOnlyCheck(), appended, deleted)).toEqual([null, null]);
  });

  it('detects a leader that deletes or overwrites entries', () => {
    const kept = truncateFrom(log, 2);
    const deleted = change(1, state(1, 'leader', log), state(1, 'leader', kept));
    const overwritten = change(1, state(1, 'leader', log), state(1, 'leader', appendToLog(kept, 1, put('9'))));
    expect(judge(new LeaderAppendOnlyCheck(), deleted, overwritten)).toEqual(['leaderAppendOnly', 'leaderAppendOnly']);
  });
});

describe('Log Matching', () => {
  const grow = (server: number, log: Log) => change(server, state(2, 'follower'), state(2, 'follower', log));
  const one = appendToLog(EMPTY_LOG, 1, put('1'));

  it('allows equal logs, even as separate objects, and logs that diverge', () => {
    const twin = appendToLog(EMPTY_LOG, 1, put('1'));
    const checks = judge(
      new LogMatchingCheck(cluster()),
      grow(1, one),
      grow(2, twin),
      grow(3, appendToLog(EMPTY_LOG, 2, put('5'))),
    );
    expect(checks).toEqual([null, null, null]);
  });

  it('detects different commands at the same index and term', () => {
    const other = appendToLog(EMPTY_LOG, 1, put('2'));
    expect(judge(new LogMatchingCheck(cluster()), grow(1, one), grow(2, other))).toEqual([null, 'logMatching']);
  });

  it('detects equal entries after different ones', () => {
    const first = appendToLog(one, 2, put('7'));
    const second = appendToLog(appendToLog(EMPTY_LOG, 2, put('4')), 2, put('7'));
    expect(judge(new LogMatchingCheck(cluster()), grow(1, first), grow(2, second))).toEqual([null, 'logMatching']);
  });
});

describe('Leader Completeness', () => {
  const log = appendToLog(EMPTY_LOG, 1, put('1'));
  const commit = change(1, state(1, 'leader', log), state(1, 'leader', log, 1));
  const win = (own: Log) => change(2, state(2, 'candidate', own), state(2, 'leader', own));

  it('allows a later leader that has the committed entries', () => {
    expect(judge(new LeaderCompletenessCheck(), commit, win(appendToLog(log, 2, put('2'))))).toEqual([null, null]);
  });

  it('detects a later leader that lacks a committed entry or has another one there', () => {
    expect(judge(new LeaderCompletenessCheck(), commit, win(EMPTY_LOG))).toEqual([null, 'leaderCompleteness']);
    const other = appendToLog(EMPTY_LOG, 2, put('1'));
    expect(judge(new LeaderCompletenessCheck(), commit, win(other))).toEqual([null, 'leaderCompleteness']);
  });

  it('includes entries that a leader committed as it stepped down, but not those a follower learned about', () => {
    const removed = change(1, state(1, 'leader', log), state(1, 'follower', log, 1));
    expect(judge(new LeaderCompletenessCheck(), removed, win(EMPTY_LOG))).toEqual([null, 'leaderCompleteness']);
    const committing = change(1, state(1, 'leader', log), state(2, 'follower', log, 1));
    expect(judge(new LeaderCompletenessCheck(), committing, win(EMPTY_LOG))).toEqual([null, null]);
  });

  it('detects a commit that an existing later leader lacks', () => {
    const later = cluster();
    later.hosts[1].server.role = 'leader';
    later.hosts[1].server.currentTerm = 2;
    expect(new LeaderCompletenessCheck().check(commit, later)?.servers).toEqual([1, 2]);
  });
});

describe('State Machine Safety', () => {
  const apply = (server: number, log: Log) =>
    change(server, state(1, 'follower'), state(1, 'follower'), [{ type: 'apply', entry: log, value: null }]);

  it('allows the same command at an index on every server, and again after a restart', () => {
    const entry = appendToLog(EMPTY_LOG, 1, put('1'));
    expect(judge(new StateMachineSafetyCheck(), apply(1, entry), apply(2, entry), apply(1, entry))).toEqual([
      null,
      null,
      null,
    ]);
  });

  it('detects a different command long afterwards', () => {
    const check = new StateMachineSafetyCheck();
    let log = appendToLog(EMPTY_LOG, 1, put('1'));
    const first = log;
    for (let i = 2; i < 1000; i++) {
      check.check(apply(1, log));
      log = appendToLog(log, 1, put(String(i)));
    }
    expect(check.check(apply(2, first))).toBeNull();
    const violation = check.clone().check(apply(2, appendToLog(EMPTY_LOG, 2, put('2'))));
    expect(violation).toMatchObject({ property: 'stateMachineSafety', servers: [2] });
    expect(violation?.proof.map(({ role }) => role)).toEqual(['appliedOther']);
  });

  it('detects a different command at the same index', () => {
    const [one, other] = [appendToLog(EMPTY_LOG, 1, put('1')), appendToLog(EMPTY_LOG, 2, put('2'))];
    expect(judge(new StateMachineSafetyCheck(), apply(1, one), apply(2, other))).toEqual([null, 'stateMachineSafety']);
  });
});
