import { MILLISECOND } from '../../../engine/sim';
import { act } from '../../vocabulary';
import type { Scenario } from '../scenario-builders';
import { defineCounterexample } from './counterexample-builder';
import {
  clientWriteStep,
  deliverAppendEntriesStep,
  deliverRequestVoteStep,
  electionTimeoutStep,
  extraActionStep,
  heartbeatTimeoutStep,
  reconfigureStep,
} from './counterexample-steps';

/** S1 is the leader of term 1, and every server knows it. */
const led = [electionTimeoutStep(1), deliverRequestVoteStep(1, 2, 3)];

export const logCounterexamples: readonly Scenario[] = [
  defineCounterexample({
    rule: 'acceptStaleLeader',
    property: 'leaderCompleteness',
    shortest: 6,
    about: 'A deposed leader goes on: S3, which elected another, stores its entry, and it counts as committed.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      heartbeatTimeoutStep(1),
      deliverAppendEntriesStep(1, 3),
    ],
  }),
  defineCounterexample({
    rule: 'noConsistencyCheck',
    property: 'leaderCompleteness',
    shortest: 6,
    about: 'S3 lacks entry 1 and takes entry 2 all the same, in its place: it acknowledges what it does not have.',
    initial: [
      { currentTerm: 1, votedFor: 1, log: [1] },
      { currentTerm: 1, votedFor: 1, log: [1] },
      { currentTerm: 1, votedFor: 1, log: [] },
    ],
    steps: [
      ...led,
      clientWriteStep(1, '2'),
      deliverAppendEntriesStep(1, 3),
      electionTimeoutStep(3),
      deliverRequestVoteStep(3, 2),
    ],
  }),
  defineCounterexample({
    rule: 'noTruncate',
    property: 'logMatching',
    shortest: 8,
    about: 'S1 keeps its own first entry and takes the leader’s second one: the same entry after different logs.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      clientWriteStep(2, '2'),
      clientWriteStep(2, '3'),
      heartbeatTimeoutStep(2),
      deliverAppendEntriesStep(2, 1),
    ],
  }),
  defineCounterexample({
    rule: 'overTruncate',
    property: 'leaderCompleteness',
    shortest: 7,
    about: 'A heartbeat that was overtaken by an entry deletes it, after it was counted as stored.',
    steps: [
      extraActionStep(act.linkLatency(1, 3, 185)),
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 2, 3),
      extraActionStep(act.linkLatency(1, 3, 12)),
      clientWriteStep(1, '1'),
      deliverAppendEntriesStep(1, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
    ],
  }),
  defineCounterexample({
    rule: 'countSentAsAcked',
    property: 'leaderCompleteness',
    shortest: 5,
    about: 'A leader that reaches nobody commits what it has sent; the others elect a leader that never had it.',
    steps: [...led, clientWriteStep(1, '1'), electionTimeoutStep(2), deliverRequestVoteStep(2, 3)],
  }),
  defineCounterexample({
    rule: 'commitOldTerm',
    property: 'leaderCompleteness',
    shortest: 13,
    about: 'Figure 8 with three servers: an old entry on a majority counts as committed, and is lost.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      clientWriteStep(2, '2'),
      heartbeatTimeoutStep(1),
      deliverAppendEntriesStep(1, 3),
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 3),
      deliverAppendEntriesStep(1, 3),
      heartbeatTimeoutStep(2),
      deliverAppendEntriesStep(2, 1, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 1, 3),
    ],
    after: 60 * MILLISECOND,
  }),
  defineCounterexample({
    rule: 'commitNoMin',
    property: 'stateMachineSafety',
    shortest: 8,
    about:
      'S1 returns as a newcomer: with the first of three entries it hears that two are committed, and applies its own.',
    options: { batchMax: 1 },
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      deliverAppendEntriesStep(1, 2, 3),
      clientWriteStep(1, '2'),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      clientWriteStep(2, '3'),
      deliverAppendEntriesStep(2, 3),
      reconfigureStep(2, 2, 3),
      deliverAppendEntriesStep(2, 3),
      reconfigureStep(2, 1, 2, 3),
      deliverAppendEntriesStep(2, 1),
    ],
  }),
];
