/**
 * A saved lecture made of single steps, which earlier versions offered for copying. Instructors still have it stored.
 */
import type { LectureStep } from '../../engine/share/lecture-file';

/** Consecutive steps of a tour. The first one holds the planned minutes for all of them. */
const scene = (chapter: string, minutes: number, steps: string): readonly LectureStep[] =>
  steps.split(' ').map((stepId, i) => ({ type: 'chapter', chapter, cue: stepId, ...(i === 0 && { minutes }) }));

export const EXAMPLE_LECTURE: readonly LectureStep[] = [
  ...scene('tour', 2, 'copies survives misses disagree consensus'),
  ...scene('tour', 6, 'raft followers timer candidate term own-vote asks votes leader only-one heartbeats calm'),
  ...scene('tour', 6, 'ready request log unsafe replicate confirm committed value answer learns lost enough'),
  ...scene('tour', 7, 'what-if down silence tie both-ask split random first lacks refused majority never wins'),
  { type: 'challenge', challenge: 'first-candidate', variant: 1, minutes: 5 },
  ...scene('tour', 6, 'five apart elect two-leaders milk stuck other-side commits heals steps-down overwritten'),
  ...scene('tour-2', 5, 'longest shorter longest-rule longest-harm request-vote last-term length restriction'),
  ...scene(
    'tour-2',
    8,
    'on-majority uncopied rival returns counted rival-wins figure-8 own-term with-it rival-refused',
  ),
];
