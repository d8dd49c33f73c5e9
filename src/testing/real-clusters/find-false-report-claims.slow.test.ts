import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { LogReport } from '../../diagnose/logs';
import { randomSample } from '../seeded-sample';
import { DISTORTIONS } from './distorted-logs';
import { findFalseReportClaims } from './find-false-report-claims';
import type { RealClusterGroundTruth } from './ground-truth';
import { loadScenario, reportOn, SCENARIOS } from './recorded-logs';

/** What the combined logs must show for each scenario: how the first leadership ended, followed by the findings. */
const SHOWN: Readonly<Record<string, readonly [end: string, ...findings: string[]]>> = {
  kill: ['outvoted'],
  terminate: ['stopped'],
  pause: ['outvoted'],
  transfer: ['handedOver'],
  'failed-transfer': ['outvoted', 'transfer'],
  'lost-majority': ['lostQuorum', 'leaderless', 'searched'],
  'restart-all': ['restarted'],
  'removed-leader': ['removed'],
  'removed-follower': ['open'],
  learner: ['lostQuorum', 'searched'],
  wiped: ['open', 'lostData'],
  // With hashicorp/raft, a leader that resumes after a pause first notices that it has lost its majority.
  'consul/pause': ['lostQuorum'],
  'nomad/pause': ['lostQuorum'],
  // At log level info, Nomad doesn't log a failed transfer.
  'nomad/failed-transfer-text': ['outvoted'],
};

describe.each(SCENARIOS)('%s', (scenario) => {
  const { truth, logs } = loadScenario(scenario);

  test('all logs together tell what happened', () => {
    const report = reportOn(logs);
    const [end, ...findings] =
      SHOWN[scenario] ?? SHOWN[scenario.replace(/-\w+$/, '')] ?? SHOWN[scenario.replace(/^\w+\/|-\w+$/g, '')];
    const { leaderships } = report.groups[0];
    expect(findFalseReportClaims(report, truth)).toEqual([]);
    expect(leaderships.map(({ server, term }) => [server, term])).toEqual(
      truth.leaderships.map(({ member, term }) => [member, term]),
    );
    expect(leaderships[0].end).toBe(end);
    expect(report.findings.map(({ type }) => type)).toEqual(expect.arrayContaining(findings));
  });

  test('no log alone says anything false, wherever it begins or ends', () => {
    for (const { name, lines } of logs) {
      const cuts = [...lines.keys()].filter(
        (i) => i === 0 || /raft(?:\d|\/raft|\/node)|raft: (?!failed to [ah])|entering/.test(lines[i]),
      );
      for (const cut of randomSample(cuts)) {
        expect(
          findFalseReportClaims(reportOn([{ name, lines: lines.slice(cut) }]), truth),
          `${name} from ${cut}`,
        ).toEqual([]);
        expect(
          findFalseReportClaims(reportOn([{ name, lines: lines.slice(0, cut) }]), truth),
          `${name} to ${cut}`,
        ).toEqual([]);
      }
    }
  });

  test('logs with their newest line first tell the same', () => {
    const endsOf = ({ groups }: LogReport) => groups[0].leaderships.map(({ term, end }) => [term, end]);
    const reversed = reportOn(logs.map(({ name, lines }) => ({ name, lines: lines.toReversed() })));
    expect(findFalseReportClaims(reversed, truth)).toEqual([]);
    expect(endsOf(reversed)).toEqual(endsOf(reportOn(logs)));
  });

  test('warnings alone say nothing false', () => {
    const isWarning = (line: string) => /warn|error| [WE] \|/i.test(line);
    const warnings = logs.map(({ name, lines }) => ({ name, lines: lines.filter(isWarning) }));
    expect(findFalseReportClaims(reportOn(warnings), truth)).toEqual([]);
  });

  test.each(DISTORTIONS)('%s say nothing false', async (_, distortions, allowed) => {
    await fc.assert(
      fc.property(distortions, (distort) => {
        expect(findFalseReportClaims(reportOn(distort(logs)), truth, allowed)).toEqual([]);
      }),
      { numRuns: 15 },
    );
  });
});

test.each<readonly [string, string, (truth: RealClusterGroundTruth) => Partial<RealClusterGroundTruth>, RegExp]>([
  ['another leader', 'etcd/kill-json', () => ({ leaderships: [] }), /did not lead/],
  ['no transfer', 'etcd/transfer-json', () => ({ operations: [] }), /did not end as handedOver/],
  [
    'a shorter leadership',
    'etcd/terminate-json',
    ({ leaderships }) => ({ leaderships: leaderships.map((one) => ({ ...one, to: one.from })) }),
    /did not last/,
  ],
  [
    'members that ran',
    'etcd/lost-majority-json',
    ({ operations }) => ({ operations: operations.filter(({ type }) => type === 'start') }),
    /false: .*searched/,
  ],
])('a report disagrees with %s', (_, scenario, change, fault) => {
  const { truth, logs } = loadScenario(scenario);
  expect(findFalseReportClaims(reportOn(logs), { ...truth, ...change(truth) }).join('\n')).toMatch(fault);
});

test('a start just before the election does not end a leadership, in excerpts pasted into one file', () => {
  const { truth, logs } = loadScenario('etcd/restart-all-text');
  const [m1, m2, m3] = logs.map(({ lines }) => lines);
  const lines = [...m1.slice(107, 136), ...m2.slice(45, 63), ...m3.slice(49)];
  const report = reportOn([{ name: 'all.log', lines }]);
  expect(findFalseReportClaims(report, truth, { isPasted: true })).toEqual([]);
  expect(report.groups[0].leaderships.at(-1)?.end).toBe('open');
});

test('a report that calls a server after the only file says that it assumes one writer', () => {
  const lines = [
    '2026-12-28T07:49:30.019Z [INFO]  nomad: serf: EventMemberJoin: m1.global 127.0.59.1',
    '2026-12-28T07:49:31.755Z [WARN]  nomad.raft: no known peers, aborting election',
    '2026-12-28T07:49:32.066Z [WARN]  nomad.raft: failed to get previous log: previous-index=1 last-index=0 error="log not found"',
  ];
  expect(reportOn([{ name: 'all.log', lines }])).toMatchObject({ unnamed: ['all'], assumesOneWriter: true });
});
