import { expect, test } from 'vitest';
import { buildLogReport, LogFileReader, reportCaveats } from '..';

function read(lines: readonly string[]) {
  const reader = new LogFileReader();
  reader.open('a.log');
  reader.feed(lines.join('\n'));
  reader.close();
  const report = buildLogReport(reader);
  return { ...report, left: reportCaveats(report).filter(({ type }) => type.startsWith('unused')) };
}

const etcd = (time: string, text: string) => `raft2027/03/09 08:${time} INFO: ${text}`;
const FOLLOWS = etcd('12:20', 'a1 became follower at term 41');
const STEPS_DOWN = etcd('12:20', 'a1 stepped down to follower since quorum is not active');
const LEADS_AGAIN = etcd('13:05', 'b2 [term: 41] received a MsgApp message with higher term from a1 [term: 47]');

test.each([
  ['in order', [STEPS_DOWN, FOLLOWS]],
  ['swapped', [FOLLOWS, STEPS_DOWN]],
  ['swapped after its election', [etcd('11:00', 'a1 became leader at term 41'), FOLLOWS, STEPS_DOWN]],
  ['swapped around another server’s line', [FOLLOWS, etcd('12:20', 'b2 became follower at term 41'), STEPS_DOWN]],
])('a leader that steps down keeps its term with its lines %s', (_, lines) => {
  const { groups, left } = read([...lines, LEADS_AGAIN]);
  expect(groups[0].leaderships).toMatchObject([{ term: 41, server: 'a1', end: 'lostQuorum' }, { term: 47 }]);
  expect(left).toEqual([]);
});

test('a step-down that fits no known leadership is a finding of its own', () => {
  const { findings, left } = read([STEPS_DOWN, LEADS_AGAIN]);
  expect([findings[0], left]).toMatchObject([{ type: 'steppedDown', server: 'a1', line: 1 }, []]);
});

test('a later term with no known leader or election is mentioned', () => {
  const { left } = read([STEPS_DOWN, FOLLOWS, etcd('13:05', 'b2 became follower at term 47')]);
  expect(left).toEqual([{ type: 'unusedLines', file: 'a.log', lines: [3] }]);
});

const tikv = (region: number, message: string, fields: string) =>
  `[2027/03/09 10:00:00.100 +00:00] [INFO] [raft.rs:1] ["${message}"] ${fields} [raft_id=${region}1] [region_id=${region}]`;
const ELECTED = tikv(5, 'became leader at term 14', '[term=14]');

test.each(['MsgRequestPreVote', 'MsgRequestVote'])('a region that only sends %s is reported', (type) => {
  for (const request of [
    tikv(6, '[logterm: 9, index: 90] sent request to 62', `[msg=${type}] [term=9] [id=62]`),
    tikv(6, 'broadcasting vote request', `[to="[62, 63]"] [log_index=90] [log_term=9] [term=9] [type=${type}]`),
  ]) {
    const { groups, findings } = read([request, ELECTED]);
    expect(groups.map(({ name }) => name)).toEqual(['5', '6']);
    expect(findings).toContainEqual(expect.objectContaining({ type: 'searched', group: '6', server: '61' }));
  }
});

test('a region in which a server only grants a pre-vote is reported', () => {
  const message = '[logterm: 9, index: 90, vote: 0] cast vote for 62 [logterm: 9, index: 90] at term 9';
  const { findings } = read([ELECTED, tikv(6, message, '["msg type"=MsgRequestPreVote] [term=9]')]);
  expect(findings).toContainEqual(expect.objectContaining({ type: 'searched', group: '6', server: '62' }));
});

// The follower may just have been removed or cut off, so the line says nothing about the leader.
test('a follower that loses the last known leader is mentioned, but not as the end of its leadership', () => {
  const lost = etcd('12:00', 'raft.node: b2 lost leader a1 at term 5');
  const { groups, left } = read([etcd('10:00', 'a1 became leader at term 5'), lost]);
  expect(groups[0].leaderships).toMatchObject([{ end: 'open', lostBy: null }]);
  expect(left).toEqual([{ type: 'unusedLines', file: 'a.log', lines: [2] }]);
});

test('a region that only shows its leader stepping down is reported', () => {
  const { groups } = read([ELECTED, tikv(6, 'stepped down to follower since quorum is not active', '')]);
  expect(groups[1]).toMatchObject({ name: '6', leaderships: [{ server: '61', end: 'lostQuorum' }] });
});

test('regions without a leader or an election are named', () => {
  const follows = tikv(6, 'became follower at term 3', '[term=3]');
  const late = tikv(7, 'ignored a message with lower term from 72', '["msg type"=MsgRequestVoteResponse] [term=3]');
  expect(read([ELECTED, follows, late]).left).toEqual([{ type: 'unusedGroups', names: ['6', '7'] }]);
});
