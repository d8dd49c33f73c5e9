import { gzipSync, zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { clusterAt, extendTrace, transitionsBetween } from '../../engine/trace/trace-operations';
import { findContradictions } from '../../testing/real-clusters/find-contradictions';
import { traceOfRecording } from '../recordings';
import {
  buildLogReport,
  createArchiveUnpacker,
  detectFileKind,
  LogFileReader,
  type LogReport,
  leadershipAsFinding,
  recordingAroundLine,
  reportCaveats,
} from '.';

/** A line of etcd's raft library, with its time in milliseconds and its server. */
type Said = readonly [at: number, server: string, text: string];

const [A, B, C] = ['a1a1a1a1a1a1a1a1', 'b2b2b2b2b2b2b2b2', 'c3c3c3c3c3c3c3c3'];
const DAY = Date.UTC(2027, 2, 9, 22, 0, 0);

/** The lines that a server logs when it starts with no saved state. */
const begins = (at: number, server: string): Said[] => [
  [at, server, `${server} became follower at term 0`],
  [
    at,
    server,
    `newRaft ${server} [peers: [${A},${B},${C}], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]`,
  ],
  [at, server, `${server} became follower at term 1`],
];

/** The lines that are logged when a server wins an election with one other server's vote. */
const wins = (at: number, server: string, term: number, voter: string): Said[] => [
  [at, server, `${server} is starting a new election at term ${term - 1}`],
  [at, server, `${server} became candidate at term ${term}`],
  [
    at + 2,
    voter,
    `${voter} [term: ${term - 1}] received a MsgVote message with higher term from ${server} [term: ${term}]`,
  ],
  [
    at + 2,
    voter,
    `${voter} [logterm: 1, index: 3, vote: 0] cast MsgVote for ${server} [logterm: 1, index: 3] at term ${term}`,
  ],
  [at + 4, server, `${server} received MsgVoteResp from ${voter} at term ${term}`],
  [at + 4, server, `${server} became leader at term ${term}`],
  [at + 6, voter, `raft.node: ${voter} elected leader ${server} at term ${term}`],
];

const zap = ([at, , msg]: Said): string => JSON.stringify({ level: 'info', ts: new Date(DAY + at).toISOString(), msg });

const NIGHT: readonly Said[] = [
  ...[A, B, C].flatMap((server) => begins(0, server)),
  ...wins(1000, A, 2, B),
  ...wins(61_000, B, 3, C),
  ...wins(95_000, A, 4, C),
];

const of = (said: readonly Said[], server: string): Said[] => said.filter(([, one]) => one === server);

function read(...files: readonly (readonly string[])[]): LogReport {
  const reader = new LogFileReader();
  for (const [i, lines] of files.entries()) {
    reader.open(`${i + 1}.log`);
    const text = `${lines.join('\n')}\n`;
    for (let at = 0; at < text.length; at += 701) reader.feed(text.slice(at, at + 701));
    reader.close();
  }
  const report = buildLogReport(reader);
  expect(findContradictions(report)).toEqual([]);
  return report;
}

const leaders = ({ groups }: LogReport): string[] =>
  groups.flatMap(({ leaderships }) =>
    leaderships.map(
      ({ term, server, at }) => `${term} ${server.slice(0, 2)} ${at === null ? '-' : Math.round((at - DAY) / 1000)}`,
    ),
  );

const RIGHT = ['2 a1 1', '3 b2 61', '4 a1 95'];

describe('the same leaders are found', () => {
  const all = NIGHT.map(zap);

  test.each<readonly [string, readonly (readonly string[])[]]>([
    ['in one file in order of time', [all]],
    ['with the newest line first', [[...all].reverse()]],
    ['with one member after the other', [[A, B, C].flatMap((one) => of(NIGHT, one).map(zap))]],
    ['in a file each', [A, B, C].map((one) => of(NIGHT, one).map(zap))],
    ['in the log of one that never led', [of(NIGHT, C).map(zap), []]],
    ['behind the names of containers', [NIGHT.map((said) => `${said[1]}  | ${zap(said)}`)]],
    ['in the records of journald', [NIGHT.map((said) => JSON.stringify({ _HOSTNAME: said[1], MESSAGE: zap(said) }))]],
    ['found by grep', [NIGHT.map((said, i) => `logs/${said[1]}.log:${i + 1}:${zap(said)}`)]],
    ['quoted in a mail', [all.map((line) => `> ${line}`)]],
    ['in rotated files, in any order', [all.slice(10, 20), all.slice(20), all.slice(0, 10)]],
    ['in files that overlap', [all.slice(0, 20), all.slice(10)]],
    ['after the zeros of an emptied file', [[`\0\0\0${all[0]}`, ...all.slice(1)]]],
    [
      'in records of bytes, with colors',
      [NIGHT.map((said) => JSON.stringify({ MESSAGE: [...new TextEncoder().encode(`\u001b[1m${zap(said)}`)] }))],
    ],
    ['in a column of a table', [all.map((line) => `"x","${line.replaceAll('"', '""')}"`)]],
    [
      'with a clock that is ahead',
      [A, B, C].map((one) =>
        of(NIGHT, one).map(([at, server, text]) => zap([at + (one === B ? 200_000 : 0), server, text])),
      ),
    ],
  ])('%s', (_, files) => {
    const found = leaders(read(...files));
    // The third server didn't vote in the first election, so its log doesn't show the first leader.
    expect(found).toEqual(files[1]?.length === 0 ? RIGHT.slice(1) : RIGHT);
  });

  test('in whole seconds without a year, across midnight and New Year', () => {
    const months = ['Jan', 'Dec'];
    const line = ([at, server, text]: Said) => {
      const time = new Date(Date.UTC(2026, 11, 31, 23, 59, 0) + at);
      const date = `${months[time.getUTCMonth() === 0 ? 0 : 1]} ${String(time.getUTCDate()).padStart(2)}`;
      return `${date} ${time.toISOString().slice(11, 19)} host-${server[0]} etcd[7]: ${text}`;
    };
    const { groups, lacks } = read(NIGHT.map(line));
    expect(lacks).toBe('year');
    expect(groups[0].leaderships.map(({ server }) => server)).toEqual(['host-a', 'host-b', 'host-a']);
    const [first, second, third] = groups[0].leaderships.map(({ at }) => at ?? 0);
    expect([second - first, third - second]).toEqual([60_000, 34_000]);
  });
});

test('times are shown in the zone of the files', () => {
  const east = NIGHT.map(zap).map((line) =>
    line.replace(
      /"ts":"([^"]+)"/,
      (_, ts) => `"ts":"${new Date(Date.parse(ts) + 28_800_000).toISOString().slice(0, -1)}+0800"`,
    ),
  );
  const report = read(east);
  expect(report.zone).toBe(28_800_000);
  expect(leaders(report)).toEqual(RIGHT);
  expect(read(east, NIGHT.map(zap)).zone).toBe(0);
});

