import { act } from '../../vocabulary';
import type { Scenario } from '../scenario-builders';
import { defineCounterexample } from './counterexample-builder';
import {
  type CounterexampleStep,
  clientWriteStep,
  deliverAppendEntriesStep,
  deliverRequestVoteStep,
  electionTimeoutStep,
  extraActionStep,
  heartbeatTimeoutStep,
  restartServerStep,
} from './counterexample-steps';

/** S1 wins term 1 with S3's vote, and then restarts and votes again, for S2. */
const forgetful: readonly CounterexampleStep[] = [
  electionTimeoutStep(1),
  deliverRequestVoteStep(1, 3),
  restartServerStep(1),
  electionTimeoutStep(2),
  deliverRequestVoteStep(2, 1),
];

/** S1 is the leader of term 1, and every server knows it. */
const led = [electionTimeoutStep(1), deliverRequestVoteStep(1, 2, 3)];

export const electionCounterexamples: readonly Scenario[] = [
  defineCounterexample({
    rule: 'voteTwice',
    property: 'electionSafety',
    shortest: 4,
    about: 'Two servers become candidates at once; each has voted for itself, and votes for the other too.',
    steps: [electionTimeoutStep(1, 2), deliverRequestVoteStep(1, 2), deliverRequestVoteStep(2, 1)],
  }),
  defineCounterexample({
    rule: 'sameTermClearsVote',
    property: 'electionSafety',
    shortest: 5,
    about: 'A heartbeat of the leader clears the vote of S3, which then votes again in the same term.',
    steps: [
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 3),
      deliverAppendEntriesStep(1, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
    ],
  }),
  defineCounterexample({
    rule: 'noElectionRestriction',
    property: 'leaderCompleteness',
    shortest: 6,
    about: 'A server with an empty log gets the vote of one that holds a committed entry.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      deliverAppendEntriesStep(1, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
    ],
  }),
  defineCounterexample({
    rule: 'lengthOnly',
    property: 'leaderCompleteness',
    shortest: 10,
    about: 'An old entry that nobody else has is as good as a committed one: the logs are equally long.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      clientWriteStep(2, '2'),
      deliverAppendEntriesStep(2, 3),
      heartbeatTimeoutStep(1),
      deliverAppendEntriesStep(1, 2, 3),
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 2, 3),
    ],
  }),
  defineCounterexample({
    rule: 'lastTermOnly',
    property: 'leaderCompleteness',
    shortest: 8,
    about: 'A server without the last committed entry wins: its last term is the same.',
    steps: [
      ...led,
      clientWriteStep(1, '1'),
      deliverAppendEntriesStep(1, 2, 3),
      clientWriteStep(1, '2'),
      deliverAppendEntriesStep(1, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
    ],
  }),
  defineCounterexample({
    rule: 'quorumHalf',
    property: 'electionSafety',
    shortest: 4,
    about: 'Two halves of four servers elect a leader each.',
    servers: 4,
    steps: [electionTimeoutStep(1), deliverRequestVoteStep(1, 3), electionTimeoutStep(2), deliverRequestVoteStep(2, 4)],
  }),
  defineCounterexample({
    rule: 'countStaleReplies',
    property: 'leaderCompleteness',
    shortest: 8,
    about: 'A vote of term 1 arrives late and makes a leader of term 3.',
    steps: [
      extraActionStep({ type: 'hold', from: 2, to: 1 }),
      extraActionStep({ type: 'hold', from: 3, to: 1 }),
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 2, 3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
      clientWriteStep(2, '2'),
      deliverAppendEntriesStep(2, 3),
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 2, 3),
      electionTimeoutStep(1),
      deliverRequestVoteStep(1, 2, 3),
      extraActionStep({ type: 'release', from: 2, to: 1 }),
    ],
  }),
  defineCounterexample({
    rule: 'noPersistVote',
    property: 'electionSafety',
    shortest: 5,
    about: 'S1 leads, restarts without the vote that it gave itself, and elects another leader of the same term.',
    steps: forgetful,
  }),
  defineCounterexample({
    rule: 'noPersistTerm',
    property: 'electionSafety',
    shortest: 5,
    about: 'S1 leads term 1, restarts in term 0, and elects another leader of term 1.',
    steps: forgetful,
  }),
  defineCounterexample({
    rule: 'ackBeforeFsync',
    property: 'leaderCompleteness',
    shortest: 7,
    about: 'S3 acknowledges an entry that its slow disk never gets to hold; with S3’s vote S2 leads without it.',
    steps: [
      ...led,
      extraActionStep(act.diskLatency(3, 400)),
      clientWriteStep(1, '1'),
      deliverAppendEntriesStep(1, 3),
      restartServerStep(3),
      electionTimeoutStep(2),
      deliverRequestVoteStep(2, 3),
    ],
  }),
];
