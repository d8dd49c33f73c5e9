import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { PROGRESS_TEXTS, TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { useWayOn } from './useWayOn';

function Links({ from }: { readonly from: string }) {
  return Object.values(useWayOn(from) ?? {}).map(({ address }) => `${address};`);
}

test.each([
  ['en', 'book.html#log-repair;'],
  ['zh-CN', 'book.zh.html#log-repair;'],
] as const)('in %s, finishing or skipping the article’s exercise returns to its section', async (language, link) => {
  await PROGRESS_TEXTS.load(language);
  const page = (
    <TextsProvider value={loadAllTextsSync(language)}>
      <Links from="article/log-repair" />
    </TextsProvider>
  );
  expect(renderToStaticMarkup(page)).toBe(link.repeat(2));
});
