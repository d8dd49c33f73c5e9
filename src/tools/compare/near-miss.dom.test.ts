import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { createSafetyMonitor } from '../../engine/invariants';
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { type Run, SECOND } from '../../engine/sim';
import { compareNearMiss } from '../../engine/trace/compare/compared-runs';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { checkRulesPanel, nearMissOf, rulesOf } from '../../testing/comparison/check-rules-panel';
import { type Click, clickedRun } from '../../testing/comparison/clicked-run';
import { falseNearMissSentences } from '../../testing/comparison/false-near-miss';
import { enableReactAct } from '../../testing/react-act';
import { sampleUnlessFull } from '../../testing/seeded-sample';

enableReactAct();

const COMMON: readonly (readonly Click[])[] = [
  ['Crash'],
  ['Write', 'Crash', 'Restart'],
  ['crash follower', 'Write', 'Restart'],
  ['isolate leader', 'Heal'],
  ['Partition', 'Heal'],
  ['crash follower'],
  ['crash follower', 'Write'],
];

describe.each(COMMON.map((clicks) => [clicks.join(', '), clicks] as const))('after %s', (_, clicks) => {
  const cases = [3, 5].flatMap((servers) => [1500, 4000, 12_000].map((pause) => [servers, pause]));
  test.each(sampleUnlessFull(cases, 1))(
    'with %i servers and %i ms pauses, Rules names a rule',
    async (servers, pause) => {
      const seeds = sampleUnlessFull(range(1, 31), 2);
      let named = 0;
      for (const seed of seeds) {
        const { needed, nearMiss } = checkRulesPanel(await clickedRun(clicks, seed, pause, servers));
        named += Number(needed.length > 0 || nearMiss !== null);
      }
      expect(named).toBeGreaterThanOrEqual(Math.floor(0.9 * seeds.length));
    },
  );
});

test.each([
  ['the follower is back before the reader’s write reaches it', 'AYBiohBzYzES_GAoo6YAUks'],
  ['the follower times out by itself just after it’s back', 'AYBofhBUWD4uSuBNuQ'],
  ['a disk write would delay one of two timeouts', 'AVSCgFJ2riLO4qQ'],
  ['the leader with the missing entry steps down right away', 'AUu5AEjXTocQ8x1g0jc'],
])('there’s a true near miss when %s', (_, link) => expect(checkRulesPanel(runOf(link)).nearMiss).not.toBeNull());

test('a plain write has no near miss', async () => {
  expect(rulesOf(await clickedRun(['Write'], 1, 4000))).toMatchObject({ needed: [], nearMiss: null });
});

function runOf(link: string): Run {
  const run = decodeAnyRun(link);
  if (!run.ok) throw new Error(run.error);
  return run.value as Run;
}

/** A released link of each kind. */
const LINKS = {
  tie: ['AUH0EDPWogCbOg', 'voteTwice', 't2at432.241'],
  behind: ['AUD6kHTDf8YCiWWBSkm1gQ', 'noElectionRestriction', 't2at1328.002-t2at1329.002'],
  absent: ['AUD6kFRW8OZJYGl6', 'noElectionRestriction', 'w2at981-t4at1086'],
  down: ['AYBiohA0PMS8WQ', 'noElectionRestriction', 'w3at244-r5at343-t5at348'],
  cutOff: ['AUD6kFPnfxNTYMiY', 'countSentAsAcked', 'w2at624'],
  blip: ['AUD6kFJ2bgjWcCk-', 'voteTwice', 't1at214.004-t5at214.005'],
} as const;

function compared(link: string, rule: string, luck: string, seen = 0) {
  const trace = createTrace(runOf(link), createSafetyMonitor) as Trace;
  extendTrace(trace, seen);
  return compareNearMiss(trace, rule, luck);
}

test('a link’s bad luck always adds the same actions, however far the run has been simulated', () => {
  const shown = Object.values(LINKS).map(([link, rule, luck]) => {
    const [fresh, later] = [0, 20 * SECOND].map((seen) => compared(link, rule, luck, seen));
    expect([later?.run, later?.contrast, later?.nearMiss]).toEqual([fresh?.run, fresh?.contrast, fresh?.nearMiss]);
    return `${fresh?.nearMiss?.type} ${fresh && encodeAnyRun(fresh.traces[0].run)} ${fresh?.contrast.harms[1]?.type}`;
  });
  expect(shown).toMatchInlineSnapshot(`
    [
      "tie BwAAAoFAAUH0EEjVuECPC0MgZmA twoLeaders",
      "behind BwAAArAUAUD6kKhygZj4wFE7NdcHMYHkgABZAfOydag missingEntry",
      "absent BwAAA6FRQAFA-pCT53h3L8YCGWMsEbCoYw lostWrite",
      "down BwAAAqFAAYBiohCR-9iB8YCGuqMRwP1O lostWrite",
      "cutOff BwAAAoFAAUD6kHPnfxIB8YCGalxGlQ lostWrite",
      "blip BwAAApFAAUD6kIF__1D9OCM2A5__JA7A5c8 twoLeaders",
    ]
  `);
});

test.each([
  '',
  'x',
  't2',
  't2at',
  't9at432.241',
  't5at432.241',
  't3at432.241',
  't2at50',
  't2at9999999',
  'w1at400',
  't2at500-t2at400',
  'r5at500',
  'r2at600-t2at605',
  'r5at600-t2at605',
])('the bad luck “%s” doesn’t fit a run in which S5 crashes and S3 takes over', (luck) =>
  expect(compared(LINKS.tie[0], 'voteTwice', luck)).toBeNull(),
);

describe.each(Object.entries(LINKS))('the independent check of a near miss of the kind %s', (_, [link]) => {
  const run = runOf(link);
  const { text, records } = nearMissOf(run, rulesOf(run).nearMiss!);
  const rejects = (planted: string, changed = {}) => falseNearMissSentences(planted, { ...records, ...changed }).length;

  test('accepts its texts', () => expect(rejects(text)).toBe(0));

  test('rejects each sentence if it names the wrong servers', () =>
    expect(rejects(text.replace(/S(\d)/g, (_, id) => `S${(id % 5) + 1}`))).toBe(3));

  test.each([
    ['rule', /, [^,]+ is what/, ', the consistency check is what'],
    ['harm', /prevented [^.]+/, 'prevented servers from catching fire'],
    [
      'harm',
      /prevented (two[^.]+|[^.]+)/,
      text.includes('two leaders') ? 'prevented a lost write' : 'prevented two leaders in one term',
    ],
    ['run', /In your run, [^.]+(\.\d[^.]+)?/, 'In your run, S1 missed nothing while it was away'],
  ])('rejects the wrong %s', (_, pattern, planted) =>
    expect(rejects(text.replace(pattern, planted))).toBeGreaterThan(0),
  );

  test('rejects them if the harm happens with the rule on, too', () => {
    const [{ options }] = records.withRule.servers;
    const servers = records.without.servers.map((one) => ({ ...one, options }));
    const withRule = { ...records.without, run: records.withRule.run, servers };
    expect(rejects(text, { withRule })).toBe(1);
  });

  test('rejects them if only one side has the bad luck', () =>
    expect(rejects(text, { without: records.own })).toBeGreaterThan(1));
});
