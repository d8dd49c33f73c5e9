import type { LessonLabel } from '../../../engine/scenario-text/syntax/lesson-words';

/** The default labels, which a lesson can override with a `label` line. */
export const lessonLabels: Readonly<Record<LessonLabel, string>> = {
  leader: 'Leader',
  follower: 'Follower',
  candidate: 'Candidate',
  crashed: 'Crashed',
  client: 'Client',
  term: 'term',
  entry: 'entry',
  log: 'log',
  vote: 'vote',
  majority: 'majority',
  committed: 'committed',
  heartbeat: 'heartbeat',
  snapshot: 'snapshot',
  members: 'members',
  next: 'Next',
  back: 'Back',
  'take-over': 'Take over',
  ask: 'Ask the class',
  hands: 'Count hands',
  results: 'Show results',
  right: 'Correct',
  wrong: 'Incorrect',
  'rule-off': 'Not Raft: a rule is off here',
};
