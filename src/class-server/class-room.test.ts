import { expect, test } from 'vitest';
import type { SittingChange } from '../presenting/sync/class-messages';
import { ClassRoomModel, MAX_PHONES } from './class-room';

const question = { id: 'healing.2', parts: [3, 5], round: 1, isOpen: true, isShown: false };
const phone = (n: number) => `phone-${String(n).padStart(12, '0')}`;

const join = (room: ClassRoomModel, n: number, connection = 'a', server = 0) =>
  room.applyEvent({ type: 'join', phone: phone(n), connection, server });
const leave = (room: ClassRoomModel, n: number, connection = 'a') =>
  room.applyEvent({ type: 'leave', phone: phone(n), connection });
const vote = (room: ClassRoomModel, n: number, ballot: unknown) =>
  room.applyEvent({ type: 'vote', phone: phone(n), ballot });
const steer = (room: ClassRoomModel, steering: unknown) => room.applyEvent({ type: 'steer', steering });
const change = (room: ClassRoomModel, how: SittingChange) => room.applyEvent({ type: 'sitting', change: how });

function roomWith(phones: number): ClassRoomModel {
  const room = new ClassRoomModel();
  for (let n = 1; n <= phones; n++) expect(join(room, n)).toBe(true);
  expect(steer(room, { question, look: null })).toBe(true);
  return room;
}

test('counts one ballot a phone, the latest, in each round', () => {
  const room = roomWith(3);
  expect(vote(room, 1, [[0], [1, 4]])).toBe(true);
  expect(vote(room, 2, [[2], []])).toBe(true);
  expect(vote(room, 1, [[1], [4]])).toBe(true);
  const first = {
    answered: 2,
    departed: 0,
    phones: 3,
    tally: [
      [0, 1, 1],
      [0, 0, 0, 0, 1],
    ],
  };
  expect(room.count()).toMatchObject({ phones: 3, votes: { 'healing.2': [first] } });
  steer(room, { question: { ...question, round: 2 }, look: null });
  expect(vote(room, 3, [[1], [0]])).toBe(true);
  expect(room.count().votes['healing.2']).toEqual([
    first,
    {
      answered: 1,
      departed: 0,
      phones: 3,
      tally: [
        [0, 1, 0],
        [1, 0, 0, 0, 0],
      ],
    },
  ]);
  expect(room.csv().split('\r\n')).toEqual([
    'question,round,phone,answer,class',
    'healing.2,1,1,2|5,1',
    'healing.2,1,2,3|,1',
    'healing.2,2,3,2|1,1',
    '',
  ]);
});

test.each([
  ['a place that is not there', [[3], []]],
  ['a place twice', [[0], [1, 1]]],
  ['a part too few', [[0]]],
  ['text', [['0'], []]],
  ['a fraction', [[0.5], []]],
  ['nothing', null],
])('refuses %s', (_, ballot) => {
  const room = roomWith(1);
  expect(vote(room, 1, ballot)).toBe(false);
  expect(room.count().votes['healing.2'][0].answered).toBe(0);
});

test('a question that the lecturer comes back to has its votes', () => {
  const room = roomWith(2);
  vote(room, 1, [[2], []]);
  steer(room, { question: null, look: '#run=x&t=1' });
  expect(vote(room, 2, [[1], []])).toBe(false);
  steer(room, { question: { ...question, round: 2 }, look: null });
  vote(room, 2, [[1], []]);
  expect(room.count().votes['healing.2'].map(({ answered, tally }) => [answered, tally[0]])).toEqual([
    [1, [0, 0, 1]],
    [1, [0, 1, 0]],
  ]);
});

test('only phones in the room vote, and only while the question is open', () => {
  const room = roomWith(1);
  expect(vote(room, 2, [[0], []])).toBe(false);
  // The phone reconnects before the server notices that its old connection is gone.
  join(room, 1, 'b');
  leave(room, 1, 'a');
  expect(vote(room, 1, [[0], []])).toBe(true);
  leave(room, 1, 'b');
  expect(vote(room, 1, [[0], []])).toBe(false);
  join(room, 1);
  steer(room, { question: { ...question, isOpen: false }, look: null });
  expect(vote(room, 1, [[1], []])).toBe(false);
});

test('a question to the group of a server counts its votes alone', () => {
  const room = roomWith(1);
  join(room, 2, 'a', 4);
  join(room, 3, 'a', 5);
  expect(steer(room, { question: { ...question, parts: [2], server: 4 }, look: null, groups: 5 })).toBe(true);
  expect([1, 2, 3].map((n) => vote(room, n, [[1]]))).toEqual([false, true, false]);
  expect(room.count()).toMatchObject({
    groups: [0, 0, 0, 1, 1, 0, 0, 0, 0],
    votes: { 'healing.2': [{ answered: 1 }] },
  });
});

test.each([
  { question: { ...question, server: 99 }, look: null },
  { question: null, look: null, groups: -1 },
  { question: { ...question, id: '<b>' }, look: null },
  { question: { ...question, parts: [] }, look: null },
  { question: { ...question, parts: [1e9] }, look: null },
  { question: null, look: 'https://example.org' },
  { question: null },
  'text',
])('does not follow %j', (value) => {
  const room = roomWith(1);
  expect(steer(room, value)).toBe(false);
  expect(room.steering.question).toEqual(question);
});

