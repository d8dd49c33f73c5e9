/** Tests the reasons, durations, and culprits in the report's sentences. */
import { describe, expect, test } from 'vitest';
import { LOG_REPORT_TEXTS } from '../../../i18n';
import { findContradictions } from '../../../testing/real-clusters/find-contradictions';
import {
  allClearOf,
  buildLogReport,
  createArchiveUnpacker,
  detectFileKind,
  LogFileReader,
  type LogReport,
  leadershipAsFinding,
  QuotedLogLineReader,
  reportCaveats,
  type UnpackedTextSink,
} from '..';

/** A line, with its time in seconds. */
type Line = readonly [second: number, text: string];

const logOf = (lines: readonly Line[], level = 'INFO'): string =>
  lines
    .map(([second, text]) => `${new Date(Date.UTC(2027, 2, 9) + second * 1000).toISOString()} [${level}] ${text}\n`)
    .join('');

function feed<T extends UnpackedTextSink>(sink: T, files: readonly string[]): T {
  for (const [i, text] of files.entries())
    createArchiveUnpacker(`${i}.log`, sink).push(new TextEncoder().encode(text), true);
  return sink;
}

function read(...files: string[]): LogReport {
  const report = buildLogReport(feed(new LogFileReader(), files));
  expect(findContradictions(report)).toEqual([]);
  return report;
}

const [english, chinese] = await Promise.all([LOG_REPORT_TEXTS.load('en'), LOG_REPORT_TEXTS.load('zh-CN')]);

function sentenceOf(finding: Parameters<typeof english.finding>[0]): string {
  expect(chinese.finding(finding)).not.toMatch(/undefined|null|NaN|object/);
  return english.finding(finding).replaceAll('\u00a0', ' ');
}

/** The report's sentences about the leaderships, followed by those about all other findings. */
function sentences(...files: (readonly Line[])[]): string[] {
  const { groups, findings } = read(...files.map((lines) => logOf(lines)));
  const all = [...groups[0].leaderships.map(leadershipAsFinding), ...findings.filter(({ type }) => type !== 'ended')];
  return all.map(sentenceOf);
}

function sentencesAbout(
  types: readonly LogReport['findings'][number]['type'][],
  ...files: (readonly Line[])[]
): string[] {
  const { findings } = read(...files.map((lines) => logOf(lines)));
  return findings.filter(({ type }) => types.includes(type)).map(sentenceOf);
}

const every = (from: number, to: number, lines: (second: number) => readonly string[]): Line[] =>
  Array.from({ length: (to - from) / 2 + 1 }, (_, i) => from + 2 * i).flatMap((second) =>
    lines(second).map((text): Line => [second, text]),
  );

const elected = (second: number, server: string, term: number): Line[] => [
  [second, `${server} became candidate at term ${term}`],
  [second, `${server} became leader at term ${term}`],
];

const starts = (second: number, server: string, term: number): Line[] => [
  [second, `${server} became follower at term ${term}`],
  [second, `newRaft ${server} [peers: [], term: ${term}, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`],
];

const enters = (address: string, state: string, term?: number) =>
  `raft: entering ${state.toLowerCase()} state: node="Node at ${address} [${state}]"${term ? ` term=${term}` : ''}`;

