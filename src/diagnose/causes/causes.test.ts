/** Tests that common mistakes are found, each in its own recording, and that correct runs are reported as clean. */
import { describe, expect, test } from 'vitest';
import { SCENARIOS } from '../../content/scenarios';
import { type Run, SECOND } from '../../engine/sim';
import { exportTrace } from '../../engine/trace/export/export-trace';
import { LOG_REPORT_TEXTS } from '../../i18n';
import { allFeaturesChaosRun, chaosRun } from '../../lab';
import { buildLogReport, LogFileReader, reportCaveats } from '../logs';
import { decodeRecording, formatRecordingParseError } from '../recordings';
import { findImplementationMistakes } from '.';

type Fields = Readonly<Record<string, unknown>>;

/** Builds a recording of three servers, S0 to S2. */
class Story {
  readonly lines: string[] = ['{"v":"raft-trace/1","kind":"header","t":0,"nodes":["S0","S1","S2"]}'];
  private time = 0;
  private ids = 0;

  after(ms: number): this {
    this.time += ms;
    return this;
  }

  line(fields: Fields): this {
    this.time += 1;
    this.lines.push(JSON.stringify({ t: this.time, ...fields }));
    return this;
  }

  is(node: string, state: Fields): this {
    return this.line({ node, kind: 'change', state });
  }

  /** Records a request, the receiver's state change, and its response. Without `answer`, no response is sent. */
  call(from: string, to: string, type: string, request: Fields, state: Fields, answer?: Fields): this {
    const id = ++this.ids;
    this.line({ node: from, kind: 'send', msg: { id, type, from, to, ...request } });
    this.line({ node: to, kind: 'recv', id, state });
    if (answer === undefined) return this;
    const back = ++this.ids;
    const msg = { id: back, type: `${type}Response`, from: to, to: from, re: id, term: request.term, ...answer };
    return this.line({ node: to, kind: 'send', msg }).line({ node: from, kind: 'recv', id: back, state: {} });
  }

  /** A request that is lost. */
  lose(from: string, to: string, type: string, request: Fields): this {
    const id = ++this.ids;
    return this.line({ node: from, kind: 'send', msg: { id, type, from, to, ...request } });
  }

  stands(server: string, term: number): this {
    return this.is(server, { currentTerm: term, votedFor: server, role: 'candidate' });
  }

  votes(voter: string, candidate: string, term: number, last: readonly number[] = [0, 0]): this {
    const request = { term, lastLogIndex: last[0], lastLogTerm: last[1] };
    const state = { currentTerm: term, votedFor: candidate, role: 'follower' };
    return this.call(candidate, voter, 'RequestVote', request, state, { voteGranted: true });
  }

  refuses(voter: string, candidate: string, term: number, last: readonly number[] = [0, 0]): this {
    const request = { term, lastLogIndex: last[0], lastLogTerm: last[1] };
    const state = { currentTerm: term, votedFor: null, role: 'follower' };
    return this.call(candidate, voter, 'RequestVote', request, state, { voteGranted: false });
  }

  leads(server: string, voter: string, term: number, last?: readonly number[]): this {
    return this.stands(server, term).votes(voter, server, term, last).is(server, { role: 'leader' });
  }

  /** Records a successful AppendEntries. `entries` and `log`, the follower's resulting log, are lists of terms. */
  appends(
    [leader, follower]: readonly [string, string],
    term: number,
    [prevLogIndex, prevLogTerm]: readonly number[],
    entries: readonly number[],
    log: readonly number[],
    more: Fields = {},
  ): this {
    const request = { term, prevLogIndex, prevLogTerm, entries, leaderCommit: 0 };
    const answer = { success: true, matchIndex: prevLogIndex + entries.length };
    const state = { currentTerm: term, role: 'follower', log, ...more };
    return this.call(leader, follower, 'AppendEntries', request, state, answer);
  }
}

