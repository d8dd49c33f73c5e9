/** Imports run one way, so that a folder can be understood without those that build on it. */
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';

const SRC = join(import.meta.dirname, '../..');
const FILES = readdirSync(SRC, { recursive: true, encoding: 'utf8' }).map((file) => file.replaceAll('\\', '/'));

const BASE = [
  'engine',
  'diagnose',
  'content',
  'lab',
  'user-code',
  'workers',
  'i18n',
  'ui',
  'picture',
  'react',
  'd3',
  'zustand',
];

/** Each layer may import the base folders and the layers before it. */
const LAYERS = ['steps', 'figure', 'upgrade', 'store', 'views', 'tools', 'activities', 'presenting'];

/** What each folder may import. A folder that isn't listed may import anything. */
const FOLDERS: Readonly<Record<string, readonly string[]>> = {
  engine: [],
  diagnose: ['engine'],
  content: ['engine'],
  lab: ['engine', 'content', 'd3'],
  'user-code': ['engine', 'lab'],
  workers: ['engine', 'lab', 'user-code'],
  i18n: ['engine', 'diagnose', 'react'],
  ui: ['react'],
  picture: ['engine', 'i18n', 'ui', 'react', 'd3'],
  ...Object.fromEntries(LAYERS.map((layer, i) => [layer, [...BASE, ...LAYERS.slice(0, i)]])),
  site: [...BASE, ...LAYERS],
  embed: [...BASE, ...LAYERS],
  'class-server': ['engine', 'presenting', 'node'],
};

/** The folders of `site` that any page may import. Every other folder is a page, which its siblings may not import. */
const SITE_PARTS = ['shell', 'activity', 'overlays'];

/** Raft's own code imports nothing of the simulator or of traces. */
const RAFT = ['engine/raft', 'engine/utils'];

const PACKAGES = /^(react|react-dom|zustand|framer-motion|d3|node:.*)$/;

const IMPORT = /\b(?:from|import)\s*\(?\s*'([^']+)'/g;

/**
 * A file's imports, each as a path relative to `src` or as a package name. Packages that aren't in `PACKAGES` are left
 * out.
 */
function importsOf(file: string): readonly string[] {
  return [...readFileSync(join(SRC, file), 'utf8').matchAll(IMPORT)].flatMap(([, from]) => {
    if (from.startsWith('.')) return relative(SRC, join(SRC, dirname(file), from)).replaceAll('\\', '/');
    return PACKAGES.test(from) ? from.replace(/^react-dom$|^framer-motion$/, 'react').replace(/^node:.*/, 'node') : [];
  });
}

function mayImport(file: string, from: string): boolean {
  const [folder, page] = file.split('/');
  const [other, otherPage] = from.split('/');
  if (file.startsWith('engine/raft/')) return RAFT.some((path) => from === path || from.startsWith(`${path}/`));
  if (other === '..') return true;
  // Whatever reads a link or a file converts an older run, so that no caller can forget to.
  if (from === 'upgrade/runs' && folder === 'engine') return true;
  if (file === 'upgrade/runs.ts') return from === 'engine/sim';
  if (other !== folder) return FOLDERS[folder]?.includes(other) ?? true;
  const isInPage = folder === 'site' && file.split('/').length > 2;
  return !isInPage || otherPage === page || SITE_PARTS.includes(otherPage);
}

test('the rule catches imports that run upward or between pages', () => {
  expect(mayImport('views/StagePane.tsx', 'tools/TimelinePane')).toBe(false);
  expect(mayImport('embed/frame/main.tsx', 'site/shell/PageHeader')).toBe(false);
  expect(mayImport('site/chapters/Chapter.tsx', 'site/sandbox/SandboxPage')).toBe(false);
  expect(mayImport('site/chapters/Chapter.tsx', 'site/shell/PageHeader')).toBe(true);
});

test('folders import only what they build on', () => {
  const files = FILES.filter((file) => /(?<!\.test)\.tsx?$/.test(file));
  const wrong = files.flatMap((file) =>
    importsOf(file)
      .filter((from) => !mayImport(file, from))
      .map((from) => `${file} imports ${from}`),
  );
  expect(wrong).toEqual([]);
});

// Test files share their modules, so a mock would miss those that an earlier file has loaded.
test('no test mocks a module', () => {
  const mocks = (file: string) => /\bvi\.(mock|doMock)\(/.test(readFileSync(join(SRC, file), 'utf8'));
  expect(FILES.filter((file) => /\.tsx?$/.test(file) && mocks(file))).toEqual([]);
});
