/** Prerenders pages to HTML. It runs in a separate process because it installs browser globals. */

import { builtinEnvironments } from 'vitest/runtime';
import { CHAPTERS } from '../content/chapters/catalog';
import { COURSE } from '../content/course';
import { FAQ_QUESTIONS } from '../content/faq';
import { SCENARIO_PLANS } from '../content/protocols';
import { PUZZLES } from '../content/puzzles';
import { listedScenariosOf } from '../content/scenario-registry';
import { SCENARIOS } from '../content/scenarios';
import { TOURS } from '../content/tours/catalog';
import type { Run } from '../engine/sim';
import { frameAt } from '../engine/trace/frame-at';
import type { ServerView } from '../engine/trace/frame-types';
import { createTrace } from '../engine/trace/trace-operations';
import { LANGUAGES, languageFolder } from '../i18n/language';
import type { Size } from '../picture/primitives/geometry';
import type { PrerenderedEmbeds } from '../store/loading/prerendered';
import { parseRoute, puzzleAddress, stepAddress } from '../store/route';

const WINDOWS = { narrow: { width: 390, height: 844 }, wide: { width: 1280, height: 800 } };

/** The size of the cluster diagram for each window size in `WINDOWS`, keyed by URL fragment or page name. */
const STAGES: Readonly<Record<keyof typeof WINDOWS, Readonly<Record<string, Size>>>> = {
  narrow: {
    home: { width: 390, height: 525 },
    story: { width: 390, height: 570 },
    '#story=tour': { width: 390, height: 600 },
    questions: { width: 358, height: 360 },
    puzzle: { width: 390, height: 570 },
    play: { width: 390, height: 570 },
  },
  wide: { home: { width: 728, height: 542 } },
};

/** Links to the course's tours and parts. Like `DEEP_LINKS`, they're prerendered for phones, where scripts are slow. */
const COURSE_LINKS = [...TOURS.map(({ id }) => id), ...COURSE.map(({ key }) => key)].map((place) => stepAddress(place));

const MAIN_PAGES = ['#home', '#play', '#learn', '#practice', '#reference', '#teach', '#summary'];
const PUZZLE_LINKS = PUZZLES.map(({ id }) => puzzleAddress({ puzzle: id }));

/** Other links that people share. */
const DEEP_LINKS = [
  ...CHAPTERS.map(({ id }) => stepAddress(id)),
  ...FAQ_QUESTIONS.map(({ id }) => `#question=${id}`),
  ...SCENARIOS.map(({ id }) => `#scenario=${id}`),
  ...Object.keys(SCENARIO_PLANS).flatMap((protocol) => [
    `#protocol=${protocol}`,
    ...listedScenariosOf(protocol).map(({ id }) => `#scenario=${id}`),
  ]),
];

interface PrerenderedPage {
  readonly address: string;
  readonly language: string;
  readonly form: keyof typeof WINDOWS;
  readonly html: string;
}

export interface PrerenderedPages {
  readonly pages: readonly PrerenderedPage[];
  readonly embeds: PrerenderedEmbeds;
}

/** The cluster sizes of most scenarios. */
const PRERENDERED_SIZES = [3, 4, 5];
const STAGE_OF_EMBED = { width: 390, height: 218 };

async function renderEmbeds(language: string): Promise<PrerenderedEmbeds> {
  const { prerenderEmbedHtml } = await import('./prerender-to-html');
  const html: Record<number, string> = {};
  for (const servers of PRERENDERED_SIZES) {
    html[servers] = await prerenderEmbedHtml(`servers=${servers}&lang=${language}`, STAGE_OF_EMBED);
  }
  const fresh = SCENARIOS.filter(({ run }) => PRERENDERED_SIZES.includes(run.config.servers) && looksNew(run));
  return {
    html: { [language]: html },
    scenarios: Object.fromEntries(fresh.map(({ id, run }) => [id, run.config.servers])),
  };
}

/** Whether the run's first frame looks like a new cluster, so that the prerendered one can stand in. */
function looksNew(run: Run): boolean {
  const { servers, network, options } = frameAt(createTrace(run), 0);
  const isNew = ({ status, term, log, membership }: ServerView) =>
    status === 'up' && term === 0 && log.index === 0 && membership === 'voter';
  return servers.every(isNew) && !network.cuts.some(Boolean) && options.off.length === 0;
}

/** Prints the prerendered pages and embeds as JSON. `folder` is the language's folder in `src/i18n`. */
export async function main([folder, deepLinks]: readonly string[]): Promise<number> {
  const language = LANGUAGES.find((one) => languageFolder(one) === folder) ?? LANGUAGES[0];
  const pages: PrerenderedPage[] = [];
  const addresses = {
    narrow: [...MAIN_PAGES, ...COURSE_LINKS, ...PUZZLE_LINKS, ...(deepLinks ? DEEP_LINKS : [])],
    wide: ['#home'],
  };
  let embeds: PrerenderedEmbeds | undefined;
  for (const form of ['narrow', 'wide'] as const) {
    const happyDOM = { url: 'https://localhost/', ...WINDOWS[form] };
    // The window stays until the process exits, because a page can leave a timer behind, such as a delayed URL update.
    await builtinEnvironments['happy-dom'].setup(globalThis, { happyDOM });
    // Disable randomness, so that every build prerenders the same cluster.
    globalThis.crypto.getRandomValues = (numbers) => numbers;
    const { prerenderPageHtml } = await import('./prerender-to-html');
    for (const address of addresses[form]) {
      const stage = STAGES[form][address.split('&')[0]] ?? STAGES[form][parseRoute(address)?.page ?? 'home'];
      const html = await prerenderPageHtml(address, language, stage ?? WINDOWS[form]);
      pages.push({ address, language, form, html });
    }
    if (form === 'narrow') embeds = await renderEmbeds(language);
  }
  process.stdout.write(JSON.stringify({ pages, embeds }));
  return 0;
}
