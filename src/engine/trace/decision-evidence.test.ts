import { describe, expect, test } from 'vitest';
import { nonRaftScenarioById, scenarioPlansOf } from '../../content/protocols';
import { decisionCardTexts } from '../../i18n/en/core/decision-cards';
import { runOfScenario } from '../../testing/runs/simulator-test-helpers';
import { IS_FULL_TEST, sampleUnlessFull } from '../../testing/seeded-sample';
import type { AnyRun } from '../sim';
import { type DecisionView, grantedVotersIn } from './decision-evidence';
import { frameAt } from './frame-at';
import { createTrace, transitionsBetween } from './trace-operations';

/** Every decision in a run, each taken from the frame at its own time. */
function decisionsIn(run: AnyRun, milliseconds: number): DecisionView[] {
  const trace = createTrace(run);
  return transitionsBetween(trace, 0, milliseconds * 1000).flatMap(({ at }) =>
    frameAt(trace, at).decisions.filter((decision) => decision.at === at),
  );
}

const inWords = (decision: DecisionView): string =>
  `${decisionCardTexts.decided(decision)}: ${decision.evidence && decisionCardTexts.reason(decision.evidence, decision.asker)}`;

/** The distinct decisions that one server makes on one type of question, in words and one per line. */
const verdictsIn = (decisions: readonly DecisionView[], server: number, type: DecisionView['question']['type']) =>
  [...new Set(decisions.filter((one) => one.server === server && one.question.type === type).map(inWords))].join('\n');

