import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { createSafetyMonitor } from '../../engine/invariants';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { type Run, SECOND } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { findNeededRules, runGeneratorToEnd } from '../../lab';
import { falseSentences, recordOf } from '../../testing/comparison/false-sentences';
import { messyRun } from '../../testing/comparison/messy-run';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { en } from '../../testing/wording';
import { compareRuns } from './compared-runs';
import { outcomeOf } from './outcome';
import { sideView } from './side-view';

const texts = { comparison: en.dialogs.comparison, safety: en.safety };

const neededIn = (run: Run) => runGeneratorToEnd(findNeededRules, { run, group: 1, seen: 0 }).needed;

function captionsOf(run: Run, rule: string, later = 0) {
  const runs = compareRuns(run, 1, createTrace(run, createSafetyMonitor) as Trace, { rule });
  const time = (runs.contrast.scene?.end ?? 0) + later;
  const sides = runs.traces.map((trace, side) => ({
    caption: outcomeOf(runs, side, frameAt(trace, time), texts),
    record: recordOf(trace.run as Run, time),
  }));
  return { runs, sides };
}

test.each(sampleUnlessFull(range(1, 151), 8))('every consequence and caption is true in messy run %i', (seed) => {
  const run = messyRun(seed);
  const needed = neededIn(run);
  for (const { rule, harm } of needed) {
    const { runs, sides } = captionsOf(run, rule);
    expect(runs.contrast.harms[1], rule).toEqual(harm);
    expect(falseSentences(texts.comparison.needed.consequence(harm), sides[1].record), rule).toEqual([]);
    expect(sides[1].caption).toContain(texts.comparison.harm(harm));
  }
  for (const rule of new Set([...needed.map(({ rule }) => rule), 'noPreVote', 'stickyLeader']))
    for (const later of [0, 700_000])
      for (const { caption, record } of captionsOf(run, rule, later).sides)
        expect(falseSentences(caption, record), rule).toEqual([]);
});

function runOf(link: string): Run {
  const run = decodeAnyRun(link);
  if (!run.ok) throw new Error(run.error);
  return run.value as Run;
}

describe.each([
  [
    'a follower is cut off',
    'AQBQaG3Bq4wAACAhvkT4GMAe',
    ['noElectionRestriction', 'noConsistencyCheck', 'lastTermOnly'],
  ],
  ['both sides of a partition get writes', 'AQBQiG3Bq4LAAAEBDfOuYEBFWZPgwGRp', ['noTruncate', 'countSentAsAcked']],
  ['the leader crashes', 'AQBQiUnBqQENsNQA7VzAgIqYagFgOY8', ['voteTwice']],
  ['the old leader is asked to read', 'Ad7ML9KQ1C5QFCofBYtB8YCOnz8Y0WR9-MaHC98Y0GDVnw', ['readLocal']],
])('when %s', (_, link, rules) => {
  const run = runOf(link);

  test('the run depends on these rules', () => expect(neededIn(run).map(({ rule }) => rule)).toEqual(rules));

  test('the checker rejects each side’s sentences for the other side', () => {
    const [own, other] = captionsOf(run, rules[0]).sides;
    const sentencesOf = (caption: string) => caption.split(/\.(?: |$)/).filter(Boolean);
    expect(falseSentences(other.caption, other.record)).toEqual([]);
    expect(falseSentences(other.caption, own.record)).toEqual(sentencesOf(other.caption));
    expect(falseSentences(own.caption, other.record)).toContain(sentencesOf(own.caption).at(-1));
  });
});

test.each([
  'Without this, your write x←2 is committed and then lost.',
  'Without this, S4 and S5 both become the leader in term 4.',
  'Without this, S1 applies x←1 at index 2, but S2 applies a different entry there.',
  'S4 is still the leader.',
  'Without this, everything catches fire.',
])('the checker rejects the planted sentence “%s”', (planted) => {
  const { record } = captionsOf(runOf('AQBQaG3Bq4wAACAhvkT4GMAe'), 'noElectionRestriction').sides[1];
  expect(falseSentences(planted, record)).toHaveLength(1);
});