describe('claims only what is proved', () => {
  test('a recreated cluster counts its own terms', () => {
    const again = [...[A, B, C].flatMap((server) => begins(200_000, server)), ...wins(201_000, C, 2, B)];
    const report = read([...NIGHT, ...again].map(zap));
    expect(leaders(report)).toEqual([...RIGHT, '2 c3 201']);
    expect(report.groups[0]).toMatchObject({ runs: 2, broken: [], unclear: [] });
    expect(reportCaveats(report)).toContainEqual({ type: 'runs', count: 2, isRecording: false });
  });

  test('a server that lost its disk stays in its cluster', () => {
    const back: Said[] = [
      ...begins(200_000, B),
      [200_100, B, `${B} [term: 1] received a MsgHeartbeat message with higher term from ${A} [term: 4]`],
    ];
    expect(read([...NIGHT, ...back].map(zap)).groups[0]).toMatchObject({ runs: 1, broken: [] });
  });

  test('two leaders in a term break Election Safety, and the servers that voted for both are named', () => {
    const report = read([...NIGHT, ...wins(95_500, B, 4, C)].map(zap));
    expect(report.groups[0].broken).toMatchObject([{ property: 'electionSafety', term: 4, twice: [C] }]);
    expect(report.findings[0]).toMatchObject({ type: 'broken', line: 36 });
  });

  test('clusters that number their servers alike may be mixed up', () => {
    const numbered = (said: readonly Said[]) =>
      said.map(zap).map((line) => line.replaceAll(A, '1').replaceAll(B, '2').replaceAll(C, '3'));
    const one = numbered(of([...begins(0, A), ...wins(1000, A, 2, C)], A));
    const other = numbered(of([...begins(0, B), ...wins(3000, B, 2, C)], B));
    expect(read(one, other).groups[0]).toMatchObject({ broken: [], unclear: [{ term: 2 }] });
  });

  test('clusters that never mention each other are separate', () => {
    const [D, E] = ['d4d4d4d4d4d4d4d4', 'e5e5e5e5e5e5e5e5'];
    const report = read(NIGHT.map(zap), wins(5000, D, 2, E).map(zap));
    expect(report.groups.map(({ leaderships }) => leaderships.length)).toEqual([3, 1]);
    expect(report.groups.flatMap(({ broken }) => broken)).toEqual([]);
  });
});

