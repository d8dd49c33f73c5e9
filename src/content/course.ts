/** Defines the course: the parts of the three tours, with the exercises and further reading for each. */
import type { SummaryLineId } from './summary/summary-lines';
import { type OutlinedPart, TOUR_OUTLINE } from './tour-outline';
import { TOURS } from './tours/catalog';

interface PartPlan {
  /** The ID of the part's section in the article, which is also the name of that section's Markdown files. */
  readonly anchor: string;
  /** The ID of a figure in the article that the end of the part links to, instead of to the top of the section. */
  readonly figure?: 'outage';
  /** The step to use for the part's thumbnail, optionally followed by the servers to limit it to. */
  readonly thumbnail: readonly [step: string, ...servers: number[]];
  /**
   * The summary line shown on the part's closing screen. Without one, the part has a closing screen only if it ends its
   * tour.
   */
  readonly line?: SummaryLineId;
  /** The main exercise, if there is one, as `puzzle/ID`. */
  readonly exercises?: readonly [] | readonly [string];
  /** Optional exercises, as `puzzle/ID` or `challenge/ID`. */
  readonly offered?: readonly string[];
  /** The "Go deeper" chapter and the range of its steps to show. */
  readonly deeper?: readonly [chapter: string, first: string, last?: string];
  /** Optional steps that the main path skips and offers at the end of the part. */
  readonly asides?: readonly string[];
  /** Challenges that rely on the optional steps in `asides`. */
  readonly afterAsides?: readonly string[];
}

const challenges = (...ids: string[]) => ids.map((id) => `challenge/${id}`);
const puzzles = (...ids: string[]) => ids.map((id) => `puzzle/${id}`);
const withAnswers = (...turns: string[]) => turns.flatMap((turn) => [turn, `${turn}-answer`]);

const PLANS = {
  'tour/server': { anchor: 'why-consensus', thumbnail: ['disagree'] },
  'tour/raft': { anchor: 'leader-election', thumbnail: ['only-one'] },
  'tour/ready': { anchor: 'log-replication', thumbnail: ['enough'] },
  'tour/what-if': { anchor: 'leader-failure', thumbnail: ['random'] },
  'tour/lacks': { anchor: 'who-can-be-leader', thumbnail: ['wins'] },
  'tour/five': { anchor: 'network-partitions', thumbnail: ['two-leaders'] },
  // The first tour has a single closing screen, which offers the exercises for all of its parts.
  'tour/kept': {
    anchor: 'guarantees',
    thumbnail: ['same'],
    exercises: ['puzzle/two-votes'],
    offered: [
      ...challenges('whose-answer', 'first-candidate', 'near-tie', 'healing', 'four-or-five'),
      ...puzzles('anybody-leads', 'half'),
    ],
  },
  'tour-2/entries': {
    anchor: 'log-entries',
    thumbnail: ['differ', 1, 2],
    line: 'apply',
  },
  'tour-2/append': {
    anchor: 'consistency-check',
    thumbnail: ['prev-log', 1, 2],
    line: 'check',
    offered: [...challenges('possible-followers'), ...puzzles('just-append')],
  },
  'tour-2/repair': {
    anchor: 'log-repair',
    thumbnail: ['steps-back', 1, 2],
    line: 'conflict',
    offered: challenges('legal-logs', 'wrong-next-index', 'repeated-network'),
    deeper: ['repairing-logs', 'logs'],
    asides: [
      'append-only',
      'piece',
      'commit-cap',
      'capped',
      'delete-all',
      'overtakes',
      'deletes-word',
      'only-conflict',
    ],
  },
  'tour-2/longest': {
    anchor: 'election-restriction',
    thumbnail: ['shorter', 1, 2],
    line: 'up-to-date',
    offered: [...challenges('short-log', 'long-log'), ...puzzles('longest', 'last-term-only')],
    deeper: ['election-restriction', 'compare'],
  },
  'tour-2/on-majority': {
    anchor: 'commit-rule',
    thumbnail: ['counted'],
    line: 'commit',
    exercises: ['puzzle/figure-8'],
    offered: [...challenges('figure-8', 'silent-leader'), ...puzzles('figure-8-five')],
    deeper: ['earlier-terms', 'a', 'e-safe'],
  },
  'tour-2/completeness': {
    anchor: 'leader-completeness',
    thumbnail: ['overlap'],
    line: 'leader-completeness',
    offered: [...challenges('safe-to-apply'), ...puzzles('old-leader')],
    asides: [
      ...['voted-first', 'gap-in-proof', 'slow-confirmation', 'replaced', 'late-commit', 'older-term'],
      ...withAnswers('turn-late', 'turn-late-2'),
    ],
    afterAsides: challenges('deposed-leader'),
  },
  'tour-2/disk': {
    anchor: 'persistence',
    thumbnail: ['voted-for', 2],
    line: 'on-disk',
    offered: [
      ...challenges('forgotten-vote', 'lost-tail'),
      ...puzzles('forgotten-term', 'forgotten-vote', 'wiped-disk'),
    ],
  },
  'tour-3/no-answer': {
    anchor: 'client-retries',
    thumbnail: ['turn-retry-answer', 2],
    line: 'serial',
    offered: challenges('same-number', 'twice'),
    deeper: ['leader-crashes', 'before-crash'],
  },
  'tour-3/read': {
    anchor: 'linearizable-reads',
    thumbnail: ['written'],
    line: 'read',
    exercises: ['puzzle/stale-read'],
    offered: challenges('safe-read', 'stale-read'),
    deeper: ['reads', 'log-ask'],
  },
  'tour-3/timeouts': {
    anchor: 'timeouts',
    figure: 'outage',
    thumbnail: ['too-short'],
    line: 'timing',
    offered: challenges('slow-votes', 'slow-heartbeats', 'go-worldwide'),
  },
  'tour-3/grows': {
    anchor: 'log-compaction',
    thumbnail: ['snapshot', 1, 2],
    line: 'snapshot',
    offered: challenges('snapshot-gap', 'everybody-off'),
    deeper: ['snapshots', 'tail'],
  },
  'tour-3/swap': {
    anchor: 'membership-changes',
    thumbnail: ['two-majorities'],
    line: 'joint',
    offered: [...challenges('joint-majority'), ...puzzles('raft')],
    deeper: ['members', 'one-learn'],
    asides: [
      ...['first-change', 'second-change', 'leave', 'leaves-early', 'undone', 'again'],
      ...['leave-again', 'leads-on', 'steps-down'],
      ...withAnswers('turn-members-2', 'turn-members-3', 'turn-members-4'),
    ],
    afterAsides: challenges('leaving-early'),
  },
} satisfies Record<string, PartPlan>;

