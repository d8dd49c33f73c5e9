/** Tries to refute the answers' claims of "always", "never", and "if … then" by running each attempt in the engine. */
import { expect, test } from 'vitest';
import { findViolations } from '../../engine/invariants';
import type { RaftOptions } from '../../engine/raft';
import { type Microseconds, type Run, simulateRaftRun } from '../../engine/sim';
import { clusterFacts, lessonOrThrow } from '../../testing/runs/scenario-helpers';

const factsAt = (run: Run, time: Microseconds) => ({
  ...clusterFacts(run, time),
  knownLeaders: simulateRaftRun(run, time)
    .hosts.map(({ server }) => server.leader ?? '-')
    .join(' '),
});

type Attempt = readonly [
  question: string,
  claim: string,
  lines: string,
  end: Partial<ReturnType<typeof factsAt>>,
  options?: Partial<RaftOptions>,
];

const led = (servers: number) => `servers ${servers}; elect S1; write x←1 at S1; S1 sends heartbeats`;
const halfCopied = 'servers 5; S1: leader, term 1; write x←1 at S1, only to S2; crash S1';
const figure8 =
  'S1: 1 2, term 3; S2: 1 2, term 3; S3: 1, term 3; S4: 1, term 3; S5: 1 3, down; elect S1; copy S1 to S3';
const STICKY = { stickyLeader: true };