test('the end of a leadership is explained by the trouble before it', () => {
  const slow = (at: number, took: string): string =>
    JSON.stringify({ ts: new Date(DAY + at).toISOString(), msg: 'slow fdatasync', took, 'expected-duration': '1s' });
  const own = of(NIGHT, A).map(zap);
  const lost: Said = [60_000, A, `${A} stepped down to follower since quorum is not active`];
  const { groups, findings } = read(
    [...own.slice(0, 7), slow(58_000, '1.9s'), zap(lost), ...own.slice(7)],
    of(NIGHT, B).map(zap),
  );
  expect(groups[0].leaderships[0]).toMatchObject({
    end: 'lostQuorum',
    causes: [{ kind: 'slowDisk', worst: 1900 }],
  });
  expect(findings).toContainEqual(
    expect.objectContaining({ type: 'ended', term: 2, cause: 'slowDisk', lasted: { ms: 58_996, bound: 'atMost' } }),
  );
});

test('a clock that is ahead is shown by a vote that arrives before it was cast', () => {
  const files = [A, B, C].map((one) =>
    of(NIGHT, one).map(([at, server, text]) => zap([at + (one === B ? 200_000 : 0), server, text])),
  );
  const [clock] = read(...files).findings.filter(({ type }) => type === 'clock');
  expect(clock).toMatchObject({ server: B, by: 199_998, at: DAY + 1004 });
  expect(clock.proof.map(({ file, line }) => files[file][line - 1])).toEqual([
    expect.stringContaining(`received MsgVoteResp from ${B}`),
    expect.stringContaining(`cast MsgVote for ${A}`),
  ]);
});

test('a difference between clocks that a server measured is reported once for both', () => {
  const drift = (at: number, peer: string, apart: string): string =>
    JSON.stringify({
      ts: new Date(DAY + at).toISOString(),
      msg: 'prober found high clock drift',
      'remote-peer-id': peer,
      'clock-drift': apart,
      rtt: '1ms',
    });
  const { findings, groups } = read(
    [...of(NIGHT, A).map(zap), drift(96_000, B, '1.2s')],
    [...of(NIGHT, B).map(zap), drift(96_000, A, '1.4s'), drift(99_000, A, '1.3s')],
  );
  expect(findings.filter(({ type }) => type === 'drift')).toMatchObject([
    { server: B, other: A, times: 3, worst: 1400, file: 1, line: of(NIGHT, B).length + 1 },
  ]);
  expect(groups[0].leaderships.flatMap(({ causes }) => causes)).toEqual([]);
});

test('where lines do not tell who wrote them, others name the leader', () => {
  const line = (at: number, text: string) =>
    `${new Date(DAY + at).toISOString().replace('T', ' ').replace('Z', '000+00:00')} [info] <0.9.0> queue 'jobs' in vhost '/': ${text}`;
  const node = (name: string) => `{'%2F_jobs','rabbit@${name}'}`;
  const log = [
    line(0, `granting vote for ${node('b')} with last indexterm {1,1} for term 2 previous term was 1`),
    line(5, 'candidate -> leader in term: 2 machine version: 3'),
    line(8, `detected a new leader ${node('b')} in term 2`),
    line(60_000, `granting vote for ${node('a')} with last indexterm {1,1} for term 3 previous term was 2`),
    line(60_008, `detected a new leader ${node('a')} in term 3`),
  ];
  const nodes = [0, 1].map((i) => `${new Date(DAY).toISOString()} node           : rabbit@${'ab'[i]}`);
  const report = read([...nodes, ...log]);
  expect(report.groups[0]).toMatchObject({
    servers: ['rabbit@a', 'rabbit@b'],
    leaderships: [
      { term: 2, server: 'rabbit@b' },
      { term: 3, server: 'rabbit@a' },
    ],
  });
  expect(reportCaveats(report)).toContainEqual({ type: 'mixedLines' });
});

