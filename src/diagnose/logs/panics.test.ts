import { expect, test } from 'vitest';
import { lectureFromJson } from '../../engine/share/lecture-file';
import { runFromJson } from '../../engine/share/run-json';
import { decodeRecording } from '../recordings';
import { buildLogReport, LogFileReader, mergeWarningsByMessage, reportCaveats } from '.';

const ELECTION = '[2027-03-09T22:00:01.000Z INFO  raft::raft] became leader at term 3, raft_id: 11, term: 3';
const CALM = Array(40).fill('[2027-03-09T23:00:00.000Z INFO  actix_web] GET /healthz 200');

/** Puts the lines far from the election and from both ends of the log, where only fatal errors are shown. */
function reportWith(...lines: string[]) {
  const reader = new LogFileReader();
  reader.open('server.log');
  for (const line of [ELECTION, ...CALM.map((one) => one.replace('23:00', '22:10')), ...lines, ...CALM])
    reader.feed(`${line}\n`);
  reader.close();
  return buildLogReport(reader);
}
const messagesOf = (...lines: string[]) =>
  reportWith(...lines).findings.flatMap((one) => (one.type === 'warning' ? one.message : []));
const TIME = '2027-03-09T22:30:00.000Z';
const inDocker = (log: string) => JSON.stringify({ log: `${log}\n`, stream: 'stderr', time: TIME });

test.each([
  [`${TIME} panic: bad page`],
  ['2027/03/09 22:30:00 fatal error: bad page'],
  [`Mar  9 22:30:00 panic: bad page`],
  ["thread 'main' panicked at 'bad page', src/wal.rs:7:9"],
  ["thread 'main' panicked at src/wal.rs:7:9:", 'bad page'],
  [`${TIME} thread 'main' (41) panicked at src/wal.rs:7:9:\r\n${TIME} bad page\r`],
  ["db-1  | thread 'main' panicked at src/wal.rs:7:9:", 'db-2  | ready', 'db-1  | bad page'],
  [inDocker("thread 'main' panicked at src/wal.rs:7:9:"), inDocker('bad page')],
  [`[${TIME} ERROR qdrant::startup] Panic occurred in file src/wal.rs at line 7: bad page`],
  [JSON.stringify({ timestamp: TIME, level: 'ERROR', fields: { message: 'Panic occurred in file a.rs: bad page' } })],
  ["thread 'main' panicked at C:\\My Code\\wal.rs:7:9:", 'bad page'],
  ["thread 'main' panicked at src/wal.rs:7:9:", '', 'bad page'],
  ['fatal runtime error: bad page'],
  ['SIGBUS: bad page'],
  ['E270309 22:30:00.000000 1 util/log/logcrash/crash_reporting.go:188 [n1] 5 +panic: bad page'],
  [JSON.stringify({ level: 'panic', ts: TIME, msg: '', reason: 'bad page' })],
])('a panic is shown with its reason: %s', (...lines) => {
  expect(messagesOf(...lines)).toEqual([expect.stringContaining('bad page')]);
});

test('a panic is shown from a file that has nothing else', () => {
  const reader = new LogFileReader();
  for (const [name, text] of [
    ['server.out', ELECTION],
    ['server.err', 'panic: bad page'],
  ]) {
    reader.open(name);
    reader.feed(text);
  }
  reader.close();
  expect(buildLogReport(reader).findings).toMatchObject([
    { file: 1, sources: ['server.err'], message: 'panic: bad page' },
  ]);
});

test.each([
  ['panic: bad page', [{ servers: ['11'] }]],
  [`[${TIME} ERROR qdrant] bad page`, []],
])('a log without an election gets a report only if it has a fatal error: %s', (line, groups) => {
  const reader = new LogFileReader();
  reader.open('follower.log');
  reader.feed(`${ELECTION.replace('leader', 'follower')}\n${line}`);
  reader.close();
  expect(buildLogReport(reader)).toMatchObject({ groups, findings: [{ message: line }] });
});

test('a JSON record with a nested message keeps its level and module', () => {
  const record = (level: string, target: string, message: string) =>
    JSON.stringify({ timestamp: TIME, level, fields: { message, 'log.line': 7 }, target });
  const { groups, findings } = reportWith(
    record('WARN', 'qdrant::consensus', 'no route'),
    record('INFO', 'raft::raft', 'became leader at term 4, raft_id: 11, term: 4'),
  );
  expect(groups[0].leaderships).toMatchObject([{ term: 3 }, { server: '11', term: 4 }]);
  expect(findings).toContainEqual(expect.objectContaining({ severity: 'warning', message: 'no route' }));
});

test('a line that only mentions panics is not one', () => {
  expect(messagesOf(`[${TIME} INFO  qdrant] abort on panic: false`)).toEqual([]);
});

test('the message of a JSON record leaves out its other fields', () => {
  const record = { level: 'fatal', ts: TIME, caller: 'wal.go:7', msg: 'cannot sync', error: 'disk full' };
  expect(messagesOf(JSON.stringify(record))).toEqual(['cannot sync: disk full']);
  expect(messagesOf(`${TIME} ${JSON.stringify(record)}`)).toEqual(['cannot sync: disk full']);
});

test('a JSON record keeps its level and time when its message mentions another time', () => {
  const message = 'certificate expired at 2026-01-01T00:00:00.000Z';
  for (const record of [
    { level: 'fatal', ts: TIME, msg: message },
    { '@level': 'fatal', '@timestamp': TIME, '@message': message },
  ])
    expect(reportWith(JSON.stringify(record)).findings).toMatchObject([{ message, at: Date.parse(TIME) }]);
});