function read({ lines }: Pick<Story, 'lines'>): LogFileReader {
  const reader = new LogFileReader();
  reader.open('run.jsonl');
  reader.feed(lines.join('\n'));
  reader.close();
  return reader;
}

async function told(story: Story) {
  const words = await LOG_REPORT_TEXTS.load('en');
  const report = buildLogReport(read(story));
  return {
    mistakes: report.findings
      .filter((one) => one.type === 'mistake')
      .map((one) => words.finding({ ...one, message: null }).replaceAll('\u00a0', ' ')),
    lines: report.findings.map(({ line }) => line),
    open: reportCaveats(report).map(({ type }) => type),
  };
}

const twoEntries = () =>
  new Story()
    .leads('S0', 'S1', 1)
    .is('S0', { log: [1, 1] })
    .appends(['S0', 'S1'], 1, [0, 0], [1, 1], [1, 1]);

const again = (story: Story, times: number, ms: number, more: (i: number) => unknown): Story => {
  for (let i = 0; i < times; i++) {
    story.after(ms);
    more(i);
  }
  return story;
};

const HEARTBEAT = { term: 1, prevLogIndex: 0, prevLogTerm: 0, entries: [], leaderCommit: 0 };

/** Makes S0 send the given number of heartbeats. */
const idle = (story: Story, times: number): Story =>
  again(story, times, 96, () => story.call('S0', 'S1', 'AppendEntries', HEARTBEAT, {}, { success: true }));

/** The report's sentence about a story that has exactly one mistake. */
async function mistakeIn(story: Story): Promise<string> {
  const { mistakes } = await told(story);
  expect(mistakes).toHaveLength(1);
  return mistakes[0];
}

/** Like `mistakeIn`, but the report must also point to a line of the recording. */
async function brokenRuleIn(story: Story): Promise<string> {
  expect((await told(story)).lines[0]).toBeGreaterThan(1);
  return mistakeIn(story);
}

test('a vote for two', async () => {
  const story = new Story().stands('S0', 1).stands('S1', 1).votes('S2', 'S0', 1).votes('S2', 'S1', 1);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S2 voted for both S0 and S1 in term 1 because it forgot its vote."`,
  );
});

test('a vote that was not saved', async () => {
  const story = new Story()
    .stands('S0', 1)
    .votes('S2', 'S0', 1)
    .line({ node: 'S2', kind: 'crash' })
    .line({ node: 'S2', kind: 'restart', state: { currentTerm: 1, votedFor: null } });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S2 restarted and forgot its vote for S0 in term 1. The vote wasn’t persisted."`,
  );
});

test('logs compared by their lengths', async () => {
  const story = new Story()
    .is('S0', { log: [1, 1] })
    .is('S1', { log: [1, 2] })
    .stands('S0', 3)
    .votes('S1', 'S0', 3, [2, 1]);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 voted for S0 in term 3 even though the candidate’s log is behind. That log ends with entry 2 from term 1, while S1’s ends with entry 2 from term 2. Compare last terms before comparing lengths (§5.4.1)."`,
  );
});

test('votes of an older term', async () => {
  const story = new Story()
    .stands('S0', 1)
    .votes('S2', 'S0', 1)
    .stands('S0', 2)
    .refuses('S1', 'S0', 2)
    .is('S0', { role: 'leader' });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0 became the leader in term 2 with only 1 vote out of 3; that is not a majority (§5.2)."`,
  );
});

test('a leader that takes a newer term', async () => {
  const story = new Story()
    .leads('S0', 'S1', 1)
    .stands('S2', 2)
    .call('S2', 'S0', 'RequestVote', { term: 2, lastLogIndex: 0, lastLogTerm: 0 }, { currentTerm: 2 })
    .appends(['S0', 'S1'], 2, [0, 0], [], []);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0, the leader in term 1, adopted term 2 but kept acting as the leader. It must become a follower and stop sending heartbeats (§5.1)."`,
  );
});

