import { describe, expect, test } from 'vitest';
import { nonRaftScenarioById, scenarioPlansOf } from '../../content/protocols';
import { decisionCardTexts } from '../../i18n/en/core/decision-cards';
import { runOfScenario } from '../../testing/runs/simulator-test-helpers';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';
import type { AnyRun } from '../sim';
import { type DecisionView, grantedVotersIn } from './decision-evidence';
import { frameAt } from './frame-at';
import { createTrace, transitionsBetween } from './trace-operations';

/** Every decision of a run, from the frame of its own instant. */
function decisionsIn(run: AnyRun, milliseconds: number): DecisionView[] {
  const trace = createTrace(run);
  return transitionsBetween(trace, 0, milliseconds * 1000).flatMap(({ at }) =>
    frameAt(trace, at).decisions.filter((decision) => decision.at === at),
  );
}

const inWords = (decision: DecisionView): string =>
  `${decisionCardTexts.decided(decision)}: ${decision.evidence && decisionCardTexts.reason(decision.evidence, decision.asker)}`;

describe('Raft', () => {
  test.each([
    ['election', 'S3 denies S2 its vote: already voted for S1 in term 2'],
    ['stale-candidate', 'S4 denies S5 its vote: S5’s log ends at index 1, mine at 3'],
    ['figure-7', 'S7 votes for S1: S1’s log ends in term 6, mine in term 3'],
    ['figure-7', 'S7 rejects S1’s heartbeat: my entry 10 is from term 3, S1’s from term 6'],
    ['figure-7', 'S7 deletes entries 4–11: my entry 4 is from term 2, S1’s from term 4'],
    ['lagging-follower', 'S5 rejects entry 7: I don’t have entry 6'],
    ['lagging-follower', 'S5 appends entries 2–7: entry 1 matches: term 1'],
    ['replication', 'S5 redirects the client to S1: I’m not the leader'],
    ['figure-8', 'S1 can’t commit entry 2: 3 of 5, but term 2 ≠ 4'],
    ['figure-8-unsafe', 'S1 has committed entry 2: 3 of 5 acknowledged'],
  ])('%s: %s', (scenario, said) => {
    expect(decisionsIn(runOfScenario(scenario), 1200).map(inWords)).toContain(said);
  });

  test('a commit counts the replies that have arrived, not the copies that exist', () => {
    const run = runOfScenario('replication');
    const commit = decisionsIn(run, 300).find(
      ({ question, answer }) => question.type === 'commit' && question.index === 2 && answer === 'yes',
    );
    expect(commit?.evidence?.type === 'count' && commit.evidence.rows.map(grantedVotersIn)).toEqual([[1, 2, 4]]);
    expect(frameAt(createTrace(run), commit?.at ?? 0).servers.map(({ log }) => log.index)).toEqual([2, 2, 2, 2, 2]);
  });

  test('joint consensus counts in both configurations', () => {
    const counts = decisionsIn(runOfScenario('joint-consensus'), 1500).map(({ evidence }) => evidence);
    expect(counts.some((count) => count?.type === 'count' && count.rows.length === 2)).toBe(true);
  });

  test('with a rule off, the evidence still speaks against the answer', () => {
    const decisions = decisionsIn(runOfScenario('break-voteTwice'), 1000);
    expect(decisions.some(({ answer, evidence }) => answer === 'yes' && evidence?.type === 'voted')).toBe(true);
  });

  test('an action from outside ends what was decided before it', () => {
    const run = runOfScenario('figure-8');
    const crash = run.actions.find(({ action }) => action.type === 'crash')?.at ?? 0;
    const trace = createTrace(run);
    expect([crash - 1, crash].map((time) => frameAt(trace, time).decisions.length > 0)).toEqual([true, false]);
  });
});

