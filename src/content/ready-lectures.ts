/** The two lectures that are ready to present. Their own words are in `teaching/ready-lecture.ts` of each language. */

/** The id of "Raft in 45 minutes" in addresses and lecture files, where it stands in the place of a tour. */
export const CORE_LECTURE = '45-minutes';

export interface LectureSection {
  readonly id: string;
  readonly minutes: number;
  readonly tour: string;
  /** Steps of that tour, with spaces between the slides. `a+b` is one slide that plays both steps. */
  readonly slides: string;
  /** The parts, by their first steps, whose notes the section has. */
  readonly notes: readonly string[];
  /** Those of them whose written question it teaches enough to answer. */
  readonly exercises: readonly string[];
}

/** Whole parts do not fit into 45 minutes, so this lecture is cut from single steps. */
export const CORE_SECTIONS = [
  {
    id: 'problem',
    minutes: 2,
    tour: 'tour',
    slides: 'copies survives misses disagree consensus',
    notes: ['server'],
    exercises: ['server'],
  },
  {
    id: 'election',
    minutes: 5,
    tour: 'tour',
    slides: 'raft+followers timer candidate term own-vote+asks votes leader+only-one heartbeats',
    notes: ['raft'],
    exercises: ['raft'],
  },
  {
    id: 'write',
    minutes: 4,
    tour: 'tour',
    slides: 'ready request+log replicate+confirm committed value+answer lost+enough machines',
    notes: ['ready'],
    exercises: ['ready'],
  },
  {
    id: 'crash',
    minutes: 7,
    tour: 'tour',
    slides: 'what-if down+silence tie both-ask+split random+first lacks refused majority+never wins catches-up',
    notes: ['what-if', 'lacks'],
    exercises: ['what-if', 'lacks'],
  },
  {
    id: 'partition',
    minutes: 5,
    tour: 'tour',
    slides: 'five apart elect+two-leaders milk+stuck other-side+commits heals+steps-down overwritten three-roles roles',
    notes: ['five'],
    exercises: ['five'],
  },
  {
    id: 'repair',
    minutes: 7,
    tour: 'tour-2',
    slides:
      'append-again append-entries+prev-log check chain+log-matching repair next-index heartbeat-check+no-holes second-try steps-back conflict turn-delete turn-delete-answer',
    notes: ['append', 'repair'],
    exercises: [],
  },
  {
    id: 'restriction',
    minutes: 5,
    tour: 'tour-2',
    slides: 'longest-again request-vote last-term length restriction turn-vote turn-vote-answer',
    notes: ['longest'],
    exercises: ['longest'],
  },
  {
    id: 'figure-8',
    minutes: 8,
    tour: 'tour-2',
    slides:
      'on-majority uncopied rival returns counted rival-wins figure-8 not-committed own-term with-it rival-refused turn-count turn-count-answer',
    notes: ['on-majority'],
    exercises: ['on-majority'],
  },
  { id: 'protocol', minutes: 2, tour: 'tour-2', slides: 'disk-first', notes: ['disk'], exercises: [] },
] as const satisfies readonly LectureSection[];

/** The slides that the page Teach shows of it. */
export const CORE_LECTURE_PICTURES = ['tour-two-leaders', 'tour-roles', 'tour-2-with-it'];

/** The second lecture has whole parts: the proof, the disk and the third tour, after the words that these need. */
export const SECOND_LECTURE: readonly string[] = [
  'tour-2/entries',
  'tour-2/completeness',
  'tour-2/disk',
  'tour-3/no-answer',
  'tour-3/read',
  'tour-3/timeouts',
  'tour-3/grows',
  'tour-3/swap',
];
