import { LANGUAGES } from '../i18n';
import { articleAddress } from '../store/texts/article-address';
import { renderArticle } from './article-html';
import { rootOf } from './html-meta-tags';

/**
 * Prints the article's pages as JSON. Vite's `runnerImport` can't run this, because the stage imports CSS.
 *
 * @param paths the pages to render, or all of them if empty
 */
export async function main(paths: string[]): Promise<number> {
  const root = rootOf(process.env.RAFTARIUM_SITE || null);
  const languages = LANGUAGES.filter((language) => paths.length === 0 || paths.includes(articleAddress(language)));
  const pages = languages.map(async (language) => ({
    path: articleAddress(language),
    text: await renderArticle(language, root),
  }));
  process.stdout.write(JSON.stringify(await Promise.all(pages)));
  return 0;
}
