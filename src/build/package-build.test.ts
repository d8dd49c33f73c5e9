import { execFile, spawnSync } from 'node:child_process';
import {
  appendFileSync,
  globSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { expect, onTestFinished, test } from 'vitest';

const LAUNCHER: string = JSON.parse(readFileSync('package.json', 'utf8')).bin.raftarium;
const SCRIPTS = [LAUNCHER, ...['package-build', 'prepare', 'check-node'].map((name) => `src/build/${name}.mjs`)];

const LOCK = 'node_modules/.cache/raftarium/build.pid';
/** The files outside `src` that the source imports, such as a guide. */
const IMPORTED = globSync('src/**/*.{ts,tsx}', { exclude: ['**/*.test.*', 'src/testing'] })
  .flatMap((file) =>
    [...readFileSync(file, 'utf8').matchAll(/(?:from |import\()'((?:\.\.\/)+[^'?]+)/g)].map(([, path]) =>
      join(dirname(file), path),
    ),
  )
  .filter((path) => !/^(src|node_modules)\b/.test(path));

/** A clone with the real scripts, whose build makes a command that prints `src/greeting.txt`. */
function createClone() {
  const root = mkdtempSync(join(tmpdir(), 'raftarium-clone-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const write = (file: string, text: string) => {
    mkdirSync(join(root, dirname(file)), { recursive: true });
    writeFileSync(join(root, file), text);
  };
  for (const file of SCRIPTS) write(file, readFileSync(file, 'utf8'));
  for (const file of ['index.html', 'embed.html', 'vite.config.ts', 'tsconfig.json', 'LICENSE', 'public/a', 'builds'])
    write(file, '');
  for (const file of IMPORTED) write(file, '');
  write('package.json', '{}');
  write('node_modules/.package-lock.json', '{}');
  write('src/greeting.txt', 'one');
  write(
    'node_modules/vite/bin/vite.js',
    `fs = require('fs'); fs.appendFileSync('builds', '|'); console.log('noise');
     fs.mkdirSync('dist', { recursive: true }); fs.writeFileSync('dist/sw.js', '');`,
  );
  write(
    'src/cli/run.mjs',
    `import fs from 'fs'; const text = fs.readFileSync('src/greeting.txt', 'utf8');
     fs.mkdirSync('lib/cli', { recursive: true });
     fs.writeFileSync('lib/cli/raftarium.js', 'process.stdout.write("' + text + '" + process.argv.slice(2))');`,
  );
  const node = (script: string, args: string[] = [], env = process.env) =>
    spawnSync(process.execPath, [join(root, script), ...args], { cwd: tmpdir(), encoding: 'utf8', env });
  return {
    root,
    write,
    node,
    launch: (...args: string[]) => node(LAUNCHER, args),
    remove: (path: string) => rmSync(join(root, path), { recursive: true }),
    builds: () => readFileSync(join(root, 'builds'), 'utf8').length,
  };
}
type Clone = ReturnType<typeof createClone>;

test('a fresh clone builds once, says so on stderr, and passes on its arguments', () => {
  const { launch, builds, write } = createClone();
  expect(launch('!')).toMatchObject({ stdout: 'one!', stderr: expect.stringContaining('Building'), status: 0 });
  write('src/greeting.test.ts', '');
  expect(launch()).toMatchObject({ stdout: 'one', stderr: '' });
  expect(builds()).toBe(1);
});

test.each<[string, (clone: Clone) => void, string]>([
  ['an edit', ({ write }) => write('src/greeting.txt', 'three'), 'three'],
  ['a deleted source file', ({ remove }) => remove('public/a'), 'one'],
  ['other dependencies', ({ write }) => write('node_modules/.package-lock.json', '[]'), 'one'],
  ['a deleted site', ({ remove }) => remove('dist'), 'one'],
])('the command builds again after %s', (_, change, expected) => {
  const clone = createClone();
  clone.launch();
  change(clone);
  expect([clone.launch().stdout, clone.builds()]).toEqual([expected, 2]);
});

test.each([...new Set(IMPORTED)])('the command builds again after an edit of %s', (file) => {
  const { launch, write, builds } = createClone();
  launch();
  write(file, '{ }');
  launch();
  expect(builds()).toBe(2);
});

test.each([
  ['is empty', ''],
  ['names an ID that another process has now', String(process.pid)],
])('an old lock that %s is removed at once', (_, pid) => {
  const { root, launch, write } = createClone();
  write(LOCK, pid);
  utimesSync(join(root, LOCK), 1, 1);
  expect(launch()).toMatchObject({ stdout: 'one', stderr: expect.not.stringContaining('Waiting') });
});

test('a command that waits says what it’s waiting for', async () => {
  const { root, write, remove } = createClone();
  write(LOCK, String(process.pid));
  const command = promisify(execFile)(process.execPath, [join(root, LAUNCHER)]);
  command.child.stderr?.once('data', () => remove(LOCK));
  const waiting = `Waiting for another build of Raftarium (process ${process.pid})`;
  expect(await command).toMatchObject({ stdout: 'one', stderr: expect.stringContaining(waiting) });
});

test('a failed build never runs the old one, and its lock doesn’t block the next try', () => {
  const { launch, remove, write } = createClone();
  launch();
  remove('src/greeting.txt');
  expect(launch()).toMatchObject({ stdout: '', status: 1 });
  write('src/greeting.txt', 'two');
  expect(launch().stdout).toBe('two');
});

test('two commands at once share one build', async () => {
  const { root, builds } = createClone();
  appendFileSync(join(root, 'node_modules/vite/bin/vite.js'), 'setTimeout(() => {}, 300);');
  const both = await Promise.all([1, 2].map(() => promisify(execFile)(process.execPath, [join(root, LAUNCHER)])));
  expect([both.map(({ stdout }) => stdout), builds()]).toEqual([['one', 'one'], 1]);
});

test('a clone without dependencies names the command that installs them', () => {
  const { launch, remove } = createClone();
  remove('node_modules');
  expect(launch()).toMatchObject({ stderr: expect.stringContaining('npm ci'), status: 1 });
});

test('an installed package just runs', () => {
  const { launch, remove } = createClone();
  launch();
  for (const path of ['src/build', 'src/greeting.txt', 'node_modules']) remove(path);
  expect(launch()).toMatchObject({ stdout: 'one', stderr: '' });
});

test.each([
  ['ci', 0],
  ['exec', 0],
  ['install', 1],
  ['pack', 1],
])('npm %s builds %i times, and the command then has one build', (command, expected) => {
  const { node, launch, builds } = createClone();
  node('src/build/prepare.mjs', [], { ...process.env, npm_command: command });
  expect(builds()).toBe(expected);
  expect([launch().stdout, builds()]).toEqual(['one', 1]);
});
