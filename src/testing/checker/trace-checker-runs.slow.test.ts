import { describe, expect, test } from 'vitest';
import { findScenario, SCENARIOS, type Scenario } from '../../content/scenarios';
import { defaultRaftOptions, RULE_SWITCHES, type RuleSwitch } from '../../engine/raft';
import {
  type Action,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Run,
  runOfRaftGroup,
  SECOND,
} from '../../engine/sim';
import { allFeaturesChaosRun, chaosRun } from '../../lab';
import { checkTraceLines, exportedTraceLines, parseTraceLines, violatedRulesOf } from './trace-editing-helpers';

const linesOf = (run: Run, length: number) => parseTraceLines(exportedTraceLines(run, length));
const wideLines = (seed: number, servers: number) =>
  linesOf(allFeaturesChaosRun(seed, servers, 6 * SECOND), 6 * SECOND);

const losesDisk = ({ actions }: (typeof SCENARIOS)[number]['run']) =>
  actions.some(({ action }) => action.type === 'wipe');

test('the independent checker finds a server that comes back without its disk', () => {
  const [{ run, until }] = SCENARIOS.filter(({ id }) => id === 'wiped-disk');
  expect(checkTraceLines(linesOf(run, until))[0]).toMatchObject({ rule: 'restart' });
});

describe('the independent checker accepts runs', () => {
  test.each([3, 4, 5, 6, 7, 9])('of %i servers with all kinds of failures', (servers) => {
    for (let seed = 1; seed <= 6; seed++) expect(checkTraceLines(wideLines(seed, servers))).toEqual([]);
  });

  // The snapshot of a new server must name the voters (§7).
  test('with new servers that take snapshots', () => {
    expect(checkTraceLines(linesOf(allFeaturesChaosRun(131, 6, 8 * SECOND), 8 * SECOND))).toEqual([]);
  });

  test.each(SCENARIOS.filter(({ run }) => run.config.options.off.length === 0 && !losesDisk(run)))(
    'of the scenario $id',
    ({ run, until }) => {
      for (let group = 1; group <= run.config.groups; group++) {
        expect(checkTraceLines(linesOf(runOfRaftGroup(run, group), until))).toEqual([]);
      }
    },
  );

  test('in which TimeoutNow arrives long after the transfer was aborted', () => {
    expect(checkTraceLines(linesOf(lateTransfer(), 900 * MILLISECOND))).toEqual([]);
  });

  test('with options that change during the run', () => {
    const plain = chaosRun(4, 5, 6 * SECOND);
    const at = plain.actions[4].at + 1;
    const options = { ...defaultRaftOptions(), preVote: true, stickyLeader: true, checkQuorum: true };
    const actions = [...plain.actions.slice(0, 5), { at, action: { type: 'setOptions', options } as const }];
    const later = plain.actions.slice(5).filter((recorded) => recorded.at > at);
    expect(checkTraceLines(linesOf({ ...plain, actions: [...actions, ...later] }, 6 * SECOND))).toEqual([]);
  });
});

/** The rules whose absence the independent checker detects, each with the violations that it must report. */
const CAUGHT: readonly [off: RuleSwitch, rules: readonly string[]][] = [
  ['voteTwice', ['one-vote', 'election-safety']],
  ['noElectionRestriction', ['vote', 'leader-completeness']],
  ['commitOldTerm', ['commit', 'leader-completeness']],
  ['noConsistencyCheck', ['reply', 'leader-completeness']],
  ['commitNoMin', ['commit', 'state-machine-safety']],
  ['acceptStaleLeader', ['reply', 'leader-completeness']],
  ['quorumHalf', ['quorum', 'election-safety']],
  ['noPersistVote', ['restart', 'election-safety']],
  ['noPersistTerm', ['restart', 'election-safety']],
  ['ackBeforeFsync', ['durability', 'leader-completeness']],
  ['sameTermClearsVote', ['one-vote', 'election-safety']],
  ['lengthOnly', ['vote', 'leader-completeness']],
  ['lastTermOnly', ['vote', 'leader-completeness']],
  ['noTruncate', ['log', 'log-matching']],
  ['overTruncate', ['log', 'leader-completeness']],
  ['countSentAsAcked', ['match-index', 'leader-completeness']],
  ['countStaleReplies', ['quorum', 'leader-completeness']],
  ['configJump', ['membership', 'election-safety']],
  ['configBeforeNoop', ['membership', 'leader-completeness']],
  ['configOverlap', ['membership', 'leader-completeness']],
  ['snapshotRules', ['snapshot', 'log-matching']],
  ['readLocal', ['linearizability']],
  ['readNoNoop', ['linearizability']],
  ['leaseDrift', ['linearizability']],
  ['noDedup', ['linearizability']],
  ['removeSelfEarly', ['membership']],
  ['noPreVote', ['prevote']],
  ['timerOnAnyRpc', ['timer']],
  ['termAndLength', ['reply']],
  ['matchWholeLog', ['leader-completeness']],
];