describe('a server without a leader', () => {
  const asks = () => [
    'a became pre-candidate at term 4',
    ...['b', 'c'].map((peer) => `a [logterm: 4, index: 9] sent MsgPreVote request to ${peer} at term 4`),
  ];

  test('is not said to meet silence where a voter ignores it', () => {
    const ignores = () => [
      'b [logterm: 4, index: 9, vote: 0] ignored MsgPreVote from a [logterm: 4, index: 9] at term 4',
    ];
    expect(sentences(every(0, 8, asks), every(0, 8, ignores))).toMatchInlineSnapshot(`
      [
        "As far as the logs show, a found no leader for at least 8 s, until its log ends. b ignored a vote request because that server still had a leader. No reply from c was logged during that time.",
      ]
    `);
  });

  test('does not call a rival silent', () => {
    const refuses: Line = [1, 'a [logterm: 4, index: 9, vote: a] rejected MsgPreVote from b [logterm: 4, index: 9]'];
    expect(sentences([...every(0, 0, asks), refuses, ...every(2, 8, asks)])[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 8 s, until its log ends. No reply from c was logged during that time."`,
    );
  });

  test('does not wait for a learner', () => {
    const [sentence] = sentences(
      [
        [0, 'a switched to configuration voters=(10 11 12) learners=(13)'],
        [0, 'd became follower at term 4'],
      ],
      every(0, 8, asks),
    );
    expect(sentence).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 8 s, until its log ends. No reply from b and c was logged during that time. They may have been down, cut off, or following a leader. If the cluster has 3 voters, it had no majority without them. d joined as a non-voting learner."`,
    );
  });

  test('names a server that answers only at the end', () => {
    const answer: Line = [8, 'a received MsgPreVoteResp from b at term 4'];
    expect(sentences([...every(0, 8, asks), answer])[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 8 s, until its log ends. No reply from c was logged during that time. Replies from b appear only at the end."`,
    );
  });

  test('names the learner that it did not ask', () => {
    const configured: Line = [0, 'a switched to configuration voters=(10 11 12) learners=(13)'];
    expect(sentences([configured, ...every(0, 8, asks)])[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 8 s, until its log ends. No reply from b and c was logged during that time. They may have been down, cut off, or following a leader. If the cluster has 3 voters, it had no majority without them. d joined as a non-voting learner."`,
    );
  });

  test('does not call a server silent that answers too late', () => {
    const answer = 'a [term: 4] ignored a MsgVoteResp message with lower term from b [term: 3]';
    expect(sentences([...every(0, 8, asks), [8, answer]])[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 8 s, until its log ends. b replied after the next election had begun. No reply from c was logged during that time. Replies from b appear only at the end."`,
    );
  });

  test('does not call a server silent that answers with a newer term', () => {
    const answer = 'a [term: 4] received a MsgPreVoteResp message with higher term from b [term: 9]';
    expect(sentences([...every(0, 8, asks), [8, answer]])[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 8 s. No reply from c was logged during that time."`,
    );
  });

  test('goes on searching where Kafka returns to the leader that it remembers', () => {
    const following = 'FollowerState(fetchTimeoutMs=2000, epoch=4, leader=2, voters=[1, 2, 3])';
    const asking = 'ProspectiveState(epoch=4, leaderId=OptionalInt[2], votedKey=Optional.empty)';
    const round = () =>
      [`${asking} from ${following}`, `${following} from ${asking}`].map(
        (change) => `[RaftManager id=1] Completed transition to ${change}`,
      );
    expect(sentences(every(0, 8, round))).toMatchInlineSnapshot(`
      [
        "2 led term 4; no later leader is known.",
        "As far as the logs show, 1 found no leader for at least 8 s.",
      ]
    `);
  });

  test('was not refused where hashicorp/raft counts failed requests as refusals', () => {
    const round = () => [
      enters('a:1', 'Candidate', 7),
      'raft: pre-voting for self: term=7 id=a',
      ...['b', 'c'].flatMap((peer) => [
        `raft: failed to make requestVote RPC: target="{Voter ${peer} ${peer}:1}" error=EOF term=7`,
        `raft: pre-vote denied: from=${peer} term=7 tally=1`,
      ]),
      'raft: pre-vote campaign failed, waiting for election timeout: term=7 tally=1 refused=2',
    ];
    expect(sentences(every(0, 6, round))[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 6 s, until its log ends. b and c could not be reached at least once."`,
    );
  });

  test('has one name, also if its log begins with its id', () => {
    const lines: Line[] = [
      [0, 'raft: voting for self: term=7 id=a'],
      [0, enters('a:1', 'Leader')],
    ];
    expect(read(logOf(lines)).groups[0].servers).toEqual(['a']);
  });

  test('has not searched while it followed a leader that no line names', () => {
    const stands = (second: number): Line => [second, enters('a:1', 'Candidate', 5 + second)];
    const lines: Line[] = [stands(0), stands(2), [3, enters('a:1', 'Follower')], stands(40)];
    expect(sentences(lines)[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a:1 found no leader for at least 2 s."`,
    );
  });

  test('has searched for an exact time only if its own log shows the end', () => {
    const finds = (server: string): Line => [9, `raft.node: ${server} elected leader c at term 5`];
    expect(sentences([...every(0, 8, asks), finds('a')])[1]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for 9 s. No reply from b and c was logged during that time. They may have been down, cut off, or following a leader. If the cluster has 3 voters, it had no majority without them."`,
    );
    expect(sentences(every(0, 8, asks), [finds('b')])[1]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 8 s. No reply from b and c was logged during that time. They may have been down, cut off, or following a leader. If the cluster has 3 voters, it had no majority without them."`,
    );
  });

  test('is said to be refused by several, though it soon finds a leader', () => {
    const refusals = ['b', 'c'].map((peer): Line => [0, `a received MsgPreVoteResp rejection from ${peer} at term 4`]);
    expect(
      sentences([...every(0, 0, asks), ...refusals, [2, 'raft.node: a elected leader c at term 5']]),
    ).toMatchInlineSnapshot(`
      [
        "c led term 5; the logs show no later leader.",
        "As far as the logs show, a found no leader for 2 s. b and c denied a vote request.",
      ]
    `);
  });

  test('has not searched between two requests that are far apart', () => {
    expect(sentences([...every(0, 6, asks), ...every(600, 602, asks)])[0]).toMatchInlineSnapshot(
      `"As far as the logs show, a found no leader for at least 6 s. No reply from b and c was logged during that time. They may have been down, cut off, or following a leader. If the cluster has 3 voters, it had no majority without them."`,
    );
  });
});

describe('a leadership', () => {
  const transfers: Line = [5, 'a [term 2] starts to transfer leadership to b'];
  const yields: Line[] = [
    [5, 'a [term: 2] received a MsgVote message with higher term from b [term: 3]'],
    [5, 'a became follower at term 3'],
  ];

  test('outlives a candidacy if later lines show it', () => {
    const [sentence] = sentences(
      [...elected(0, 'a', 2), [20, 'a [logterm: 2, index: 9, vote: a] ignored MsgVote from b [logterm: 2, index: 5]']],
      [[10, 'b became candidate at term 3']],
    );
    expect(sentence).toMatchInlineSnapshot(`"a led term 2; no later leader is known."`);
  });

  test('is not ended by a candidacy alone', () => {
    const [sentence] = sentences([
      [0, 'raft.node: b elected leader a at term 2'],
      [10, 'b became candidate at term 3'],
    ]);
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2; later b started an election; whether a still led is not known."`,
    );
  });

  test('is handed over when the target leads', () => {
    const [sentence] = sentences([...elected(0, 'a', 2), transfers, ...yields], elected(5, 'b', 3));
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2 for 5 s; then it handed over to b. This assumes that the clocks agree."`,
    );
  });

  test('is not known to be handed over without that', () => {
    const [sentence] = sentences([...elected(0, 'a', 2), transfers, ...yields]);
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2 for 5 s; then it began a transfer to b and stepped down for it; the winner is unknown."`,
    );
  });

  test('is not handed over if the target wins much later', () => {
    const [sentence] = sentences([...elected(0, 'a', 2), transfers], elected(30, 'b', 3));
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2 for at most 30 s; then b started an election. This assumes that the clocks agree."`,
    );
  });

  test('has an upper bound that is rounded up', () => {
    const [sentence] = sentences(elected(0, 'a', 2), elected(625, 'b', 3));
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2 for at most 11 minutes; then b started an election. This assumes that the clocks agree."`,
    );
  });

  test('has one in seconds, too', () => {
    const [sentence] = sentences(elected(0, 'a', 2), elected(12.31, 'b', 3));
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2 for at most 12.4 s; then b started an election. This assumes that the clocks agree."`,
    );
  });

  test('names the server with the newer term', () => {
    const [sentence] = sentences([
      ...elected(0, 'a', 2),
      [9, 'a [term: 2] received a MsgAppResp message with higher term from c [term: 8]'],
    ]);
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2 for at most 9 s; then it learned that c was in a newer term, and stepped down."`,
    );
  });

  test('does not count the time for which the leader was down', () => {
    const [sentence] = sentences([...elected(0, 'a', 2), ...starts(60, 'a', 2)]);
    expect(sentence).toMatchInlineSnapshot(`"a led term 2; later it was restarted."`);
  });

  test('says when a follower lost a leader that restarts later', () => {
    const [sentence] = sentences(
      [...elected(0, 'a', 2), ...starts(60, 'a', 2)],
      [[7, 'raft.node: b lost leader a at term 3']],
    );
    expect(sentence).toMatchInlineSnapshot(
      `"a led term 2; later it was restarted. b lost a as its leader after 7 s. This assumes that the clocks agree."`,
    );
  });

  test('has no upper bound if it was first heard of without an election', () => {
    const [sentence] = sentences([[0, 'raft.node: c elected leader a at term 2'], ...elected(9, 'c', 3)]);
    expect(sentence).toMatchInlineSnapshot(`"a led term 2; then c started an election."`);
  });

  test('is not ended by the start of a server without a name', () => {
    const [sentence] = sentences(
      [[0, 'raft.node: b elected leader a at term 2']],
      [[9, 'etcdmain: etcd Version: 3.4.16']],
    );
    expect(sentence).toMatchInlineSnapshot(`"a led term 2; the logs show no later leader."`);
  });

  test('goes on after SIGHUP', () => {
    const [sentence] = sentences([
      [0, enters('a:1', 'Candidate', 2)],
      [0, enters('a:1', 'Leader')],
      [9, 'agent: Caught signal: hangup'],
    ]);
    expect(sentence).toMatchInlineSnapshot(`"a:1 led term 2; no later leader is known in the next 9 s of the logs."`);
  });

  test('that a voter still believes in came before the candidate', () => {
    const [sentence] = sentences(
      [
        [0, enters('b:1', 'Candidate', 5)],
        [0.1, enters('b:1', 'Leader')],
      ],
      [[0.05, 'raft: rejecting vote request since we have a leader: from=b:1 leader=a:1']],
    );
    expect(sentence).toMatchInlineSnapshot(
      `"a:1 led; the next known leader is b:1. This assumes that the clocks agree."`,
    );
  });
});

