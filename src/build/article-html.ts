/** Turns the article's Markdown into a complete page, with a static image of every figure. */
import { Marked, type Token } from 'marked';
import { createElement } from 'react';
import { renderToStaticMarkup } from 'react-dom/server';
import { type ArticleSection, articleSectionsIn, NOTE_START } from '../activities/chapter/article-sections';
import { loadTour } from '../activities/chapter/load-lesson';
import { ruleCodeOf } from '../activities/chapter/rule-code';
import { exerciseAddress } from '../activities/progress/way-on';
import { writtenKeyOf } from '../content/course';
import { escapeHtml } from '../engine/share/text-encoding';
import { ARTICLE_TEXTS, LANGUAGES, type Language, LISTING_TEXTS, languageInfo, loadTexts } from '../i18n';
import { languageFolder } from '../i18n/language';
import { originOfArticle, stepAddress } from '../store/route';
import { articleAddress } from '../store/texts/article-address';
import { Listing } from '../tools/algorithm/Listing';
import { ListingExcerpt } from '../tools/algorithm/ListingExcerpt';
import { Icon } from '../ui';
import { siteSections } from '../views/layout/site-sections';
import { renderStill } from './article-stills';
import { ARTICLE_STYLES } from './article-styles';
import { homeOf, hreflangLinks, socialCardTags } from './html-meta-tags';

const RULE_BOX = '<!-- rule -->';
const LISTING = '<!-- listing -->';

const link = (href: string, text: string) => `<a href="${escapeHtml(href)}">${escapeHtml(text)}</a>`;
const inSite = (language: Language, hash: string) => `./${homeOf(language)}${hash}`;

async function renderListing(language: Language): Promise<string> {
  const [texts, words] = await Promise.all([LISTING_TEXTS.load(language), ARTICLE_TEXTS.load(language)]);
  const sections = articleSectionsIn(languageFolder(language));
  const labels = Object.fromEntries(
    sections.map(({ anchor, title, part }) => [anchor, part ? words.section(part.number) : title]),
  );
  const linkTo = (anchor: string) => createElement('a', { href: `#${anchor}` }, labels[anchor]);
  return renderToStaticMarkup(createElement(Listing, { texts, linkTo }));
}

const noteStart = (label: string, title: string) =>
  `<details class="article__note"><summary><b class="article__label">${escapeHtml(label)}</b> ${title}</summary>`;

/** Browsers unfold a `<details>` for a link to something inside it, so the note's anchor moves to its body. */
const renderNote = (html: string, label: string) =>
  html.replace(NOTE_START, `${noteStart(label, '$2')}<div id="$1">`).replace('</details>', '</div></details>');

/** Rejects if a figure names a step that doesn't exist. */
export async function renderMarkdown(markdown: string, language: Language): Promise<string> {
  const { loadFailed, note } = await ARTICLE_TEXTS.load(language);
  const walkTokens = async (token: Token) => {
    if (token.type === 'link' && token.href.startsWith('./#')) token.href = inSite(language, token.href.slice(2));
    if (token.type === 'html')
      token.text = token.text.trim() === LISTING ? await renderListing(language) : renderNote(token.text, note);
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
  const tour = await loadTour(language, part.tour);
  const { rule = '', section = '' } = tour.steps.find(({ id }) => id === part.steps[0])?.teaching ?? {};
  const code = ruleCodeOf(tour, part.key, await LISTING_TEXTS.load(language));
  const excerpt =
    code &&
    createElement(ListingExcerpt, { ...code, link: { ...code.link, address: inSite(language, code.link.address) } });
  const lines = renderToStaticMarkup(excerpt);
  // The first tour's sections are for casual readers, and the code uses names that only later sections explain.
  const shown =
    code && part.tour === 'tour' ? `${noteStart(words.note, escapeHtml(words.code))}${lines}</details>` : lines;
  const box = `<div class="article__rule"><p><b class="article__rule-label">${escapeHtml(words.rule)}</b> ${escapeHtml(rule)}</p>${shown}</div>`;
  const [exercise = writtenKeyOf(part)] = part.exercises;
  return `<p class="article__links"><span>${escapeHtml(words.inPaper(section))}</span>
${link(inSite(language, stepAddress(part.key)), words.stepThrough)}
${link(inSite(language, exerciseAddress(exercise, originOfArticle(part.anchor))), exercise.startsWith('puzzle/') ? words.puzzle : words.exercise)}</p>
${html.replace(RULE_BOX, () => box)}`;
}

/** @param addressIn gives the page's URL in each language */
export async function renderHeader(language: Language, addressIn: (language: Language) => string): Promise<string> {
  const { app, pages } = await loadTexts(language);
  const links = siteSections().map(({ id }) => link(inSite(language, `#${id}`), pages[id]));
  const translations = LANGUAGES.filter((other) => other !== language).map(
    (other) =>
      `<a class="button button--plain" href="${addressIn(other)}" hreflang="${other}" lang="${other}">${escapeHtml(languageInfo(other).name)}</a>`,
  );
  const icon = renderToStaticMarkup(createElement(Icon, { name: 'search', size: 18 }));
  const search = `<a class="button button--plain button--icon" href="${inSite(language, '?search#reference')}" aria-label="${escapeHtml(pages.search)}">${icon}</a>`;
  return `<header class="head"><a class="skip" href="#content">${escapeHtml(app.skip)}</a><a class="head__name" translate="no" href="${inSite(language, '')}">${app.name}</a>
<nav class="pages" aria-label="${escapeHtml(pages.nav)}">${links.join('')}</nav>
<div class="head__space"></div>${search}${translations.join('')}</header>`;
}

/** On a narrow screen, the page's script folds the list behind a button that names the current section. */
function renderContents(sections: readonly ArticleSection[], label: string): string {
  const icon = renderToStaticMarkup(createElement(Icon, { name: 'chevron' }));
  return `<nav class="article__contents" aria-label="${escapeHtml(label)}">
<button type="button" aria-expanded="false" aria-controls="contents"><span></span> <b>${escapeHtml(label)}</b>${icon}</button>
<div id="contents"><p>${sections.map(({ anchor, title }) => link(`#${anchor}`, title)).join('\n')}</p></div></nav>`;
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
  const picture = 'preview/c-tour.jpg';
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
${ARTICLE_STYLES}
</head>
<body class="article">
${await renderHeader(language, articleAddress)}
<main id="content">
${introduction}
${renderContents(sections.slice(1), contents)}
${rest.join('\n')}
</main>
</body>
</html>
`;
}
