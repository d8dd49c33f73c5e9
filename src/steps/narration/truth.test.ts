/** Checks every sentence against what happened in its run. The checks are in `src/testing/narration`. */
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../content/scenarios';
import { decodeRun } from '../../engine/share/run-link';
import { defaultRunConfig, MILLISECOND as MS, type Run, SECOND } from '../../engine/sim';
import { explanationTopicOf } from '../../engine/trace/explain/transition-topics';
import { createTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Situation, SituationOf } from '../../i18n/situation-text-params';
import { expectGolden } from '../../testing/golden';
import { falseClauses, KINDS_OF_SENTENCES } from '../../testing/narration/claims';
import { EVENT_CLAIMS } from '../../testing/narration/event-claims';
import { HARD_CASES, RARE_RUNS } from '../../testing/narration/hard-cases';
import { historyOf } from '../../testing/narration/history';
import { judge, narrationAt, narrator, type Verdict } from '../../testing/narration/read-along';
import { READER_RUN_LENGTH, readerRun, seedsOfTest, THEME_NAMES } from '../../testing/narration/reader-runs';
import { ledTrace } from '../../testing/runs/led-trace';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';
import { holdSentence } from './hold-sentence';

const falseOnes = (verdicts: readonly Verdict[]) => verdicts.filter(({ wrong }) => wrong.length > 0);

test.each(sampleUnlessFull(THEME_NAMES, 1))('no sentence is false in random runs: %s', (theme) => {
  const verdicts = seedsOfTest(IS_FULL_TEST ? 20 : 1).flatMap((seed) =>
    judge(readerRun(theme, seed), READER_RUN_LENGTH).map((verdict) => ({ seed, ...verdict })),
  );
  if (IS_FULL_TEST) console.log(`${theme}: ${falseOnes(verdicts).length} of ${verdicts.length} sentences are false`);
  expect(falseOnes(verdicts)).toEqual([]);
});

/** Together, these scenarios produce the sentences that the handwritten runs don't. */
const CHOSEN = `two-leaders figure-8 add-first lease-read stale-read check-quorum prevote far-apart three-servers
  break-voteTwice break-configJump break-noElectionRestriction break-snapshotRules slow-newcomer leader-crash`.split(
  /\s+/,
);

describe('in the scenarios and the handwritten runs', () => {
  const judgeScenarios = (isChosen: boolean) =>
    SCENARIOS.filter(({ id, run }) => run.config.groups === 1 && CHOSEN.includes(id) === isChosen).map(
      ({ id, run, until }) => ({ name: id, verdicts: judge(run, Math.min(until, 2 * SECOND)) }),
    );
  const runs = [
    ...judgeScenarios(true),
    ...Object.entries({ ...HARD_CASES, ...RARE_RUNS }).map(([name, actions]) => ({
      name,
      verdicts: judge(ledTrace(...actions).run as Run, 900 * MS),
    })),
  ];

  test('every kind of sentence is checked, and is true', () => {
    const verdicts = [...runs, ...(IS_FULL_TEST ? judgeScenarios(false) : [])].flatMap((run) => run.verdicts);
    expect(falseOnes(verdicts)).toEqual([]);
    expect(KINDS_OF_SENTENCES.filter((kind) => verdicts.every((one) => one.kind !== kind))).toEqual([]);
  });

  test('the narrator chooses these sentences', () => {
    const lines = runs.flatMap(({ name, verdicts }) => [
      `== ${name}`,
      ...verdicts.map(({ time, kind, says }) => `${Math.round(time / MS)} ${kind}: ${says}`),
    ]);
    expectGolden('words/narration', lines.join('\n'));
  });
});

test('every claim about an event is checked, and is true', () => {
  const unchecked = new Set(Object.keys(EVENT_CLAIMS));
  const slowTransfer = ledTrace(
    [45, { type: 'pause', server: 2 }],
    [100, { type: 'transfer', server: 1, to: 2 }],
    [110, { type: 'resume', server: 2 }],
  ).run as Run;
  for (const { run, until } of [
    ...SCENARIOS.filter(({ run }) => run.config.groups === 1),
    { run: slowTransfer, until: SECOND },
  ]) {
    const trace = createTrace(run);
    for (const event of transitionsBetween(trace, 0, Math.min(until, 2 * SECOND))) {
      if (!unchecked.delete(explanationTopicOf(event))) continue;
      const says = narrator.step(trace, event);
      const past = historyOf(run, event.at)(event.at);
      expect(falseClauses({ situation: { type: 'event', transition: event }, says }, past), says).toEqual([]);
    }
  }
  expect([...unchecked]).toEqual([]);
});