describe('lines may be missing', () => {
  const stops: Line = [60, 'received terminated signal, shutting down...'];
  const timeout = (second: number, leader: string): Line => [
    second,
    `raft: heartbeat timeout reached, starting election: last-leader=${leader}`,
  ];

  test('a server that stops may have stepped down long before', () => {
    const lines: Line[] = [...elected(0, 'a', 2), stops];
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "a led term 2; 60 s after that election it was stopped.",
      ]
    `);
  });

  test('a leader that is told to stop leads on while its transfer hangs', () => {
    const lines: Line[] = [...elected(0, 'a', 2), stops, [60, 'a [term 2] starts to transfer leadership to b']];
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "a led term 2; 60 s after that election it was stopped.",
        "a began to transfer its leadership to b; whether that succeeded is not known.",
      ]
    `);
  });

  test('the leader of a much later term is no culprit', () => {
    const lines: Line[] = [
      [0, 'raft.node: c elected leader a at term 2'],
      [60, 'raft.node: c elected leader b at term 9'],
    ];
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "a led term 2; the next known leader is b.",
        "b led term 9; the logs show no later leader.",
      ]
    `);
  });

  test('a slow win may be that of the next election', () => {
    const lines: Line[] = [
      [0, enters('a:1', 'Candidate', 2)],
      [3, enters('a:1', 'Leader')],
    ];
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "a:1 led term 2 (probably); the logs show no later leader.",
      ]
    `);
  });

  test('a leader that is lost twice may have led throughout', () => {
    const lines: Line[] = [timeout(0, 'b:1'), timeout(60, 'b:1')];
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "b:1 led; no later leader is known.",
      ]
    `);
  });

  test('a log without a name may name its own writer', () => {
    const lines: Line[] = [
      [0, 'raft: pipelining replication'],
      [0, 'raft: rejecting vote request since we have a leader: from=c:1 leader=a:1'],
    ];
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "0 led; no later leader is known.",
        "c:1 started an election. 0 denied a vote request because that server still had a leader.",
      ]
    `);
  });

  test('timeouts that are far apart are no outage', () => {
    const lines: Line[] = [0, 45, 90].map((second) => [
      second,
      'RaftInstance: Election timeout, initiate leader election',
    ]);
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "0 started an election, and no leader is known after that.",
      ]
    `);
  });

  test('a leader that names itself was elected some time before', () => {
    const lines: Line[] = [
      [0, 'RaftInstance: my id: 1, leader: 1, term: 6'],
      [9, 'RaftInstance: will yield the leadership of this node'],
    ];
    expect(sentences(lines)).toMatchInlineSnapshot(`
      [
        "1 led term 6; later it heard from too few of the others and stepped down.",
      ]
    `);
  });
});

test.each<readonly [string, Line]>([
  ['time jumps back', [0, 'raft: failed to contact quorum of nodes, stepping down']],
  ['time steps back a little', [59, 'raft: failed to contact quorum of nodes, stepping down']],
  ['the writer never won', [70, 'raft: pipelining replication: peer="{Voter c c:1}"']],
  ['the writer is named as a peer', [70, 'raft: pipelining replication: peer="{Voter a a:1}"']],
])('a line may be that of another server where %s', (_, line) => {
  const { groups } = read(logOf([[50, enters('a:1', 'Follower')], [60, enters('a:1', 'Candidate', 3)], line]));
  expect(groups[0].leaderships).toEqual([]);
});

describe('pasted excerpts', () => {
  const wins: Line[] = [
    [50, enters('a:1', 'Candidate', 3)],
    [50, enters('a:1', 'Leader')],
  ];
  const losesQuorum: Line = [60, 'raft: failed to contact quorum of nodes, stepping down'];
  const otherLog: Line = [0, enters('b:1', 'Follower')];

  test('a nameless line has a writer only between two lines that name it', () => {
    const endOf = (...lines: Line[]) => read(logOf([...wins, ...lines])).groups[0].leaderships[0].end;
    expect(endOf(losesQuorum, otherLog)).toBe('open');
    expect(endOf(losesQuorum, [60, enters('a:1', 'Follower')], otherLog)).toBe('lostQuorum');
  });

  test('an error whose writer is not known is shown as it is', () => {
    const error = '2024-01-01T00:01:00.000Z [ERROR] raft: peer has newer term, stopping replication';
    const { findings } = read([logOf(wins), error, logOf([otherLog])].join('\n'));
    expect(findings).toContainEqual(expect.objectContaining({ type: 'warning', text: error }));
  });

  test('one late line does not make a long log a pasted one', () => {
    const log: Line[] = [...wins, [900, 'raft: pipelining replication'], [899, losesQuorum[1]]];
    expect(read(logOf(log)).groups[0].leaderships[0].end).toBe('lostQuorum');
  });

  test('the report says how it read the file', () => {
    const caveatsOf = (...lines: Line[]) => reportCaveats(read(logOf([...wins, ...lines]))).map(({ type }) => type);
    expect(caveatsOf(losesQuorum)).toEqual(['oneWriter', 'electionsOnly']);
    expect(caveatsOf(losesQuorum, otherLog)).toEqual(['mixedLines', 'electionsOnly']);
  });

  test('a problem is reported without a name', () => {
    const reportOn = (text: string) =>
      sentences([...elected(50, 'a', 2), [51, 'b became follower at term 2'], [52, text]]);
    expect(reportOn('tocommit(9) is out of range [lastIndex(0)]')).toMatchInlineSnapshot(`
      [
        "a led term 2; no later leader is known.",
        "A server has lost stored data or is using the wrong data directory, and it crashed at least once as a result. Restarting won’t help. If the data is gone and the other servers have a leader, remove it from the cluster, empty its data directory, and add it as a new member.",
      ]
    `);
    expect(reportOn('sync duration of 2s, expected less than 1s')).toMatchInlineSnapshot(`
      [
        "a led term 2; no later leader is known in the next 2 s of the logs.",
        "A server’s disk was slow, up to 2 s, according to 1 line.",
      ]
    `);
  });

  test.each([0, 1])('a jump back after the first line does not reverse the next %i s', (second) => {
    const log: Line[] = [[50, 'b became follower at term 2'], ...starts(0, 'a', 1), ...elected(second, 'a', 2)];
    expect(read(logOf(log)).groups[0].leaderships).toMatchObject([{ server: 'a', end: 'open' }]);
  });
});

test('a removal under an id and an address is reported once, beside that of another server', () => {
  const removes = (id: string) => `raft: updating configuration: command=RemoveServer server-id=${id}`;
  const all = sentences([
    [0, enters('a:1', 'Leader')],
    [10, removes('bravo')],
    [20, removes('alpha')],
    [20, 'raft: removed ourself, transitioning to follower'],
  ]);
  expect(all).toMatchInlineSnapshot(`
    [
      "a:1 led; 20 s after that election it was removed from the cluster.",
      "bravo was removed from the cluster.",
    ]
  `);
});

test('a denied vote blames the candidate, not the voter', () => {
  const deniedSince = (since: string) =>
    sentences([
      [0, enters('a:1', 'Follower')],
      [9, `raft: rejecting vote request since ${since}: candidate=b:1`],
    ]);
  expect(deniedSince('our last term is greater')).toMatchInlineSnapshot(`
    [
      "b:1 started an election. a:1 denied a vote request because the candidate’s log is behind.",
    ]
  `);
  expect(deniedSince('node is not a voter')).toMatchInlineSnapshot(`
    [
      "b:1 started an election. a:1 denied a vote request because the candidate is not a voter in that server’s configuration.",
    ]
  `);
  expect(deniedSince('node is not in configuration')).toMatchInlineSnapshot(`
    [
      "b:1 started an election. a:1 denied a vote request because the candidate is not in that server’s configuration.",
    ]
  `);
});

test('a vote and its receipt show that two clocks agree', () => {
  const vote: Line = [0, 'b [logterm: 1, index: 3, vote: 0] cast MsgVote for a [logterm: 1, index: 3] at term 2'];
  const leader = elected(0, 'a', 2).toSpliced(1, 0, [0, 'a received MsgVoteResp from b at term 2']);
  expect(sentences(leader, [vote, ...elected(30, 'b', 3)])[0]).toMatchInlineSnapshot(
    `"a led term 2 for at most 30 s; then b started an election."`,
  );
});

test('a long time between two leaders is no outage if terms lie between them and nobody asks', () => {
  const resigns: Line = [9, 'a stepped down to follower since quorum is not active'];
  const outages = (term: number) =>
    sentencesAbout(['leaderless', 'searched'], [...elected(0, 'a', 2), resigns, ...elected(3609, 'a', term)]);
  expect(outages(3)).toMatchInlineSnapshot(`
    [
      "The logs show no leader for at least 60 minutes before term 3.",
    ]
  `);
  expect(outages(7)).toEqual([]);
  expect(sentences([...elected(0, 'a', 2), resigns], elected(69, 'b', 3))).toMatchInlineSnapshot(`
    [
      "a led term 2 for at most 9 s; later it heard from too few of the others and stepped down.",
      "b led term 3; the logs show no later leader.",
      "The logs show no leader for at least 60 s before term 3, if the clocks agree.",
    ]
  `);
});

describe('a removal', () => {
  const leads: Line[] = [
    [20, enters('a:1', 'Candidate', 3)],
    [20, enters('a:1', 'Leader')],
    [21, 'raft: failed to appendEntries to: peer="{Voter b b:1}"'],
    [21, 'raft: removed peer, stopping replication: peer=b last-index=9'],
  ];

  test('is told, and so is the return', () => {
    expect(sentences(leads)).toMatchInlineSnapshot(`
      [
        "a:1 led term 3; no later leader is known in the next 1 s of the logs.",
        "b was removed from the cluster.",
      ]
    `);
    expect(sentences([...leads, [90, 'raft: added peer, starting replication: peer=b']])).toMatchInlineSnapshot(`
      [
        "a:1 led term 3; no later leader is known in the next 70 s of the logs.",
        "b was removed from the cluster and later added again.",
      ]
    `);
  });

  test('by the successor does not end a leadership', () => {
    const before: Line[] = [
      [0, enters('b:1', 'Candidate', 2)],
      [0, enters('b:1', 'Leader')],
    ];
    expect(sentences(before, leads)[0]).toMatchInlineSnapshot(
      `"b led term 2 for at most 20 s; then a:1 started an election. This assumes that the clocks agree."`,
    );
  });

  test('that etcd replays when it starts is not told', () => {
    expect(
      sentences([...starts(0, 'a', 2), [0, 'removed member abcdef from cluster 1'], ...elected(1, 'a', 3)]),
    ).toHaveLength(1);
  });
});

test('a server that lost its state and asks for votes is no new cluster', () => {
  const lines: Line[] = [...elected(0, 'a', 7), ...starts(60, 'a', 0), [62, 'a became candidate at term 1']];
  expect(read(logOf(lines)).groups[0].runs).toBe(1);
});

test('a leader that outlives a pre-vote is told once', () => {
  const lines: Line[] = [
    [0, 'raft: heartbeat timeout reached, starting election: last-leader-addr=b:1'],
    [0, enters('a:1', 'Candidate', 6)],
    [0, 'raft: pre-vote campaign failed, waiting for election timeout: term=5 tally=1 refused=2'],
    [1, `${enters('a:1', 'Follower')} leader-address=b:1`],
  ];
  expect(read(logOf(lines)).groups[0].leaderships.map(({ server, term }) => [server, term])).toEqual([['b:1', 5]]);
});

test('a leader is not told again with the term of a follower that loses it', () => {
  const follower: Line[] = [
    [9, 'raft: heartbeat timeout reached, starting election: last-leader-addr=b:1'],
    [9, enters('a:1', 'Candidate', 9)],
  ];
  const { groups } = read(
    logOf([
      [0, enters('b:1', 'Candidate', 5)],
      [0, enters('b:1', 'Leader')],
    ]),
    logOf(follower),
  );
  expect(groups[0].leaderships.map(({ term }) => term)).toEqual([5]);
});

test('NuRaft names its leader on a line that continues a record', () => {
  const log = logOf([
    [5, 'RaftInstance: new configuration: log idx 9, prev log idx 1\npeer 2\nmy id: 1, leader: 2, term: 6'],
  ]);
  expect(read(log).groups[0].leaderships.map(({ at }) => at)).toEqual([Date.UTC(2027, 2, 9) + 5000]);
});

test('a vote that comes late proves no wrong clock', () => {
  const late: Line = [9, 'b [logterm: 1, index: 3, vote: 0] cast MsgVote for a [logterm: 1, index: 3] at term 2'];
  expect(read(logOf(elected(0, 'a', 2)), logOf([late])).findings).toEqual([]);
});

test('a crash on lost data is counted once, though two lines tell it', () => {
  const panic = 'tocommit(9) is out of range [lastIndex(0)].';
  const life = (second: number): Line[] => [...starts(second, 'a', 0), [second, panic], [second, `panic: ${panic}`]];
  expect(sentences([...life(0), ...life(10)])).toMatchInlineSnapshot(`
    [
      "a has lost stored data or is using the wrong data directory, and it crashed at least 2 times as a result. Restarting won’t help. If the data is gone and the other servers have a leader, remove it from the cluster, empty its data directory, and add it as a new member.",
    ]
  `);
});

describe('a peer of TiKV', () => {
  const line = (second: number, text: string): Line => [second, `[raft.rs:1] ${text} [raft_id=5] [region_id=4]`];
  const leads = line(0, '["became leader at term 2"] [term=2]');

  test('restarts with a message that has no quotes', () => {
    const start = line(60, '[newRaft] [peers="voters: {5, 6}"] ["last term"=2] ["last index"=9] [term=2]');
    expect(sentences([leads, start])[0]).toMatchInlineSnapshot(`"5 led term 2; later it was restarted."`);
  });

  test('stays in its region when it panics', () => {
    const panic =
      '[lib.rs:1] ["to_commit 12 is out of range [last_index 9], raft_id: 5, region_id: 4"] [location=a.rs:1]';
    const { groups } = read(logOf([leads, [9, panic]]));
    expect(groups.map(({ name, losses }) => [name, losses.length])).toEqual([['4', 1]]);
  });
});

describe('warnings', () => {
  const filler = (second: number) => logOf(every(second, second + 60, () => ['compacted']));
  const log = [
    logOf(elected(0, 'a', 2)),
    logOf([[100, 'far from any change']], 'WARN'),
    logOf(
      every(292, 298, (second) => [`certificate expired ${second} s ago`]),
      'ERROR',
    ),
    logOf([[300, 'a stepped down to follower since quorum is not active']], 'WARN'),
    filler(400),
    logOf([[500, 'disk nearly full']], 'WARN'),
    'panic: no space left on device\n',
  ].join('');
  const warnings = read(log).findings.filter((one) => one.type === 'warning');

  test('near a change and at the end are shown as they are, the worst first', () => {
    expect(warnings.map(({ severity, times, text }) => `${severity} ${times} ${text.replace(/^.*\] /, '')}`)).toEqual([
      'fatal 1 panic: no space left on device',
      'error 4 certificate expired 296 s ago',
      'warning 1 disk nearly full',
    ]);
  });

  test.each([
    ['err', 'error'],
    ['Error', 'error'],
    ['crit', 'fatal'],
    ['Critical', 'fatal'],
  ])('at level %s count as %s', (level, severity) => {
    const { findings } = read(logOf(elected(0, 'a', 2)) + logOf([[3, 'disk full']], level));
    expect(findings).toContainEqual(expect.objectContaining({ type: 'warning', severity }));
  });

  test('can be quoted from their lines', () => {
    const quote = feed(new QuotedLogLineReader(warnings[1].proof), [log]);
    expect(quote.lines.map(({ text }) => /expired (\d+)/.exec(text)?.[1])).toEqual(['292', '294', '296', '298']);
  });
});

describe('damaged logs', () => {
  const lines = [...elected(0, 'a', 2), ...elected(9, 'a', 3)];
  const text = logOf(lines);
  const json = lines.map(([second, msg]) => JSON.stringify({ ts: new Date(1.8e12 + second * 1000), msg }));

  test.each([
    ['text without line ends', text.replaceAll('\n', ' ')],
    ['JSON without line ends', `cut off"}${json.join('')}`],
    ['one zero', text.replace('became', 'bec\0ame')],
    ['a run of zeros', text.replace('\n', `\n${'\0'.repeat(5000)}`)],
    [
      'a line that a power cut tore',
      text.replace('term 2\n', `term 2\n${logOf([[0, 'a became leader at term 1']]).trim()}\0\0\0\0`),
    ],
  ])('%s', (_, damaged) => {
    expect(read(damaged).groups[0].leaderships.map(({ term }) => term)).toEqual([2, 3]);
  });

  test('a file of other bytes is no text', () => {
    expect(detectFileKind(read('\u0001\0\0\0\u0002\0\0\u0010db\0\0'.repeat(99)).files[0]).type).toBe('binary');
  });
});

