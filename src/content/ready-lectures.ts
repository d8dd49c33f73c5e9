/** Outlines of the ready-made lectures. Their own text is in each language's `teaching/ready-lecture.ts`. */
import { type ReadyLectureId, readyLectureOf, shortEditionOf } from './tours/catalogue';

/** Saved lectures refer to a section by one of its slides, so never split a released section or remove its slides. */
export interface LectureSection {
  readonly minutes: number;
  readonly tour: string;
  /**
   * The tour parts that supply the section's rules and notes, by first step. The first part also supplies the title.
   */
  readonly parts: readonly string[];
  /** The parts whose written question can be answered from these slides. By default, all of them. */
  readonly exercises?: readonly string[];
  /** Steps of the tour. `a+b` is one slide that plays both steps, and `a?` can be skipped if time is short. */
  readonly slides: string;
  /** The slides in the short edition, which is the default. If omitted, it uses the `slides` that have no `?`. */
  readonly short?: string;
  /** The short edition skips the section's rule if the captions have just stated it. */
  readonly isRuleOptional?: true;
  /** For each line of the parts' speaker notes, the step that it's about. */
  readonly notes: string;
  /** A step that starts a new scene but continues the story. */
  readonly sequel?: string;
}

export const LECTURE_OUTLINES: Readonly<Record<ReadyLectureId, readonly LectureSection[]>> = {
  '45-minutes': [
    {
      minutes: 2,
      tour: 'tour',
      parts: ['server'],
      slides: 'copies survives misses disagree consensus users',
      short: 'copies survives+misses disagree consensus+users',
      notes: 'disagree consensus',
      isRuleOptional: true,
    },
    {
      minutes: 4,
      tour: 'tour',
      parts: ['raft'],
      slides: 'raft+followers timer candidate term own-vote+asks? votes leader only-one heartbeats',
      short: 'raft+followers timer+candidate term votes+leader only-one heartbeats',
      notes: 'only-one term',
      isRuleOptional: true,
    },
    {
      minutes: 4,
      tour: 'tour',
      parts: ['ready'],
      slides: 'ready request+log replicate+confirm committed value+answer lost+enough machines',
      notes: 'answer enough',
      isRuleOptional: true,
    },
    {
      minutes: 6,
      tour: 'tour',
      parts: ['what-if', 'lacks'],
      slides: 'what-if down+silence tie both-ask+split random+first lacks refused majority+never wins catches-up?',
      short: 'what-if down+silence tie+both-ask+split random+first lacks refused majority+never wins',
      notes: 'silence split lacks never',
      isRuleOptional: true,
    },
    {
      minutes: 4,
      tour: 'tour',
      parts: ['five'],
      slides:
        'five apart elect two-leaders milk+stuck other-side+commits heals+steps-down overwritten three-roles? roles?',
      short: 'five apart+elect two-leaders milk+stuck other-side+commits heals+steps-down overwritten',
      notes: 'two-leaders overwritten',
      isRuleOptional: true,
    },
    {
      minutes: 8,
      tour: 'tour-2',
      parts: ['append', 'repair'],
      exercises: ['repair'],
      slides:
        'entries index+commit-index append-again append-entries prev-log check same-word chain log-matching repair next-index heartbeat-check+no-holes second-try steps-back conflict match-index only-conflict turn-delete? turn-delete-answer?',
      short:
        'append-again append-entries+prev-log check same-word+chain log-matching repair next-index+heartbeat-check+no-holes second-try steps-back+conflict match-index',
      notes: 'log-matching check match-index second-try',
      sequel: 'repair',
    },
    {
      minutes: 3,
      tour: 'tour-2',
      parts: ['longest'],
      slides: 'longest-again request-vote last-term length restriction turn-vote? turn-vote-answer?',
      short: 'longest-again request-vote+last-term length+restriction',
      notes: 'last-term restriction',
    },
    { minutes: 3, tour: 'figure-7', parts: ['who'], slides: 'who winners', notes: 'who' },
    {
      minutes: 8,
      tour: 'tour-2',
      parts: ['on-majority'],
      slides:
        'on-majority uncopied rival returns counted rival-returns rival-wins figure-8 not-committed own-term with-it rival-refused turn-count? turn-count-answer?',
      notes: 'rival-wins own-term figure-8',
    },
    {
      minutes: 3,
      tour: 'tour-2',
      parts: ['disk'],
      exercises: [],
      slides: 'disk-first',
      notes: 'disk-first disk-first',
      isRuleOptional: true,
    },
  ],
  'second-lecture': [
    {
      minutes: 12,
      tour: 'tour-2',
      parts: ['completeness'],
      slides:
        'completeness late-copy first-without assumption overlap voter still-has fails winner later-terms passed-on no-first through-later leader-completeness',
      notes: 'assumption voter',
    },
    {
      minutes: 7,
      tour: 'tour-2',
      parts: ['disk'],
      slides: 'disk votes forgets two-leaders voted-for remembers disk-first volatile restored',
      notes: 'disk-first volatile',
    },
    {
      minutes: 8,
      tour: 'tour-3',
      parts: ['no-answer'],
      slides:
        'no-answer waits answer-lost other-client retry twice serial same-serial once turn-retry? turn-retry-answer?',
      notes: 'same-serial once',
    },
    {
      minutes: 8,
      tour: 'tour-3',
      parts: ['read'],
      slides: 'read deposed written stale read-again asks-first silent fresh lags read-own-term linearizable',
      notes: 'read-own-term fresh',
    },
    {
      minutes: 6,
      tour: 'tour-3',
      parts: ['timeouts'],
      slides: 'timeouts broadcast room quick? world too-short no-leader longer price timing',
      notes: 'no-leader room',
      sequel: 'world',
    },
    {
      minutes: 7,
      tour: 'tour-3',
      parts: ['grows'],
      slides: 'grows outdated needs-log snapshot last-included each behind install installed',
      notes: 'each last-included',
    },
    {
      minutes: 12,
      tour: 'tour-3',
      parts: ['swap'],
      slides:
        'swap at-once in-force switched old-list two-majorities swap-again catch-up joint both joint-commits new-list turn-members? turn-members-answer?',
      notes: 'two-majorities in-force',
    },
  ],
};

/** The sections of either edition of a lecture. */
export function sectionsOfEdition(edition: string) {
  const id = readyLectureOf(edition);
  if (id === undefined) return [];
  return LECTURE_OUTLINES[id].map((section) => ({
    ...section,
    slides: edition === id ? section.slides : (section.short ?? section.slides.replace(/ \S+\?/g, '')),
    statesRule: edition === id || !section.isRuleOptional,
  }));
}

const slideIdsOf = (edition: string) =>
  sectionsOfEdition(edition).flatMap((section, i) => {
    const ids = slidesOfSection(section).map(({ id }) => id);
    const start = i === 0 ? 'title' : ids[0];
    return [...ids, `${start}-opening`, ...(section.statesRule ? [`${start}-closing`] : [])];
  });

export const isOnlyInFullEdition = (id: ReadyLectureId, slide: string): boolean =>
  slideIdsOf(id).includes(slide) && !slideIdsOf(shortEditionOf(id)).includes(slide);

export const slidesOfSection = ({ tour, slides }: LectureSection) =>
  slides.split(' ').map((slide) => {
    const steps = slide.replace('?', '').split('+');
    return { id: `${tour}-${steps.at(-1)}`, steps, isOptional: slide.endsWith('?') };
  });
