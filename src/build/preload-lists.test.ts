import { expect, test } from 'vitest';
import { filesToPreload } from './preload-lists';

const chunk = (name: string, imports: string[] = [], sheets: string[] = []) => ({
  name,
  fileName: name,
  isEntry: name === 'entry',
  imports,
  viteMetadata: { importedCss: new Set(sheets), importedAssets: new Set<string>() } as never,
});

const CHUNKS = [
  chunk('entry', [], ['inlined.css']),
  chunk('react'),
  chunk('app', ['entry', 'react']),
  chunk('marks'),
  chunk('player', ['app', 'marks']),
  chunk('page', ['player']),
  chunk('panel', ['player']),
  chunk('dialog', ['player'], ['dialog.css']),
];
const OF_PLAYER = ['player', 'app', 'entry', 'react', 'marks'];

test('an import preloads the scripts that it would otherwise discover one after another', () => {
  expect(filesToPreload(CHUNKS, 'entry', 'page', ['page', ...OF_PLAYER])).toEqual(['player', 'marks']);
});

test('an import preloads nothing that its own chunk has loaded', () => {
  expect(filesToPreload(CHUNKS, 'page', 'panel', ['panel', ...OF_PLAYER])).toEqual([]);
});

test('a chunk downloads together with the style sheet that it waits for', () => {
  expect(filesToPreload(CHUNKS, 'page', 'dialog', ['dialog', ...OF_PLAYER])).toEqual(['dialog']);
});