test('copies of an older term', async () => {
  const story = twoEntries()
    .leads('S0', 'S1', 4, [2, 1])
    .appends(['S0', 'S2'], 4, [0, 0], [1, 1], [1, 1])
    .is('S0', { commitIndex: 2 });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0 committed entry 2 from term 1 by counting replicas in term 4 (§5.4.2)."`,
  );
});

test('a commit without a majority', async () => {
  const story = twoEntries()
    .appends(['S0', 'S2'], 1, [0, 0], [1, 1], [1, 1])
    .is('S0', { log: [1, 1, 1], commitIndex: 3 });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0 committed entry 3 in term 1, when only 1 of 3 servers had it. For example, S1 had acknowledged only up to entry 2. Set matchIndex to prevLogIndex plus the number of entries in the acknowledged request (§5.3)."`,
  );
});

test('a late message that cuts the log', async () => {
  const story = twoEntries().appends(['S0', 'S1'], 1, [0, 0], [1], [1]);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 deleted entry 2, which it had acknowledged, when a delayed AppendEntries from S0 arrived. Truncate the log only on a conflict (§5.3)."`,
  );
});

test('entries after a gap', async () => {
  const story = twoEntries().appends(['S0', 'S2'], 1, [1, 1], [1], [1]);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S2 accepted entries from S0 that come after entry 1 from term 1, which it doesn’t have. It must reject the request (§5.3)."`,
  );
});

test('a conflict that stays', async () => {
  const story = new Story()
    .is('S1', { log: [1] })
    .leads('S0', 'S2', 2)
    .is('S0', { log: [2, 2] })
    .appends(['S0', 'S1'], 2, [0, 0], [2, 2], [1, 2]);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 acknowledged entry 1 from term 2 to S0 but kept a different entry at that index (§5.3)."`,
  );
});

test('leaderCommit without a limit', async () => {
  const story = new Story()
    .is('S1', { log: [1, 1] })
    .leads('S0', 'S2', 2, [1, 1])
    .is('S0', { log: [1, 2] })
    .appends(['S0', 'S1'], 2, [1, 1], [], [1, 1], { commitIndex: 2 });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 treated its own entry 2 from term 1 as committed, but its leader, S0, has an entry from term 2 there. commitIndex must not go past the last entry that the request verified (§5.3)."`,
  );
});

test('an older leader that is heeded', async () => {
  const story = new Story()
    .leads('S0', 'S1', 1)
    .is('S0', { log: [1] })
    .leads('S1', 'S2', 2)
    .appends(['S0', 'S2'], 1, [0, 0], [1], [1], { currentTerm: 2 });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S2 stored entries from S0, the leader of term 1, though it was already in term 2 (§5.1)."`,
  );
});

test('entries that are passed over', async () => {
  const story = twoEntries()
    .line({ node: 'S1', kind: 'apply', index: 1 })
    .line({ node: 'S1', kind: 'apply', index: 5 });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 applied entry 1 and then entry 5. Entries must be applied in order, exactly once."`,
  );
});

test('a term that goes back', async () => {
  const story = new Story().stands('S0', 3).votes('S1', 'S0', 3).is('S1', { currentTerm: 2 });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 went back from term 3 to term 2. A server’s term must never decrease (§5.1)."`,
  );
});

test('a leader with an election timer', async () => {
  const story = new Story().leads('S0', 'S1', 1).stands('S0', 2).votes('S1', 'S0', 2);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0 started an election while it was the leader in term 1. A leader shouldn’t run an election timer (§5.2)."`,
  );
});

test('a follower that commits by itself', async () => {
  const story = twoEntries().is('S0', { commitIndex: 1 });
  story.call('S0', 'S1', 'AppendEntries', { ...HEARTBEAT, leaderCommit: 1 }, {}, { success: true });
  expect(await brokenRuleIn(story.is('S1', { commitIndex: 2 }))).toMatchInlineSnapshot(
    `"S1 committed entry 2 as a follower, though no leader had reported a commit past entry 1. commitIndex must not exceed leaderCommit (§5.3)."`,
  );
});