test.each([
  [200.001, 90, 'between S1 and S2'],
  [200.001, 40, 'from S1 to S2'],
  [250, 90, 'from S2 to S1'],
])('if the way back is slowed at %d ms to %i ms, the sentence says “%s”', (at, latency, phrase) => {
  const taking = (time: number) => ({ ...defaultRunConfig().network, latency: { min: time * MS, max: time * MS } });
  const trace = ledTrace(
    [200, { type: 'setLink', from: 1, to: 2, quality: taking(90) }],
    [at, { type: 'setLink', from: 2, to: 1, quality: taking(latency) }, at < 250 ? { joins: true } : {}],
  );
  expect(narrationAt(trace, (at + 1) * MS).says).toContain(phrase);
});

test.each([
  [
    'a leader that CheckQuorum stops from sending',
    'BwAAA8wKqgMAl_-gNZyaqT3XQRB0NVQmkN8UuNfO4rU_MybvNKqqEGyoSY04OKkloLEpX0DMVaXQp2K1ooOrR7RvdSepmNCLoohWgnt6EDIyopw',
    3_558_007,
    { parts: [{ type: 'stepsDown', server: 3 }] },
  ],
  [
    'a new server that has the joint entry',
    'BwAABM2WKagBAEf-D6JGQ0BAfBz_ADAYGA3RlYT-AMBgYDdGVhPwBgMDAboysJYB2rISBPFJCAcwnNB6XpeoP__-tYXzuCPz-Hz3oP30',
    56_010,
    { type: 'changing', phase: 'joint' },
  ],
  ['a new server that a leader is adding', 'BwAAAYIBARBAf__3QkH0vU58aLA', 1_000_001, { type: 'joining', server: 6 }],
])('%s is described as such', (_, link, time, situation) => {
  const decoded = decodeRun(link);
  const run = (decoded.ok ? decoded.value : expect.fail(link)) as Run;
  const told = narrationAt(createTrace(run), time);
  expect(told.situation).toMatchObject(situation);
  expect(falseClauses(told, historyOf(run, time)(time))).toEqual([]);
});

test.each([false, true])('no sentence is false after one move creates and adds a server (joint: %s)', (joint) => {
  const { run } = ledTrace(
    [200, { type: 'addServer' }],
    [200.001, { type: 'changeMembers', server: 1, voters: [1, 2, 3, 4, 5, 6], joint }, { joins: true }],
  );
  expect(falseOnes(judge(run as Run, 700 * MS))).toEqual([]);
});

type Case = keyof typeof HARD_CASES;

test.each<[Case, number, object]>([
  ['deniedForItsLog', 370, { type: 'election', candidates: [3], term: 3, isAfterTie: false }],
  ['votersDown', 320, { type: 'election', candidates: [2], term: 3, isAfterTie: false }],
  ['splitWithLoss', 340, { type: 'election', candidates: [4], term: 3, isAfterTie: true }],
  ['retriedCopy', 400, { type: 'heartbeats' }],
  ['deposedByAnother', 310, { type: 'staleCandidate', server: 5, deposed: 1 }],
  ['twoComeBack', 310, { type: 'disrupted', server: 5, leader: 1 }],
  ['acceptedMeanwhile', 590, { type: 'unanswered', server: 4, status: 'up' }],
  ['newLeaderJustElected', 260, { type: 'election', candidates: [5], term: 3, isAfterTie: false }],
  ['missesTheNext', 280, { type: 'caughtUp', servers: [5], index: 2 }],
  ['waitsForItsTimer', 350, { type: 'unanswered', server: 1, status: 'crashed' }],
  ['leaderRestarts', 235, { type: 'back', servers: [1] }],
  ['leaderRestarts', 360, { type: 'leaderless', hadLeader: true }],
  ['neitherSideCouldWin', 350, { type: 'election', term: 3, isAfterTie: false }],
  ['oldMajorityDown', 390, { cause: 'oneMajority', server: 1, missing: 'old' }],
  ['oldMajorityDown', 700, { type: 'changed', members: 7 }],
  ['hungDisks', 290, { cause: 'hungDisks', leader: 1, servers: [2, 3, 4] }],
  ['hungDisks', 800, { cause: 'hungDisks', leader: 1, servers: [2, 3, 4] }],
  ['restoredDisks', 425, { type: 'committed' }],
  ['heldReplies', 400, { cause: 'silentLinks', leader: 1 }],
  ['slowDisks', 400, { type: 'copying' }],
  ['slowDisks', 470, { type: 'committed', slowDisks: [expect.any(Number)] }],
  ['backToBack', 230, { type: 'committed', write: 'x←2', isQueued: true }],
  ['redirected', 230, { type: 'committed', waited: expect.any(Number) }],
  ['addedAgain', 270, { type: 'changeDropped', server: 5, leader: 1, isRemoved: true }],
  ['aheadBeforeRemoval', 270, { type: 'changeDropped', server: 5, leader: 1, isRemoved: false }],
  ['deposedWhileAdding', 175, { type: 'election', candidates: [2], deposed: 1 }],
  ['addedByOldLeader', 320, { type: 'changeDropped', server: 6, leader: 1, isRemoved: false }],
])('%s gets no wrong cause at %i ms', (name, at, situation) => {
  expect(narrationAt(ledTrace(...HARD_CASES[name]), at * MS).situation).toMatchObject(situation);
});

