/** Draws pages as HTML, before anything moves. In a process of its own, because it has the globals of a browser. */
import { existsSync } from 'node:fs';
import { builtinEnvironments } from 'vitest/runtime';
import { protocolNamed } from '../engine/protocols/named';
import type { Run } from '../engine/sim';
import type { ServerView } from '../engine/trace/frame';
import { frameAt } from '../engine/trace/frame-at';
import { createTrace } from '../engine/trace/history';
import { folderOf, LANGUAGES } from '../i18n/language';
import { scenariosOf } from '../lessons/listed';
import { PLANS } from '../lessons/protocols';
import { findQuestion, QUESTIONS, TOPICS } from '../lessons/questions';
import { SCENARIOS } from '../lessons/scenarios';
import { CHAPTERS, findChapter, textsOf } from '../lessons/stories/catalogue';
import { isCrowded } from '../page/learn/book';
import { routeOf } from '../page/route';
import type { DrawnEmbeds } from '../page/shared/drawn';
import type { Size } from '../picture/scene/geometry';

const WINDOWS = { narrow: { width: 390, height: 844 }, wide: { width: 1280, height: 800 } };

/** How large the stage is in these windows, by page. */
const STAGES: Readonly<Record<keyof typeof WINDOWS, Readonly<Record<string, Size>>>> = {
  narrow: {
    home: { width: 390, height: 328 },
    story: { width: 390, height: 328 },
    questions: { width: 350, height: 312 },
    play: { width: 390, height: 300 },
  },
  wide: { home: { width: 672, height: 515 } },
};

/** The stage of chapters that show more below it. */
const LOW = { width: 390, height: 245 };

async function stageAt(address: string, form: keyof typeof WINDOWS): Promise<Size> {
  const entry = CHAPTERS.find(({ id }) => address === `#story=${id}`);
  const chapter = (await entry?.load())?.chapter;
  if (chapter?.logs && isCrowded(chapter)) return LOW;
  return STAGES[form][routeOf(address)?.page ?? 'home'];
}

/** On phones, where pages come late, what people send one another is drawn, too. */
const ADDRESSES = {
  narrow: [
    '#home',
    '#play',
    ...CHAPTERS.map(({ id }) => `#story=${id}`),
    ...QUESTIONS.map(({ id }) => `#question=${id}`),
    ...SCENARIOS.map(({ id }) => `#scenario=${id}`),
    ...Object.keys(PLANS).flatMap((protocol) => [
      `#protocol=${protocol}`,
      ...scenariosOf(protocol).map(({ id }) => `#scenario=${id}`),
    ]),
  ],
  wide: ['#home'],
};

function sourcesOf(address: string, folder: string): readonly string[] {
  const ofChapter = (entry: ReturnType<typeof findChapter>) =>
    entry === null
      ? []
      : [`src/lessons/stories/chapters/${entry.id}.ts`, `src/i18n/${folder}/stories/${textsOf(entry)}.ts`];
  const route = routeOf(address);
  const protocol = protocolNamed(address);
  if (protocol !== null) return [`src/engine/protocols/${protocol}/index.ts`].filter((source) => existsSync(source));
  if (route?.page === 'story') return ofChapter(findChapter(route.chapter));
  const question = route?.page === 'questions' ? findQuestion(route.question ?? '') : null;
  if (question === null) return [];
  const topic = TOPICS.find(({ questions }) => questions.includes(question));
  const { at } = question;
  const shown = 'chapter' in at ? ofChapter(findChapter(at.chapter, at.cue)) : [];
  return [`src/i18n/${folder}/questions/${topic?.id}.ts`, ...shown];
}

/** How a page looks at first. */
export interface Drawn {
  readonly address: string;
  readonly language: string;
  /** Its folder in `src/i18n`. */
  readonly folder: string;
  readonly form: keyof typeof WINDOWS;
  readonly html: string;
  /** The sources that only this address needs. The page would name them one after the other. */
  readonly own: readonly string[];
}

export interface DrawnPages {
  readonly pages: readonly Drawn[];
  readonly embeds: DrawnEmbeds;
}

/** Most scenarios have as many servers. */
const SERVERS = [3, 4, 5];
const STAGE_OF_EMBED = { width: 390, height: 256 };

async function drawEmbeds(language: string): Promise<DrawnEmbeds> {
  const { drawEmbed } = await import('./draw-page');
  const html: Record<number, string> = {};
  for (const servers of SERVERS) {
    html[servers] = await drawEmbed(`servers=${servers}&lang=${language}`, STAGE_OF_EMBED);
  }
  const fresh = SCENARIOS.filter(({ run }) => SERVERS.includes(run.config.servers) && looksNew(run));
  return {
    html: { [language]: html },
    scenarios: Object.fromEntries(fresh.map(({ id, run }) => [id, run.config.servers])),
  };
}

/** Whether the embed says and shows nothing that it does not of a new cluster. */
function looksNew(run: Run): boolean {
  const { servers, network, options } = frameAt(createTrace(run), 0);
  const isNew = ({ status, term, log, membership }: ServerView) =>
    status === 'up' && term === 0 && log.index === 0 && membership === 'voter';
  return servers.every(isNew) && !network.cuts.some(Boolean) && options.off.length === 0;
}

/** Draws the pages in the language of a folder in `src/i18n`. */
export async function main([folder]: readonly string[]): Promise<number> {
  const language = LANGUAGES.find((one) => folderOf(one) === folder) ?? LANGUAGES[0];
  const drawn: Drawn[] = [];
  let embeds: DrawnEmbeds | undefined;
  for (const form of ['narrow', 'wide'] as const) {
    const happyDOM = { url: 'https://localhost/', ...WINDOWS[form] };
    const { teardown } = await builtinEnvironments['happy-dom'].setup(globalThis, { happyDOM });
    // A fresh cluster is the same in each build.
    globalThis.crypto.getRandomValues = (numbers) => numbers;
    const { drawPage } = await import('./draw-page');
    for (const address of ADDRESSES[form]) {
      const stage = await stageAt(address, form);
      const html = await drawPage(address, language, stage);
      drawn.push({ address, language, folder, form, html, own: sourcesOf(address, folder) });
    }
    if (form === 'narrow') embeds = await drawEmbeds(language);
    await teardown(globalThis);
  }
  process.stdout.write(JSON.stringify({ pages: drawn, embeds }));
  return 0;
}