test('a snapshot that reaches too far', async () => {
  const story = twoEntries()
    .line({ node: 'S0', kind: 'apply', index: 1 })
    .is('S0', { base: { index: 2, term: 1 }, log: [] });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0 put entry 2 into its snapshot, though it had applied only up to entry 1 (§7)."`,
  );
});

test('timeouts below the heartbeat interval', async () => {
  const story = new Story().leads('S0', 'S1', 1);
  again(story, 6, 94, () => {
    for (const to of ['S1', 'S2']) story.call('S0', to, 'AppendEntries', HEARTBEAT, {}, { success: true });
  });
  const request = { term: 2, lastLogIndex: 0, lastLogTerm: 0 };
  for (const server of ['S1', 'S2']) story.after(30).stands(server, 2).lose(server, 'S0', 'RequestVote', request);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 started an election 37 ms after it had heard from its leader, which sends heartbeats every 102 ms. Each heartbeat must reset the election timer, and the election timeout must be longer than the heartbeat interval (§5.2)."`,
  );
});

test('refusals that are counted', async () => {
  const story = new Story()
    .stands('S0', 1)
    .stands('S1', 1)
    .votes('S2', 'S1', 1)
    .refuses('S1', 'S0', 1)
    .is('S0', { role: 'leader' });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0 became the leader in term 1 with only 1 vote out of 3; it also counted a denied vote (§5.2)."`,
  );
});

test('a vote that outlives its term', async () => {
  const request = { term: 2, lastLogIndex: 0, lastLogTerm: 0 };
  const state = { currentTerm: 2, votedFor: 'S0' };
  const story = new Story().stands('S0', 1).votes('S2', 'S0', 1).stands('S1', 2);
  expect(
    await brokenRuleIn(story.call('S1', 'S2', 'RequestVote', request, state, { voteGranted: false })),
  ).toMatchInlineSnapshot(
    `"S2 denied S1’s vote request in term 2 because votedFor was still set to S0 from an older term. Clear votedFor whenever the term increases (§5.1)."`,
  );
});

test('entries that are renamed', async () => {
  const story = new Story()
    .is('S0', { log: [1], cmds: ['x=1'] })
    .leads('S0', 'S2', 3, [1, 1])
    .call(
      'S0',
      'S1',
      'AppendEntries',
      { ...HEARTBEAT, term: 3, entries: [[1, 'x=1']] },
      { currentTerm: 3, log: [3], cmds: ['x=1'] },
      { success: true, matchIndex: 1 },
    );
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 received entry 1 from term 1, sent by S0, but stored it with term 3. An entry always keeps the term in which it was created (§5.3)."`,
  );
});

test('entries that are confirmed and not stored', async () => {
  const story = new Story()
    .leads('S0', 'S2', 1)
    .is('S0', { log: [1] })
    .appends(['S0', 'S1'], 1, [0, 0], [1], []);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 acknowledged entry 1 from term 1 to S0 but didn’t store it (§5.3)."`,
  );
});

test('an answer that confirms the whole log', async () => {
  const story = twoEntries();
  expect(
    await brokenRuleIn(
      story.call(
        'S0',
        'S1',
        'AppendEntries',
        { ...HEARTBEAT, prevLogIndex: 1, prevLogTerm: 1 },
        {},
        { success: true, matchIndex: 2 },
      ),
    ),
  ).toMatchInlineSnapshot(
    `"S1 acknowledged entry 2 to S0, but the request verified only up to entry 1. The rest of its log may differ from the leader’s (§5.3)."`,
  );
});

test('a leader that deletes its entries', async () => {
  const story = twoEntries()
    .stands('S1', 2)
    .votes('S2', 'S1', 2, [2, 1])
    .is('S1', { role: 'leader', log: [1] });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 deleted entry 2, which it had acknowledged or sent, though no leader had sent conflicting entries. A follower truncates its log only on a conflict, and a leader never does (§5.3)."`,
  );
});