describe('the checks can fail', () => {
  const tie = (id: number, term: number): Situation => ({ type: 'election', candidates: [id], term, isAfterTie: true });
  const dropped = (server: number, facts: Partial<SituationOf<'changeDropped'>> = {}): Situation => ({
    type: 'changeDropped',
    server,
    leader: 1,
    isRemoved: false,
    outlook: null,
    ...facts,
  });

  test.each<[Case, number, Situation, string]>([
    ['aheadBeforeRemoval', 270, dropped(5, { isRemoved: true }), 'it kept timing out after its removal'],
    ['aheadBeforeRemoval', 800, dropped(5, { outlook: 'stillAhead' }), 'its term is ahead or not, as stated'],
    ['deposedWhileAdding', 175, dropped(6), 'its higher term made the leader step down'],
    ['deposedWhileAdding', 175, dropped(2), 'the leader was adding it'],
    ['addedByOldLeader', 320, dropped(6, { remedy: { type: 'heal' } }), 'PreVote is off, and would have helped'],
    ['deniedForItsLog', 370, tie(3, 3), 'there were several candidates'],
    ['neitherSideCouldWin', 350, tie(3, 3), 'a candidate could reach a majority when it asked'],
    ['oldMajorityDown', 390, { type: 'changed', members: 7, resigned: null }, 'both majorities accepted'],
    ['votersDown', 320, tie(2, 3), 'a majority voted'],
    ['newLeaderJustElected', 260, tie(5, 3), 'nobody won'],
    ['splitWithLoss', 300, { type: 'staleCandidate', server: 2, term: 2 }, 'a voter with a better log denied it'],
    [
      'retriedCopy',
      400,
      { type: 'lateWrite', write: 'x←1', after: 'x←2' },
      'the one that was sent first comes later in the log',
    ],
    ['deposedByAnother', 310, { type: 'disrupted', server: 5, leader: 1 }, 'its message made the leader step down'],
    ['twoComeBack', 310, { type: 'disrupted', server: 4, leader: 1 }, 'its message made the leader step down'],
    ['acceptedMeanwhile', 590, { type: 'committed', write: 'x←1', server: 1, isByRules: true }, 'a majority stores it'],
    [
      'leaderRestarts',
      800,
      { type: 'recovered', leader: 1, isNew: true, length: 1, isAfterTie: false },
      'the gap was this long',
    ],
    [
      'retriedCopy',
      400,
      { type: 'committed', write: 'x←2', server: 1, isByRules: true, took: 1, by: 2 },
      'it took this long, and this acknowledgment decided it',
    ],
    ['missesTheNext', 280, { type: 'caughtUp', servers: [5], index: 3 }, 'they have the leader’s entry'],
    [
      'waitsForItsTimer',
      350,
      { type: 'unanswered', isCommitted: false, write: 'x←2', server: 2, status: 'up' },
      'it last tried this server',
    ],
    [
      'leaderRestarts',
      235,
      { type: 'leaderless', fallen: null, isPaused: false, hadLeader: false },
      '“yet” means there never was one',
    ],
    ['hungDisks', 800, { type: 'stream', leader: 1 }, 'the cluster is available'],
    ['nobodyToCutOff', 300, { type: 'leaderCutOff', leader: 1 }, 'it thinks it’s the leader'],
  ])('in %s at %i ms', (name, at, situation, clause) => {
    const past = historyOf(ledTrace(...HARD_CASES[name]).run as Run, at * MS)(at * MS);
    expect(falseClauses({ situation, says: '' }, past)).toContain(clause);
  });

  test.each([
    [{ waited: 1 }, 'it was a retry or not, and the client had waited this long'],
    [{ slowDisks: [1] }, 'it waited for these slow disks'],
    [{ isQueued: true }, 'it was held back behind an earlier request'],
  ])('on a commit that didn’t wait for %o', (cause, clause) => {
    const trace = ledTrace(...HARD_CASES.slowDisks);
    const situation = { ...narrationAt(trace, 470 * MS).situation, ...cause };
    const past = historyOf(trace.run as Run, 470 * MS)(470 * MS);
    expect(falseClauses({ situation, says: '' }, past)).toEqual([clause]);
  });

  test('on a sentence that is held for its reading time alone', () => {
    const blindly: typeof holdSentence = (held, present, trace, frame, now) =>
      held !== null && now < held.until ? held : holdSentence(null, present, trace, frame, now);
    const run = ledTrace([200, { type: 'alignTimers' }]).run as Run;
    expect(falseOnes(judge(run, SECOND, blindly))).not.toEqual([]);
    expect(falseOnes(judge(run, SECOND))).toEqual([]);
  });
});
