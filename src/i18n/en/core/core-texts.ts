import { homePageTexts } from '../site/home';
import { appTexts } from './app';
import { logAndTimelineTexts } from './log-and-timeline';
import { startupTexts } from './startup-texts';
import { tourTitle } from './tour-title';
import { formatShortcutKey, uiCommandGroupNames, uiCommandTexts } from './ui-commands';

// Navigation, the home page, and the controls of chapters.

export const pageTexts = {
  nav: 'Sections',
  home: 'Home',
  learn: 'Learn',
  games: 'Play',
  reference: 'Reference',
  play: 'Free play',
  puzzles: 'Puzzles',
  lab: 'Lab',
  questions: 'Questions',
  embed: 'Embed',
  summary: 'Raft on one page',
  example: 'Your own example',
  write: 'Write a rule',
  teach: 'Teach',
  lectures: 'Lectures and courses',
  menu: 'Menu',
  titles: {
    home: 'Raftarium: Raft, running',
    learn: 'Learn Raft · Raftarium',
    lab: 'Lab: Raft in numbers · Raftarium',
    embed: 'Embed: a cluster in your own page · Raftarium',
    challenges: 'Challenges: predict, then watch · Raftarium',
    story: (chapter: string) => `${chapter} · Raftarium`,
  },
  backToStory: 'Back to the chapter',
  search: 'Search',
  seeTerm: 'See it in a run',
  backToQuestion: 'Back to the question',
  backToClass: 'Back to the class',
  backToChallenges: 'Back to the challenges',

  /** Below the picture that a page opens with. */
  openings: {
    lab: 'A tie. How often does that happen?',
    questions: 'Two leaders at once: is that allowed?',
    levels: 'One more vote, and it leads. Does it get yours?',
  },

  hero: homePageTexts,

  cards: {
    label: 'Where to go',
    learn: 'Raft step by step, from one word on one server to a cluster that changes its members.',
    games: 'Crash and cut a cluster, solve a puzzle, or type your own logs.',
    teach: 'A few lines of text become a lecture, a handout or a figure in your article.',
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
    free: 'This cluster is yours now. Crash, cut and write as you like.',
    again: 'Play this step again',
    takeOverHint: 'The cluster is yours from here; the chapter waits.',
    narration: 'Narration',
    controls: 'Steps',
    progress: 'Step',
    progressValue: (number: number, count: number, part: string) => `${number} of ${count}, ${part}`,
    details: 'Details and sources',
    noChapter: 'This link names a chapter that does not exist.',
    noSuchStep: 'This chapter has no such step, so it starts from the beginning.',
  },
};

/** The source of a rule: "Figure 2, Candidates; §5.2" → "Raft paper, Figure 2 (Candidates) and §5.2". */
export const formatPaperCitation = (section: string): string => {
  const places = section.split('; ').flatMap((place) => {
    const [first, ...rest] = place.split(', ');
    // What follows a figure is a part of it, unless it names another place.
    return rest.every((part) => /^(§|D§|Figure)/.test(part)) ? [first, ...rest] : [`${first} (${rest.join(', ')})`];
  });
  const others = places.filter((place) => YEAR.test(place));
  const paper = places.filter((place) => !place.startsWith('D§') && !YEAR.test(place));
  const dissertation = places.filter((place) => place.startsWith('D§')).map((place) => place.slice(1));
  return [
    ...(paper.length > 0 ? [`Raft paper, ${join(paper)}`] : []),
    ...(dissertation.length > 0 ? [`dissertation ${join(dissertation)}`] : []),
    ...others,
  ].join('; ');
};

/** Other papers are cited by authors and year. */
const YEAR = /\(\d{4}\)/;

const join = (places: readonly string[]): string =>
  places.length < 2 ? places.join('') : `${places.slice(0, -1).join(', ')} and ${places[places.length - 1]}`;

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