test('a candidate that boasts', async () => {
  const story = new Story()
    .is('S0', { log: [1] })
    .stands('S0', 3)
    .refuses('S1', 'S0', 3, [1, 3]);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S0 sent RequestVote with lastLogTerm 3 for entry 1, which has term 1 in its log (§5.4.1)."`,
  );
});

test('a follower that takes commands', async () => {
  const story = twoEntries()
    .is('S2', { currentTerm: 1, log: [1] })
    .lose('S0', 'S2', 'AppendEntries', HEARTBEAT);
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S2 stored entry 1 from term 1 even though it wasn’t the leader and no leader had sent it. Only leaders accept commands from clients (§5.3)."`,
  );
});

test('a candidate that ignores its leader', async () => {
  const story = new Story().stands('S1', 1).stands('S0', 1).votes('S2', 'S0', 1).is('S0', { role: 'leader' });
  again(story, 3, 60, () => {
    story.call('S0', 'S1', 'AppendEntries', HEARTBEAT, {});
    story.call('S0', 'S2', 'AppendEntries', HEARTBEAT, {}, { success: true });
  });
  expect(
    await brokenRuleIn(
      story.stands('S1', 2).lose('S1', 'S2', 'RequestVote', { term: 2, lastLogIndex: 0, lastLogTerm: 0 }),
    ),
  ).toMatchInlineSnapshot(
    `"S1 heard from S0, the leader of its own term 1, but started another election instead of following it (§5.2)."`,
  );
});

test('a log that was not saved', async () => {
  const story = twoEntries()
    .line({ node: 'S1', kind: 'crash' })
    .line({ node: 'S1', kind: 'restart', state: { currentTerm: 1, votedFor: 'S0', log: [] } });
  expect(await brokenRuleIn(story)).toMatchInlineSnapshot(
    `"S1 restarted without entries 1 to 2, which it had acknowledged or sent. Its log wasn’t persisted."`,
  );
});

