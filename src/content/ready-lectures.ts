/** Outlines of the ready-made lectures. Their own text is in each language's `teaching/ready-lecture.ts`. */
import type { LectureEdition } from './tours/catalog';

export interface TourSection {
  readonly minutes: number;
  readonly tour: string;
  /**
   * The tour parts that supply the section's rules and notes, by first step. The first part also supplies the title,
   * unless the section has a `title`.
   */
  readonly parts: readonly string[];
  /** The key of the section's own title. */
  readonly title?: 'roles' | 'consistency';
  /** The parts whose written question can be answered from these slides. By default, all of them. */
  readonly exercises?: readonly string[];
  /** Steps of the tour. `a+b` is one slide that plays both steps, and `a?` can be skipped if time is short. */
  readonly slides: string;
  readonly hasOpening?: true;
  /** Leaves out the slide with the section's rule, because the captions have just stated it. */
  readonly omitsRule?: true;
  /** A step whose question is too easy to spend a poll on. */
  readonly omitsPoll?: string;
  /** A step that has a poll in this section, although the tour asks nothing there. */
  readonly addsPoll?: string;
  /**
   * For each line of the parts' speaker notes, the name of the step that it's about. The names are separated by spaces.
   */
  readonly notes: string;
  /** A step that starts a new scene but continues the story. */
  readonly sequel?: string;
}

/** A single text slide. It's a section of its own, so that an edition can gain one without changing saved copies. */
interface TextSection {
  readonly minutes: number;
  readonly text: string;
}

/** Saved lectures refer to a section by one of its slides, so a released section must keep exactly its slides. */
type LectureSection = TourSection | TextSection;

const why = { tour: 'tour', parts: ['server'], notes: 'disagree consensus' };
const election = { tour: 'tour', parts: ['raft'], notes: 'only-one term' };
const replication = { tour: 'tour', parts: ['ready'], notes: 'answer enough' };
const failure = { tour: 'tour', parts: ['what-if', 'lacks'], notes: 'silence split lacks never' };
const partitions = { tour: 'tour', parts: ['five'], notes: 'elect overwritten' };
const consistency = {
  tour: 'tour-2',
  parts: ['append', 'repair'],
  title: 'consistency',
  exercises: ['repair'],
  hasOpening: true,
  notes: 'log-matching check match-index second-try',
  sequel: 'repair',
} as const;
const restriction = { tour: 'tour-2', parts: ['longest'], notes: 'last-term restriction' };
const figure7 = { tour: 'figure-7', parts: ['who'], slides: 'who winners', omitsRule: true, notes: 'who' } as const;
const commitRule = {
  tour: 'tour-2',
  parts: ['on-majority'],
  slides:
    'on-majority uncopied rival returns counted rival-returns rival-wins figure-8 not-committed own-term with-it rival-refused',
  notes: 'rival-wins own-term figure-8',
};
const guarantees = { tour: 'tour', parts: ['kept'], notes: 'available waits' };
const persistence = {
  tour: 'tour-2',
  parts: ['disk'],
  exercises: [],
  slides: 'disk-first',
  notes: 'disk-first disk-first',
};

const proof: TourSection = {
  minutes: 12,
  tour: 'tour-2',
  parts: ['completeness'],
  slides:
    'completeness late-copy first-without assumption overlap early-vote+voter still-has fails winner later-terms passed-on no-first through-later leader-completeness',
  // A slide for one of the tour's later questions would renumber the released ones.
  addsPoll: 'fails',
  omitsPoll: 'assumption',
  notes: 'first-without voter',
};
const disk: TourSection = {
  minutes: 7,
  tour: 'tour-2',
  parts: ['disk'],
  hasOpening: true,
  slides: 'disk votes forgets two-leaders voted-for remembers disk-first volatile restored',
  notes: 'disk-first volatile',
};
const retries: TourSection = {
  minutes: 8,
  tour: 'tour-3',
  parts: ['no-answer'],
  hasOpening: true,
  slides: 'no-answer waits answer-lost other-client retry twice serial same-serial once turn-retry? turn-retry-answer?',
  notes: 'same-serial once',
};
const reads: TourSection = {
  minutes: 8,
  tour: 'tour-3',
  parts: ['read'],
  slides: 'read deposed written stale read-again asks-first silent fresh lags read-own-term linearizable',
  notes: 'read-own-term fresh',
};
const timeouts: TourSection = {
  minutes: 6,
  tour: 'tour-3',
  parts: ['timeouts'],
  slides: 'timeouts broadcast room quick? world too-short no-leader longer price timing',
  notes: 'no-leader room',
  sequel: 'world',
};
const snapshots: TourSection = {
  minutes: 7,
  tour: 'tour-3',
  parts: ['grows'],
  slides: 'grows outdated needs-log snapshot last-included each behind install installed',
  notes: 'each last-included',
};
const members: TourSection = {
  minutes: 12,
  tour: 'tour-3',
  parts: ['swap'],
  hasOpening: true,
  slides:
    'swap at-once in-force switched old-list two-majorities swap-again catch-up joint both joint-commits new-list turn-members? turn-members-answer?',
  notes: 'two-majorities in-force',
};

