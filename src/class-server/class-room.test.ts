import { expect, test } from 'vitest';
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
      tally: [
        [0, 1, 0],
        [1, 0, 0, 0, 0],
      ],
    },
  ]);
  expect(room.csv().split('\r\n')).toEqual([
    'question,round,phone,answer',
    'healing.2,1,1,2|5',
    'healing.2,1,2,3|',
    'healing.2,2,3,2|1',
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

test('more answers than phones are reported, but not phones that leave after the vote', () => {
  const room = roomWith(30);
  for (let n = 1; n <= 30; n++) vote(room, n, [[0], []]);
  leave(room, 30);
  expect(room.count().surplus).toBeNull();
  for (let n = 31; n <= 40; n++) expect([join(room, n), vote(room, n, [[1], []]), leave(room, n)]).not.toContain(false);
  expect(room.count().surplus).toEqual({ answers: 40, phones: 29 });
  steer(room, { question: { ...question, isOpen: false }, look: null });
  for (let n = 1; n <= 20; n++) leave(room, n);
  expect(room.count().surplus).toEqual({ answers: 40, phones: 29 });
});
