/** Packs the npm package, installs it into an empty folder, and does there what docs/guides/package.md says. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  accessSync,
  constants,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, test } from '@playwright/test';
import { build, preview } from 'vite';
import { en, inOrder, serverLabel } from '../src/testing/wording';
import { EXAMPLE_RECORDING } from '../src/tools/recording/example-recording.ts';

const GUIDE = readFileSync('docs/guides/package.md', 'utf8');

/** The code blocks of the guide in a language, with the headings before them. */
const blocks = (language: string) =>
  [...GUIDE.matchAll(new RegExp(`### ([^\\n]*)\\n(?:(?!###)[^])*?\`\`\`${language}\\n([^]*?)\`\`\``, 'g'))].map(
    ([, title, code]) => ({ title, code }),
  );

/** Larger packages make `npx` slow. This allows 0.7 MB for the `build:pages` output that the real package omits. */
const CODE_LIMIT = 7_520_000;
/** The docs that the README links to, which are mostly images. */
const DOCS_LIMIT = 950_000;

let folder = '';
const run = (command: string, args: string[], cwd = folder) =>
  execFileSync(command, args, { cwd, encoding: 'utf8', stdio: 'pipe' });
/** On Windows, `npm` is a shell script, so this runs the program behind it, whose path `npm run` provides. */
const npm = (args: string[], cwd = folder) => {
  const program = process.env.npm_execpath;
  return program === undefined ? run('npm', args, cwd) : run(process.execPath, [program, ...args], cwd);
};
const node = (...args: string[]) => run(process.execPath, args);
const COMMAND = 'node_modules/raftarium/src/cli/launcher.mjs';

test.beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'raftarium-package-'));
  run(process.execPath, ['src/cli/run.mjs', 'src/build/build-npm-package.ts'], '.');
  // Skip the npm scripts, so that this packs the same build that the other tests use.
  const packed = npm(['pack', '--ignore-scripts', '--json', '--pack-destination', folder], '.');
  // The output is an array up to npm 11, and an object keyed by package name since npm 12.
  const [{ filename, size }] = Object.values<{ filename: string; size: number }>(JSON.parse(packed));
  expect(size).toBeLessThan(CODE_LIMIT + DOCS_LIMIT);
  writeFileSync(join(folder, 'package.json'), '{"type":"module"}');
  npm(['install', '--offline', '--no-audit', '--no-fund', `./${filename}`]);
});
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