describe('no rule is broken, but progress stops', () => {
  test('kept resetting', async () => {
    const story = new Story().is('S1', { log: [1, 1] });
    expect(
      await mistakeIn(again(story, 12, 400, (i) => story.stands('S0', i + 2).refuses('S1', 'S0', i + 2))),
    ).toMatchInlineSnapshot(
      `"There was no leader for 5 s because vote requests from S0 kept resetting S1’s election timer, even though it denied them for having outdated logs. Reset the timer only when granting a vote or hearing from the current leader (§5.2)."`,
    );
  });

  test('a Start that appends nothing', async () => {
    const story = idle(new Story().leads('S0', 'S1', 1), 90);
    expect(await mistakeIn(story)).toMatchInlineSnapshot(
      `"S0 has been the leader in term 1 for 9 s, but every log is still empty. If the test called Start, then Start isn’t appending the command (§5.3)."`,
    );
  });

  test('a command that is not appended', async () => {
    const story = idle(
      new Story().leads('S0', 'S1', 1).line({ node: 'S0', kind: 'clientRequest', state: { log: [] } }),
      40,
    );
    expect(await mistakeIn(story)).toMatchInlineSnapshot(
      `"S0 has been the leader in term 1 for 4 s, but every log is still empty. It received a command and should have appended it (§5.3)."`,
    );
  });

  test('leaders that never get to their second heartbeat', async () => {
    const story = new Story();
    expect(
      await mistakeIn(
        again(story, 6, 60, (i) => {
          const [leader, follower] = i % 2 === 0 ? ['S0', 'S1'] : ['S1', 'S0'];
          const heartbeat = { ...HEARTBEAT, term: i + 1 };
          story
            .leads(leader, follower, i + 1)
            .call(leader, follower, 'AppendEntries', heartbeat, {}, { success: true });
        }),
      ),
    ).toMatchInlineSnapshot(
      `"S1 started an election 63 ms after it had heard from its leader, before the next heartbeat was sent. Each heartbeat must reset the election timer, and the election timeout must be longer than the heartbeat interval (§5.2)."`,
    );
  });

  test('split votes', async () => {
    const story = new Story();
    expect(
      await mistakeIn(
        again(story, 12, 400, (i) =>
          story
            .stands('S0', i + 1)
            .stands('S1', i + 1)
            .call(
              'S0',
              'S1',
              'RequestVote',
              { term: i + 1, lastLogIndex: 0, lastLogTerm: 0 },
              {},
              { voteGranted: false },
            )
            .call(
              'S1',
              'S0',
              'RequestVote',
              { term: i + 1, lastLogIndex: 0, lastLogTerm: 0 },
              {},
              { voteGranted: false },
            ),
        ),
      ),
    ).toMatchInlineSnapshot(
      `"There was no leader for 5 s. S0 and S1 split the vote in 12 terms because their election timeouts are too similar."`,
    );
  });

  test('servers that wait for a lock', async () => {
    const story = new Story().leads('S0', 'S1', 1).votes('S2', 'S0', 1);
    expect(
      await mistakeIn(
        again(story, 40, 100, () => {
          story.call('S0', 'S1', 'AppendEntries', HEARTBEAT, {}, { success: true });
          story.lose('S0', 'S2', 'AppendEntries', HEARTBEAT);
        }),
      ),
    ).toMatchInlineSnapshot(`"S2 has not replied for 4 s. A lock may be held during an RPC."`);
  });

  test('a commitIndex that stays', async () => {
    const story = twoEntries().is('S0', { commitIndex: 0 });
    expect(
      await mistakeIn(again(story, 40, 100, () => story.appends(['S0', 'S1'], 1, [2, 1], [], [1, 1]))),
    ).toMatchInlineSnapshot(
      `"The leader, S0, has not committed entry 1 for 4 s, though a majority has acknowledged it."`,
    );
  });

  test('entries that are not applied', async () => {
    const story = twoEntries()
      .is('S0', { commitIndex: 2 })
      .is('S1', { commitIndex: 1, lastApplied: 1 })
      .is('S1', { commitIndex: 2 });
    expect(
      await mistakeIn(again(story, 40, 100, () => story.call('S0', 'S1', 'AppendEntries', HEARTBEAT, {}))),
    ).toMatchInlineSnapshot(`"S1 has not applied entry 2 for 4 s, though it knows that the entry is committed."`);
  });

  test('timers that never run out', async () => {
    const story = new Story();
    for (const server of ['S0', 'S1', 'S2']) story.is(server, { role: 'follower' });
    expect(
      await mistakeIn(again(story, 40, 100, (i) => story.is('S1', { electionDeadline: i }))),
    ).toMatchInlineSnapshot(
      `"There was no leader for 4 s, and no server started an election. The election timers aren’t firing."`,
    );
  });

  test('a victory that nobody notices', async () => {
    const story = new Story().stands('S0', 1).votes('S1', 'S0', 1);
    expect(
      await mistakeIn(again(story, 20, 100, () => story.is('S0', { votesGranted: ['S0', 'S1'] }))),
    ).toMatchInlineSnapshot(`"S0 has had a majority of the votes in term 1 for 2 s but hasn’t become the leader."`);
  });

  test('a nextIndex that stays', async () => {
    const story = new Story().leads('S0', 'S1', 1).is('S0', { log: [1, 1] });
    const request = { ...HEARTBEAT, prevLogIndex: 2, prevLogTerm: 1 };
    expect(
      await mistakeIn(
        again(story, 40, 100, () => story.call('S0', 'S1', 'AppendEntries', request, {}, { success: false })),
      ),
    ).toMatchInlineSnapshot(
      `"S1 has rejected S0’s entries 40 times in 4 s because it’s missing entry 2. The leader isn’t decreasing nextIndex."`,
    );
  });
});

test('a log that never grows is reported if there is a leader', async () => {
  expect((await told(new Story().leads('S0', 'S1', 1))).open).toEqual(['noEntries']);
  expect((await told(twoEntries())).open).toEqual([]);
});