test.each([
  ['SOFAJRaft', '2027-03-09 12:22:21,101 INFO Node <naming/10.8.0.63:7848> term 2 start preVote.'],
  ['raft-rs', 'Mar 09 12:22:21.101 INFO became leader at term 1, term: 1, raft_id: 1'],
  ['Tarantool', '2027-03-09 12:22:21.101 [7] main/104/interactive I> RAFT: enter leader state with quorum 2'],
])('a log of %s is refused by name, with what can be read', (name, line) => {
  const kind = detectFileKind(read(line).files[0]);
  expect(kind.type === 'program' && english.refusal('x', kind)).toMatch(new RegExp(`${name}.*etcd`));
});

describe('a term with two leaders', () => {
  const hears = (second: number, leader: string): Line => [second, `raft.node: c elected leader ${leader} at term 8`];

  test.each<readonly [string, Line[][]]>([
    ['one is only named by another server', [[hears(0, 'a')], elected(60, 'b', 8)]],
    ['both are', [[hears(0, 'a'), hears(60, 'b')]]],
  ])('has both, and a remark instead of an alarm, if %s', (_, files) => {
    expect(sentences(...files)).toMatchInlineSnapshot(`
      [
        "a led term 8; b led the same term.",
        "b led term 8; the logs show no later leader.",
      ]
    `);
    const report = read(...files.map((lines) => logOf(lines)));
    expect(reportCaveats(report)).toContainEqual({ type: 'mixed', term: 8, servers: ['a', 'b'] });
  });
});

