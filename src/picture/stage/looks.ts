import type { StepSubject } from '../../engine/trace/step-subject';

const PLAIN = {
  /** The size of verdicts, messages, and labels between the rows, wherever there's room for it. */
  labelSize: 'note' as 'note' | 'cause',
  /** Whether the tallies in the rows are large, and a tally says when it reaches a majority. */
  stressesTallies: false,
  /** Whether the main tally goes in the ring's hub, and commits get a label. */
  hasMainTally: false,
  /** Whether the picture plays to a known end, where messages come to rest and changes since `playedFrom` stay labeled. */
  comesToRest: false,
  /** Whether the messages since `playedFrom` leave arrows behind, which replace the labels that would say the same. */
  hasArrows: false,
  /** Whether the layout has room for the whole scene from the start, and zooms in on it. */
  fitsScene: false,
  /** Whether messages spell out what they are. If not, they lose their labels and shrink as they crowd each other. */
  explainsMessages: false,
  /** Whether a deleted entry stays long enough to read a sentence about it. */
  deletionsLinger: false,
  /** Whether servers offer details that no caption asked for, such as their votes and the variables that just changed. */
  offersDetails: true,
  /** Whether a write's second copy says “retry.” Otherwise it would look like a second write, unless a caption says so. */
  namesRetries: true,
  /** Whether a line below the picture explains the servers' decisions. If not, the servers get its room. */
  hasVerdicts: true,
  /** Whether a safety violation is marked even without verdicts, as it must be in an export, which has no narration. */
  marksViolation: false,
  /** Whether the labels and tallies that would give away what happens next are left out. */
  hidesAnswers: false,
  /** Whether only the caption's subject is labeled, because the run wasn't written for the caption. */
  isQuiet: false,
  /** Whether the picture points out poor links and changed timeouts. Lessons use those just to order events. */
  showsSettings: false,
  /** Whether to hide the broken links of servers that are down. */
  hidesIdleLinks: false,
  /** Whether every follower shows who it voted for in its term, even after the election. */
  showsVotes: false,
  /** Whether the ring gets most of a phone's stage, and its servers' names win over the messages that cross them. */
  favorsRing: false,
  /** Whether every entry with room shows its term. If not, a run of entries has one label, above it or on a tab. */
  hasTermsInCells: false,
  /** Whether the ring gets most of a wider stage too, as it must when the text is very large. */
  isCompact: false,
  /**
   * Whether the picture is a newcomer's first. It labels every copy of an entry in flight and no other message, and has
   * no tally of acknowledgments and no bare term numbers.
   */
  isFirstSight: false,
};

export type Look = Readonly<typeof PLAIN>;

const NARRATED = {
  hasVerdicts: false,
  deletionsLinger: true,
  favorsRing: true,
  hasTermsInCells: true,
  showsSettings: true,
};
const IN_SANDBOX = { showsSettings: true, marksViolation: true };
const SANDBOX = { ...NARRATED, ...IN_SANDBOX };

/** How each look differs from the plain one, which lessons and embeds use. */
const LOOKS = {
  plain: {},
  chapter: { isQuiet: true },
  exercise: { hidesIdleLinks: true },
  voteExercise: { hidesIdleLinks: true, showsVotes: true },
  home: { hasMainTally: true, hasVerdicts: false, favorsRing: true, isFirstSight: true },
  figure: { hasMainTally: true },
  /** A cluster that the reader can act on, without narration. */
  pane: { showsSettings: true },
  /** A picture beside a text that says what happens, as in a comparison. */
  narrated: NARRATED,
  sandbox: SANDBOX,
  projector: { ...SANDBOX, isCompact: true },
  /** The sandbox after the reader takes over from a step, which keeps that step's look so that nothing moves. */
  takenLesson: { hasMainTally: true, ...IN_SANDBOX },
  takenChapter: { isQuiet: true, ...IN_SANDBOX },
} satisfies Record<string, Partial<Look>>;

export type LookName = keyof typeof LOOKS;

/** What changes in any look while a caption says what to look at. */
const CAPTIONED: Partial<Look> = {
  labelSize: 'cause',
  stressesTallies: true,
  hasMainTally: true,
  comesToRest: true,
  fitsScene: true,
  explainsMessages: true,
  offersDetails: false,
};

export interface LookChoice {
  readonly look?: LookName;
  /** What a step's caption is about. Undefined if no scripted caption applies, as in the sandbox. */
  readonly subject?: StepSubject;
  /** Whether the reader has to work out what happens. */
  readonly isQuestion?: boolean;
  /** Whether a step is drawn without its caption. It keeps its arrows, but nothing is stressed or dimmed. */
  readonly isUncaptioned?: boolean;
}

/** @param isSpoken whether the marks are for a screen reader, which gets the verdicts and whole commands in every look */
export function lookOf({ look = 'plain', subject, isQuestion, isUncaptioned }: LookChoice, isSpoken = false): Look {
  const own = { ...PLAIN, ...LOOKS[look] };
  return {
    ...own,
    // Lessons explain retries themselves, but a page's narration doesn't.
    ...(subject && !isUncaptioned && { ...CAPTIONED, namesRetries: !own.hasVerdicts }),
    ...(subject && { hasArrows: true }),
    ...(isQuestion && { hidesAnswers: true, namesRetries: false }),
    ...(isSpoken && { hasVerdicts: true, hasTermsInCells: false }),
  };
}