describe('other protocols', () => {
  test.each([
    ['paxos', /^S\d sends S\d a promise: S\d’s ballot \d+ > my \d+$/],
    ['paxos', /^S\d has chosen slot 1: (2 of 3|3 of 5) acknowledged$/],
    ['two-phase-commit', /^S1 commits: (\d) of \1 votes$/],
    ['zab', /^S\d sends S\d a promise: S\d’s epoch 1 > my 0$/],
    ['viewstamped-replication', /^S\d has committed entry 1: (2 of 3|3 of 5) acknowledged$/],
  ] as const)('%s: %s', (protocol, said) => {
    const { run, climax } = nonRaftScenarioById(protocol, scenarioPlansOf(protocol)[0].id);
    expect(decisionsIn(run, climax / 1000 + 300).map(inWords)).toContainEqual(expect.stringMatching(said));
  });

  const runsOf = (protocol: 'zab' | 'viewstamped-replication' | 'paxos') =>
    scenarioPlansOf(protocol).map(({ id }) => nonRaftScenarioById(protocol, id));

  test('Viewstamped Replication shows each step of a view change and of a recovery', () => {
    const all = runsOf('viewstamped-replication').flatMap(({ run, climax }) => decisionsIn(run, climax / 1000 + 900));
    expect(all.map(inWords)).toEqual(
      expect.arrayContaining([
        'S3 calls for view 1: my timer ran out',
        'S2 calls for view 1: S3’s view 1 > my 0',
        'S3 sends its log for view 1: 2 of 3 call for it',
        'S2 can’t start view 1 yet: 1 of 3, needs 2',
        'S2 starts view 1: 2 of 3 logs',
        'S3 enters view 1: S2’s view 1 = my 1',
        'S2 can’t participate yet: 1 of 3, needs 2',
        'S2 has recovered: 2 of 3 replies',
      ]),
    );
  });

  test('Zab counts the votes of an election', () => {
    const all = runsOf('zab').flatMap(({ run, climax }) => decisionsIn(run, climax / 1000 + 300));
    const elections = all.filter(({ question }) => question.type === 'lead').map(inWords);
    expect(elections).not.toEqual([]);
    for (const said of elections) expect(said).toMatch(/^S\d is elected: ([23] of 3|[345] of 5) votes$/);
  });

  test.runIf(IS_FULL_TEST)('Paxos shows a loss exactly where another value takes the slot of an accepted one', () => {
    let losses = 0;
    for (const { run, climax } of runsOf('paxos')) {
      const trace = createTrace(run);
      for (const { at, seq, server, flight } of transitionsBetween(trace, 1, climax + 300_000)) {
        if (server === null || flight === null) continue;
        const [before, after] = [at - 1, at].map((time) => frameAt(trace, time));
        const [old, now] = [before, after].map(({ servers }) => servers[server - 1].log);
        if (old.index !== 1 || now.index !== 1) continue;
        const lost = after.eventHighlights.flatMap((echo) =>
          echo.type === 'truncate' && echo.seq === seq ? echo.entries : [],
        );
        const isKept = JSON.stringify(old.command) === JSON.stringify(now.command);
        expect(lost.map(({ command }) => command)).toEqual(isKept ? [] : [old.command]);
        losses += lost.length;
      }
    }
    expect(losses).toBeGreaterThan(0);
  });

  test.each(sampleUnlessFull(['zab', 'viewstamped-replication'] as const, 1))(
    '%s shows the entries that a server gives up',
    (protocol) => {
      const losses = runsOf(protocol).flatMap(({ run, climax }) =>
        decisionsIn(run, climax / 1000 + 900)
          .filter(({ question }) => question.type === 'overwrite')
          .map((decision) => ({ decision, trace: createTrace(run) })),
      );
      expect(losses).not.toEqual([]);
      for (const { decision, trace } of losses) {
        const { server, at } = decision;
        expect(inWords(decision)).toMatch(/^S\d deletes entr.*: not in S\d’s log$/);
        const echo = frameAt(trace, at).eventHighlights.findLast(
          (one) => one.type === 'truncate' && one.server === server,
        );
        const { command } = frameAt(trace, at - 1).servers[server - 1].log;
        expect(echo?.type === 'truncate' && echo.entries.at(-1)?.command).toEqual(command);
      }
    },
  );
});