describe('how long the last leader has led', () => {
  const line = (at: number): string =>
    JSON.stringify({ level: 'info', ts: new Date(DAY + at).toISOString(), msg: 'compact tree index' });
  const known = of(NIGHT, C).map(zap);
  const lost: Said = [400_000, C, `raft.node: ${C} lost leader ${A} at term 4`];
  const stops = JSON.stringify({ ts: new Date(DAY + 400_000).toISOString(), msg: 'closing etcd server' });

  test.each<readonly [string, readonly string[], number | null]>([
    ['to the last line, whatever it is about', [...known, line(300_000), line(3_695_006)], 3_600_000],
    ['with the newest line first', [...known, line(3_695_006)].reverse(), 3_600_000],
    ['is unknown if the logs end at once', known, null],
    ['is unknown if a server lost it', [...known, zap(lost), line(3_695_006)], null],
    ['is unknown if the only witness stopped', [...known, stops, line(3_695_006)], null],
  ])('%s', (_, lines, ms) => {
    const lasted = ms === null ? null : { ms };
    const leadership = read(lines).groups[0].leaderships.at(-1);
    if (leadership === undefined) throw new Error('nobody led');
    expect(leadershipAsFinding(leadership)).toMatchObject({ server: A, end: 'open', lasted, at: leadership.at });
  });

  test('the logs end with their last line', () => {
    expect(read([...known, line(3_695_006)]).groups[0].logsEnd).toBe(DAY + 3_695_006);
  });
});

describe('unpacks files', () => {
  const bytes = new TextEncoder().encode(NIGHT.map(zap).join('\n'));
  const wide = new Uint8Array(new Uint16Array([0xfeff, ...bytes]).buffer);

  test.each([
    ['gzip', gzipSync(bytes), ['night.log']],
    [
      'a zip of a folder',
      zipSync({ 'logs/a.log': bytes, 'logs/b.png': new Uint8Array(3000) }),
      ['logs/a.log', 'logs/b.png'],
    ],
    ['UTF-16', wide, ['night.log']],
  ])('%s', (_, packed, names) => {
    const reader = new LogFileReader();
    const unpacker = createArchiveUnpacker('night.log', reader);
    for (let at = 0; at < packed.length; at += 500) unpacker.push(packed.subarray(at, at + 500), false);
    unpacker.push(new Uint8Array(0), true);
    expect(reader.files.map(({ name }) => name)).toEqual(names);
    expect(leaders(buildLogReport(reader))).toEqual(RIGHT);
  });

  test.each([
    ['a whole tar', 0, [null]],
    ['a tar that was cut off', 5000, [null, 'broken']],
  ])('%s', (_, missing, unread) => {
    const tar = new Uint8Array(512 + bytes.length);
    const fields = { 0: 'a.log', 124: (bytes.length + missing).toString(8), 156: '0', 257: 'ustar' };
    for (const [at, text] of Object.entries(fields)) tar.set(new TextEncoder().encode(text), Number(at));
    tar.set(bytes, 512);
    const reader = new LogFileReader();
    createArchiveUnpacker('night.tar', reader).push(tar, true);
    expect(reader.files.map((file) => file.unread)).toEqual(unread);
    expect(reader.files[0].lines).toBe(NIGHT.length);
  });
});

describe('takes off what services put around lines', () => {
  const rows = NIGHT.map((said) => ({ time: new Date(DAY + said[0]).toISOString(), host: said[1], line: zap(said) }));
  const table = (between: string) =>
    rows.map(({ time, host, line }) => [time, host, `"${line.replaceAll('"', '""')}"`].join(between));
  const hits = rows.map(({ time, host, line }) => ({
    _source: { '@timestamp': time, host: { name: host }, message: line },
  }));

  test.each([
    ['a list in one line, newest first', JSON.stringify([...rows].reverse())],
    ['a list over many lines', JSON.stringify(rows, null, 2)],
    ['an answer with many records', JSON.stringify({ took: 3, hits: { hits } })],
    [
      'streams with their labels',
      JSON.stringify({ result: rows.map(({ host, line }) => ({ stream: { host }, values: [['1', line]] })) }),
    ],
    ['records within records', hits.map((hit) => JSON.stringify({ result: hit })).join('\n')],
    ['a table', ['time,host,line', ...table(',')].join('\n')],
    ['a table with a title, from a spreadsheet', ['Last night;;', '', 'Time;Host;Line', ...table(';')].join('\r\n')],
    ['line ends of old Macs', NIGHT.map(zap).join('\r')],
    ['a block in a chat', `\`\`\`json\n${NIGHT.map(zap).join('\n')}\n\`\`\``],
  ])('%s', (_, text) => {
    const reader = new LogFileReader();
    const unpacker = createArchiveUnpacker('night', reader);
    const bytes = new TextEncoder().encode(text);
    for (let at = 0; at < bytes.length; at += 997) unpacker.push(bytes.subarray(at, at + 997), false);
    unpacker.push(new Uint8Array(0), true);
    expect(leaders(buildLogReport(reader))).toEqual(RIGHT);
  });
});