describe('when both sides of a partition get writes', () => {
  const run = runOf('AQBQiG3Bq4LAAAEBDfOuYEBFWZPgwGRp');

  test('the captions say that the leader counted what it had only sent', () => {
    const [own, other] = captionsOf(run, 'countSentAsAcked').sides;
    const [waited, counted] = [
      'S4 waited for acknowledgments',
      'S4 counted each request that it sent as an acknowledgment',
    ];
    expect(own.caption).toContain(waited);
    expect(other.caption).toContain(counted);
    expect(falseSentences(waited, other.record)).toEqual([waited]);
    expect(falseSentences(counted, own.record)).toEqual([counted]);
  });

  test('the two entries that were applied at one index are outlined, once that has happened', () => {
    const { runs } = captionsOf(run, 'noTruncate');
    const { start, end } = runs.contrast.scene!;
    const outlined = (side: number, time: number) => sideView(runs, side, time, 'ring').wrongEntries;
    expect(outlined(1, end)).toEqual([
      { server: 4, index: 2 },
      { server: 3, index: 2 },
    ]);
    expect([outlined(1, start), outlined(0, end)]).toEqual([undefined, undefined]);
  });
});

test.each([
  ['lengthOnly', 'S3 voted for S2, whose log was behind.'],
  ['countSentAsAcked', 'S1 counted each request that it sent as an acknowledgment.'],
])('without %s, the caption says how two entries came to be applied at one index', (rule, cause) => {
  const { sides } = captionsOf(runOf('AehKtQ6Q6GJng-MBRFMIvghgAA-MBHGXp6-MBLFfqsMAAG0a_RY-Uw'), rule);
  expect(sides[1].caption).toContain(cause);
  for (const { caption, record } of sides) expect(falseSentences(caption, record)).toEqual([]);
});

test('with two leaders in one term, the captions name a voter that both of them counted', () => {
  const { sides } = captionsOf(runOf('AQBQiUnBqQENsNQA7VzAgIqYagFgOY8'), 'voteTwice');
  expect(sides[1].caption).toMatch(/^S[12] voted a second time, for S5\. S3 and S5 both/);
});

describe('after a comparison of two leaders in one term', () => {
  const run = runOf('AcFACzSRCGNxIAwl36AoUBq_iBAAB8YCOQAAdwpq66g37qybjE_xgJbAeYo');

  test('the outcome gives way once a later term has a leader', () => {
    expect(captionsOf(run, 'voteTwice').sides[0].caption).toContain('Nobody has won term 3');
    expect(captionsOf(run, 'voteTwice', 150_000).sides[0].caption).toBe('');
  });

  test('a phone shows the logs once the reader sends a write', () => {
    const { runs } = captionsOf(run, 'voteTwice');
    const times = [runs.contrast.scene!.end, run.actions.at(-1)!.at];
    expect(times.map((time) => sideView(runs, 0, time, null).arrangement)).toEqual(['ring', 'rows']);
  });
});

test('a comparison doesn’t depend on how far the reader’s run has been simulated', () => {
  const run = runOf('AQBANFvPFnY1AKlm');
  for (const rule of ['voteTwice', 'configJump']) {
    const [fresh, ...others] = [0, 10 * SECOND, 200 * SECOND].map((seen) => {
      const trace = createTrace(run, createSafetyMonitor) as Trace;
      extendTrace(trace, seen);
      return compareRuns(run, 1, trace, { rule }).contrast;
    });
    expect(others).toEqual([fresh, fresh]);
    expect(fresh.harms[1]?.type).toBe(rule === 'voteTwice' ? 'twoLeaders' : undefined);
  }
});

test('the logs are drawn if a client writes, even if no action started it', () => {
  const hasLogs = (link: string) => {
    const { runs } = captionsOf(runOf(link), 'noElectionRestriction');
    return (['ring', null] as const).map((one) => !sideView(runs, 0, 400_000, one).without?.includes('logs'));
  };
  expect(hasLogs('AQDXhwskAK9f')).toEqual([true, true]);
  expect(hasLogs('AQBAAP-4')).toEqual([false, false]);
});