test('every file that the README links to is in the package', () => {
  const installed = join(folder, 'node_modules/raftarium');
  const links = [...readFileSync(join(installed, 'README.md'), 'utf8').matchAll(/\]\((?!https?:)([^)#]+)/g)];
  expect(links).not.toEqual([]);
  expect(links.map(([, path]) => path).filter((path) => !existsSync(join(installed, path)))).toEqual([]);
});

test('the command is executable in a clone, where npm doesn’t install it', () => {
  expect(() => accessSync('src/cli/launcher.mjs', constants.X_OK)).not.toThrow();
});

const examples = blocks('js');
test('the guide has its examples', () => expect(examples).toHaveLength(5));
for (const { title, code } of examples) {
  test(`the example "${title}" works`, () => {
    writeFileSync(join(folder, 'example.js'), code);
    node('example.js');
  });
}

for (const load of ['await import', '(await import("node:module")).createRequire(import.meta.url)']) {
  test(`an error from the library has a readable stack trace, with ${load}`, () => {
    writeFileSync(join(folder, 'error.js'), `(${load}('raftarium')).simulate({});`);
    const { stderr } = spawnSync(process.execPath, ['error.js'], { cwd: folder, encoding: 'utf8' });
    expect(stderr).toMatch(/at \S*simulate /);
    expect(stderr.length).toBeLessThan(3000);
  });
}

test('the command opens a file in the page until it is interrupted', async ({ page }) => {
  writeFileSync(join(folder, 'run.jsonl'), EXAMPLE_RECORDING);
  const options = ['run.jsonl', '--port', '0', '--no-open'];
  const program = spawn(process.execPath, [COMMAND, 'open', ...options], { cwd: folder });
  const ended = once(program, 'exit');
  try {
    const [said] = await once(program.stdout, 'data');
    const address = /http:\S+/.exec(String(said))?.[0] ?? '';
    await page.goto(address);
    await expect(page.getByText(en.recordingImport.badge('run.jsonl'))).toBeVisible();
    const { origin } = new URL(address);
    await page.goto(origin);
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(en.home.title);
    await page.goto(`${origin}/#scenario=figure-8`);
    await page.getByRole('button', { name: en.app.header.menu }).click();
    await page.getByRole('menuitem', { name: en.commands.share.label }).click();
    await page.goto(await page.getByRole('group', { name: en.panels.share.preview }).innerText());
    await expect(page.locator('[data-server]')).toHaveCount(5);
    expect((await page.request.get(`${origin}/%2e%2e/package.json`)).status()).toBe(404);
  } finally {
    program.kill('SIGINT');
  }
  if (process.platform !== 'win32') expect(await ended).toEqual([0, null]);
  expect(node(COMMAND, 'lab', 'figure-16', '--trials', '2', '--jobs', '2', '--format', 'csv')).toContain('trials=2');
});

test('the command opens a lesson without printing its speaker notes', async ({ page }) => {
  writeFileSync(join(folder, 'lesson.raft'), 'servers 3\n> S1 wins.\nnote Ask who voted.\nelect S1\n');
  const program = spawn(process.execPath, [COMMAND, 'open', 'lesson.raft', '--port', '0', '--no-open'], {
    cwd: folder,
  });
  try {
    const address = /http:\S+/.exec(String((await once(program.stdout, 'data'))[0]))?.[0] ?? '';
    expect(address).toMatch(/#play&file=opened\/[\w-]+$/);
    await page.goto(address);
    await expect(page.getByText('Ask who voted.').first()).toBeAttached();
    await expect(page.locator('[data-server]')).toHaveCount(3);
  } finally {
    program.kill('SIGINT');
  }
});

test('the component and the element work in an app that Vite builds from the guide', async ({ page }) => {
  // Link this project's copy of React, so that nothing is downloaded.
  mkdirSync(join(folder, 'node_modules/@types'), { recursive: true });
  for (const name of ['react', 'react-dom', '@types/react', '@types/react-dom']) {
    symlinkSync(resolve('node_modules', name), join(folder, 'node_modules', name), 'junction');
  }
  const write = (name: string, text: string) => writeFileSync(join(folder, name), text);
  write('SplitVote.tsx', blocks('tsx')[0].code);
  write('element.ts', blocks('ts')[0].code);
  write('main.tsx', RENDER);
  write('tsconfig.json', JSON.stringify({ compilerOptions: OPTIONS, include: ['*.ts', '*.tsx'] }));
  run(process.execPath, [resolve('node_modules/typescript/bin/tsc'), '-p', '.']);
  write('server.js', SERVER);
  const rendered = node('server.js').trim();
  expect(rendered).toMatch(/^<iframe src="\/raftarium\/embed\.html#scenario=split-vote&amp;views=cluster"/);
  const body = `<div id="server">${rendered}</div><div id="app"></div><script type="module" src="main.tsx"></script>`;
  write('index.html', `<!doctype html><title>App</title><script>${WAIT}</script>${body}`);

  node(COMMAND, 'export', 'public/raftarium', '--site', 'https://your.host/raftarium/');
  expect(readFileSync(join(folder, 'public/raftarium/c/reads.html'), 'utf8')).toContain(
    '"https://your.host/raftarium/',
  );
  await build({ root: folder, configFile: false, logLevel: 'error' });
  const server = await preview({ root: folder, configFile: false, preview: { host: '127.0.0.1', port: 0 } });
  try {
    await page.goto(server.resolvedUrls?.local[0] ?? '');
    await expect(page).toHaveTitle('The rendered embed is ready');
    const component = page.frameLocator('#app iframe');
    await expect(component.getByRole('button', { name: /^S2, / })).toBeVisible();
    await page.getByRole('button', { name: 'Crash S2' }).click();
    await expect(component.getByRole('button', { name: serverLabel(2, 'crashed') })).toBeVisible();
    await expect(page.frameLocator('raftarium-embed iframe').getByRole('button', { name: /^S2, / })).toBeVisible();
  } finally {
    await server.close();
  }
});

test('a figure renders on the server and comes alive, with no copied file; and draw needs no browser', async ({
  page,
}) => {
  const app = join(folder, 'figure-app');
  mkdirSync(join(app, 'node_modules'), { recursive: true });
  for (const name of ['react', 'react-dom'])
    symlinkSync(resolve('node_modules', name), join(app, 'node_modules', name), 'junction');
  expect(
    node('--input-type=module', '-e', `import { draw } from 'raftarium'; console.log(draw('servers 3'))`),
  ).toContain('>S3<');
  writeFileSync(join(folder, 'a.raft'), 'servers 3\nelect S1');
  expect(node(COMMAND, 'draw', 'a.raft')).toMatch(inOrder('fill="#025ec4"', `>${en.stage.role.leader}<`));
  expect(node(COMMAND, 'draw', 'a.raft', '--as', 'animation')).toContain('<set ');

  // A copy, so that the package finds this app's React.
  cpSync(join(folder, 'node_modules/raftarium'), join(app, 'node_modules/raftarium'), { recursive: true });
  const figure = `import { createElement } from 'react'; import { Figure } from 'raftarium/react';
    const figure = createElement(Figure, null, 'servers 3\\n> S1 wins.\\nS1 times out');`;
  const onServer = `${figure} import { renderToString } from 'react-dom/server'; process.stdout.write(renderToString(figure));`;
  const rendered = run(process.execPath, ['--input-type=module', '-e', onServer], app);
  const start = `${figure} import { hydrateRoot } from 'react-dom/client';
    document.querySelector('h1').onclick = () => hydrateRoot(document.querySelector('main'), figure);`;
  writeFileSync(join(app, 'main.js'), start);
  await page.route('**/still.html', async (route) => {
    const html = readFileSync(join(app, 'dist/index.html'), 'utf8').replace('<main>', () => `<main>${rendered}`);
    await route.fulfill({ contentType: 'text/html; charset=utf-8', body: html });
  });
  writeFileSync(
    join(app, 'index.html'),
    '<!doctype html><h1>Start</h1><main></main><script type="module" src="main.js"></script>',
  );
  await build({ root: app, configFile: false, logLevel: 'error' });
  const server = await preview({ root: app, configFile: false, preview: { host: '127.0.0.1', port: 0 } });
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  try {
    await page.goto(`${server.resolvedUrls?.local[0]}still.html`);
    await expect(page.getByRole('img', { name: serverLabel(1, 'follower') })).toBeVisible();
    const box = await page.getByRole('figure').boundingBox();
    await page.getByRole('heading', { level: 1 }).click();
    await expect(page.locator('main style')).toHaveCount(0);
    await page.getByRole('button', { name: en.figure.next }).click();
    await expect(page.getByRole('img', { name: serverLabel(1, 'leader') })).toBeVisible();
    expect([await page.getByRole('figure').boundingBox(), errors]).toEqual([box, []]);
  } finally {
    await server.close();
  }
});

test('the plugins for Markdown can be imported and required', () => {
  const use = `const tree = { children: [{ type: 'code', lang: 'raft', value: 'servers 3' }] };
    remark()(tree);
    const md = { renderer: { rules: {} } };
    markdownIt(md);
    console.log(tree.children[0].data.hName, md.renderer.rules.fence([{ info: 'raft', content: 'servers 3' }], 0));`;
  const imported = `import remark from 'raftarium/remark'; import markdownIt from 'raftarium/markdown-it';`;
  const required = `const remark = require('raftarium/remark'), markdownIt = require('raftarium/markdown-it');`;
  for (const [type, load] of Object.entries({ module: imported, commonjs: required }))
    expect(node(`--input-type=${type}`, '-e', load + use)).toMatch(/^raftarium-figure <raftarium-figure .*<img /);
});

const OPTIONS = {
  target: 'es2022',
  lib: ['es2022', 'dom', 'dom.iterable'],
  module: 'esnext',
  moduleResolution: 'bundler',
  jsx: 'react-jsx',
  types: [],
  strict: true,
  noEmit: true,
};

const PROPS = `{ scenario: 'split-vote', views: ['cluster'] as const }`;

/** Makes the app wait until the server-rendered iframe is ready, as could happen on a slow network. */
const WAIT = `ready = new Promise((done) => addEventListener('message', ({ data }) => data.type === 'ready' && done()))`;

const RENDER = `import { createRoot, hydrateRoot } from 'react-dom/client';
import { Raftarium } from 'raftarium/react';
import { SplitVote } from './SplitVote';
declare const ready: Promise<void>;
await ready;
const onReady = () => {
  document.title = 'The rendered embed is ready';
};
hydrateRoot(document.getElementById('server')!, <Raftarium {...${PROPS}} onReady={onReady} />);
createRoot(document.getElementById('app')!).render(<SplitVote />);
await import('./element');
`;

const SERVER = `import 'raftarium/element';
import { createElement } from 'react';
import { renderToString } from 'react-dom/server';
import { Raftarium } from 'raftarium/react';
console.log(renderToString(createElement(Raftarium, ${PROPS.replace(' as const', '')})));
`;