describe('an outage is told', () => {
  const seeks = (at: number): Said[] => [
    [at, A, `${A} became pre-candidate at term 4`],
    [at, A, `${A} received MsgPreVoteResp from ${A} at term 4`],
    [at, A, `${A} [logterm: 4, index: 9] sent MsgPreVote request to ${B} at term 4`],
    [at, A, `${A} [logterm: 4, index: 9] sent MsgPreVote request to ${C} at term 4`],
  ];

  test('of a member without a majority, which only asks for pre-votes', () => {
    const { findings, groups } = read([0, 2000, 9000].flatMap(seeks).map(zap));
    expect(findings).toMatchObject([
      { type: 'searched', server: A, lasted: 9000, isOpen: true, silent: [B, C], voters: 3 },
    ]);
    expect(groups[0]).toMatchObject({ elections: 0, leaderships: [] });
  });

  test('also if the member finds its old leader again', () => {
    const led: Said = [0, A, `raft.node: ${A} elected leader ${B} at term 4`];
    const lines = [led, ...[10_000, 30_000, 45_000, 60_000].flatMap(seeks), [70_000, led[1], led[2]] as const];
    expect(read(lines.map(zap)).findings).toMatchObject([{ type: 'searched', lasted: 60_000, isOpen: false }]);
  });

  test('a leader that was only lost has led, since when is unknown', () => {
    const lost: Said = [1, A, `raft.node: ${A} lost leader ${C} at term 4`];
    const report = read([...seeks(0), lost, ...wins(20, A, 5, B)].map(zap));
    expect(report.groups[0].leaderships).toMatchObject([
      { server: C, term: 4, at: null, next: A },
      { server: A, term: 5 },
    ]);
  });

  test('but no short search that a new leader ends', () => {
    expect(read(NIGHT.map(zap)).findings.filter(({ type }) => type !== 'ended')).toEqual([]);
  });
});

test('old logs of Consul tell no terms, but who led', () => {
  const line = (at: number, text: string) =>
    `    ${new Date(DAY + at).toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ')} [INFO] raft: ${text}`;
  const enters = (at: number, node: string, state: string) =>
    line(at, `Node at ${node}:8300 [${state}] entering ${state} state`);
  const report = read(
    [
      enters(0, '10.0.0.1', 'Candidate'),
      enters(0, '10.0.0.1', 'Leader'),
      line(60_000, 'Failed to contact quorum of nodes, stepping down'),
    ],
    [enters(62_000, '10.0.0.2', 'Candidate'), enters(62_000, '10.0.0.2', 'Leader')],
  );
  expect(report.groups).toMatchObject([
    {
      leaderships: [
        { server: '10.0.0.1:8300', term: null, end: 'lostQuorum' },
        { server: '10.0.0.2:8300', term: null },
      ],
    },
  ]);
  expect(reportCaveats(report)).toContainEqual({ type: 'noTerms' });
});

