import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { resolveScenarioByName, scenarioIdsOf } from '../../content/scenario-registry';
import { createSafetyMonitor } from '../../engine/invariants';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { type Run, SECOND } from '../../engine/sim';
import { compareRuns } from '../../engine/trace/compare/compared-runs';
import { ABOUT_A_MESSAGE, LEADER_RULES, SAFETY_RULES } from '../../engine/trace/compare/rule-decisions';
import { frameAt } from '../../engine/trace/frame-at';
import { createTrace, extendTrace } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { stagePicture } from '../../picture/stage/stage-picture';
import { checkRulesPanel, phoneMarksOf, rulesOf, sidesOf } from '../../testing/comparison/check-rules-panel';
import { falseSentences, recordOf } from '../../testing/comparison/false-sentences';
import { messyRun } from '../../testing/comparison/messy-run';
import { lessonOrThrow } from '../../testing/runs/scenario-helpers';
import { sampleUnlessFull } from '../../testing/seeded-sample';
import { en } from '../../testing/wording';
import { sideView } from './side-view';

const scenarioRun = (id: string) => resolveScenarioByName(id)?.run as Run;

test.each(sampleUnlessFull(range(1, 151), 1))('every sentence and mark is true in messy run %i', (seed) => {
  const run = messyRun(seed);
  // The shorter run is likelier to have a near miss.
  checkRulesPanel({ ...run, actions: run.actions.slice(0, 2 + (seed % 5)) });
  const { needed } = checkRulesPanel(run);
  for (const rule of new Set([...needed.map(({ rule }) => rule), 'noPreVote', 'stickyLeader']))
    for (const later of [0, 700_000])
      for (const { caption, record } of sidesOf(run, rule, { later }).sides)
        expect(falseSentences(caption, record), rule).toEqual([]);
});

test.each(sampleUnlessFull(scenarioIdsOf('raft'), 2))('every sentence and mark is true in the scenario %s', (id) => {
  checkRulesPanel(scenarioRun(id));
});

test.each(SAFETY_RULES)('a run that breaks without %s lists that rule alone, with its cause and its mark', (rule) => {
  const { needed, broken, nearMiss } = checkRulesPanel(scenarioRun(`break-${rule}`));
  expect([needed, broken?.off, nearMiss]).toMatchObject([[{ rule, decision: { isOn: false } }], [rule], null]);
});

test('with fsync, the client is never told that the write succeeded', () => {
  const story = 'without fsync-before-reply / servers 3 / elect S1 / write x=1 / crash all / restart all / elect S2';
  const [{ run }] = lessonOrThrow(story.replaceAll(' / ', '\n')).scenes;
  const [, { caption, record }] = sidesOf(run, 'ackBeforeFsync').sides;
  expect(caption).toContain('x←1 was never committed, so the client was never told that it succeeded.');
  expect(falseSentences(caption, record)).toEqual([]);
});

function runOf(link: string): Run {
  const run = decodeAnyRun(link);
  if (!run.ok) throw new Error(run.error);
  return run.value as Run;
}

