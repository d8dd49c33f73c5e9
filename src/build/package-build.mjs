// Builds `dist/` and `lib/` in a clone, and records which source they were built from.
import './check-node.mjs';
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';

const root = join(import.meta.dirname, '../..');
const STAMP = join(root, 'lib/source-stamp.txt');
const LOCK = join(root, 'node_modules/.cache/raftarium/build.pid');
/** A build touches its lock every second, so a lock that's older than this, in milliseconds, has been abandoned. */
const MAX_LOCK_AGE = 15_000;
/** npm's record of what it installed. Other package managers don't write it. */
const INSTALLED = join(root, 'node_modules/.package-lock.json');
/** Everything that the build reads outside `SOURCE_FOLDERS`. */
const SOURCE_FILES = [
  'package.json',
  'index.html',
  'embed.html',
  'vite.config.ts',
  'tsconfig.json',
  'LICENSE',
  'CITATION.cff',
  'docs/guides/accessibility.md',
  'docs/guides/accessibility.zh.md',
];
const SOURCE_FOLDERS = ['src', 'public'];
const STEPS = [
  ['node_modules/vite/bin/vite.js', 'build', '--mode', 'package', '--logLevel', 'error'],
  ['src/cli/run.mjs', 'src/build/build-npm-package.ts'],
];

function stop(message) {
  process.stderr.write(`${message}\n`);
  process.exit(1);
}

/** Changes whenever a source file or a dependency does. Every command computes it, so it doesn't read the source. */
function sourceStamp() {
  const files = SOURCE_FOLDERS.flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, withFileTypes: true }),
  )
    .filter((entry) => entry.isFile() && !/^\.|\.test\./.test(entry.name))
    .map(({ parentPath, name }) => join(parentPath, name));
  const hash = createHash('sha256').update(existsSync(INSTALLED) ? readFileSync(INSTALLED) : '');
  for (const path of [...SOURCE_FILES.map((name) => join(root, name)), ...files.sort()]) {
    const { mtimeMs, size } = statSync(path);
    hash.update(`${path.slice(root.length)} ${mtimeMs} ${size}\n`);
  }
  return hash.digest('hex');
}

const isBuilt = () => [STAMP, join(root, 'dist/sw.js')].every(existsSync);
const isCurrent = () => isBuilt() && readFileSync(STAMP, 'utf8') === sourceStamp();

export async function build() {
  // The stamp is taken first and written last, so neither an edit during the build nor an interruption goes unnoticed.
  const stamp = sourceStamp();
  rmSync(STAMP, { force: true });
  // Send the build's output to stderr, so that it doesn't corrupt the output of commands like `npm pack --json`.
  const options = { cwd: root, stdio: ['ignore', process.stderr, process.stderr] };
  for (const step of STEPS) {
    const [status] = await once(spawn(process.execPath, step, options), 'exit');
    if (status !== 0) stop('Raftarium could not be built. If you just updated it, run "npm ci" and try again.');
  }
  writeFileSync(STAMP, stamp);
}

/** Tries to become the only process that builds. */
function tryLock() {
  try {
    writeFileSync(LOCK, String(process.pid), { flag: 'wx' });
    return true;
  } catch (error) {
    if (error.code !== 'EEXIST') throw error;
    return false;
  }
}

/** The ID of the process that's building, or null. The ID alone proves nothing, because the system reuses IDs. */
function lockHolder() {
  try {
    const pid = Number(readFileSync(LOCK, 'utf8'));
    process.kill(pid, 0);
    return Math.abs(Date.now() - statSync(LOCK).mtimeMs) < MAX_LOCK_AGE ? pid : null;
  } catch {
    return null;
  }
}

/** Waits for the lock, and returns a function that releases it. Both ends of a pipe, as in `raftarium hunt | raftarium open -`, ask for it together. */
async function takeLock() {
  mkdirSync(join(LOCK, '..'), { recursive: true });
  let hasExplained = false;
  while (!tryLock()) {
    const holder = lockHolder();
    if (holder === null) {
      rmSync(LOCK, { force: true });
      continue;
    }
    // The holder is 0 until its ID has been written.
    if (!hasExplained)
      process.stderr.write(
        `Waiting for another build of Raftarium${holder ? ` (process ${holder})` : ''} to finish.\n`,
      );
    hasExplained = true;
    await setTimeout(200);
  }
  const touch = setInterval(() => existsSync(LOCK) && utimesSync(LOCK, new Date(), new Date()), 1000);
  return () => {
    clearInterval(touch);
    rmSync(LOCK, { force: true });
  };
}

export async function buildIfOutdated() {
  if (!existsSync(join(root, STEPS[0][0])))
    stop(`Raftarium's dependencies aren't installed. Run "npm ci" in ${root} first.`);
  if (isCurrent()) return;
  const release = await takeLock();
  if (!isCurrent()) {
    const reason = isBuilt() ? 'because its source has changed' : 'before it can run';
    process.stderr.write(`Building Raftarium ${reason}. This takes about a minute.\n`);
    await build();
  }
  release();
}
