import { LANGUAGES } from '../i18n';
import { articleAddress, statementAddress } from '../store/texts/article-address';
import { renderArticle } from './article-html';
import { type BuildOutputFile, rootOf } from './html-meta-tags';
import { renderStatement } from './statement-html';

/** @param only the path of the page to render, if not all of them */
export function renderArticlePages(only?: string): Promise<BuildOutputFile[]> {
  const root = rootOf(process.env.RAFTARIUM_SITE || null);
  const pages = LANGUAGES.flatMap((language) => [
    { path: articleAddress(language), render: () => renderArticle(language, root) },
    { path: statementAddress(language), render: () => renderStatement(language) },
  ]).filter(({ path }) => only === undefined || only === path);
  return Promise.all(pages.map(async ({ path, render }) => ({ path, text: await render() })));
}

/** Prints the pages as JSON for the build. Vite's `runnerImport` can't run this, because the stage imports CSS. */
export async function main(): Promise<number> {
  process.stdout.write(JSON.stringify(await renderArticlePages()));
  return 0;
}