describe('a few lines from the middle of a log tell what they prove', () => {
  const at = (second: number) => `2027-03-09T22:00:${String(second).padStart(2, '0')}.100Z`;
  const raft = (second: number, text: string) => `${at(second)} [INFO]  raft: ${text}`;
  const rabbit = (text: string) => `${at(1)} [info] <0.5.0> queue 'jobs' in vhost '/': ${text}`;
  const kafka = (second: number) =>
    `${at(second)} INFO [RaftManager id=4] Election timed out before receiving sufficient vote responses to become candidate. Current epoch election state: EpochElection(voterStates={3=VoterState(replicaKey=ReplicaKey(id=3, directoryId=x), state=UNRECORDED), 4=VoterState(replicaKey=ReplicaKey(id=4, directoryId=x), state=GRANTED)})`;

  test.each<readonly [string, readonly string[], readonly string[]]>([
    [
      'a leader that steps down has led',
      [
        raft(1, 'failed to contact quorum of nodes, stepping down'),
        raft(2, 'Node at a:1 [Follower] entering Follower state'),
      ],
      ['? a:1 lostQuorum'],
    ],
    [
      'who stands has lost the leader of the term before',
      [
        raft(1, 'heartbeat timeout reached, starting election: last-leader-addr=b:1 last-leader-id=b'),
        raft(1, 'entering candidate state: node="Node at a:1 [Candidate]" term=8'),
        raft(3, 'entering follower state: follower="Node at a:1 [Follower]" leader-address=c:1 leader-id=c'),
      ],
      ['7 b replaced', '? c open'],
    ],
    [
      'only a leader replicates, in an unknown term',
      [
        raft(1, 'Heartbeat timeout from "b:1" reached, starting election'),
        raft(2, 'pipelining replication to peer {Voter c c:1}'),
      ],
      ['? b:1 replaced', '? 1 open'],
    ],
    [
      'a deposed leader may log as one just after it has named its successor',
      [
        raft(1, 'Node at a:1 [Follower] entering Follower state'),
        raft(1, 'Rejecting vote from c:1 since we have a leader: b:1'),
        raft(1, 'pipelining replication to peer {Voter c c:1}'),
      ],
      ['? b:1 unsure', '? a:1 open'],
    ],
    [
      'etcd loses a leader with the next term',
      [
        `${A} [logterm: 5, index: 9] sent MsgVote request to ${B} at term 6`,
        `raft.node: ${A} lost leader ${C} at term 6`,
        `${A} became leader at term 6`,
        `${A} [term: 6] ignored a MsgHeartbeat message with lower term from ${C} [term: 5]`,
      ].map((text) => zap([0, A, text])),
      [`5 ${C} outvoted`, `6 ${A} open`],
    ],
    [
      'a new leader that nobody is known to have voted for',
      [rabbit("detected a new leader {'%2F_jobs',rabbit@b} in term 3")],
      ['3 rabbit@b open'],
    ],
    [
      'a debug log repeats the leader',
      [1, 2, 3].map(
        (i) => `${at(i)} RaftInstance: Receive a append_entries_request message from 2 with LastLogIndex=1 and Term=4`,
      ),
      ['4 2 open'],
    ],
    [
      'a leader loses itself when another server stands',
      [
        `${A} [term: 5] received a MsgVote message with higher term from ${B} [term: 7]`,
        `${A} became follower at term 7`,
        `raft.node: ${A} lost leader ${A} at term 7`,
      ].map((text) => zap([0, A, text])),
      [`5 ${A} outvoted`],
    ],
    [
      'Kafka names the state before',
      [
        `[${at(1)}] INFO [RaftManager id=0] Completed transition to Unattached(epoch=8, voters=[0, 1]) from Leader(localId=0, epoch=7, x=1)`,
      ],
      ['7 0 newerTerm'],
    ],
    [
      'raft-rs writes ids after the text',
      [`[${at(1)} INFO  raft::raft] became leader at term 1, raft_id: 77, term: 1`],
      ['1 77 open'],
    ],
  ])('%s', (_, lines, expected) => {
    const { groups } = read(lines);
    expect(
      groups.flatMap(({ leaderships }) =>
        leaderships.map(({ term, server, end }) => `${term ?? '?'} ${server} ${end}`),
      ),
    ).toEqual(expected);
  });

  test.each<readonly [string, readonly string[], object]>([
    [
      'pre-votes of Kafka',
      [kafka(1), kafka(9)],
      { type: 'searched', server: '4', lasted: 8000, silent: ['3'], voters: 2 },
    ],
    [
      'warnings of Keeper',
      [1, 9].map((i) => `${at(i)} <Warning> RaftInstance: Election timeout, initiate leader election`),
      { type: 'searched', lasted: 8000, silent: [], voters: null },
    ],
    [
      'refusals of Consul',
      [1, 9].map((i) => raft(i, 'Rejecting vote request from b:1 since our last index is greater (9, 7)')),
      { type: 'searched', server: 'b:1', lasted: 8000, isOpen: false },
    ],
    [
      'a vote for a candidate',
      [rabbit("granting vote for {'%2F_jobs','rabbit@b'} with last indexterm {1,1} for term 3 previous term was 2")],
      { type: 'failed', from: 3, stood: ['rabbit@b'] },
    ],
    [
      'a request that was just sent',
      [`${A} became candidate at term 3`, `${A} [logterm: 2, index: 9] sent MsgVote request to ${B} at term 3`].map(
        (text, i) => zap([i, A, text]),
      ),
      { type: 'searched', silent: [], isOpen: true },
    ],
  ])('%s', (_, lines, finding) => {
    expect(read(lines).findings[0]).toMatchObject(finding);
  });

  test.each(['March 9th 2027, 22:00:01.100', 'Mar 9, 2027 @ 22:00:01.100'])('a date of Kibana: %s', (date) => {
    const { first, lacks } = read([`${date}  raft: entering candidate state: node="Node at a:1 [Candidate]" term=8`]);
    expect([first, lacks]).toEqual([DAY + 1100, 'nothing']);
  });

  test('a text that begins within a date', () => {
    const enters = (state: string) => `2027/03/09 22:00:01 [INFO] raft: Node at a:1 [${state}] entering ${state} state`;
    const { lacks, first, last } = read([enters('Candidate').slice(1), enters('Leader'), enters('Follower')]);
    expect([lacks, (last ?? 0) - (first ?? 0)]).toEqual(['nothing', 0]);
  });
});