test('a test of elections alone is not blamed for its empty logs', async () => {
  expect((await told(idle(new Story().leads('S0', 'S1', 1), 45))).mistakes).toEqual([]);
});

test('a mistake names the message in which a rule was skipped, and its lines', async () => {
  const story = new Story()
    .leads('S0', 'S1', 1)
    .is('S0', { log: [1, 1] })
    .is('S1', { log: [] });
  story.appends(['S0', 'S1'], 1, [2, 1], [], []).after(200).is('S1', { role: 'follower' });
  const [finding] = buildLogReport(read(story)).findings;
  expect((await LOG_REPORT_TEXTS.load('en')).finding(finding)).toMatchInlineSnapshot(
    `"S1 accepted a heartbeat from S0 even though it doesn’t have entry 2 from term 1, which prevLogIndex and prevLogTerm refer to. A heartbeat needs the same consistency check as any AppendEntries (§5.3). It happened when S1 handled a heartbeat (AppendEntries without entries) from S0."`,
  );
  expect(finding).toMatchObject({ message: { type: 'heartbeat', from: 'S0', to: 'S1' } });
  expect(finding.proof.map(({ line }) => JSON.parse(story.lines[line - 1]).kind)).toEqual(['send', 'recv', 'send']);
});

function mistakesIn(run: Run, until: number) {
  const lines: string[] = [];
  exportTrace(run, until, (line) => lines.push(line));
  const decoded = decodeRecording(lines.join('\n'));
  if (!decoded.ok) throw new Error(formatRecordingParseError(decoded.problem));
  return findImplementationMistakes(decoded.recording);
}

/**
 * Whether a run follows all of Raft's rules. Raft assumes that disks keep their data, so a server that restarts with an
 * empty disk is correctly reported as a mistake.
 */
const isSound = ({ config, actions }: Run): boolean =>
  config.options.off.length === 0 && actions.every(({ action }) => !['setOptions', 'wipe'].includes(action.type));

test('valid runs are never blamed, whatever fails around them', () => {
  for (let seed = 1; seed <= 2; seed++) {
    const [until, servers] = [20 * SECOND, 3 + (seed % 3)];
    expect(mistakesIn(chaosRun(seed, servers, until), until)).toEqual([]);
    expect(mistakesIn(allFeaturesChaosRun(seed, servers, until), until)).toEqual([]);
  }
  const sound = SCENARIOS.filter(({ run }) => isSound(run));
  expect(sound.length).toBeGreaterThan(30);
  for (const { id, run, until } of sound) expect([id, mistakesIn(run, until)]).toEqual([id, []]);
});

test('whoever takes the term of another leader and goes on leading breaks Election Safety', () => {
  const heard = (state: Fields) =>
    new Story()
      .leads('S0', 'S1', 1)
      .leads('S2', 'S1', 2)
      .call('S2', 'S0', 'AppendEntries', { ...HEARTBEAT, term: 2 }, { currentTerm: 2, ...state }, { success: true });
  const broken = (story: Story) => buildLogReport(read(story)).groups[0].broken.map(({ text }) => text);
  const heartbeats = (story: Story) => story.lose('S0', 'S1', 'AppendEntries', { ...HEARTBEAT, term: 2 });
  expect(broken(heartbeats(heard({})))).toEqual(['S2 and S0 both led term 2']);
  // A recording may have the new term on one line and the new role on the next.
  expect(broken(heard({}).is('S0', { role: 'follower' }))).toEqual([]);
  expect(broken(heard({ role: 'follower' }))).toEqual([]);
});

test('times count from the start if a recording begins below zero', () => {
  const story = new Story().leads('S0', 'S1', 1);
  const lines = story.lines.map((line) => JSON.stringify({ ...JSON.parse(line), t: JSON.parse(line).t - 5000 }));
  const { first, groups } = buildLogReport(read({ lines }));
  expect([first, groups[0].leaderships.map(({ at }) => at)]).toEqual([1, [6]]);
});