describe('hosts in two time zones', () => {
  const HOUR = 3600;
  const hears = (second: number): Line => [second, 'raft.node: b elected leader a at term 3'];
  const clocksOf = (...files: Line[][]) => sentencesAbout(['clock'], ...files);

  test('are told by a common election', () => {
    const clocksWhen = (apart: number) => {
      const files = [elected(0, 'a', 3), [hears(apart + 1)]];
      const { first, last } = read(...files.map((lines) => logOf(lines)));
      expect((last ?? 0) - (first ?? 0)).toBeLessThanOrEqual(1000);
      return clocksOf(...files);
    };
    expect(clocksWhen(4 * HOUR)).toMatchInlineSnapshot(`
      [
        "Timestamps from b seem to be 4 h ahead of those from a, which suggests a different time zone. This report corrects for that.",
      ]
    `);
    expect(clocksWhen(-5.5 * HOUR)).toMatchInlineSnapshot(`
      [
        "Timestamps from a seem to be 5.5 h ahead of those from b, which suggests a different time zone. This report corrects for that.",
      ]
    `);
  });

  test('are not assumed of a server that hears late, or starts on the hour', () => {
    expect(clocksOf(elected(0, 'a', 3), [hears(HOUR + 100)])).toEqual([]);
    expect(clocksOf(elected(0, 'a', 3), [...starts(HOUR, 'b', 3), hears(HOUR + 1)])).toEqual([]);
  });

  test('do not lengthen each other’s logs in one file', () => {
    const later: Line[] = [0, 9].map((second) => [4 * HOUR + second, 'b became follower at term 3']);
    expect(sentences([...later, ...elected(0, 'a', 3)])).toMatchInlineSnapshot(`
      [
        "a led term 3; no later leader is known.",
      ]
    `);
  });
});