test('groups that number their servers alike are told apart by their containers', () => {
  const one = (kind: string, at: number, server: number, text: string) =>
    `${kind}${server}  | ${new Date(DAY + at).toISOString()} ${server} ${text}`;
  const cluster = (kind: string, at: number, leader: number) => [
    one(kind, at, leader, 'became candidate at term 1'),
    one(kind, at + 1, 3, `[logterm: 0, index: 0, vote: 0] cast MsgVote for ${leader} [logterm: 0, index: 0] at term 1`),
    one(kind, at + 2, leader, 'became leader at term 1'),
    one(kind, at + 90_000, 3, 'became follower at term 1'),
    one(kind, at + 90_000, leader, 'became follower at term 2'),
  ];
  const { groups } = read([...cluster('zero', 0, 1), ...cluster('alpha', 1000, 1)]);
  expect(groups.map(({ name, broken, runs }) => [name, broken.length, runs])).toEqual([
    ['zero', 0, 1],
    ['alpha', 0, 1],
  ]);
});

test('lines without times do not prove that a cluster was created again', () => {
  const { groups } = read(NIGHT.map(([, , text]) => text).reverse());
  expect(groups[0]).toMatchObject({ runs: 1, leaderships: [{ server: A }, { server: B }, { server: A }] });
});

test.each([
  ['quiet', `${A} became follower at term 7`],
  ['program', '{"t":{"$date":"2027-01-01T00:00:00Z"},"s":"I","c":"REPL","msg":"New replica set config in use"}'],
  ['ownWords', '000120 S1 votes for S2 in term 3\n000125 S2 is leader'],
  ['noRaft', '10.0.0.1 "GET / HTTP/1.1" 200'],
  ['recording', '{"t":1,"node":"a","kind":"timeout"}'],
  ['empty', ' '],
])('a file without Raft is refused as what it is: %s', (type, text) => {
  expect(read([text]).files.map((file) => detectFileKind(file).type)).toEqual([type]);
});

test('a recording may stand between other lines and be followed by another one', () => {
  const header = '{"v":"raft-trace/1","kind":"header","t":0,"nodes":["x","y"]}';
  const leads = (t: number, node: string) =>
    `{"t":${t},"node":"${node}","kind":"becomeLeader","state":{"currentTerm":1}}`;
  const report = read(['=== RUN', header, leads(5, 'x'), '    test.go:7: hello', leads(9, 'y'), header, leads(7, 'y')]);
  expect(report.groups[0].runs).toBe(2);
  expect(report.groups[0].leaderships.map(({ server, line }) => `${server} ${line}`)).toEqual(['x 3', 'y 5', 'y 7']);
  expect(report.groups[0].broken).toMatchObject([
    { property: 'electionSafety', line: 5, text: 'x and y both led term 1' },
  ]);
});

