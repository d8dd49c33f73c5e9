/**
 * Generates pages that give link previews and search engines the title, description, and image of a scenario or
 * chapter. They redirect readers with a script, because crawlers would follow a meta refresh and miss the description.
 * The FAQ's pages are generated in `static-faq-pages.ts`.
 */

import { CHAPTERS } from '../content/chapters';
import { SCENARIOS } from '../content/scenarios';
import { TOURS } from '../content/tours/catalog';
import { cspMetaTag } from '../embed/frame/loader/content-security-policy';
import { escapeHtml } from '../engine/share/text-encoding';
import {
  CHAPTER_LIST_TEXTS,
  type ChapterListTexts,
  LANGUAGES,
  type Language,
  LINK_PREVIEW_TEXTS,
  type LinkPreviewTexts,
  languageSuffix,
  SCENARIO_TEXTS,
} from '../i18n';
import { FROZEN_CHAPTER_IDS } from '../upgrade/chapters/catalog';
import { LINK_PREVIEW_CSP } from './content-security-policy';
import {
  type BuildOutputFile,
  canonicalLink,
  homeOf,
  hreflangLinks,
  PREVIEW_IMAGE_SIZE,
  rootOf,
  socialCardTags,
} from './html-meta-tags';
import { staticFaqPages } from './static-faq-pages';

/** A scenario, chapter, or tour that gets a preview page. */
interface Subject {
  /** `s` for scenarios, `c` for chapters and tours. */
  readonly kind: 's' | 'c';
  readonly id: string;
  /** The URL fragment that opens the scenario or chapter. */
  readonly hash: string;
  readonly title: string;
  readonly about: string;
  /** Whether an embed can show the subject, which is false for chapters that show several clusters. */
  readonly isEmbeddable: boolean;
}

const FRAME = { width: 720, height: 480 };

/**
 * @param site the site's URL. If it's null, there are no images and no oEmbed, which need absolute URLs.
 * @param pictures the names of the existing images, without their extensions
 */
export function linkPreviewPages(site: string | null, pictures: ReadonlySet<string>): BuildOutputFile[] {
  const root = rootOf(site);
  const previews = TEXTS_BY_LANGUAGE.flatMap(({ language, words, contents, scenes }) =>
    subjectsIn(words, contents, scenes).flatMap((subject) => [
      { path: pathOf(subject, language), text: pageOf(subject, language, words, root, pictures) },
      ...(root === null || !subject.isEmbeddable
        ? []
        : [{ path: oembedPath(subject, language), text: oembedOf(subject, language, words, root, pictures) }]),
    ]),
  );
  const pages = [...previews, ...staticFaqPages(root, pictures)];
  return root === null ? pages : [...pages, sitemapOf(root, pages)];
}

/**
 * The home page in every language. The pages differ in their meta tags and link to one another. They have no canonical
 * URL, because links to runs use the same page and their previews would then point to the home page.
 *
 * @param english the page as Vite wrote it
 */
export function localizedHomePages(english: string, site: string | null): BuildOutputFile[] {
  const alternates = hreflangLinks(rootOf(site) ?? './', homeOf);
  const [usual] = TEXTS_BY_LANGUAGE;
  return TEXTS_BY_LANGUAGE.map(({ language, words }) => {
    const questions = `<p><a href="./q/index${languageSuffix(language)}.html">${escapeHtml(words.home.questions)}</a></p>`;
    const { title, about } = words.home;
    const card = socialCardTags(
      { type: 'website', language, title, about, picture: GENERAL, alt: words.home.picture },
      rootOf(site),
    );
    const changes: [string, string][] = [
      [usual.words.home.title, words.home.title],
      [usual.words.home.about, words.home.about],
      [usual.words.home.script, words.home.script],
      ['lang="en"', `lang="${language}"`],
      ['<title>', `${[...alternates, ...card].join('\n    ')}\n    <title>`],
      ['</noscript>', `  ${questions}\n    </noscript>`],
      // The page's own language takes precedence over the browser's.
      ...(language === usual.language
        ? []
        : [['<title>', `<meta name="language" content="${language}" />\n    <title>`] as [string, string]]),
    ];
    // Drops the English prerendered HTML from pages in other languages.
    const own = language === usual.language ? english : english.replace(drawnIn(usual.language), '');
    const text = changes.reduce((page, [from, to]) => {
      if (!page.includes(from)) throw new Error(`index.html does not say “${from}”`);
      return page.replace(from, () => to);
    }, own);
    return { path: `index${languageSuffix(language)}.html`, text };
  });
}

const drawnIn = (language: Language) =>
  new RegExp(`<script type="text/html" lang="${language}"[^]*?</script>\\s*`, 'g');

