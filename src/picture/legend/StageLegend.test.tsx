import { renderToStaticMarkup } from 'react-dom/server';
import { describe, expect, test } from 'vitest';
import { TextsProvider } from '../../i18n';
import { loadAllTextsSync } from '../../i18n/all-texts-eager';
import { StageLegend } from './StageLegend';

describe('Legend', () => {
  test.each(['en', 'zh-CN'] as const)('says in %s what every mark means, with nothing in it to press', (language) => {
    const page = loadAllTextsSync(language);
    const texts = { ...page.stage, legend: page.legend };
    const html = renderToStaticMarkup(
      <TextsProvider value={page}>
        <StageLegend texts={texts} />
      </TextsProvider>,
    );
    for (const text of Object.values(texts.legend)) {
      if (typeof text === 'string') expect(html).toContain(text);
    }
    expect(html).not.toContain('role="button"');
    expect(html).not.toContain('data-live');
  });
});
