/** `npm run quick [-- COMMIT]` checks only the files that differ from a commit, by default the uncommitted changes. */
import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { posix } from 'node:path';

const { basename, dirname, join } = posix;

const CATALOG = /^src\/i18n\/.*\/.*\.ts$/;

/** Tests that read a kind of file without importing it. */
const READERS: readonly (readonly [file: RegExp, tests: RegExp])[] = [
  [/^src\/content\/tours\/.*\.raft$/, /content\/tours\/|step-counts|tour-marks|step-events/],
  [/^src\/content\/article\//, /article|search\.test/],
  [/^(README|docs\/|\.github\/|src\/.*(README|example-post)).*\.md$/, /repository\/docs\.test/],
  [CATALOG, /^src\/i18n\/|catalog-branches/],
  [/^src\/(i18n\/\w+\/stories|content\/chapters)\//, /(content\/chapters|activities\/chapter)\/|step-counts/],
  [/^src\/i18n\/\w+\/challenges\//, /(content\/challenges|activities\/challenge)\//],
  [/^src\/i18n\/\w+\/faq\//, /(content\/faq|shell\/glossary|site\/questions)\//],
  [/^e2e\/.*\.spec\.ts$/, /test-wording/],
  [/^src\/ui\/tokens\.css$/, /tokens\.test/],
];

const isUnitTest = (file: string) => /(?<!\.slow)\.test\.tsx?$/.test(file);
const matches = (text: string, pattern: RegExp) => [...text.matchAll(pattern)].map(([, found]) => found);

/**
 * Chooses the unit tests for the changed files. `unchecked` gives the command for each file that those tests don't
 * cover, and `suggested` gives the browser tests for a component that has unit tests, too.
 */
export function chooseChecks(changed: readonly string[], sources: ReadonlyMap<string, string>) {
  const files = [...sources.keys()];
  const sourceOf = (file: string) => sources.get(file) ?? '';
  const importers = new Map<string, string[]>(files.map((file) => [file, []]));
  for (const file of files)
    for (const path of matches(sourceOf(file), /(?:from|import)\s*\(?'(\.[^'?]*)/g))
      for (const ending of ['', '.ts', '.tsx', '/index.ts'])
        importers.get(join(dirname(file), path) + ending)?.push(file);
  const importersOf = (file: string) => importers.get(file) ?? [];
  const unitTests = files.filter(isUnitTest);

  /** The tests in a file's folder. A subfolder without tests, such as one protocol's, relies on its parent's. */
  function testsBeside(file: string): readonly string[] {
    const tests = unitTests.filter((test) => dirname(test) === dirname(file));
    return tests.length === 0 && file.split('/').length > 3 ? testsBeside(dirname(file)) : tests;
  }

  /** The files that load a file, in groups from the nearest to the farthest. */
  function loadersOf(nearest: readonly string[], seen = new Set(nearest)): (readonly string[])[] {
    const next = nearest.flatMap(importersOf).filter((file) => !seen.has(file) && seen.add(file));
    return nearest.length === 0 ? [] : [nearest, ...loadersOf(next, seen)];
  }

  /** A catalog's feature is the code that uses its bundle, and the tests that use its texts by any of their names. */
  function featureTests(catalog: string): string[] {
    const english = catalog.replace(/^src\/i18n\/\w+/, 'src/i18n/en');
    const exported = matches(sourceOf(english), /^export const (\w+)/gm);
    const aliases = exported.flatMap((name) =>
      matches(sourceOf('src/testing/wording/en.ts'), new RegExp(`\\b${name} as (\\w+)`, 'g')),
    );
    const bundles = sourceOf('src/i18n/text-bundles.ts')
      .split('export const ')
      .filter((bundle) => bundle.includes(english.replace('src/i18n/en', '*')))
      .flatMap((bundle) => matches(bundle, /^(\w+)/g));
    const keys = [...aliases, ...exported.map((name) => name.replace(/Texts$/, ''))];
    const name = new RegExp(
      `\\b(${[...exported, ...bundles].join('|')})\\b|(\\b(en|zh)(\\.\\w+)?|exts|\\))\\.(${keys.join('|')})\\b`,
    );
    const users =
      exported.length === 0 ? [] : files.filter((file) => /^src\/(?!i18n)/.test(file) && name.test(sourceOf(file)));
    return users.flatMap((file) => (isUnitTest(file) ? file : importersOf(file).filter(isUnitTest)));
  }

  /** The tests that can notice a fault in a file. */
  function testsOf(file: string): readonly string[] {
    const readers = unitTests.filter((test) => READERS.some(([kind, tests]) => kind.test(file) && tests.test(test)));
    if (file.endsWith('.md')) return [...readers, ...unitTests.filter((test) => sourceOf(test).includes(`'${file}'`))];
    if (CATALOG.test(file)) return [...readers, ...featureTests(file)];
    const loaders = loadersOf([file]).map((group) => group.filter(isUnitTest));
    const direct = loaders.slice(0, 2).flat();
    // A test that loads a component or a style sheet through other files may never render it.
    if (!file.endsWith('.ts')) return [...readers, ...direct];
    const near = [...direct, ...testsBeside(file).filter((test) => loaders.flat().includes(test))];
    return [...readers, ...(near.length > 0 ? near : (loaders.find((group) => group.length > 0) ?? []))];
  }

  const specs = files.filter((file) => file.endsWith('.spec.ts'));
  const namesInSpecs = specs.map(
    (spec) => new Set(matches(sourceOf(spec), /((?<=\ben)(?:\.\w+){2,}|\.[a-z]+[-_][\w-]+)/g)),
  );

  /** The browser tests that are named after a file's feature, or use its texts and class names. Rare names count most. */
  function browserTestsOf(file: string): readonly string[] {
    if (file.startsWith('e2e/'))
      return loadersOf([file])
        .flat()
        .filter((spec) => specs.includes(spec))
        .slice(0, 3);
    const source = sourceOf(file);
    const isUsed = (name: string) => {
      const [, first, ...keys] = name.split('.');
      if (keys.length === 0) return source.includes(first);
      const bundle = `${first.replace(/[A-Z]/g, '_$&').toUpperCase()}_TEXTS`;
      return new RegExp(`\\b(${first}|${bundle})\\b`).test(source) && source.includes(`.${keys.at(-1)}`);
    };
    const scored = specs.map((spec, i) => ({
      spec,
      score: [...namesInSpecs[i]]
        .filter(isUsed)
        .reduce(
          (sum, name) => sum + 1 / namesInSpecs.filter((names) => names.has(name)).length,
          Number(file.toLowerCase().includes(`/${basename(spec, '.spec.ts').slice(0, 5)}`)),
        ),
    }));
    return scored
      .filter(({ score }) => score > 0)
      .sort((a, b) => b.score - a.score)
      .slice(0, 3)
      .map(({ spec }) => spec);
  }

  const tests = new Set<string>();
  const unchecked = new Map<string, string>();
  const suggested = new Map<string, string>();
  for (const file of changed) {
    const own = sources.has(file) ? testsOf(file) : ['src/testing/repository/docs.test.ts'];
    for (const test of [...own, ...testsBeside(file)]) tests.add(test);
    const needsBrowser = !isUnitTest(file) && (own.length === 0 || /\.(tsx|css)$|^e2e\//.test(file));
    const names =
      needsBrowser && /^(src|e2e)\/.*\.(tsx?|css)$/.test(file)
        ? browserTestsOf(file).map((spec) => basename(spec))
        : [];
    const command = file.includes('.slow.test.')
      ? `npx vitest run ${file}`
      : names.length > 0
        ? `npx playwright test ${names.join(' ')}`
        : 'npm test';
    if (own.length === 0 || specs.includes(file)) unchecked.set(file, command);
    else if (names.length > 0) suggested.set(file, command);
  }
  return { tests: [...tests].sort(), unchecked, suggested };
}

function git(...args: string[]): string[] {
  const { status, stdout, stderr } = spawnSync('git', args, { encoding: 'utf8' });
  if (status !== 0) throw new Error(stderr);
  return stdout.split('\0').filter(Boolean);
}

/** Every file in the project, with the source of those that can import or use another. */
export const readSources = () =>
  new Map(
    git('ls-files', '-z', '--cached', '--others', '--exclude-standard')
      .filter(existsSync)
      .map((file) => [file, /\.(tsx?|mjs|css)$/.test(file) ? readFileSync(file, 'utf8') : '']),
  );

const passes = (program: string, ...args: string[]) =>
  spawnSync(process.execPath, [`node_modules/${program}`, ...args], { stdio: 'inherit' }).status === 0;

/** Exits with 1 if a check fails, and with 2 if none fails but a change is still unchecked. */
export function main([commit = 'HEAD']: readonly string[]): number {
  const changed = [
    ...git('diff', '-z', '--name-only', '--no-renames', commit, '--'),
    ...git('ls-files', '-z', '--others', '--exclude-standard'),
  ];
  if (changed.length === 0) {
    console.error(`Nothing was checked, because nothing differs from ${commit}. Try \`npm run quick -- ${commit}~\`.`);
    return 2;
  }
  const { tests, unchecked, suggested } = chooseChecks(changed, readSources());
  const results = [
    ...['tsconfig.json', 'src/tsconfig.pure.json'].map((project) =>
      passes(
        'typescript/bin/tsc',
        '-p',
        project,
        '--incremental',
        '--tsBuildInfoFile',
        `node_modules/.cache/${basename(project)}.tsbuildinfo`,
      ),
    ),
    !changed.some(existsSync) ||
      passes(
        '@biomejs/biome/bin/biome',
        'check',
        '--error-on-warnings',
        '--no-errors-on-unmatched',
        '--files-ignore-unknown=true',
        ...changed.filter(existsSync),
      ),
    tests.length === 0 || passes('vitest/vitest.mjs', 'run', '--reporter=dot', ...tests),
  ];
  for (const [file, command] of suggested) console.log(`To check ${file} in a browser too, run: ${command}`);
  for (const [file, command] of unchecked) console.error(`No quick test covers ${file}. Run: ${command}`);
  if ([...suggested.values(), ...unchecked.values()].some((command) => command.includes('playwright')))
    console.log('A browser test needs a build, or RAFTARIUM_URL set to the URL that `npm start` prints.');
  if (!results.includes(false) && unchecked.size === 0) console.log('The quick checks passed.');
  return results.includes(false) ? 1 : unchecked.size > 0 ? 2 : 0;
}