describe('"then" does not lead from a leader to an election terms later', () => {
  test('if its own term is unknown', () => {
    const lines: Line[] = [[9, 'raft.node: a changed leader from a to b at term 6']];
    expect(sentences(lines)[0]).toMatchInlineSnapshot(`"a led; the next known leader is b."`);
  });

  test('if it steps down for a much later term', () => {
    const lines: Line[] = [
      ...elected(0, 'a', 2),
      [9, 'a [term: 2] received a MsgHeartbeat message with higher term from b [term: 6]'],
    ];
    expect(sentences(lines)[0]).toMatchInlineSnapshot(`"a led term 2 for at most 9 s; the next known leader is b."`);
  });
});

describe('a line that states the cause', () => {
  const KAFKA_WIN = '[RaftManager id=1] Completed transition to Leader(localId=1, epoch=2) from Candidate(epoch=2)';

  test('is a finding even alone', () => {
    expect(sentences([[0, 'rafthttp: request cluster ID mismatch (got 1a want 2b)']])).toMatchInlineSnapshot(`
      [
        "0 and a peer have different cluster IDs, according to 1 line. They belong to different clusters and ignore each other. Check how each was first started and which data directory it uses.",
      ]
    `);
    expect(sentences([[0, 'raft: no known peers, aborting election']])).toMatchInlineSnapshot(`
      [
        "0 didn’t start an election because it had no known peers.",
      ]
    `);
    expect(sentences([[0, 'agent.server: New leader elected: payload=oak']])).toMatchInlineSnapshot(`
      [
        "oak was announced as leader; its term is not known.",
      ]
    `);
    expect(
      sentences([[0, 'etcdserver: the member has been permanently removed from the cluster']]),
    ).toMatchInlineSnapshot(`
      [
        "0 was removed from the cluster.",
      ]
    `);
  });

  test('ends a leadership', () => {
    const agent = (second: number, what: string): Line => [second, `agent.server: cluster leadership ${what}`];
    expect(sentences([agent(0, 'acquired'), agent(30, 'lost'), agent(60, 'acquired')])).toMatchInlineSnapshot(`
      [
        "0 led for at most 30 s; later it logged that it had lost its leadership, but not why.",
        "0 led; the logs show no later leader.",
      ]
    `);
    expect(
      sentences([
        [0, KAFKA_WIN],
        [2, 'Encountered fatal fault: x'],
      ])[0],
    ).toMatchInlineSnapshot(`"1 led term 2; 2 s after that election it crashed."`);
  });

  test.each([
    ['Encountered fatal fault: x', 'fatal'],
    ['Encountered a non-fatal error', 'error'],
  ])('at level error, "%s" counts as %s', (text, severity) => {
    const { findings } = read(logOf([[0, KAFKA_WIN]]) + logOf([[1, text]], 'ERROR'));
    expect(findings).toContainEqual(expect.objectContaining({ type: 'warning', severity }));
  });
});