/** With these rules off, every step is still valid, and the cluster only fails to make progress. */
const LIVENESS: readonly RuleSwitch[] = ['preVoteIgnoresLowerTerm', 'noCheckQuorum'];

describe('the independent checker detects a rule that is off:', () => {
  test.each(CAUGHT)('%s', (off, rules) => {
    expect([...violatedRulesOf(brokenLines(off, [off]))]).toEqual(expect.arrayContaining([...rules]));
    expect(checkTraceLines(brokenLines(off, []))).toEqual([]);
  });

  test.each(LIVENESS)('but not %s', (off) => {
    expect(checkTraceLines(brokenLines(off, [off]))).toEqual([]);
  });

  test('and every rule is in one of these lists', () => {
    expect([...CAUGHT.map(([off]) => off), ...LIVENESS].sort()).toEqual([...RULE_SWITCHES].sort());
  });

  test('a lease that lasts beyond TimeoutNow', () => {
    const lines = linesOf(lateTransfer(['leaseDrift']), 900 * MILLISECOND);
    expect(violatedRulesOf(lines)).toEqual(new Set(['linearizability']));
  });
});

/** The trace of the scenario that shows why `rule` is needed, played with the rules in `off` turned off. */
function brokenLines(rule: RuleSwitch, off: readonly RuleSwitch[]) {
  const { run, until } = findScenario(`break-${rule}`) as Scenario;
  const options = { ...run.config.options, off };
  return linesOf({ ...run, config: { ...run.config, options } }, until);
}

/**
 * S1 aborts a transfer because TimeoutNow is late. The message then arrives, and S2 is elected by voters that still
 * follow S1. A write on S2 is followed by a read on S1, which is cut off by then (D§3.10, D§6.4.1).
 */
function lateTransfer(off: readonly RuleSwitch[] = []): Run {
  const base = defaultRunConfig(5);
  const quality = (milliseconds: number) => {
    const latency = { min: milliseconds * MILLISECOND, max: milliseconds * MILLISECOND };
    return { ...base.network, latency };
  };
  const link = (milliseconds: number): Action => ({ type: 'setLink', from: 1, to: 2, quality: quality(milliseconds) });
  const ask = (client: number, to: number, operation: Extract<Action, { type: 'clientRequest' }>['operation']) =>
    ({ type: 'clientRequest', client, operation, to }) as const;
  const steps: [number, Action][] = [
    [20_000, { type: 'expireTimer', server: 1 }],
    [120_000, ask(1, 1, { type: 'put', key: 'x', value: '1' })],
    [300_000, link(250)],
    [300_001, { type: 'transfer', server: 1, to: 2 }],
    [301_000, link(5)],
    [553_000, { type: 'isolate', server: 1 }],
    [570_000, ask(2, 2, { type: 'put', key: 'x', value: '2' })],
    [600_000, ask(1, 1, { type: 'read', key: 'x', mode: 'lease' })],
  ];
  const config = {
    ...base,
    options: { ...defaultRaftOptions(), stickyLeader: true, off },
    network: quality(5),
    clients: { ...base.clients, count: 2 },
  };
  return { ...createRaftRun(5, config), actions: steps.map(([at, action]) => ({ at, action })) };
}
