import { MILLISECOND } from '../../../engine/sim';
import { act } from '../../vocabulary';
import type { Scenario } from '../scenario-builders';
import { defineCounterexample } from './counterexample-builder';
import {
  clientReadStep,
  clientWriteStep,
  deliverAppendEntriesStep,
  deliverRequestVoteStep,
  electionTimeoutStep,
  extraActionStep,
  heartbeatTimeoutStep,
  reconfigureStep,
} from './counterexample-steps';

const led = [electionTimeoutStep(1), deliverRequestVoteStep(1, 2, 3)];

export const membershipCounterexamples: readonly Scenario[] = [
  defineCounterexample({
    rule: 'configJump',
    property: 'electionSafety',
    shortest: 8,
    about: 'From S1, S2, S3 to S1, S4 in one step: a majority of the old and one of the new elect a leader each.',
    servers: 4,
    voters: 3,
    options: { noop: true },
    steps: [
      ...led,
      reconfigureStep(1, 1, 4),
      deliverAppendEntriesStep(1, 4),
      // S4's response is in transit. Nothing may be committed before both servers are candidates.
      extraActionStep(act.cut(4, 1), 60),
      extraActionStep(act.repair(4, 1)),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      electionTimeoutStep(4),
      deliverRequestVoteStep(4, 1),
    ],
    after: 60 * MILLISECOND,
  }),
  defineCounterexample({
    rule: 'configBeforeNoop',
    property: 'leaderCompleteness',
    shortest: 12,
    about: 'Two leaders each remove a server before they have committed anything: their majorities share nobody.',
    servers: 4,
    steps: [
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 2, 3),
      reconfigureStep(1, 1, 2, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3, 4),
      reconfigureStep(2, 1, 2, 4),
      deliverAppendEntriesStep(2, 4),
      heartbeatTimeoutStep(1),
      deliverAppendEntriesStep(1, 3),
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 3),
    ],
  }),
  defineCounterexample({
    rule: 'configOverlap',
    property: 'leaderCompleteness',
    shortest: 7,
    about: 'S1 removes S3 and adds S4 before the first change is committed: two majorities that share nobody.',
    servers: 4,
    voters: 3,
    options: { noop: true },
    steps: [
      ...led,
      reconfigureStep(1, 1, 2),
      reconfigureStep(1, 1, 2, 4),
      deliverAppendEntriesStep(1, 4),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
    ],
    after: 60 * MILLISECOND,
  }),
];

export const readCounterexamples: readonly Scenario[] = [
  defineCounterexample({
    rule: 'readLocal',
    property: 'linearizability',
    shortest: 7,
    about: 'A leader that was replaced answers a read with the old value.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      deliverAppendEntriesStep(1, 2, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      clientWriteStep(2, '2'),
      deliverAppendEntriesStep(2, 3),
      clientReadStep(1, 'readIndex'),
    ],
  }),
  defineCounterexample({
    rule: 'readNoNoop',
    property: 'linearizability',
    shortest: 7,
    about: 'A new leader has the committed write but does not know that it is committed, and reads without it.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      deliverAppendEntriesStep(1, 2, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 1, 3),
      clientReadStep(2, 'readIndex'),
      deliverAppendEntriesStep(2, 1, 3),
    ],
  }),
];