test.each([
  ['Consul', '2027/03/09 10:00:00 [ERR] agent: Coordinate update error: No cluster leader'],
  ['Nomad', '2027-03-09T10:00:00.000Z [ERROR] nomad.rpc: no leader, no vote, no heartbeat'],
  ['Vault', '2027-03-09T10:00:00.000Z [INFO]  core: vault is sealed'],
  ['etcd', '2027-03-09 10:00:00.000 W | etcdserver: read-only range request'],
  ['Kafka', '[2027-03-09 10:00:00,000] INFO Loading logs (kafka.log.LogManager)'],
  ['RabbitMQ', '2027-03-09 10:00:00.000+00:00 [info] <0.9.0> accepting AMQP connection'],
])('a log of %s without elections is called that', (program, line) => {
  expect(detectFileKind(read(line).files[0])).toEqual({ type: 'noElection', program });
});

describe('a step-down', () => {
  const STEPS_DOWN = 'raft: failed to contact quorum of nodes, stepping down';
  const loses = (leader: string) => `raft: heartbeat timeout reached, starting election: last-leader=${leader}`;
  const standsTwice: Line[] = [
    [9, enters('a:1', 'Candidate', 4)],
    [16, enters('a:1', 'Candidate', 5)],
  ];

  test('starts the time without a leader, unless the server followed another leader since', () => {
    const stepDown: Line[] = [
      [1, STEPS_DOWN],
      [1, enters('a:1', 'Follower')],
    ];
    expect(sentencesAbout(['searched'], [...stepDown, ...standsTwice])[0]).toContain('at least 15 s');
    expect(sentencesAbout(['searched'], [...stepDown, [9, loses('b:1')], ...standsTwice])[0]).toContain('at least 7 s');
  });

  test.each([
    [['c:1', 'c:1'], /^A leader, probably c:1, heard from too few/],
    [['c:1', 'b:1'], /^A leader heard from too few/],
  ])('is reported from pasted excerpts in which the followers lose %j', ([one, other], sentence) => {
    const pasted: Line[] = [
      [8, loses(one)],
      [10, loses(other)],
      [2, STEPS_DOWN],
    ];
    expect(sentencesAbout(['steppedDown'], pasted)).toEqual([expect.stringMatching(sentence)]);
  });
});

describe.each(['[::]:8400', '0.0.0.0:8400'])('the address %s', (address) => {
  const wins = (second: number, term: number, ...lines: string[]): Line[] =>
    [enters(address, 'Candidate', term), ...lines, enters(address, 'Leader')].map((text) => [second, text]);

  test.each([
    'raft: initial configuration: index=1 servers="[{Suffrage:Voter ID:db-0 Address:db-0.test:8400}]"',
    'raft: vote granted: from=db-0 term=2 tally=1',
  ])('is the only voter’s if it wins with one vote after %s', (line) => {
    const { groups, silent } = read(logOf(wins(1, 2, line, 'raft: election won: tally=1')));
    expect([groups[0].servers, silent]).toEqual([['db-0'], []]);
  });

  test('doesn’t merge the servers that share it', () => {
    const logs = [2, 3].map((n) => logOf(wins(9 * n, n, `raft: voting for self: term=${n} id=db-${n}`)));
    expect(read(...logs).groups[0].leaderships.map(({ server }) => server)).toEqual(['db-2', 'db-3']);
  });
});

test.each([
  ['10.0.0.5:8300', true],
  ['10.0.0.9:8300', false],
  ['vault-0.internal:8300', false],
])('a server at 10.0.0.9:8300 whose configuration lists only %s is missing from it: %s', (listed, isMissing) => {
  const all = sentences([
    [0, `raft: Initial configuration (index=1): [{Suffrage:Voter ID:${listed} Address:${listed}}]`],
    [0, 'raft: Node at 10.0.0.9:8300 [Follower] entering Follower state (Leader: "")'],
    [8, 'raft: Node at 10.0.0.9:8300 [Candidate] entering Candidate state in term 21'],
  ]);
  expect(all.some((one) => one.startsWith('10.0.0.9:8300 started at an address that isn’t in'))).toBe(isMissing);
});