const withoutOptional = (section: TourSection) => ({ ...section, slides: section.slides.replace(/ \S+\?/g, '') });

const coreProof: TourSection = {
  ...proof,
  minutes: 9,
  slides: proof.slides.replace(/(first-without|through-later) /g, '$1+'),
  omitsRule: true,
};
const coreAfterProof: readonly LectureSection[] = [
  disk,
  { ...withoutOptional(retries), minutes: 7, omitsPoll: 'retry' },
  reads,
  { ...withoutOptional(timeouts), minutes: 7 },
  { ...snapshots, omitsPoll: 'behind' },
  { ...withoutOptional(members), minutes: 10 },
  { minutes: 3, text: 'one-server' },
];

export const LECTURE_OUTLINES: Readonly<Record<LectureEdition, readonly LectureSection[]>> = {
  '45-minutes-core': [
    { ...why, minutes: 2, slides: 'copies survives+misses+disagree consensus+users', omitsRule: true },
    { minutes: 1, text: 'why-raft' },
    { ...election, minutes: 5, slides: 'raft+followers timer+candidate term votes+leader only-one heartbeats' },
    {
      ...replication,
      minutes: 3,
      slides: 'ready request+log replicate+confirm committed value+answer lost+enough machines',
      omitsRule: true,
    },
    {
      ...failure,
      minutes: 5,
      slides: 'what-if down+silence tie+both-ask+split random+first lacks refused majority+never+wins',
      omitsRule: true,
    },
    {
      ...partitions,
      minutes: 3,
      slides: 'five apart+elect milk+stuck other-side+commits heals+steps-down overwritten',
      omitsRule: true,
    },
    { minutes: 1, tour: 'tour', parts: [], title: 'roles', slides: 'three-roles+roles', omitsRule: true, notes: '' },
    {
      minutes: 3,
      tour: 'tour-2',
      parts: ['append'],
      slides: 'append-again append-entries+prev-log check same-word+chain+log-matching',
      notes: 'log-matching check',
    },
    {
      minutes: 3,
      tour: 'tour-2',
      parts: ['repair'],
      slides: 'repair next-index+heartbeat-check+no-holes second-try steps-back+conflict match-index',
      notes: 'match-index second-try',
      sequel: 'repair',
    },
    { ...restriction, minutes: 2, slides: 'longest-again request-vote+last-term length+restriction' },
    { ...figure7, minutes: 3 },
    { ...commitRule, minutes: 8 },
    { ...guarantees, minutes: 2, slides: 'kept same+available waits', omitsRule: true },
    { minutes: 1, text: 'figure-3' },
    { ...persistence, minutes: 3, omitsRule: true },
  ],
  '45-minutes-short': [
    { ...why, minutes: 2, slides: 'copies survives+misses disagree consensus+users', omitsRule: true },
    {
      ...election,
      minutes: 4,
      slides: 'raft+followers timer+candidate term votes+leader only-one heartbeats',
      omitsRule: true,
    },
    {
      ...replication,
      minutes: 4,
      slides: 'ready request+log replicate+confirm committed value+answer lost+enough machines',
      omitsRule: true,
    },
    {
      ...failure,
      minutes: 6,
      slides: 'what-if down+silence tie+both-ask+split random+first lacks refused majority+never wins',
      hasOpening: true,
      omitsRule: true,
    },
    {
      ...partitions,
      minutes: 4,
      slides: 'five apart+elect two-leaders milk+stuck other-side+commits heals+steps-down overwritten',
      omitsRule: true,
    },
    {
      ...consistency,
      minutes: 8,
      slides:
        'append-again append-entries+prev-log check same-word+chain log-matching repair next-index+heartbeat-check+no-holes second-try steps-back+conflict match-index',
    },
    { ...restriction, minutes: 3, slides: 'longest-again request-vote+last-term length+restriction' },
    { ...figure7, minutes: 3 },
    { ...commitRule, minutes: 8 },
    { ...persistence, minutes: 3, omitsRule: true },
  ],
  '45-minutes': [
    { ...why, minutes: 2, slides: 'copies survives misses disagree consensus users' },
    { minutes: 1, text: 'why-raft' },
    {
      ...election,
      minutes: 4,
      slides: 'raft+followers timer candidate term own-vote+asks? votes leader only-one heartbeats',
    },
    {
      ...replication,
      minutes: 3,
      slides: 'ready request+log replicate+confirm committed value+answer lost+enough machines',
    },
    {
      ...failure,
      minutes: 5,
      slides: 'what-if down+silence tie both-ask+split random+first lacks refused majority+never wins catches-up?',
      hasOpening: true,
    },
    {
      ...partitions,
      minutes: 4,
      slides:
        'five apart elect two-leaders milk+stuck other-side+commits heals+steps-down overwritten three-roles? roles',
    },
    {
      ...consistency,
      minutes: 8,
      slides:
        'entries index+commit-index append-again append-entries prev-log check same-word chain log-matching repair next-index heartbeat-check+no-holes second-try steps-back conflict match-index only-conflict turn-delete? turn-delete-answer?',
    },
    {
      ...restriction,
      minutes: 3,
      slides: 'longest-again request-vote last-term length restriction turn-vote? turn-vote-answer?',
    },
    { ...figure7, minutes: 3 },
    { ...commitRule, minutes: 7, slides: `${commitRule.slides} turn-count? turn-count-answer?` },
    { ...guarantees, minutes: 2, slides: 'kept same available waits odds' },
    { minutes: 1, text: 'figure-3' },
    { ...persistence, minutes: 2 },
  ],
  'second-lecture-core-2': [
    { minutes: 2, text: 'proof-outline' },
    { ...coreProof, slides: coreProof.slides.replace('early-vote+', 'early-vote '), addsPoll: undefined },
    ...coreAfterProof,
  ],
  'second-lecture-core': [coreProof, { minutes: 2, text: 'proof-outline' }, ...coreAfterProof],
  'second-lecture-short': [proof, disk, retries, reads, timeouts, snapshots, members].map(withoutOptional),
  'second-lecture': [
    { ...proof, minutes: 11 },
    { minutes: 1, text: 'proof-outline' },
    disk,
    retries,
    reads,
    timeouts,
    snapshots,
    members,
  ],
};

