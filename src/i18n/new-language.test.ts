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
    "export const languageMetadata = { tag: 'eo', name: 'Esperanto', switchTo: 'Esperanta', locale: 'eo', };",
  );
  writeFileSync(join(root, 'i18n/eo/site/new-version.ts'), "export const newVersionTexts = { text: 'Nova versio' };");
  mkdirSync(join(root, 'i18n/eo/core'));
  writeFileSync(
    join(root, 'i18n/eo/core/startup-texts.ts'),
    "export const startupTexts = { stage: { crashed: 'Paneis' } };",
  );

  const i18n: typeof import('.') = await import(pathToFileURL(join(root, 'i18n/index.ts')).href);

  expect(i18n.LANGUAGES).toContain('eo');
  expect(i18n.negotiateLanguage('auto', ['eo-XX', 'en'])).toBe('eo');
  expect(i18n.languageChoices('Same as system').map(({ label }) => label)).toContain('Esperanto');
  expect(await i18n.NEW_VERSION_TEXTS.load('eo')).toEqual({
    ...(await i18n.NEW_VERSION_TEXTS.load('en')),
    text: 'Nova versio',
  });
  expect((await i18n.loadTexts('eo')).stage).toEqual({ ...(await i18n.loadTexts('en')).stage, crashed: 'Paneis' });
  expect((await i18n.loadTexts('eo')).pages).toEqual((await i18n.loadTexts('en')).pages);
  rmSync(root, { recursive: true, force: true });
});

const SOURCES = import.meta.glob<string>(['./**/*.ts', '!./*.test.ts'], {
  query: '?raw',
  import: 'default',
  eager: true,
});

/** The files of the same language that import this one. */
const importersOf = (path: string) =>
  Object.keys(SOURCES).filter(
    (other) =>
      other.split('/')[1] === path.split('/')[1] &&
      [...SOURCES[other].matchAll(/^import (?!type)[^']*'(.*)'/gm)].some(
        ([, to]) => join(other, '..', `${to}.ts`) === join(path),
      ),
  );

test('no translated file lies unused', () => {
  const loaders = Object.entries(SOURCES)
    .flatMap(([path, source]) => (path.split('/').length === 2 ? source : []))
    .join();
  const advice = Object.keys(SOURCES).flatMap((path) => {
    const [, folder, ...rest] = path.split('/');
    const name = rest.join('/');
    const isLoaded = loaders.includes(`./*/${name}`) || loaders.includes(`./*/${rest[0]}/*.ts`);
    if (folder === 'en' || isLoaded || importersOf(path).length > 0) return [];
    return importersOf(`./en/${name}`).map((english) => `import ${path}, as ${english} does`);
  });
  expect(advice).toEqual([]);
});
