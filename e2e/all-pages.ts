/** Every kind of page, with a seeded sample of the chapters, challenges, and questions. */
import { CHALLENGES } from '../src/content/challenges/catalog.ts';
import { CHAPTERS } from '../src/content/chapters/catalog.ts';
import { FAQ_QUESTIONS } from '../src/content/faq/index.ts';
import type { Route } from '../src/store/route.ts';
import { randomSample } from '../src/testing/seeded-sample.ts';

const STAGE = '[data-server="1"]';

/**
 * Keyed by route, so a new page must be listed here. Each URL comes with a selector for something that its page shows.
 */
export const PAGES: Readonly<Record<Route['page'], readonly (readonly [address: string, selector: string])[]>> = {
  home: [['#home', `.hero ${STAGE}`]],
  learn: [['#learn', '.thumbnail .stage-svg']],
  notFound: [['#no-such-page', 'main h1']],
  practice: [
    ['#practice', '.thumbnail .stage-svg'],
    ['#practice&rule=one-vote', 'a[href^="#story=failure-"]'],
    ['#practice&kind=challenge', 'a[href^="#challenge="]'],
  ],
  reference: [['#reference', 'a[href="#story=paxos"]']],
  story: randomSample(CHAPTERS, 3).map(({ id }) => [`#story=${id}`, '.tour__sentence']),
  play: [
    ['#play', STAGE],
    ['#protocol=paxos', STAGE],
  ],
  challenge: randomSample(CHALLENGES, 3).map(({ id }) => [`#challenge=${id}`, '.exercise-controls .button']),
  puzzle: [['#puzzle=figure-8&moves=w1-32', '.board-handles']],
  round: [['#practice=turn/tour-2/turn-vote', '.step-question']],
  explain: [['#explain=tour-2/longest', `main:has(textarea) ${STAGE}`]],
  summary: [['#summary=commit', '.summary__figure .stage-svg']],
  server: [['#server=restart', '.server__disc']],
  write: [['#write=commitEntries', '.cm-editor']],
  scenarios: [['#scenarios', '.scenario-card .stage-svg']],
  example: [['#example', '.log-questions']],
  questions: [
    ['#questions', `main:has(.opening ${STAGE}) a[href^="#question="]`],
    ...randomSample(FAQ_QUESTIONS, 2).map(
      ({ id }) => [`#question=${id}`, '.question__said:has(.question__answer)'] as const,
    ),
  ],
  lab: [['#lab', `main:has(.opening ${STAGE}) a[href^="#lab="]`]],
  embed: [
    ['#embed', '.share__figure'],
    ['#embed&scenario=split-vote', 'iframe'],
  ],
  lecture: [['#lecture=tour&cue=asks', STAGE]],
  teach: [['#teach', 'main .outlets']],
  course: [['#course=weeks', 'main h1']],
  handout: [['#handout=tour', '.server__disc']],
  sheet: [['#sheet=near-tie.3,healing.1', 'main h1']],
  quiz: [['#quiz=near-tie.3,healing.1', 'main h1']],
  // This page needs a class server, which class-fixture.ts starts.
  class: [],
};