/**
 * The slides whose spoken script adds a fact that the tours leave out. The full edition keeps that script as a speaker
 * note.
 */
export const SLIDES_WITH_BACKGROUND: readonly string[] = [
  'tour-term',
  'tour-confirm',
  'tour-machines',
  'tour-kept',
  'tour-2-with-it',
  'tour-3-new-list',
];

/** The text slides whose lines are steps, which the instructor refers to by number. */
export const NUMBERED_LISTS: readonly string[] = ['proof-outline'];

export const tourSectionsOf = (edition: LectureEdition): readonly TourSection[] =>
  LECTURE_OUTLINES[edition].filter((section) => 'tour' in section);

export const slidesOfSection = ({ tour, slides }: TourSection) =>
  slides.split(' ').map((slide) => {
    const steps = slide.replace('?', '').split('+');
    return { id: `${tour}-${steps.at(-1)}`, steps, isOptional: slide.endsWith('?') };
  });

/** The IDs of a section's slides, without its opening and its rule. */
export const slideIdsOf = (section: LectureSection): readonly string[] =>
  'text' in section ? [section.text] : slidesOfSection(section).map(({ id }) => id);

/** Whether the outline lists this slide. It doesn't list the title and the summaries, which every edition has. */
export const editionHasSlide = (edition: LectureEdition, slide: string | null): boolean =>
  LECTURE_OUTLINES[edition].some((section, i) => {
    const ids = slideIdsOf(section);
    const start = i === 0 ? 'title' : ids[0];
    const frames =
      'text' in section ? [] : [section.hasOpening && `${start}-opening`, !section.omitsRule && `${start}-closing`];
    return [...ids, ...frames].some((id) => id === slide);
  });
