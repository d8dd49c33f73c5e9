/** Publishes the accessibility statement from the guides as a page of the site. */
import { marked } from 'marked';
import english from '../../docs/guides/accessibility.md?raw';
import chinese from '../../docs/guides/accessibility.zh.md?raw';
import { escapeHtml } from '../engine/share/text-encoding';
import { type Language, loadTexts } from '../i18n';
import { statementAddress } from '../store/texts/article-address';
import { renderHeader } from './article-html';
import { ARTICLE_STYLES } from './article-styles';

export async function renderStatement(language: Language): Promise<string> {
  const { app, pages } = await loadTexts(language);
  const isChinese = language === 'zh-CN';
  return `<!doctype html>
<html lang="${language}">
<head>
<meta charset="utf-8" />
<meta name="viewport" content="width=device-width, initial-scale=1" />
<title>${escapeHtml(`${pages.accessibility} · ${app.name}`)}</title>
<link rel="icon" href="icon.svg" />
${ARTICLE_STYLES}
<style>.article h2 { margin-top: 1.2em }</style>
</head>
<body class="article">
${await renderHeader(language, statementAddress)}
<main id="content"><section lang="${isChinese ? language : 'en'}">${await marked(isChinese ? chinese : english)}</section></main>
</body>
</html>
`;
}