test('a phone that leaves frees its place', () => {
  const room = roomWith(MAX_PHONES);
  expect(join(room, 0)).toBe(false);
  leave(room, 7);
  expect(join(room, 0)).toBe(true);
});

test('phones that lock after answering still count, and raise no suspicion', () => {
  const room = roomWith(200);
  for (let n = 1; n <= 151; n++) vote(room, n, [[0], []]);
  for (let n = 1; n <= 70; n++) leave(room, n);
  expect(room.count()).toMatchObject({
    phones: 130,
    votes: { 'healing.2': [{ answered: 151, phones: 200 }] },
    surplus: null,
  });
});

test('phones that wake up one at a time raise no suspicion', () => {
  const room = roomWith(30);
  for (let n = 1; n <= 30; n++) leave(room, n);
  steer(room, { question: { ...question, round: 2 }, look: null });
  for (let n = 1; n <= 20; n++) expect([join(room, n), vote(room, n, [[1], []]), leave(room, n)]).not.toContain(false);
  expect(room.count()).toMatchObject({ votes: { 'healing.2': [{}, { answered: 20, phones: 20 }] }, surplus: null });
});

test('a series of new names that each vote and leave is reported', () => {
  const room = roomWith(30);
  for (let n = 1; n <= 30; n++) vote(room, n, [[0], []]);
  for (let n = 31; n <= 40; n++) expect([join(room, n), vote(room, n, [[1], []]), leave(room, n)]).not.toContain(false);
  expect(room.count().surplus).toEqual({ answers: 40, phones: 31 });
  steer(room, { question: { ...question, isOpen: false }, look: null });
  for (let n = 1; n <= 20; n++) leave(room, n);
  expect(room.count().surplus).toEqual({ answers: 40, phones: 31 });
});

/** A room in which all phones have answered, and the lecture has moved on. */
function roomAfterVote(phones: number): ClassRoomModel {
  const room = roomWith(phones);
  for (let n = 1; n <= phones; n++) vote(room, n, [[0], []]);
  steer(room, { question: null, look: '#run=x' });
  return room;
}

test('a new sitting starts without answers, and the CSV keeps both', () => {
  const room = roomAfterVote(1);
  change(room, 'new');
  change(room, 'new');
  expect(room.count().sitting).toEqual({ number: 2, answers: 0, status: 'running' });
  expect(room.count().votes).toEqual({});
  steer(room, { question, look: null });
  // This vote is for the same question and round, but in the first sitting.
  expect(room.applyEvent({ type: 'vote', phone: phone(1), ballot: [[1], []], question })).toBe(false);
  vote(room, 1, [[2], []]);
  expect(room.csv().split('\r\n').slice(1, -1)).toEqual(['healing.2,1,1,1|,1', 'healing.2,1,1,3|,2']);
});

test.each([
  [['restart'], 'resumed'],
  [['restart', 'exit'], 'running'],
  [['exit', 'restart'], 'running'],
  [['stop', 'restart'], 'ended'],
  [['stop', 'restart', 'exit', 'restart'], 'ended'],
  [['stop', 'restart', 'continue'], 'resumed'],
] as const)('after %j, a sitting is %s', (events, status) => {
  const room = roomAfterVote(2);
  for (const event of events) event === 'restart' ? room.applyEvent({ type: event }) : change(room, event);
  expect(room.count().sitting).toEqual({ number: 1, answers: 2, status });
});

test.each([
  ['a smaller second section', 7, 7, 3, 7],
  ['a second section while some of the first are still connected', 40, 35, 30, 35],
  ['locked phones with nobody new', 40, 40, 0, 0],
  ['latecomers while nobody has left', 40, 0, 30, 0],
])('%s', (_, voters, gone, newcomers, departed) => {
  for (const isLeftOpen of [false, true]) {
    const room = roomAfterVote(voters);
    const round = () => room.count().votes[question.id][0];
    if (isLeftOpen) steer(room, { question, look: null });
    for (let n = 1; n <= gone; n++) leave(room, n);
    for (let n = 1; n <= newcomers; n++) join(room, voters + n);
    expect(round()).toMatchObject({ answered: voters, departed });
    join(room, 1, 'again');
    expect(round().departed).toBe(Math.max(0, departed - 1));
    change(room, 'continue');
    expect(round().departed).toBe(0);
  }
});

test('a stop remembers the open question until the instructor acts, but takes no more votes', () => {
  const room = roomWith(2);
  vote(room, 1, [[0], []]);
  for (let stops = 0; stops < 2; stops++) {
    change(room, 'stop');
    room.applyEvent({ type: 'restart' });
    expect(room.count().sitting).toEqual({ number: 1, answers: 1, status: 'ended', interrupted: question.id });
  }
  join(room, 2);
  expect(vote(room, 2, [[1], []])).toBe(false);
  change(room, 'continue');
  expect(room.count().sitting).toEqual({ number: 1, answers: 1, status: 'resumed' });
});

test('exiting the lecture closes its poll', () => {
  const room = roomWith(1);
  change(room, 'exit');
  expect([vote(room, 1, [[0], []]), room.steering.question]).toEqual([false, null]);
});