/** Tempting statements that are false. The answers must keep the condition that each of these runs violates. */
const REFUTED: readonly Attempt[] = [
  [
    'survives-or-not',
    'it stays if the next leader has it',
    `${halfCopied}; elect S2; crash S2; elect S3; write x←2 at S3; restart all; copy S3 to S1 S2`,
    { words: '2 / 2 / 2 / 2 / 2' },
  ],
  [
    'survives-or-not',
    'it is deleted if the next leader lacks it',
    `${halfCopied}; elect S3 by S4 S5; crash S3; elect S2; write x←2 at S2`,
    { words: '1 / 1 2 / - / 1 2 / 1 2', commits: '0 2 0 0 0' },
  ],
  [
    'request-lost',
    'it is lost at that server',
    'servers 3; elect S1; write x←1 at S1, only to nobody; crash S1; restart S1; elect S1; write at S1; S1 sends heartbeats',
    { values: '1 1 1' },
  ],
  [
    'old-snapshot',
    'entries after a snapshot stay',
    'S1: 1 2 |, leader; S2: 1 2; S3: 1 1 1 1; snapshot S1; copy S1 to S3',
    { terms: '12 12 12' },
  ],
  [
    'read-index',
    'a majority’s confirmation is enough',
    'without commit-before-read; servers 3; elect S1; write x←1 at S1; crash S1; elect S2; read x at S2',
    { answers: '1 done' },
  ],
  [
    'three-indexes',
    'each refusal moves nextIndex back',
    'S1: 1 1, leader, term 1; S2: term 2; S3: term 2; S1 sends heartbeats',
    { roles: 'f2 f2 f2', terms: '11 - -' },
  ],
  [
    'two-leaders',
    'the old leader commits nothing more',
    'servers 3; elect S1; delay S2 to S1 900 ms; write x←1 at S1, only to S2, until S2 hears; cut between S1 and S3; S2 times out, until S2 leads; go on until entry 1 commits',
    { roles: 'l1 l2 f2', commits: '1 0 0' },
  ],
  [
    'two-sites',
    'one site has the majority',
    'servers 4; cut S1 S2 | S3 S4; wait 3 s',
    { commits: '0 0 0 0', roles: expect.not.stringContaining('l') },
  ],
  [
    'two-sites',
    'one server in a third place is enough',
    'servers 4; crash S1 S2; wait 3 s',
    { roles: expect.not.stringContaining('l') },
  ],
  [
    'random-timeouts',
    'with equal timeouts nobody wins',
    'S1: leader; S2:; S3:; timeout 150 ms; delay 5 ms; delay S1 to S3 60 ms; S1 sends heartbeats, until sent; crash S1; wait 200 ms',
    { roles: 'down l2 f2' },
  ],
  [
    'endless-elections',
    'only short timeouts or cuts keep elections going',
    'servers 3; timeout 1 s; delay 5 ms; wait 9500 ms',
    { roles: 'c9 c9 c9' },
  ],
  [
    'election-pause',
    'no write is lost in an election',
    'servers 3; elect S1; write x←1 at S1, only to nobody; elect S2; write x←2 at S2',
    { words: '2 / 2 / 2' },
  ],
  [
    'terms-differ',
    'the first message brings both to the higher term',
    'S1: leader, term 1; S2: term 1; S3: term 5; S1 sends heartbeats, replies lost',
    { roles: 'l1 f1 f5' },
  ],
  [
    'sticky-voters',
    'a living leader is not disturbed',
    `${led(3)}; cut S1; wait 2 s`,
    { roles: expect.stringMatching(/^l1 .*l/) },
    STICKY,
  ],
  [
    'lease-clocks',
    'servers that have just answered elect nobody else',
    `${led(3)}; S2 times out, only to S3`,
    { roles: 'l1 l2 f2' },
  ],
  [
    'ask-any-server',
    'a follower knows who leads',
    `${led(3)}; crash S1; S2 times out, only to nobody`,
    { knownLeaders: '- - 1' },
  ],
  [
    'requests-without-leader',
    'no server takes a write',
    `${led(3)}; cut S1; write x←2 at S1`,
    { words: '1 2 / 1 / 1', answers: '1 ?' },
  ],
  ['leader-leaves', 'it never counts itself', `${led(5)}; crash S2 S3; remove S1 S2 S3`, { commits: '3 0 0 2 2' }],
  [
    'removed-disturbs',
    'servers that hear their leader ignore requests anyway',
    `${led(4)}; cut S4; remove S4; heal; S4 times out`,
    { roles: 'f2 f2 f2 c2' },
  ],
  [
    'learners',
    'each new member makes the majority larger',
    `${led(4)}; add S5; crash S4 S5; write x←2 at S1`,
    { answers: '1 2' },
  ],
  [
    'dead-members',
    'removing a member needs a majority of the present list',
    `${led(4)}; crash S3 S4; remove S4; write x←2 at S1`,
    { answers: '1 2' },
  ],
  [
    'leave-or-fail',
    'the others then need one fewer',
    `${led(5)}; remove S5; crash S3 S4; write x←2 at S1`,
    { answers: '1 ?' },
  ],
  [
    'leader-append-only',
    'a leader’s entries stay after its term',
    'servers 3; elect S1; write x←1 at S1, only to nobody; elect S2; write x←2 at S2',
    { terms: '2 2 2' },
  ],
  [
    'append-entries',
    'success says only whether the logs match',
    'S1: 1, leader, term 1; S2: 1, term 2; S3: 1, term 2; write x←1 at S1',
    { terms: '11 1 1' },
  ],
  [
    'liveness',
    'progress needs messages much faster than timeouts',
    'servers 3; delay 60 ms; timeout 150 to 300 ms; wait until somebody leads; write x←1',
    { answers: '1' },
  ],
  [
    'cap',
    'one side of a split has a majority',
    `${led(3)}; cut S1 | S2 | S3; write x←2 at S1; wait 2 s`,
    { commits: '1 1 1' },
  ],
  [
    'different-logs',
    'a leader replaces all that follows the shared entry',
    'S1: 1, leader, term 2; S2: 1; S3: 1 1 1; S1 sends heartbeats; S1 sends heartbeats',
    { terms: '1 1 111' },
  ],
];

