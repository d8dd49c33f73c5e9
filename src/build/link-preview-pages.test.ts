import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { CHAPTERS } from '../content/chapters';
import { FAQ_QUESTIONS } from '../content/faq';
import { SCENARIOS } from '../content/scenarios';
import { TOURS } from '../content/tours/catalog';
import { LANGUAGES, languageSuffix } from '../i18n';
import { en, zh } from '../testing/wording';
import { FROZEN_CHAPTER_IDS } from '../upgrade/chapters/catalog';
import { linkPreviewPages, localizedHomePages } from './link-preview-pages';

const site = 'https://example.org/raft';
const pictures = new Set(['s-two-leaders']);
const found = (path: string, all = linkPreviewPages(site, pictures)) =>
  all.find((file) => file.path === path)?.text ?? '';

test('every scenario, chapter and question has a page in every language', () => {
  const paths = linkPreviewPages(null, new Set()).map(({ path }) => path);
  const names = [
    ...[...TOURS, ...CHAPTERS].map(({ id }) => `c/${id}`),
    ...FROZEN_CHAPTER_IDS.map((id) => `c/${id}`),
    ...SCENARIOS.map(({ id }) => `s/${id}`),
    ...['index', ...FAQ_QUESTIONS.map(({ id }) => id)].map((id) => `q/${id}`),
  ];
  expect(paths.toSorted()).toEqual(
    names.flatMap((name) => LANGUAGES.map((language) => `${name}${languageSuffix(language)}.html`)).toSorted(),
  );
});

test('a question can be read with its answer, and leads to the same in the other language', () => {
  const page = found('q/two-leaders.html');
  expect(page).toContain(
    `<h1>${en.majoritiesFaq['two-leaders'].ask}</h1>\n<p class="answer">${en.majoritiesFaq['two-leaders'].answer.slice(0, 10)}`,
  );
  expect(page).toContain(`<link rel="alternate" hreflang="zh-CN" href="${site}/q/two-leaders.zh.html" />`);
  expect(page).toContain('<a class="button" href="../#question=two-leaders">');
  expect(page).not.toContain('<script');
  expect(found('q/two-leaders.zh.html')).toContain('href="../index.zh.html#question=two-leaders"');
  expect(found('q/index.zh.html')).toContain('href="../q/two-leaders.zh.html"');
});

test('every link between these pages leads to one of them', () => {
  const pages = linkPreviewPages(null, pictures);
  const paths = new Set([
    ...pages.map(({ path }) => path),
    ...localizedHomePages(readFileSync('index.html', 'utf8'), null).map(({ path }) => path),
    'book.html',
    'book.zh.html',
    'pages.css',
    'icon.svg',
    'redirect.js',
    '',
  ]);
  for (const { path, text } of pages) {
    const links = [...text.matchAll(/href="\.\.\/([^"#]*)/g)].map(([, link]) => link);
    expect(
      links.filter((link) => !paths.has(link)),
      path,
    ).toEqual([]);
  }
});

test('the site map names every page once in each language', () => {
  const map = found('sitemap.xml');
  const places = [...map.matchAll(/<loc>([^<]*)/g)].map(([, place]) => place);
  expect(new Set(places).size).toBe(places.length);
  for (const path of ['', 'index.zh.html', 'q/no-op.html', 'q/no-op.zh.html', 'c/reads.zh.html'])
    expect(places).toContain(`${site}/${path}`);
});

test('the first page says in Chinese what search engines read', () => {
  const [english, ...others] = localizedHomePages(readFileSync('index.html', 'utf8'), null);
  const page = others.find(({ path }) => path === 'index.zh.html');
  expect(english.text).toContain('<link rel="alternate" hreflang="zh-CN" href="./index.zh.html" />');
  expect(page?.text).toContain('<html lang="zh-CN">');
  expect(page?.text).toMatch(/<title>[^<]*看得见/);
  expect(page?.text).toContain('<meta name="language" content="zh-CN" />');
});

test('the home page’s hreflang links are absolute when the site’s URL is known', () => {
  const [{ text }] = localizedHomePages(readFileSync('index.html', 'utf8'), site);
  expect(text).toContain(`hreflang="en" href="${site}/"`);
  expect(text).toContain(`hreflang="zh-CN" href="${site}/index.zh.html"`);
});

test('a link to a run has the picture of the first page, and keeps its own address', () => {
  const page = readFileSync('index.html', 'utf8');
  for (const { text, path } of localizedHomePages(page, site)) {
    expect(text, path).toContain(`<meta property="og:image" content="${site}/preview/c-tour.jpg" />`);
    expect(text).not.toContain('og:url');
  }
  expect(localizedHomePages(page, null)[0].text).not.toContain('og:image');
});

test('a page describes its subject in its language and links to it', () => {
  const page = found('s/two-leaders.zh.html');
  expect(page).toContain('<html lang="zh-CN">');
  expect(page).toContain(`<meta property="og:title" content="${zh.scenarioNames['two-leaders']}" />`);
  expect(page).toContain(`<main>\n<h1>${zh.scenarioNames['two-leaders']}</h1>`);
  // Preview crawlers would follow a refresh and miss this page.
  expect(page).not.toMatch(/http-equiv="refresh"/i);
  expect(page).toContain(`content="${site}/preview/s-two-leaders.jpg"`);
  expect(found('c/tour.zh.html')).toContain('<a href="../index.zh.html#story=tour">');
  expect(found('s/two-leaders.zh.html')).toContain('<a href="../index.zh.html#scenario=two-leaders">');
  expect(found('c/leader-election.html')).toContain('<a href="../#story=leader-election">');
  // A scenario without its own preview image gets the site's default.
  expect(found('s/replication.html')).toContain(`content="${site}/preview/c-tour.jpg"`);
});

test('the oEmbed file exists and contains a frame', () => {
  const href = /oembed" href="([^"]+)"/.exec(found('s/two-leaders.html'))?.[1] ?? '';
  const answer = JSON.parse(found(href.replace(`${site}/`, '')));
  expect(answer).toMatchObject({
    version: '1.0',
    type: 'rich',
    title: en.scenarioNames['two-leaders'],
    width: 720,
    height: 480,
  });
  expect(answer.html).toContain(`<iframe src="${site}/embed.html#scenario=two-leaders"`);
  // A chapter that shows several clusters can't be embedded, so it has no oEmbed link.
  expect(found('c/same-trouble.html')).toContain('og:image');
  expect(found('c/same-trouble.html')).not.toContain('oembed');
});

test("without the site's address there are no absolute links", () => {
  const all = linkPreviewPages(null, pictures);
  // FAQ answers link to their sources, so those links are ignored.
  const own = all.map(({ text, path }) => path + text.replace(/<a href="https[^>]*>/g, ''));
  expect(own.filter((text) => /https?:|og:url|og:image|oembed/.test(text))).toEqual([]);
});

test('texts are escaped in attributes', () => {
  for (const { path, text } of linkPreviewPages(site, pictures)) {
    if (!path.endsWith('.html')) continue;
    const tags = text.match(/<meta [^\n]*>/g) ?? [];
    expect(tags.filter((tag) => !/^<meta( [\w-]+="[^"<>]*")+ \/>$/.test(tag))).toEqual([]);
  }
});

test.each(['index.html', 'embed.html', 'src/presenting/slides/deck.html'])(
  '%s opts out of Dark Reader, which would erase the labels in pictures',
  (file) => {
    expect(readFileSync(file, 'utf8')).toContain('<meta name="darkreader-lock" />');
  },
);
