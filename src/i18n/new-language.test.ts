import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';

test('a folder of texts is a language, and English fills its gaps', async () => {
  const root = resolve('test-results/language');
  rmSync(root, { recursive: true, force: true });
  cpSync('src/i18n', join(root, 'i18n'), { recursive: true });
  mkdirSync(join(root, 'i18n/eo/site'), { recursive: true });
  writeFileSync(
    join(root, 'i18n/eo/language-metadata.ts'),
    "export const languageMetadata = { tag: 'eo', name: 'Esperanto', switchTo: 'Esperanta', locale: 'eo', briefQuestion: 125 };",
  );
  writeFileSync(
    join(root, 'i18n/eo/site/new-version.ts'),
    "export const newVersionTexts = { text: 'Nova versio', reload: '', later: '' };",
  );

  const i18n: typeof import('.') = await import(pathToFileURL(join(root, 'i18n/index.ts')).href);

  expect(i18n.LANGUAGES).toContain('eo');
  expect(i18n.negotiateLanguage('auto', ['eo-XX', 'en'])).toBe('eo');
  expect(i18n.languageChoices('Same as system').map(({ label }) => label)).toContain('Esperanto');
  expect((await i18n.NEW_VERSION_TEXTS.load('eo')).text).toBe('Nova versio');
  expect((await i18n.loadTexts('eo')).pages).toEqual((await i18n.loadTexts('en')).pages);
  rmSync(root, { recursive: true, force: true });
});
