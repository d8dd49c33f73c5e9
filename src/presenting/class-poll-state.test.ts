import { expect, test } from 'vitest';
import { classPollStateOf } from './class-poll-state';
import type { LectureState } from './lecture-session';
import { type LectureOverlayState, NO_LECTURE_OVERLAYS } from './overlay-state';
import type { ClassSitting } from './sync/class-messages';
import type { LecturerState } from './sync/lecturer-client';

const poll = { question: 'q.1', parts: [{ label: '', choices: ['A', 'B'], answer: [1] }] };
const result = (a: number, b: number, departed = 0) => ({ answered: a + b, phones: 9, departed, tally: [[a, b]] });

const deskOf = (status: ClassSitting['status'], fields: Partial<LecturerState> = {}): LecturerState => ({
  phones: 2,
  groups: [],
  sitting: { number: 1, answers: 3, status },
  sittingId: 'code.1',
  votes: { 'q.1': [result(1, 2)] },
  surplus: null,
  steering: { question: null, look: null },
  address: '',
  trouble: null,
  outage: null,
  ...fields,
});

function sessionOf(fields: Partial<LectureOverlayState>): Parameters<typeof classPollStateOf>[1] {
  let show = { ...NO_LECTURE_OVERLAYS, sitting: 'code.1', ...fields };
  return {
    state: () => ({ show }) as unknown as LectureState,
    enterSitting: () => undefined,
    setPoll: (question, phase) => {
      show = { ...show, polls: { [question]: phase } };
    },
    setHands: (question, rounds) => {
      show = { ...show, hands: { [question]: rounds } };
    },
  };
}

const asked = { polls: { 'q.1': { round: 1, isOpen: false } } };
const steering = { question: { id: 'q.1', parts: [2], round: 1, isOpen: true, isShown: false }, look: null };
const closed = { ...steering, question: { ...steering.question, isOpen: false } };
const stopped = deskOf('ended', { sitting: { number: 1, answers: 3, status: 'ended', interrupted: 'q.1' } });
const open = { polls: { 'q.1': { round: 1, isOpen: true } } };

test.each([
  ['whose poll was open when the server was stopped', open, stopped, false],
  ['that is opened after another was stopped in mid-poll', {}, stopped, true],
  ['that had moved on from an open poll before the stop', open, deskOf('ended'), true],
  ['that asked the question', asked, deskOf('running'), false],
  ['that is reopened at the open question', {}, deskOf('running', { steering }), false],
  ['that is reopened after a crash', {}, deskOf('resumed'), false],
  ['that is opened after a trial', {}, deskOf('running'), true],
  ['that is opened where a trial stopped', {}, deskOf('running', { steering: closed }), true],
  ['whose results are up as students arrive', asked, deskOf('ended', { steering: closed }), false],
  ['that was left open for the next section', asked, deskOf('ended'), true],
  [
    'whose voters have all made way for others',
    asked,
    deskOf('resumed', { votes: { 'q.1': [result(1, 2, 3)] } }),
    true,
  ],
  ['some of whose voters have left', asked, deskOf('running', { votes: { 'q.1': [result(1, 2, 2)] } }), false],
  ['that asked it in another class', { ...asked, sitting: 'other.1' }, deskOf('running'), true],
])('a lecture %s', (_, show, desk, isEarlier) => {
  expect(classPollStateOf(poll, sessionOf(show), desk)).toMatchObject({
    isEarlier,
    phase: { round: isEarlier ? 0 : 1 },
    rounds: isEarlier ? [] : [[[1, 2]]],
  });
});

test.each(['away', null] as const)('a show of hands replaces an interrupted round, with the outage %s', (outage) => {
  const session = sessionOf({ polls: { 'q.1': { round: 2, isOpen: true } } });
  const desk = deskOf('running', { outage, votes: { 'q.1': [result(1, 2), result(1, 0)] } });
  classPollStateOf(poll, session, desk).countHands([[4, 5]]);
  for (const outage of ['away', null] as const) {
    const { phase, rounds } = classPollStateOf(poll, session, { ...desk, outage });
    expect([phase.isOpen, rounds]).toEqual([false, [[[1, 2]], [[4, 5]]]]);
  }
});

test.each([
  ['away', true, [[[4, 5]]]],
  [null, false, [[[1, 2]], [[4, 5]]]],
] as const)(
  'a poll that closes with the outage %s stays partial (%s) until hands are counted',
  (outage, isPartial, rounds) => {
    const session = sessionOf(open);
    classPollStateOf(poll, session, deskOf('running', { outage })).close();
    const state = () => classPollStateOf(poll, session, deskOf('resumed'));
    expect(state().isPartial).toBe(isPartial);
    state().countHands([[4, 5]]);
    expect(state()).toMatchObject({ isPartial: false, rounds });
  },
);
