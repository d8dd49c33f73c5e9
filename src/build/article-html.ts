/** Turns the article's Markdown into a complete page, with a static image of every figure. */
import { Marked, type Token } from 'marked';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { type ArticleSection, articleSectionsIn } from '../activities/chapter/article-sections';
import { loadTour } from '../activities/chapter/load-lesson';
import { exerciseAddress } from '../activities/progress/way-on';
import { placeAfter, writtenKeyOf } from '../content/course';
import { escapeHtml } from '../engine/share/text-encoding';
import { ARTICLE_TEXTS, LANGUAGES, type Language, LISTING_TEXTS, languageInfo, loadTexts } from '../i18n';
import { languageFolder } from '../i18n/language';
import { stepAddress } from '../store/route';
import { articleAddress } from '../store/texts/article-address';
import { Listing } from '../tools/algorithm/Listing';
import { Icon } from '../ui';
import { siteSections } from '../views/layout/site-sections';
import { renderStill } from './article-stills';
import { ARTICLE_CSS } from './article-styles';
import { homeOf, hreflangLinks, socialCardTags } from './html-meta-tags';

const RULE_BOX = '<!-- rule -->';
const LISTING = '<!-- listing -->';

const link = (href: string, text: string) => `<a href="${escapeHtml(href)}">${escapeHtml(text)}</a>`;
const inSite = (language: Language, hash: string) => `./${homeOf(language)}${hash}`;

/** Rejects if a figure names a step that doesn't exist. */
export async function renderMarkdown(markdown: string, language: Language): Promise<string> {
  const { loadFailed } = await ARTICLE_TEXTS.load(language);
  const walkTokens = async (token: Token) => {
    if (token.type === 'link' && token.href.startsWith('./#')) token.href = inSite(language, token.href.slice(2));
    if (token.type === 'html' && token.text.trim() === LISTING)
      token.text = renderToStaticMarkup(
        createElement(Listing, { texts: await LISTING_TEXTS.load(language), linkTo: (anchor) => `#${anchor}` }),
      );
    // CommonMark doesn't treat `**` as bold if there's punctuation just inside it and a Chinese character just outside.
    if (token.type === 'text' && !token.tokens && token.text.includes('**'))
      throw new Error(`Move the punctuation outside the ** marks in “${token.text}”.`);
    const parts = token.type === 'paragraph' ? (token.tokens ?? []).filter(({ raw }) => raw.trim() !== '') : [];
    const images = parts.flatMap((part) =>
      part.type === 'image' ? { source: part.href, caption: part.text, rule: part.title ?? undefined } : [],
    );
    if (images.length === 0 || images.length < parts.length) return;
    const data = Object.entries({ source: images[0].source, images: JSON.stringify(images), failure: loadFailed });
    const attributes = data.map(([name, value]) => `data-${name}="${escapeHtml(value)}"`).join(' ');
    const still = await renderStill(images, language);
    Object.assign(token, { type: 'html', text: `<figure ${attributes}>${still}</figure>\n` });
  };
  // Chinese writes ranges as 150~300, which GitHub's Markdown would strike through.
  return new Marked({ async: true, walkTokens, tokenizer: { del: () => undefined } }).parse(markdown);
}

async function renderSection({ markdown, part }: ArticleSection, language: Language): Promise<string> {
  const html = await renderMarkdown(markdown, language);
  if (part === undefined) return html;
  if (!html.includes(RULE_BOX)) throw new Error(`The section ${part.anchor} needs a ${RULE_BOX} line.`);
  const words = await ARTICLE_TEXTS.load(language);
  const { steps } = await loadTour(language, part.tour);
  const { rule = '', section = '' } = steps.find(({ id }) => id === part.steps[0])?.teaching ?? {};
  const [exercise = writtenKeyOf(part)] = part.exercises;
  return `<p class="article__links"><span>${escapeHtml(words.inPaper(section))}</span>
${link(inSite(language, stepAddress(part.key)), words.stepThrough)}
${link(inSite(language, exerciseAddress(exercise, placeAfter(part))), exercise.startsWith('puzzle/') ? words.puzzle : words.exercise)}</p>
${html.replace(RULE_BOX, () => `<p class="article__rule"><b>${escapeHtml(words.rule)}</b> ${escapeHtml(rule)}</p>`)}`;
}

async function renderHeader(language: Language): Promise<string> {
  const { app, pages } = await loadTexts(language);
  const links = siteSections().map(({ id }) => link(inSite(language, `#${id}`), pages[id]));
  const translations = LANGUAGES.filter((other) => other !== language).map(
    (other) =>
      `<a class="button button--plain" href="${articleAddress(other)}" hreflang="${other}" lang="${other}">${escapeHtml(languageInfo(other).name)}</a>`,
  );
  const icon = renderToStaticMarkup(createElement(Icon, { name: 'search', size: 18 }));
  const search = `<a class="button button--plain button--icon" href="${inSite(language, '?search#reference')}" aria-label="${escapeHtml(pages.search)}">${icon}</a>`;
  return `<header class="head"><a class="head__name" translate="no" href="${inSite(language, '')}">${app.name}</a>
<nav class="pages" aria-label="${escapeHtml(pages.nav)}">${links.join('')}</nav>
<div class="head__space"></div>${search}${translations.join('')}</header>`;
}

/** @param root the site's URL with a trailing slash, if the build knows it */
export async function renderArticle(language: Language, root: string | null): Promise<string> {
  const { pageTitle: title, about, contents } = await ARTICLE_TEXTS.load(language);
  const sections = articleSectionsIn(languageFolder(language));
  const [introduction, ...rest] = await Promise.all(
    sections.map(async (section, i) => {
      const tag = i === 0 ? 'h1' : 'h2';
      return `<section id="${section.anchor}"><${tag}>${escapeHtml(section.title)}</${tag}>\n${await renderSection(section, language)}</section>`;
    }),
  );
  const entries = sections.slice(1).map((section) => link(`#${section.anchor}`, section.title));
  const picture = 'preview/c-leader-election.jpg';
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<meta name="darkreader-lock" />
<title>${escapeHtml(title)}</title>
<meta name="description" content="${escapeHtml(about)}" />
${socialCardTags({ type: 'article', language, title, about, picture, alt: title }, root).join('\n')}
<link rel="canonical" href="${escapeHtml((root ?? './') + articleAddress(language))}" />
${hreflangLinks(root ?? './', articleAddress).join('\n')}
<link rel="expect" href="#${sections[1].anchor}" blocking="render" />
<link rel="icon" href="icon.svg" />
<style>${ARTICLE_CSS}</style>
</head>
<body class="article">
${await renderHeader(language)}
<main>
${introduction}
<nav class="article__contents" aria-label="${escapeHtml(contents)}">${entries.join('\n')}</nav>
${rest.join('\n')}
</main>
</body>
</html>
`;
}