describe('Raft', () => {
  test('each decision comes with its evidence', () => {
    const decisionsOf = (scenario: string) => decisionsIn(runOfScenario(scenario), 1200);
    expect(verdictsIn(decisionsOf('election'), 3, 'vote')).toMatchInlineSnapshot(`
      "S3 votes for S4: I haven’t voted, and our last entries match
      S3 votes for S1: I haven’t voted, and our last entries match
      S3 denies S2 its vote: already voted for S1 in term 2"
    `);
    expect(verdictsIn(decisionsOf('stale-candidate'), 4, 'vote')).toMatchInlineSnapshot(`
      "S4 votes for S1: I haven’t voted, and our last entries match
      S4 denies S5 its vote: S5’s log ends at entry 1, mine at 3
      S4 votes for S3: I haven’t voted, and our last entries match"
    `);
    expect(verdictsIn(decisionsOf('figure-7'), 7, 'vote')).toMatchInlineSnapshot(
      `"S7 votes for S1: S1’s log ends in term 6, mine in term 3"`,
    );
    expect(verdictsIn(decisionsOf('figure-7'), 7, 'append')).toMatchInlineSnapshot(`
      "S7 rejects S1’s heartbeat: my entry 10 is from term 3, S1’s from term 6
      S7 rejects entry 10: my entry 9 is from term 3, S1’s from term 6
      S7 rejects entries 9–10: my entry 8 is from term 3, S1’s from term 6
      S7 rejects entries 8–10: my entry 7 is from term 3, S1’s from term 5
      S7 rejects entries 7–10: my entry 6 is from term 2, S1’s from term 5
      S7 rejects entries 6–10: my entry 5 is from term 2, S1’s from term 4
      S7 rejects entries 5–10: my entry 4 is from term 2, S1’s from term 4
      S7 appends entry 11: entry 10 matches: term 6"
    `);
    expect(verdictsIn(decisionsOf('figure-7'), 7, 'overwrite')).toMatchInlineSnapshot(
      `"S7 deletes entries 4–11: my entry 4 is from term 2, S1’s from term 4"`,
    );
    expect(verdictsIn(decisionsOf('lagging-follower'), 5, 'append')).toMatchInlineSnapshot(`
      "S5 appends entry 1: there’s no earlier entry to check
      S5 rejects entry 7: I don’t have entry 6
      S5 rejects entries 6–7: I don’t have entry 5
      S5 rejects entries 5–7: I don’t have entry 4
      S5 rejects entries 4–7: I don’t have entry 3
      S5 rejects entries 3–7: I don’t have entry 2
      S5 appends entries 2–7: entry 1 matches: term 1
      S5 accepts S1’s heartbeat: entry 7 matches: term 2"
    `);
    expect(verdictsIn(decisionsOf('replication'), 5, 'redirect')).toMatchInlineSnapshot(
      `"S5 redirects the client to S1: I’m not the leader"`,
    );
    expect(verdictsIn(decisionsOf('figure-8'), 1, 'commit')).toMatchInlineSnapshot(`
      "S1 can’t commit entry 1 yet: 2 of 5, needs 3
      S1 can’t commit entry 1: 3 of 5, but term 1 ≠ 2
      S1 can’t commit entry 1: 4 of 5, but term 1 ≠ 2
      S1 can’t commit entry 1: 5 of 5, but term 1 ≠ 2
      S1 can’t commit entry 2 yet: 1 of 5, needs 3
      S1 can’t commit entry 2 yet: 2 of 5, needs 3
      S1 can’t commit entry 2: 3 of 5, but term 2 ≠ 4
      S1 can’t commit entry 3 yet: 1 of 5, needs 3"
    `);
    expect(verdictsIn(decisionsOf('figure-8-unsafe'), 1, 'commit')).toMatchInlineSnapshot(`
      "S1 can’t commit entry 1 yet: 2 of 5, needs 3
      S1 has committed entry 1: 3 of 5 acknowledged
      S1 has committed entry 1: 4 of 5 acknowledged
      S1 has committed entry 1: 5 of 5 acknowledged
      S1 can’t commit entry 2 yet: 1 of 5, needs 3
      S1 can’t commit entry 2 yet: 2 of 5, needs 3
      S1 has committed entry 2: 3 of 5 acknowledged
      S1 can’t commit entry 3 yet: 1 of 5, needs 3"
    `);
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
  test('each decision comes with its evidence', () => {
    const decisionsOf = (protocol: Parameters<typeof scenarioPlansOf>[0]) => {
      const { run, climax } = nonRaftScenarioById(protocol, scenarioPlansOf(protocol)[0].id);
      return decisionsIn(run, climax / 1000 + 300);
    };
    expect(verdictsIn(decisionsOf('paxos'), 2, 'promise')).toMatchInlineSnapshot(
      `"S2 sends S1 a promise: S1’s ballot 11 > my 0"`,
    );
    expect(verdictsIn(decisionsOf('paxos'), 1, 'choose')).toMatchInlineSnapshot(`
      "S1 can’t choose slot 1: 2 of 5, needs 3
      S1 has chosen slot 1: 3 of 5 acknowledged"
    `);
    expect(verdictsIn(decisionsOf('two-phase-commit'), 1, 'transaction')).toMatchInlineSnapshot(`
      "S1 waits for votes: 1 of 4, needs 4
      S1 waits for votes: 2 of 4, needs 4
      S1 waits for votes: 3 of 4, needs 4
      S1 commits: 4 of 4 votes"
    `);
    expect(verdictsIn(decisionsOf('zab'), 2, 'promise')).toMatchInlineSnapshot(
      `"S2 sends S5 a promise: S5’s epoch 1 > my 0"`,
    );
    expect(verdictsIn(decisionsOf('viewstamped-replication'), 1, 'commit')).toMatchInlineSnapshot(`
      "S1 can’t commit entry 1 yet: 1 of 5, needs 3
      S1 can’t commit entry 1 yet: 2 of 5, needs 3
      S1 has committed entry 1: 3 of 5 acknowledged
      S1 has committed entry 1: 4 of 5 acknowledged
      S1 has committed entry 1: 5 of 5 acknowledged"
    `);
  });

  const runsOf = (protocol: 'zab' | 'viewstamped-replication' | 'paxos') =>
    scenarioPlansOf(protocol).map(({ id }) => nonRaftScenarioById(protocol, id));

  test('Viewstamped Replication shows each step of a view change and of a recovery', () => {
    const all = runsOf('viewstamped-replication').flatMap(({ run, climax }) => decisionsIn(run, climax / 1000 + 900));
    expect(verdictsIn(all, 3, 'callView')).toMatchInlineSnapshot(`
      "S3 calls for view 1: my timer ran out
      S3 calls for view 1: S4’s view 1 > my 0"
    `);
    expect(verdictsIn(all, 2, 'callView')).toMatchInlineSnapshot(`
      "S2 calls for view 1: my timer ran out
      S2 calls for view 1: S4’s view 1 > my 0
      S2 calls for view 1: S3’s view 1 > my 0"
    `);
    expect(verdictsIn(all, 3, 'sendLog')).toMatchInlineSnapshot(`
      "S3 sends its log for view 1: 3 of 5 call for it
      S3 sends its log for view 1: 2 of 3 call for it"
    `);
    expect(verdictsIn(all, 2, 'startView')).toMatchInlineSnapshot(`
      "S2 can’t start view 1 yet: 1 of 5, needs 3
      S2 can’t start view 1 yet: 2 of 5, needs 3
      S2 starts view 1: 3 of 5 logs
      S2 starts view 1: 2 of 3 logs
      S2 can’t start view 1 yet: 1 of 3, needs 2"
    `);
    expect(verdictsIn(all, 3, 'enterView')).toMatchInlineSnapshot(`"S3 enters view 1: S2’s view 1 = my 1"`);
    expect(verdictsIn(all, 2, 'recover')).toMatchInlineSnapshot(`
      "S2 can’t participate yet: 1 of 3, needs 2
      S2 has recovered: 2 of 3 replies"
    `);
  });

  test('Zab counts the votes of an election', () => {
    const all = runsOf('zab').flatMap(({ run, climax }) => decisionsIn(run, climax / 1000 + 300));
    const elections = all.filter(({ question }) => question.type === 'lead').map(inWords);
    expect(elections).not.toEqual([]);
    expect(new Set(elections)).toMatchInlineSnapshot(`
      Set {
        "S5 is elected: 5 of 5 votes",
        "S4 is elected: 4 of 5 votes",
        "S3 is elected: 3 of 5 votes",
        "S4 is elected: 3 of 5 votes",
        "S3 is elected: 3 of 3 votes",
        "S2 is elected: 2 of 3 votes",
      }
    `);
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
        expect(decision.evidence?.type).toBe('leaderLacks');
        const echo = frameAt(trace, at).eventHighlights.findLast(
          (one) => one.type === 'truncate' && one.server === server,
        );
        const { command } = frameAt(trace, at - 1).servers[server - 1].log;
        expect(echo?.type === 'truncate' && echo.entries.at(-1)?.command).toEqual(command);
      }
    },
  );
});