describe('a cause that a line states', () => {
  const [A, B] = ['aaaa01', 'bbbb02'];
  const probe = `prober detected unhealthy status remote-peer-id=${B} error="dial tcp b:1: connection refused"`;
  const refused = (server: string, peer: string) =>
    `${server} couldn’t reach ${peer}, according to 1 line. One error was “connection refused.”`;

  test.each([
    [probe, refused('0', B)],
    [`rafthttp: health check for peer ${B} could not connect: connection refused`, refused('0', B)],
    [`failed to reach the peerURL(http://b:1) of member ${B} (connection refused)`, refused('0', B)],
    [`failed to reach the peer URL remote-member-id=${B} error="connection refused"`, refused('0', B)],
    ['raft: failed to heartbeat to: peer=b:1 error="connection refused"', refused('0', 'b:1')],
    ['raft: Failed to AppendEntries to {Voter b b:1}: connection refused', refused('0', 'b')],
    ['raft: failed to send snapshot to: peer="{Voter b b:1}" error="connection refused"', refused('0', 'b')],
    ['Failed to send StepRequest to 12, because: connection refused channel=sales node=1', refused('0', '12')],
    ['RaftInstance: peer (2) response error: connection refused', refused('0', '2')],
    [
      '[RaftManager id=1] Connection to node 2 (b/10.0.0.2:9093) could not be established.',
      '1 couldn’t reach 2, according to 1 line.',
    ],
    ['agent: coordinate update error: No cluster leader', '0 found no leader to handle requests, according to 1 line.'],
    ['[RaftManager id=3] Starting voters are VoterSet(voters={})', '3 knew of no voters'],
    ['[RaftManager id=3] Completed transition to Unattached(epoch=0, voters=[]) from null', '3 knew of no voters'],
    [
      'raft: not part of stable configuration, aborting election',
      '0 didn’t start an election because it wasn’t eligible',
    ],
  ])('is reported from one line: %s', (line, sentence) => {
    expect(sentencesAbout(['notice'], [[0, line]])).toEqual([expect.stringContaining(sentence)]);
  });

  test('is not a follower that replies with an error', () => {
    expect(
      sentencesAbout(['notice'], [[0, 'raft: failed to appendEntries to: peer="{Voter b b:1}" error="disk full"']]),
    ).toEqual([]);
  });

  test('is an unreachable follower, unless that passes quickly', () => {
    const log = (until: number): Line[] => [...elected(0, A, 2), ...every(2, until, () => [probe]), [600, 'compacted']];
    expect(sentencesAbout(['notice'], log(4))).toEqual([]);
    expect(sentencesAbout(['notice'], log(182))).toEqual([
      `${A} couldn’t reach ${B}, according to 91 lines spanning 3 minutes. One error was “connection refused.”`,
    ]);
  });

  test('is a server that drops requests', () => {
    expect(sentences(every(0, 40, () => ['a no leader at term 3; dropping proposal']))).toEqual([
      'a found no leader to handle requests in term 3, according to 21 lines spanning 40 s.',
    ]);
  });

  test('replaces the guess about a silent voter', () => {
    const asks = () => [`${A} [logterm: 4, index: 9] sent MsgPreVote request to ${B} at term 4`, probe];
    const [sentence] = sentencesAbout(['searched'], every(0, 4, asks));
    expect(sentence).toContain(`${B} could not be reached`);
    expect(sentence).not.toContain('may have been');
  });

  test('is a voter that never replied', () => {
    const line =
      '[RaftManager id=1] Election timed out before receiving sufficient vote responses {1=GRANTED, 2=UNRECORDED, 3=REJECTED}';
    expect(sentences([[0, line]])[0]).toContain('3 denied a vote request. No reply from 2 was logged');
  });
});

describe('the list of leaders', () => {
  test('is not contradicted by a candidate that never hears of the leader', () => {
    const candidate: Line[] = [[0, enters('c:1', 'Candidate', 8)]];
    const leader: Line[] = [
      [0, 'raft: rejecting vote request since node is not a voter: from=c:1'],
      [4, 'raft: updating configuration: command=AddVoter'],
    ];
    expect(sentencesAbout(['searched', 'failed'], candidate, leader)).toEqual([
      expect.stringMatching(/^c:1 started an election\. /),
      'No leader is known for term 8: c:1 ran for election. 1 was the leader afterward, but its term isn’t known.',
    ]);
  });

  test.each(['012', '021', '102', '120', '201', '210'])(
    'has one win for simultaneous lines in the order %s',
    (order) => {
      const lines = [
        'raft: election won: term=3 tally=2',
        enters('a:1', 'Leader'),
        'raft: added peer, starting replication: peer=b:1',
      ];
      expect(sentences([...order].map((i) => [1, lines[Number(i)]]))).toEqual([
        'a:1 led term 3; the logs show no later leader.',
      ]);
    },
  );

  test.each([
    [
      'leadership transfer starting local-member-id=aaaa01 current-leader-member-id=aaaa01 transferee-member-id=bbbb02',
      'leadership transfer finished local-member-id=aaaa01 old-leader-member-id=aaaa01 new-leader-member-id=bbbb02',
    ],
    [
      'aaaa01 starts leadership transfer from aaaa01 to bbbb02',
      'aaaa01 finished leadership transfer from aaaa01 to bbbb02 (took 1s)',
    ],
  ])('has a transfer that only etcd’s server logs', (start, finish) => {
    expect(
      sentences([
        [0, start],
        [1, finish],
      ]),
    ).toEqual(['aaaa01 led; then it handed over to bbbb02.', 'bbbb02 led; the logs show no later leader.']);
  });

  test.each<readonly [number, string, boolean]>([
    [0, 'candidate at term 90', true],
    [0, 'follower at term 2', true],
    [0, 'follower at term 90', false],
    [0, 'follower at term 0', false],
    [60, 'candidate at term 90', false],
  ])('may mix groups if, after %d s, a leader becomes %s: %s', (second, role, isMixed) => {
    const report = read(logOf([...elected(0, 'a', 20), [second, `a became ${role}`]]));
    expect(reportCaveats(report).some(({ type }) => type === 'severalGroups')).toBe(isMixed);
  });
});

test.each<readonly [string, Line[], string | null]>([
  ['a new leader', elected(9, 'b', 3), 'elections'],
  ['a lost majority', [[9, 'a stepped down to follower since quorum is not active']], null],
  ['no leader at the end', [[9, 'a became follower at term 3']], null],
  ['lines from other groups', elected(0, 'a', 50), null],
])('the all-clear after %s', (_, lines, allClear) => {
  expect(allClearOf(read(logOf([...elected(0, 'a', 2), ...lines])))).toBe(allClear);
});