/** Statements that the answers make, each with a run that tries to refute it and fails. */
const UPHELD: readonly Attempt[] = [
  [
    'what-is-raft',
    'a change counts only on a majority',
    'servers 5; elect S1; write x←1 at S1, only to S2',
    { answers: '?', values: '- - - - -' },
  ],
  ['odd-number', 'four survive only one failure', `${led(4)}; crash S3 S4; write x←2 at S1`, { answers: '1 ?' }],
  ['one-of-five-down', 'one more may fail', `${led(5)}; crash S4 S5; write x←2 at S1`, { answers: '1 2' }],
  [
    'majority-of-all',
    'the dead count',
    'servers 5; crash S3 S4 S5; wait 3 s',
    { roles: expect.not.stringContaining('l') },
  ],
  [
    'half-down',
    'nothing committed is lost, and it goes on by itself',
    `with no-op; ${led(3)}; crash all; restart S2 S3; wait 2 s`,
    { values: expect.stringMatching(/1 1$/) },
  ],
  [
    'minority-writes',
    'the other side’s commits replace them',
    `${led(5)}; cut S1 S2; write 3 entries at S1; elect S3; write x←2 at S3; crash S3; heal; wait 3 s`,
    { terms: '12 12 12 12 12' },
  ],
  [
    'minority-writes',
    'otherwise they may be committed',
    `${led(5)}; cut S1 S2; write x←2 at S1; heal; S1 sends heartbeats`,
    { answers: '1 2' },
  ],
  [
    'old-leader-stops',
    'the smaller side commits nothing',
    `${led(5)}; cut S1 S2; write x←2 at S1; wait 3 s`,
    { values: expect.stringMatching(/^1 1 /) },
  ],
  [
    'witness',
    'it pauses if only the witness has the last write',
    `${led(3)}; write x←2 at S1, only to S3; crash S1; S2 times out`,
    { roles: 'down c2 f2' },
  ],
  ['send-only', 'a deaf leader is not replaced', `${led(3)}; cut S2 S3 to S1; wait 3 s`, { roles: 'l1 f1 f1' }],
  [
    'send-only',
    'CheckQuorum replaces it',
    `with check-quorum pre-vote; ${led(3)}; cut S2 S3 to S1; wait 3 s`,
    { roles: expect.stringMatching(/^[^l].* l/) },
  ],
  [
    'send-only',
    'PreVote stops a deaf follower',
    `with pre-vote; ${led(3)}; cut S1 S2 to S3; wait 3 s`,
    { roles: expect.stringMatching(/^l1 f1 /) },
  ],
  [
    'why-voted-for',
    'a restart gives no second vote',
    'servers 3; S1 times out, only to S3; crash S3; restart S3; S2 times out',
    { roles: expect.stringMatching(/^l1 [^l]+$/) },
  ],
  [
    'saved-vote',
    'nobody hears of a vote that is not saved',
    'servers 3; crash S2; S1 times out, until sent; crash S3; go on',
    { roles: 'c1 down down' },
  ],
  [
    'voted-for-null',
    'a higher term brings no vote',
    'S1: 1; S2:; S3: 1; S2 times out, only to S1; S3 times out, only to S1',
    { roles: 'f2 c2 l2' },
  ],
  [
    'candidate-hears-leader',
    'it refuses an older term',
    `${led(3)}; S2 times out, only to nobody; S1 sends heartbeats, replies lost`,
    { roles: 'l1 c2 f1' },
  ],
  [
    'candidate-hears-leader',
    'it follows its own term',
    'servers 3; S2 times out, only to nobody; S1 times out',
    { roles: 'l1 f1 f1' },
  ],
  [
    'win-early',
    'late refusals change nothing',
    'S1:; S2:; S3: 1, term 1; delay 5 ms; delay S3 to S1 50 ms; S1 times out',
    { roles: 'l2 f2 f2' },
  ],
  [
    'leader-steps-down',
    'any newer term deposes it',
    'S1: 1, leader; S2: 1; S3:; S3 times out, only to S1',
    { roles: 'f2 f1 c2' },
  ],
  [
    'short-timeouts',
    'Raft stays correct',
    `${led(5)}; write x←2 at S1, only to S2; timeout 20 to 60 ms; wait 2 s`,
    { words: expect.stringMatching(/^(?:1(?: 2)?(?: \/ |$)){5}/) },
  ],
  [
    'returning-server',
    'it catches up',
    `${led(3)}; cut S3; write x←2 at S1; wait 2 s; heal; wait 2 s`,
    { words: '1 2 / 1 2 / 1 2' },
  ],
  [
    'returning-server',
    'PreVote avoids the disturbance',
    `with pre-vote; ${led(3)}; cut S3; wait 2 s; heal; wait 2 s`,
    { roles: 'l1 f1 f1' },
  ],
  [
    'removed-disturbs',
    'servers that ignore requests stay calm',
    `${led(4)}; cut S4; remove S4; heal; wait 2 s`,
    { roles: expect.stringMatching(/^l1 f1 f1 /) },
    STICKY,
  ],
  [
    'figure-8',
    'S5 cannot win after an entry of the new term',
    `${figure8}; write at S1, only to S2 S3; crash S1; restart S5; S5 times out; S5 times out`,
    { roles: expect.not.stringContaining('l') },
  ],
  [
    'figure-8-lost',
    'the overwritten entry was not committed',
    `${figure8}; S1 sends heartbeats`,
    { commits: '0 0 0 0 0' },
  ],
  [
    'no-op',
    'it commits all before it',
    `with no-op; ${halfCopied}; elect S2; S2 sends heartbeats; S2 sends heartbeats`,
    { values: '- 1 1 1 1' },
  ],
  [
    'committed-then-crash',
    'a server without the entry cannot win',
    'servers 5; elect S1; write x←1 at S1, only to S2 S3; crash S1 S2; S4 times out; S5 times out',
    { answers: '1', roles: 'down down f3 f3 c3' },
  ],
  [
    'volatile-commit-index',
    'a restarted server reaches the same state',
    `${led(3)}; crash S2; restart S2; S1 sends heartbeats`,
    { values: '1 1 1' },
  ],
  [
    'committed-or-applied',
    'followers apply only what they know to be committed',
    'servers 3; elect S1; write x←1 at S1',
    { values: '1 - -' },
  ],
  ['wait-for-all', 'a majority is enough', `${led(3)}; pause S3; write x←2 at S1`, { answers: '1 2' }],
  [
    'deposed-tail',
    'a heartbeat deletes nothing',
    'S1: 1, leader, term 3; S2: 1; S3: 1 2 2; S1 sends heartbeats',
    { terms: '1 1 122' },
  ],
  [
    'late-append',
    'a late, shorter message cuts nothing',
    'servers 3; elect S1; delay 5 ms; delay S1 to S2 300 ms; write x←1 at S1, until S3 hears; delay S1 to S2 5 ms; write x←2 at S1',
    { terms: '11 11 11' },
  ],
  [
    'faster-back-up',
    'hints end in the same logs',
    'with conflict-hint; S1: 1 4 4, leader; S2: 1 2 2 3 3; S3:; copy S1 to S2 S3',
    { terms: '144 144 144' },
  ],
  [
    'read-from-leader',
    'a replaced leader that asks a majority gives no old value',
    `${led(3)}; cut S1; elect S2; write x←2 at S2; read x at S1`,
    { answers: '1 2 ?' },
  ],
  [
    'read-index',
    'a new leader lets the read wait',
    'servers 3; elect S1; write x←1 at S1; crash S1; elect S2; read x at S2',
    { answers: '1 ?' },
  ],
  [
    'charged-once',
    'a repeated command has no effect',
    'servers 3; elect S1; write x←1 at S1, answer lost; write x←2 at S1, from client 2; crash S1; elect S2; retry at S2',
    { values: expect.stringMatching(/ 2 /) },
  ],
  [
    'change-overwritten',
    'an uncommitted change is undone',
    `${led(4)}; remove S4, only to nobody; elect S2; write x←2 at S2; crash S2 S4; S1 times out`,
    { roles: 'c3 down f3 down' },
  ],
  [
    'joint-consensus',
    'the old majority alone commits nothing',
    `${led(5)}; crash S4 S5; remove S2 S3, only to S2 S3`,
    { commits: '1 1 1 0 0' },
  ],
  [
    'who-needs-snapshot',
    'a follower behind the snapshot gets it',
    `${led(3)}; write x←2 at S1, only to S2; snapshot S1; S1 sends heartbeats`,
    { values: '2 2 2' },
  ],
  [
    'quorum-lost',
    'one repaired server is enough to lose nothing',
    'with no-op; servers 3; elect S2; write x←2 at S2, only to S3; crash S2 S3; restart S3; wait 3 s',
    { values: '2 - 2' },
  ],
  [
    'one-of-two',
    'the other one never wins',
    'servers 1; elect S1; write at S1; add S2; crash S1; wait 3 s',
    { roles: expect.not.stringContaining('l') },
  ],
  [
    'election-safety',
    'two candidates do not both win',
    'servers 5; S1 times out, only to S3; S2 times out, only to S3 S4 S5',
    { roles: 'c1 l1 f1 f1 f1' },
  ],
  [
    'malice',
    'one who votes twice is enough',
    'without one-vote-per-term; servers 3; S1 times out, only to S3; S2 times out, only to S3',
    { roles: 'l1 l1 f1' },
  ],
  [
    'log-matching',
    'nothing is taken after another entry',
    'S1: 1 3, leader; S2: 1 3; S3: 1 2; write at S1, replies lost',
    { terms: '133 133 12' },
  ],
  [
    'two-checks',
    'a voter need not match the candidate',
    'S1: 1 3; S2: 1 2 2; S3: down; elect S1',
    { roles: 'l4 f4 down' },
  ],
  [
    'leader-completeness',
    'a longer log without the entry cannot win',
    'S1: 1 2 |, down; S2: 1 2; S3: 1 1 1 1; S3 times out',
    { roles: 'down f3 c3' },
  ],
  [
    'state-machine-safety',
    'a stray entry is never applied',
    'S1: 1 2:x←2 |, leader; S2: 1 2:x←2; S3: 1 1:x←1; S1 sends heartbeats, replies lost',
    { values: '2 2 -' },
  ],
  [
    'why-not-restart',
    'a switch in one step gives two leaders',
    `without overlapping-majorities; ${led(3)}; add S4 S5, only to S4 S5; cut S2 S3; S2 times out`,
    { roles: 'l1 l2 f2 f1 f1' },
  ],
  ['snapshot-contents', 'it restores the values', `${led(3)}; snapshot S2; crash S2; restart S2`, { values: '1 1 1' }],
  [
    'replace-member',
    'adding first can stop all writes',
    `${led(3)}; crash S3; add S4; crash S4; write x←2 at S1`,
    { answers: '1 ?' },
  ],
  [
    'lonely-server',
    'a server that knows of others never wins alone',
    'servers 3; crash S1 S2; wait 3 s',
    { roles: expect.not.stringContaining('l') },
  ],
  [
    'cluster-size',
    'seven survive three failures, and no fourth',
    `${led(7)}; crash S5 S6 S7; write x←2 at S1; crash S4; write x←3 at S1`,
    { answers: '1 2 ?' },
  ],
  [
    'client-retries',
    'without a number, a retry undoes a later write',
    'without deduplication; servers 3; elect S1; write x←5 at S1, answer lost; write x←2 at S1, from client 2; retry at S1',
    { values: expect.stringMatching(/^5/) },
  ],
  ['many-elections', 'a healthy leader stays', `${led(5)}; wait 5 s`, { roles: 'l1 f1 f1 f1 f1' }],
];

function play([, , lines, end, options]: Attempt): void {
  const [scene] = lessonOrThrow(lines.replaceAll('; ', '\n')).scenes;
  const { config } = scene.run;
  const run = { ...scene.run, config: { ...config, options: { ...config.options, ...options } } };
  expect(factsAt(run, scene.end)).toMatchObject(end);
  if (config.options.off.length === 0) expect(findViolations(run, scene.end)).toEqual([]);
}

test.for(REFUTED)('%s: it is false that %s', play);
test.for(UPHELD)('%s: it holds that %s', play);
