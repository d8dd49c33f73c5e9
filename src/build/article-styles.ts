/** The styles that the article inlines: the site's basics, and its own. */
import { withoutComments } from '../figure/stage-styles';
import article from '../site/article/article.css?inline';
import experiments from '../site/article/experiments.css?inline';
import page from '../site/page.css?inline';
import base from '../ui/base.css?inline';
import fonts from '../ui/fonts.css?raw';
import tokens from '../ui/tokens.css?raw';
import widgets from '../ui/widgets.css?inline';

/**
 * The site sets its theme with JavaScript. The article uses CSS to follow the system theme, and prints in the light
 * one.
 */
const themes = tokens.replace(
  /\[data-theme="projector"\],\s*\[data-theme="dark"\] (\{[^}]*\})/,
  '@media screen { $& } @media screen and (prefers-color-scheme: dark) { :root:not([data-theme]) $1 }',
);

const compact = (...sheets: string[]) => withoutComments(sheets.join('\n')).replace(/\s+/g, ' ');

/** `article-plugin.ts` puts the sheets that components import between these two, so that the article's rules win. */
export const ARTICLE_STYLES = `<style>${compact(fonts.replaceAll('./fonts/', '/src/ui/fonts/'), themes, base, widgets, page)}</style>
<style>${compact(article, experiments)}</style>`;