test('records that differ only in their folded fields are merged, with all of their lines', () => {
  const record = (msg: string, peer: string) => JSON.stringify({ level: 'fatal', ts: TIME, msg, peer });
  const { findings } = reportWith(record('no route', 'a'), record('no disk', 'a'), record('no route', 'b'));
  expect(mergeWarningsByMessage(findings)).toMatchObject([
    { message: 'no route', times: 2, proof: [{ line: 42 }, { line: 44 }] },
    { message: 'no disk', times: 1 },
  ]);
});

test('every file’s panic is shown with its date and time zone, even if no file mentions Raft', () => {
  const reader = new LogFileReader();
  for (const reason of ['bad page', 'disk full']) {
    reader.open(reason);
    reader.feed(`2027-03-09T22:30:00.000+02:00 starting\npanic: ${reason}\n`);
  }
  reader.close();
  const report = buildLogReport(reader);
  expect(report).toMatchObject({
    lacks: 'nothing',
    zone: 7_200_000,
    findings: [{ message: 'panic: bad page' }, { message: 'panic: disk full' }],
  });
  expect(reportCaveats(report)).toEqual([{ type: 'noRaft', files: ['bad page', 'disk full'] }]);
});

test.each([[[`${TIME} ready`, '', 'panic: bad page']], [[`${TIME} ready\n\npanic: bad page`]]])(
  'a panic without a timestamp has the time of the line before it: %j',
  (chunks) => expect(reportWith(...chunks).findings).toMatchObject([{ at: Date.parse(TIME) }]),
);

test('a message leaves out the timestamps before its lines', () => {
  expect(messagesOf(`${TIME} thread 'main' panicked at a.rs:7:9:`, `${TIME} `, `${TIME} bad page`)).toEqual([
    "thread 'main' panicked at a.rs:7:9: bad page",
  ]);
});

test.each(['22:30:00.100Z', '23:30:00.100+0100'])('a panic’s syslog time is converted to match %s', (time) => {
  const { findings } = reportWith(
    `Mar  9 23:30:00 db1 consul[7]: 2027-03-09T${time} [INFO]  agent: Synced node info`,
    'Mar  9 23:40:00 db1 consul[7]: panic: bad page',
  );
  expect(findings).toMatchObject([{ at: Date.parse('2027-03-09T22:40:00Z') }]);
});

test.each([
  ['agent: Error starting agent: invalid database', 1],
  ['webshop: no such product', 0],
])('an error in a log without Raft events is shown only if a server wrote it: %s', (message, count) => {
  const reader = new LogFileReader();
  reader.open('server.log');
  reader.feed(`${TIME} [ERROR] ${message}\n`);
  reader.close();
  expect(buildLogReport(reader).findings).toHaveLength(count);
});

test('a panic names every container that had it', () => {
  const { findings } = reportWith('db-2  | panic: bad page', 'db-3  | panic: bad page', 'db-2  | panic: bad page');
  expect(findings).toMatchObject([{ times: 3, sources: ['db-2', 'db-3'] }]);
});

test.each([
  'memory allocation of 8589934592 bytes failed',
  'Out of memory: Killed process 12 (etcd)',
  'etcd.service: Main process exited, code=killed, status=9/KILL',
])('a killed process counts as a fatal error: %s', (line) => {
  expect(messagesOf(line)).toEqual([line]);
});

test('Kafka’s fatal fault includes the next line only if it’s an exception', () => {
  const fault = '[2027-03-09 22:30:00,000] ERROR Encountered fatal fault: I/O failed (kafka.Handler)';
  expect(messagesOf(fault, 'java.io.IOException: disk full')).toEqual([`${fault} java.io.IOException: disk full`]);
  expect(messagesOf(fault)).toEqual([fault]);
});

test('interleaved panics keep their own reasons', () => {
  const heading = "thread 'main' panicked at a.rs:7:9:";
  expect(messagesOf(`db-1 | ${heading}`, `db-2 | ${heading}`, 'db-1 | disk full', 'db-2 | bad page')).toEqual([
    `${heading} disk full`,
    `${heading} bad page`,
  ]);
});

const WIPED = 'to_commit 50 is out of range [last_index 0], raft_id: 11';
test.each([
  `[${TIME} ERROR qdrant::startup] Panic occurred in file src/raft_log.rs at line 2: ${WIPED}`,
  `thread 'consensus' panicked at '${WIPED}', src/raft_log.rs:2:9`,
  `thread 'consensus' panicked at src/raft_log.rs:2:9:\n${WIPED}`,
  "thread 'consensus' panicked at src/raft_log.rs:2:9:\nto_commit 50 is out of range [last_index 0]",
])('a wiped disk is diagnosed from its panic: %s', (line) => {
  expect(reportWith(line).findings).toContainEqual(expect.objectContaining({ type: 'lostData', server: '11' }));
});

test('JSON that is nested too deeply is refused by name in logs, runs, lectures, and recordings', () => {
  const json = `{"version":1,"level":"warn","msg":"x","seed":${'['.repeat(9000)}${']'.repeat(9000)}}`;
  expect(reportCaveats(reportWith(json))).toContainEqual({
    type: 'unread',
    file: 'server.log',
    why: { type: 'tooDeep' },
  });
  expect(runFromJson(json)).toEqual({ ok: false, error: 'This JSON is nested more than 100 levels deep.' });
  expect(lectureFromJson(json)).toMatchObject({ fault: { code: 'tooDeep' } });
  expect(decodeRecording(json)).toMatchObject({ problem: { expected: { type: 'shallow' } } });
});