test('an excerpt is a recording whose leader is known from the start', () => {
  const { groups } = read(NIGHT.map(zap));
  const [group] = groups;
  const { decoded, at = 0 } = recordingAroundLine(group, group.leaderships[1]) ?? {};
  if (!decoded?.ok) throw new Error(JSON.stringify(decoded?.problem));
  const trace = traceOfRecording(decoded.recording, 'logs', null);
  extendTrace(trace, trace.source.end);
  const statesAt = (time: number) =>
    clusterAt(trace, time).hosts.map(({ server }) => [server.role, server.currentTerm, server.votedFor].join(' '));
  expect(statesAt(1_000_000)).toEqual(['leader 2 1', 'follower 2 1', 'follower 1 ']);
  // No line shows that the first leader has heard of the new term.
  expect(statesAt(at)).toEqual(['leader 2 1', 'leader 3 2', 'follower 3 2']);
  expect(trace.source.end).toBeLessThan(30_000_000);
});

test.each<readonly [string, readonly Said[], readonly string[]]>([
  // No line shows the old leader stepping down, so it keeps its last known state, which is drawn as unknown.
  ['that only another server names', of(NIGHT, C), ['leader 4 a1c3', 'leader 3 ', 'follower 4 ']],
  ['whose votes nobody tells', [[0, C, `raft.node: ${C} elected leader ${A} at term 4`]], ['leader 4 ', 'follower 4 ']],
  [
    'of which only the loss is told',
    [
      [1000, A, `${A} is starting a new election at term 4`],
      [1000, A, `${A} became candidate at term 5`],
      [1001, A, `raft.node: ${A} lost leader ${C} at term 5`],
    ],
    ['candidate 5 a1', 'leader 4 '],
  ],
])('an excerpt shows the leader of the report: one %s', (_, said, expected) => {
  const [group] = read(said.map(zap)).groups;
  const [last] = group.leaderships.slice(-1).map(leadershipAsFinding);
  const { decoded, at = 0 } = recordingAroundLine(group, last) ?? {};
  if (!decoded?.ok) throw new Error(JSON.stringify(decoded?.problem));
  const trace = traceOfRecording(decoded.recording, 'logs', null);
  extendTrace(trace, trace.source.end);
  const votes = (ids: readonly number[]) => ids.map((id) => decoded.recording.nodes[id - 1].slice(0, 2)).join('');
  expect(
    clusterAt(trace, at).hosts.map(
      ({ server }) => `${server.role} ${server.currentTerm} ${votes(server.votesGranted)}`,
    ),
  ).toEqual(expected);
});

test('a whole log plays with its votes as messages and the ends of logs', () => {
  const { groups } = read(NIGHT.map(zap));
  const whole = recordingAroundLine(groups[0], groups[0].leaderships[2], true);
  if (!whole?.decoded.ok) throw new Error('it does not play');
  const trace = traceOfRecording(whole.decoded.recording, 'logs', null);
  extendTrace(trace, trace.source.end);
  const at = (time: number) => clusterAt(trace, time).hosts.map(({ server }) => server);
  expect(at(1_001_000)[0]).toMatchObject({ role: 'candidate', currentTerm: 2 });
  expect(at(1_005_000).map(({ votedFor }) => votedFor)).toEqual([1, 1, null]);
  expect(at(whole.at)).toMatchObject([
    { role: 'leader', currentTerm: 4, votesGranted: [1, 3] },
    {},
    { log: { index: 3, term: 1 } },
  ]);
  const sent = transitionsBetween(trace, 0, trace.source.end).flatMap(({ events }) => events);
  expect(sent.filter(({ type }) => type === 'send')).toHaveLength(6);
});

test('joins recordings in which each server wrote its own file', () => {
  const header = '{"v":"raft-trace/1","kind":"header","t":0,"nodes":["x","y"]}';
  const leads = (t: number, node: string) =>
    `{"t":${t},"node":"${node}","kind":"becomeCandidate","state":{"currentTerm":1}}\n{"t":${t + 1},"node":"${node}","kind":"becomeLeader"}`;
  const report = read([header, leads(5, 'x')], [header, leads(9, 'y')]);
  expect(report.groups).toHaveLength(1);
  expect(report.groups[0].broken).toMatchObject([
    { property: 'electionSafety', term: 1, servers: ['x', 'y'], file: 1 },
  ]);
});