describe.each([
  ['a follower is cut off', 'AQBQaG3Bq4wAACAhvkT4GMAe', ['noElectionRestriction', 'noConsistencyCheck']],
  ['both sides of a partition get writes', 'AQBQiG3Bq4LAAAEBDfOuYEBFWZPgwGRp', ['countSentAsAcked', 'noTruncate']],
  ['the leader crashes', 'AQBQiUnBqQENsNQA7VzAgIqYagFgOY8', ['voteTwice']],
  ['the old leader is asked to read', 'Ad7ML9KQ1C5QFCofBYtB8YCOnz8Y0WR9-MaHC98Y0GDVnw', ['readLocal']],
])('when %s', (_, link, rules) => {
  const run = runOf(link);

  test('the run depends on these rules, with a lost write first and no rule that’s part of another', () =>
    expect(rulesOf(run).needed.map(({ rule }) => rule)).toEqual(rules));

  test('the checker rejects each side’s sentences for the other side', () => {
    const [own, other] = sidesOf(run, rules[0]).sides;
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
  const { record } = sidesOf(runOf('AQBQaG3Bq4wAACAhvkT4GMAe'), 'noElectionRestriction').sides[1];
  expect(falseSentences(planted, record)).toHaveLength(1);
});

describe('when both sides of a partition get writes', () => {
  const run = runOf('AQBQiG3Bq4LAAAEBDfOuYEBFWZPgwGRp');

  test('the captions say that the leader counted what it had only sent', () => {
    const [own, other] = sidesOf(run, 'countSentAsAcked').sides;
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
    const { runs } = sidesOf(run, 'noTruncate');
    const { start, end } = runs.contrast.scene!;
    const outlined = (side: number, time: number) =>
      sideView(runs, side, frameAt(runs.traces[side], time)).findings?.wrongEntries;
    expect(outlined(1, end)).toEqual([
      { server: 4, index: 2 },
      { server: 3, index: 2 },
    ]);
    expect([outlined(1, start), outlined(0, end)]).toEqual([undefined, undefined]);
  });
});

test.each([
  ['lengthOnly', 'S5 voted for S2, whose log was behind.'],
  ['countSentAsAcked', 'S1 counted each request that it sent as an acknowledgment.'],
])('without %s, the caption says how two entries came to be applied at one index', (rule, cause) => {
  const { sides } = sidesOf(runOf('AehKtQ6Q6GJng-MBRFMIvghgAA-MBHGXp6-MBLFfqsMAAG0a_RY-Uw'), rule);
  expect(sides[1].caption).toContain(cause);
  for (const { caption, record } of sides) expect(falseSentences(caption, record)).toEqual([]);
});

test('with two leaders in one term, the captions name a voter that both of them counted', () => {
  const { sides } = sidesOf(runOf('AQBQiUnBqQENsNQA7VzAgIqYagFgOY8'), 'voteTwice');
  expect(sides[1].caption).toMatch(/^S[12] voted a second time, for S5\. S3 and S5 both/);
});

describe('after a comparison of two leaders in one term', () => {
  const run = runOf('AcFACzSRCGNxIAwl36AoUBq_iBAAB8YCOQAAdwpq66g37qybjE_xgJbAeYo');

  test('the outcome gives way once a later term has a leader', () => {
    expect(sidesOf(run, 'voteTwice').sides[0].caption).toContain('Nobody has won term 3');
    expect(sidesOf(run, 'voteTwice', { later: 150_000 }).sides[0].caption).toBe('');
  });

  test('the logs are shown once the reader sends a write', () => {
    const { runs } = sidesOf(run, 'voteTwice');
    const times = [runs.contrast.scene!.end, run.actions.at(-1)!.at];
    expect(times.map((time) => sideView(runs, 0, frameAt(runs.traces[0], time)).arrangement)).toEqual(['ring', 'rows']);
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
  const arrangementOf = (link: string) => {
    const { runs } = sidesOf(runOf(link), 'noElectionRestriction');
    return sideView(runs, 0, frameAt(runs.traces[0], 400_000)).arrangement;
  };
  expect(['AQDXhwskAK9f', 'AQBAAP-4'].map(arrangementOf)).toEqual(['rows', 'ring']);
});

test('a run directed by hand names the event in which each rule really acted', () => {
  const link =
    'A-mqVjURFzFxoNLqHocIvNaIjiUPKShaeDEymJ6evqjonTWKmw-1cShzXi_zb-dWz9uvyNiIZouLB5G5JbwxVC6pLLB29VnwVTVK-N-PjUSGV7Cu';
  const { needed } = checkRulesPanel(runOf(link));
  expect(needed.find(({ rule }) => rule === 'noTruncate')?.decision?.sender).toBeGreaterThan(0);
});

test('a sentence names a sender only for the rules that need a message', () => {
  const namesSender = [...SAFETY_RULES, ...LEADER_RULES].filter((rule) =>
    en.dialogs.comparison.decision({ rule, isOn: true, at: 0, server: 1, sender: 7 }).includes('S7'),
  );
  expect(namesSender.toSorted()).toEqual(ABOUT_A_MESSAGE.toSorted());
});

test('a lost entry’s label names the write that’s drawn beside it, not the no-op before it', () => {
  const { runs } = sidesOf(runOf('Af3jVNHQiG7bA4IyYV_jAUTqdf_jAR5NLLy06w'), 'acceptStaleLeader');
  const labels = range(990_000, 1_030_000, 2000).flatMap((time) =>
    [260, 320, 420].flatMap((height) => {
      const frame = frameAt(runs.traces[1], time);
      const moment = { trace: runs.traces[1], time, view: sideView(runs, 1, frame) };
      return stagePicture(moment, null, { size: { width: 620, height }, texts: en.stage }).marks.flatMap((mark) =>
        mark.type === 'text' && mark.text.endsWith(`: ${en.stage.verdicts.lost}`) ? mark.text : [],
      );
    }),
  );
  expect(new Set(labels)).toEqual(new Set([`x←3: ${en.stage.verdicts.lost}`]));
});

test('each rule’s row has its own sentence', () => {
  const { needed } = checkRulesPanel(runOf('AQQRKbczAgIbQy9-LaEtxG5l8xNcHQEVlAr-Nj7whVJdARwYrnlAuZQ'));
  const leads = needed.map(({ decision }) => decision && en.dialogs.comparison.decision(decision));
  expect(new Set(leads).size).toBe(needed.length);
  expect(needed.length).toBeGreaterThan(4);
});

test.each([
  [
    'acceptStaleLeader',
    'AfDFePbQqNX2x8YCioq5fgmKmH_GAjrB1H_jAS1R736yHw',
    'S5 accepted S3’s request from an older term.',
    5,
  ],
  ['overTruncate', 'AQLQ6U6cDQENpP0hBkmSAisxkEgI7YmRGANsg6ltEgJK6Aw', 'S2 deleted entries that didn’t conflict', 2],
])(
  'without %s, the caption names the server that deleted an entry, and the picture shows it',
  (rule, link, cause, id) => {
    const { caption, moment } = sidesOf(runOf(link), rule).sides[1];
    expect(caption).toContain(cause);
    expect(phoneMarksOf(moment).filter(({ key }) => new RegExp(`^cell ${id} .* deleted$`).test(key))).toMatchObject([
      { opacity: 1 },
    ]);
  },
);

test('an entry that a leader commits and then deletes is drawn as lost', () => {
  const { moment } = sidesOf(runOf('AfMUVzCQaGa844IakD_jAUR3IyPA7og'), 'acceptStaleLeader').sides[1];
  expect(phoneMarksOf(moment).filter(({ key }) => key === 'cell 4 2 3 deleted')).toMatchObject([{ look: 'lost' }]);
});

test('a follower that both leaders counted is labeled as having voted twice', () => {
  const { moment } = sidesOf(runOf('AerlkByQNLJBgGxp'), 'voteTwice').sides[1];
  const { marks } = stagePicture(moment, null, { size: { width: 620, height: 450 }, texts: en.stage });
  expect(marks.filter((mark) => mark.type === 'text' && mark.text === en.stage.verdicts.votedTwice)).toHaveLength(2);
});

describe('when two servers have overwritten the entries that they applied', () => {
  const run = runOf('AdsPPXbQiT7dzgjR3-f4wA29sZJUcl_GAG3MrvCxu_BhUA');
  const { runs } = sidesOf(run, 'acceptStaleLeader');
  const { caption, moment, record } = sidesOf(run, 'acceptStaleLeader', { later: 1_050_000 - runs.contrast.scene!.end })
    .sides[1];

  test('the servers are marked, because their entries would show the reverse of the caption', () => {
    expect(caption).toContain('S2 applied x←old at index 2');
    expect([moment.view.findings?.wrongServers, moment.view.findings?.wrongEntries]).toEqual([[2, 1], undefined]);
  });

  test('the caption says so, which is true only of this side', () => {
    const sentence = en.dialogs.comparison.overwritten([2, 1]);
    expect(caption).toContain(sentence);
    expect(falseSentences(caption, record)).toEqual([]);
    expect(falseSentences(sentence, recordOf(run, 1_050_000))).toHaveLength(1);
  });

  test('an entry that other servers still have isn’t called lost', () => {
    const { marks } = stagePicture(moment, null, { size: { width: 620, height: 500 }, texts: en.stage });
    const labels = marks.flatMap((mark) => (mark.type === 'text' ? mark.text : []));
    expect(labels).toContain(en.stage.verdicts.deletedCopy);
    expect(labels).not.toContain(en.stage.verdicts.lost);
  });
});
