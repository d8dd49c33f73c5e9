/** Static HTML pages for search engines: each question with its answer, in every language. */

import { FAQ_TOPICS } from '../content/faq';
import type { FaqQuestion } from '../content/faq/faq-types';
import { cspMetaTag } from '../embed/frame/loader/content-security-policy';
import { escapeHtml } from '../engine/share/text-encoding';
import { LANGUAGES, type Language, languageInfo, languageSuffix, loadTexts } from '../i18n';
import { FAQ_LIST_TEXTS, loadFaqTexts } from '../i18n/faq-text-loaders';
import { articleAddress } from '../store/texts/article-address';
import { loadLinkTitles } from '../store/texts/link-titles';
import { STATIC_PAGE_CSP } from './content-security-policy';
import {
  type BuildOutputFile,
  canonicalLink,
  homeOf,
  hreflangLinks,
  PREVIEW_IMAGE_SIZE,
  socialCardTags,
} from './html-meta-tags';

const QUESTIONS = FAQ_TOPICS.flatMap(({ questions }) => questions);

/** Uses top-level await, because dynamic imports fail once Vite has loaded this file and closed its module runner. */
const TEXTS_BY_LANGUAGE = await Promise.all(
  LANGUAGES.map(async (language) => ({
    language,
    contents: await FAQ_LIST_TEXTS.load(language),
    words: await loadFaqTexts(
      language,
      FAQ_TOPICS.map(({ id }) => id),
    ),
    pages: (await loadTexts(language)).pages,
    next: new Map(
      await Promise.all(QUESTIONS.map(async ({ id, next }) => [id, await loadLinkTitles(language, next)] as const)),
    ),
  })),
);

type Texts = (typeof TEXTS_BY_LANGUAGE)[number];

const pathOf = (id: string, language: Language) => `q/${id}${languageSuffix(language)}.html`;

/** @param root the site's URL with a trailing slash, or null if the build doesn't know it */
export function staticFaqPages(root: string | null, pictures: ReadonlySet<string>): BuildOutputFile[] {
  return TEXTS_BY_LANGUAGE.flatMap((texts) => [
    { path: pathOf('index', texts.language), text: listOf(texts, root) },
    ...QUESTIONS.map((question) => ({
      path: pathOf(question.id, texts.language),
      text: pageOf(question, texts, root, pictures),
    })),
  ]);
}

/** The question's preview image, falling back to that of its scenario or chapter, and then to the site's default. */
function pictureOf({ id, at }: FaqQuestion, pictures: ReadonlySet<string>): string {
  const name = [`q-${id}`, 'scenario' in at ? `s-${at.scenario}` : `c-${at.chapter}`].find((one) => pictures.has(one));
  return `preview/${name ?? 'c-tour'}.jpg`;
}

function pageOf(question: FaqQuestion, texts: Texts, root: string | null, pictures: ReadonlySet<string>): string {
  const { id, bug, sources = [] } = question;
  const { language, contents, words, next, pages } = texts;
  const { ask, answer, report, howTo, tryIt } = words[id];
  const live = escapeHtml(`../${homeOf(language)}#question=${id}`);
  const linkTo = (address: string) => {
    const other = /^#question=(.+)$/.exec(address)?.[1];
    return other === undefined ? `../${homeOf(language)}${address}` : `../${pathOf(other, language)}`;
  };
  const picture = pictureOf(question, pictures);
  const history = bug ? `\n<p>${escapeHtml(`${contents.hadBug(bug)} ${report} ${contents.ourRun}`)}</p>` : '';
  const items = howTo?.map(
    ({ says, command }) => `<li>${escapeHtml(says)}${command ? ` <code>${escapeHtml(command)}</code>` : ''}</li>`,
  );
  const section = `<a href="../${articleAddress(language, question.article)}">${escapeHtml(pages.article.section)}</a>`;
  const body = `<p class="answer">${escapeHtml(answer)} ${section}</p>${history}${items ? `\n<ol>${items.join('')}</ol>` : ''}
<p><a href="${live}"><img src="../${picture}" width="${PREVIEW_IMAGE_SIZE.width}" height="${PREVIEW_IMAGE_SIZE.height}" alt="${escapeHtml(contents.picture(ask))}" /></a></p>
<p><a class="button" href="${live}">${escapeHtml(contents.open)}</a></p>
<h2>${escapeHtml(contents.tryIt)}</h2>
<p>${escapeHtml(tryIt)}</p>
<h2>${escapeHtml(contents.next)}</h2>
${listOfLinks((next.get(id) ?? []).map(({ address, title }) => [linkTo(address), title]))}
${sources.length === 0 ? '' : `<h2>${escapeHtml(contents.sources)}</h2>\n${listOfLinks(sources.map(({ url, title }) => [url, title]))}`}`;
  return htmlOf({ id, title: ask, about: answer, picture }, texts, root, body);
}

function listOf(texts: Texts, root: string | null): string {
  const { language, contents, words } = texts;
  const headings: Readonly<Record<string, string>> = contents.topics;
  const body = FAQ_TOPICS.map(
    ({ id, questions }) =>
      `<h2>${escapeHtml(headings[id])}</h2>\n${listOfLinks(
        questions.map((question) => [`../${pathOf(question.id, language)}`, words[question.id].ask]),
      )}`,
  ).join('\n');
  const { title, about } = contents;
  return htmlOf({ id: 'index', title, about, picture: 'preview/c-tour.jpg' }, texts, root, body);
}

const listOfLinks = (links: readonly (readonly [address: string, title: string])[]) =>
  `<ul>\n${links.map(([address, title]) => `<li><a href="${escapeHtml(address)}">${escapeHtml(title)}</a></li>`).join('\n')}\n</ul>`;

interface PageMetadata {
  readonly id: string;
  readonly title: string;
  readonly about: string;
  readonly picture: string;
}

function htmlOf({ id, title, about, picture }: PageMetadata, texts: Texts, root: string | null, body: string): string {
  const { language, contents } = texts;
  const others = LANGUAGES.filter((one) => one !== language).map((one) => {
    const { name } = languageInfo(one);
    return `<a href="../${pathOf(id, one)}" hreflang="${one}" lang="${one}">${escapeHtml(name)}</a>`;
  });
  const lines = [
    '<meta charset="utf-8" />',
    cspMetaTag(STATIC_PAGE_CSP),
    '<meta name="viewport" content="width=device-width, initial-scale=1" />',
    '<meta name="color-scheme" content="light dark" />',
    `<title>${escapeHtml(contents.pageTitle(title))}</title>`,
    `<meta name="description" content="${escapeHtml(about)}" />`,
    ...socialCardTags({ type: 'article', language, title, about, picture, alt: contents.picture(title) }, root),
    ...(root === null
      ? []
      : [
          canonicalLink(root + pathOf(id, language)),
          `<link rel="canonical" href="${escapeHtml(root + pathOf(id, language))}" />`,
        ]),
    ...hreflangLinks(root, (one) => pathOf(id, one)),
    '<link rel="icon" type="image/svg+xml" href="../icon.svg" />',
    '<link rel="stylesheet" href="../pages.css" />',
  ];
  return `<!doctype html>
<html lang="${language}">
<head>
${lines.join('\n')}
</head>
<body>
<nav><a href="../${homeOf(language)}">Raftarium</a> <a href="../${pathOf('index', language)}">${escapeHtml(contents.all)}</a> ${others.join(' ')}</nav>
<main>
<h1>${escapeHtml(title)}</h1>
${body}
</main>
</body>
</html>
`;
}