export type PartKey = keyof typeof PLANS;

export interface CoursePart extends OutlinedPart, Omit<PartPlan, 'exercises'> {
  readonly key: PartKey;
  /** The part's position in the course, starting at 1. */
  readonly number: number;
  readonly exercises: readonly string[];
  readonly asides: readonly string[];
  /** The ID of the step that shows the closing screen. Absent if the tour continues straight into the next part. */
  readonly ending?: string;
}

export const writtenKeyOf = ({ key }: Pick<CoursePart, 'key'>): string => `written/${key}`;

export const COURSE: readonly CoursePart[] = TOUR_OUTLINE.map((outlined, i) => {
  const key = outlined.key as PartKey;
  const { exercises = [], asides = [], ...plan }: PartPlan = PLANS[key];
  const endsTour = TOUR_OUTLINE.at(i + 1)?.tour !== outlined.tour;
  return {
    ...outlined,
    ...plan,
    key,
    number: i + 1,
    exercises,
    asides,
    ending: plan.line ? `${outlined.steps[0]}-closing` : endsTour ? outlined.steps.at(-1) : undefined,
  };
});

export const partsOfTour = (id: string): CoursePart[] => COURSE.filter(({ tour }) => tour === id);

export const findPart = (key: string): CoursePart | undefined => COURSE.find((part) => part.key === key);

export const partWithStep = (tour: string, stepId: string | null): CoursePart | undefined =>
  COURSE.find((part) => part.tour === tour && (part.steps.includes(stepId ?? '') || part.ending === stepId));

/** @param place a step, as `TOUR/STEP` */
export const partEndingAt = (place: string | undefined): CoursePart | undefined =>
  COURSE.find(({ tour, ending }) => ending !== undefined && place === `${tour}/${ending}`);

export const isAside = (tour: string, stepId: string | null): boolean =>
  partWithStep(tour, stepId)?.asides.includes(stepId ?? '') === true;

/** The next part's key. After the last part comes the test. */
export const placeAfter = ({ number }: CoursePart): string | undefined => COURSE.at(number)?.key;

/** The estimated time to look at a picture or answer a question (`turn`). The first tour's pictures are simpler. */
const SECONDS = { firstTourPicture: 5, picture: 9, turn: 10 };
const WORDS_PER_MINUTE = 180;

/** The time it takes to read these parts, not counting optional steps. */
export function readingMinutesOf(parts: readonly CoursePart[]): number {
  const secondsOf = ({ tour, steps, turns, asides, words }: CoursePart) =>
    (steps.length - asides.length) * (tour === TOURS[0].id ? SECONDS.firstTourPicture : SECONDS.picture) +
    turns.filter((turn) => !asides.includes(turn)).length * SECONDS.turn +
    (words * 60) / WORDS_PER_MINUTE;
  return Math.max(1, Math.round(parts.reduce((sum, part) => sum + secondsOf(part), 0) / 60));
}
