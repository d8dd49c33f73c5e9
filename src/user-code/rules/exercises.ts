/** The functions to write, easiest first. Each has starter code that runs but is not correct yet. */
import type { UserFunctionId } from './user-functions';

export interface UserFunctionExercise {
  readonly id: UserFunctionId;
  /** The section of the paper that describes the function. */
  readonly section: string;
  /** The fields that the function is likely to need. */
  readonly given: readonly string[];
  readonly start: string;
  /** An encoded run, for `decodeRun`, in which the starter code fails. */
  readonly mistake: string;
}

export const USER_FUNCTION_EXERCISES: readonly UserFunctionExercise[] = [
  {
    id: 'grantVote',
    section: 'Figure 2, RequestVote; §5.2, §5.4.1',
    given: [
      'me.currentTerm',
      'me.votedFor',
      'me.lastLogIndex',
      'me.lastLogTerm',
      'request.from',
      'request.term',
      'request.lastLogIndex',
      'request.lastLogTerm',
    ],
    start: `function grantVote(me, request) {
  return request.term >= me.currentTerm;
}
`,
    mistake: 'AQEPhwsQEV_O8b-EBdl8IiBrlA',
  },
  {
    id: 'standForElection',
    section: 'Figure 2, Candidates; §5.2',
    given: ['me.id', 'me.role', 'me.currentTerm', 'me.votedFor'],
    start: `function standForElection(me) {
  return { currentTerm: me.currentTerm + 1, votedFor: null };
}
`,
    mistake: 'AQPHhwsQChfTm-EeANq1',
  },
  {
    id: 'countVotes',
    section: 'Figure 2, Candidates; §5.2',
    given: ['me.id', 'me.servers', 'me.votes'],
    start: `function countVotes(me) {
  return me.votes.length >= 2;
}
`,
    mistake: 'AQEPl8EFGQnEBOIYWICN8_uX4TVBM-Elx6g',
  },
  {
    id: 'acceptEntries',
    section: 'Figure 2, AppendEntries 1 and 2; §5.3',
    given: ['me.currentTerm', 'me.log', 'request.term', 'request.prevLogIndex', 'request.prevLogTerm'],
    start: `function acceptEntries(me, request) {
  return request.term >= me.currentTerm;
}
`,
    mistake: 'AQDHhwsQEnWc8HNCRqZ_hBylkg',
  },
  {
    id: 'keepEntries',
    section: 'Figure 2, AppendEntries 3; §5.3',
    given: ['me.log', 'me.lastLogIndex', 'request.entries', 'request.prevLogIndex'],
    start: `function keepEntries(me, request) {
  return me.lastLogIndex;
}
`,
    mistake: 'AQMHhwsQGjJwccIEbucT_FCDfCEIqHo',
  },
  {
    id: 'commitEntries',
    section: 'Figure 2, Leaders; §5.3, §5.4.2',
    given: ['me.currentTerm', 'me.log', 'me.lastLogIndex', 'me.commitIndex', 'me.servers', 'me.matchIndex'],
    start: `function commitEntries(me) {
  for (let index = me.lastLogIndex; index > me.commitIndex; index--) {
    const copies = me.servers.filter((id) => me.matchIndex[id] >= index);
    if (copies.length > me.servers.length / 2) return index;
  }
  return me.commitIndex;
}
`,
    mistake: 'AwEHkcvP1XHNsypcXxa2CrzVbZR5QHdgnPCQUh88AVSixPjQwEkSwJ0LHLgwb0hIIaL8KaAR',
  },
  {
    id: 'persist',
    section: 'Figure 2, State; §5.1, D§3.8',
    given: ['me.role', 'me.currentTerm', 'me.votedFor', 'me.log'],
    start: `function persist(me) {
  return ['log'];
}
`,
    mistake: 'AwEHjzXkpxFmsivYB3BGISvaFcq4RPBJAH3AFbTMSo_0rkgmahmgm9Q2eEyDzicNt9cE-C-ccuAA',
  },
  {
    id: 'takeSnapshot',
    section: '§7',
    given: ['me.commitIndex', 'me.lastLogIndex', 'me.log', 'me.servers', 'me.matchIndex'],
    start: `function takeSnapshot(me) {
  return me.lastLogIndex;
}
`,
    mistake: 'AQEHj4f8cwf8kkf8cwdf-OYP_aqA07Iyx8SxoCKWNhj-EehMfsJDKg',
  },
];

/** An exercise's ID among the challenges in lectures and embeds, such as `write-grant-vote`. */
export const exerciseChallengeId = (id: UserFunctionId): string =>
  `write-${id.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;

/** The exercise with this challenge ID, or null for any other challenge. */
export const exerciseOfChallengeId = (challenge: string): UserFunctionExercise | null =>
  USER_FUNCTION_EXERCISES.find(({ id }) => exerciseChallengeId(id) === challenge) ?? null;