/** Lists the home page, the article, and the given pages for search engines, along with their translations. */
function sitemapOf(root: string, pages: readonly BuildOutputFile[]): BuildOutputFile {
  const others = LANGUAGES.map(languageSuffix).filter((ending) => ending !== '');
  const names = pages
    .map(({ path }) => path.replace(/\.html$/, ''))
    .filter((name) => /^[cqs]\//.test(name) && !others.some((ending) => name.endsWith(ending)));
  const entries = ['index', 'book', ...names].flatMap((name) => {
    const addressIn = (language: Language) =>
      `${root}${name}${languageSuffix(language)}.html`.replace(/\/index\.html$/, '/');
    const links = LANGUAGES.map(
      (language) => `<xhtml:link rel="alternate" hreflang="${language}" href="${escapeHtml(addressIn(language))}"/>`,
    ).join('');
    return LANGUAGES.map((language) => `<url><loc>${escapeHtml(addressIn(language))}</loc>${links}</url>`);
  });
  const spaces = 'xmlns="http://www.sitemaps.org/schemas/sitemap/0.9" xmlns:xhtml="http://www.w3.org/1999/xhtml"';
  const text = `<?xml version="1.0" encoding="UTF-8"?>\n<urlset ${spaces}>\n${entries.join('\n')}\n</urlset>\n`;
  return { path: 'sitemap.xml', text };
}

/** Uses top-level await, because dynamic imports fail once Vite has loaded this file and closed its module runner. */
const TEXTS_BY_LANGUAGE = await Promise.all(
  LANGUAGES.map(async (language) => ({
    language,
    words: await LINK_PREVIEW_TEXTS.load(language),
    contents: await CHAPTER_LIST_TEXTS.load(language),
    scenes: (await SCENARIO_TEXTS.load(language)) as Readonly<Record<string, string>>,
  })),
);

function subjectsIn(
  words: LinkPreviewTexts,
  contents: ChapterListTexts,
  scenes: Readonly<Record<string, string>>,
): Subject[] {
  const frozen = FROZEN_CHAPTER_IDS.map((id) => ({ id }));
  return [
    ...[...TOURS, ...CHAPTERS, ...frozen].map(
      ({ id, together = false }: { id: string; together?: boolean }): Subject => {
        const { title, about } = contents[id as keyof ChapterListTexts];
        return { kind: 'c', id, hash: `#story=${id}`, title, about, isEmbeddable: !together };
      },
    ),
    ...SCENARIOS.map(({ id }): Subject => {
      const title = scenes[id] ?? id;
      return { kind: 's', id, hash: `#scenario=${id}`, title, about: words.scenario(title), isEmbeddable: true };
    }),
  ];
}

const pathOf = ({ kind, id }: Subject, language: Language) => `${kind}/${id}${languageSuffix(language)}.html`;
const oembedPath = ({ kind, id }: Subject, language: Language) =>
  `oembed/${kind}-${id}${languageSuffix(language)}.json`;

const GENERAL = 'preview/c-tour.jpg';

/** The preview image for a scenario or chapter, falling back to the site's default image. */
function pictureOf({ kind, id }: Subject, pictures: ReadonlySet<string>): string {
  const name = `${kind}-${id}`;
  return pictures.has(name) ? `preview/${name}.jpg` : GENERAL;
}

function pageOf(
  subject: Subject,
  language: Language,
  words: LinkPreviewTexts,
  root: string | null,
  pictures: ReadonlySet<string>,
): string {
  const { title, about, hash, isEmbeddable } = subject;
  const [heading, on] = [escapeHtml(`${title} · Raftarium`), escapeHtml(`../${homeOf(language)}${hash}`)];
  const picture = pictureOf(subject, pictures);
  const whole =
    root === null
      ? []
      : [
          canonicalLink(root + pathOf(subject, language)),
          ...(isEmbeddable
            ? [
                `<link rel="alternate" type="application/json+oembed" href="${escapeHtml(root + oembedPath(subject, language))}" title="${heading}" />`,
              ]
            : []),
        ];
  const lines = [
    '<meta charset="utf-8" />',
    cspMetaTag(LINK_PREVIEW_CSP),
    '<meta name="viewport" content="width=device-width, initial-scale=1" />',
    '<meta name="color-scheme" content="light dark" />',
    `<title>${heading}</title>`,
    `<meta name="description" content="${escapeHtml(about)}" />`,
    ...socialCardTags({ type: 'article', language, title, about, picture, alt: words.picture(title) }, root),
    ...whole,
    ...hreflangLinks(root, (one) => pathOf(subject, one)),
    '<link rel="icon" type="image/svg+xml" href="../icon.svg" />',
    '<script defer src="../redirect.js"></script>',
  ];
  return `<!doctype html>
<html lang="${language}">
<head>
${lines.join('\n')}
</head>
<body>
<main>
<h1>${escapeHtml(title)}</h1>
<p>${escapeHtml(about)}</p>
<p><a href="${on}">${escapeHtml(words.open)}</a></p>
</main>
</body>
</html>
`;
}

/** Builds the oEmbed response, which contains an iframe with the embed. */
function oembedOf(
  subject: Subject,
  language: Language,
  words: LinkPreviewTexts,
  root: string,
  pictures: ReadonlySet<string>,
): string {
  const { kind, id, title } = subject;
  const { width, height } = FRAME;
  const lang = languageSuffix(language) === '' ? '' : `&lang=${language}`;
  const source = escapeHtml(`${root}embed.html#${kind === 'c' ? 'story' : 'scenario'}=${id}${lang}`);
  const size = `width="${width}" height="${height}" style="border:0;max-width:100%"`;
  const html = `<iframe src="${source}" ${size} loading="lazy" title="${escapeHtml(words.frame(title))}"></iframe>`;
  return `${JSON.stringify(
    {
      version: '1.0',
      type: 'rich',
      provider_name: 'Raftarium',
      provider_url: root,
      title,
      ...FRAME,
      html,
      thumbnail_url: root + pictureOf(subject, pictures),
      thumbnail_width: PREVIEW_IMAGE_SIZE.width,
      thumbnail_height: PREVIEW_IMAGE_SIZE.height,
    },
    null,
    2,
  )}\n`;
}
