import { appTexts } from './app';
import { commonPhrases } from './common-phrases';
import { logAndTimelineTexts } from './log-and-timeline';
import { startupTexts } from './startup-texts';
import { tourTitle } from './tour-title';
import { formatShortcutKey, uiCommandGroupNames, uiCommandTexts } from './ui-commands';

// Navigation, the home page, and the controls of chapters.

export const pageTexts = {
  nav: 'Sections',
  home: 'Home',
  learn: 'Learn',
  practice: 'Practice',
  reference: 'Reference',
  running: 'Running a cluster',
  article: { whole: 'Read it as an article', section: 'Read more in the article' },
  accessibility: 'Accessibility statement',
  play: 'Sandbox',
  puzzles: 'Break it yourself',
  lab: 'Experiments',
  questions: 'FAQ',
  embed: 'Embed',
  summary: 'Raft on one page',
  scenarios: 'Editor',
  example: 'Editor',
  write: 'Code it',
  teach: 'Teach',
  menu: 'Menu',
  titles: {
    home: 'Raftarium: see Raft in action',
    learn: 'Learn Raft · Raftarium',
    lab: 'Experiments: Raft by the numbers · Raftarium',
    embed: 'Embed a cluster in your own page · Raftarium',
    story: (chapter: string) => `${chapter} · Raftarium`,
  },
  backToStory: 'Back to the chapter',
  search: 'Search',
  seeTerm: 'See it in action',
  backToQuestion: 'Back to the question',
  backToClass: 'Back to the class',
  backToChallenges: 'Back to the exercise',
  backToList: 'Back to the list',
  nextExercise: 'Next exercise',

  /** The caption of the picture at the top of each of these pages. */
  openings: {
    lab: 'This election is a tie. How often does that happen?',
    questions: 'Can there really be two leaders at once?',
  },

  cards: {
    algorithmTitle: 'Run the algorithm',
    algorithm: 'Watch Raft’s pseudocode run line by line, and switch a line off to see what breaks.',
    label: 'Explore',
    learn: 'Learn Raft step by step, from leader election to membership changes.',
    practice: 'Test yourself, solve puzzles, and see what breaks without each of Raft’s rules.',
    teach: 'Turn a few lines of text into a lecture, a handout, or a figure for your article.',
  },

  tour: tourTitle,

  story: {
    contents: 'Contents',
    addToLecture: 'Add to a lecture…',
    step: (number: number, count: number) => `${number} of ${count}`,
    back: 'Back',
    next: 'Next',
    tryIt: 'Try it yourself',
    takeOver: 'Take over',
    healFirst: 'Heal the network first.',
    free: 'You’re in control now. Try crashing servers, partitioning the network, or sending writes.',
    again: 'Replay this step',
    takeOverHint: 'Take control of the cluster. You can return to the chapter at any time.',
    narration: 'Narration',
    controls: 'Steps',
    progress: 'Step',
    progressValue: (number: number, count: number, part: string) => `${number} of ${count}${part && `, ${part}`}`,
    details: 'Details and sources',
    noChapter: 'This link points to a chapter that doesn’t exist.',
    cutLink: 'This link can’t be read. It may have been cut short.',
    noSuchStep: 'That step doesn’t exist, so the chapter will start from the beginning.',
  },
};

/**
 * Formats a rule's source. For example, "Figure 2, Candidates; §5.2" becomes "Raft paper, Figure 2 (Candidates) and
 * §5.2".
 */
export const formatPaperCitation = (section: string): string => {
  const places = section.split('; ').flatMap((place) => {
    const [first, ...rest] = place.split(', ');
    // Text after a figure's name is a section of that figure, unless it's another citation.
    return rest.every((part) => /^(§|D§|Figure)/.test(part)) ? [first, ...rest] : [`${first} (${rest.join(', ')})`];
  });
  const others = places.filter((place) => YEAR.test(place));
  const paper = places.filter((place) => !place.startsWith('D§') && !YEAR.test(place));
  const dissertation = places.filter((place) => place.startsWith('D§')).map((place) => place.slice(1));
  return [
    ...(paper.length > 0 ? [`Raft paper, ${commonPhrases.list(paper)}`] : []),
    ...(dissertation.length > 0 ? [`dissertation ${commonPhrases.list(dissertation)}`] : []),
    ...others,
  ].join('; ');
};

/** Other papers are cited by authors and year. */
const YEAR = /\(\d{4}\)/;

export const coreTexts = {
  ...startupTexts,
  actions: uiCommandTexts,
  groups: uiCommandGroupNames,
  keyName: formatShortcutKey,
  citation: formatPaperCitation,
  tables: logAndTimelineTexts,
  app: appTexts,
  pages: pageTexts,
};
