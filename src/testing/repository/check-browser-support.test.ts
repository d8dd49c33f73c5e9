import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { OLDEST_SUPPORTED_BROWSERS } from '../../i18n/oldest-browser-versions.ts';
import {
  findDecorationShorthands,
  findUnsupportedBrowserApis,
  indexCompatData,
  loadCompatData,
} from './check-browser-support.ts';

const known = indexCompatData(loadCompatData());
const foundIn = (code: string, oldest = {}) =>
  findUnsupportedBrowserApis(new Map([['a.js', code]]), known, { ...OLDEST_SUPPORTED_BROWSERS, ...oldest });

test('finds a call that a supported browser lacks', () => {
  expect(foundIn('const { size } = list.toSorted(); Object.hasOwn(size)')).toEqual([]);
  expect(foundIn('list.toSorted()', { safari: 15 })).toEqual(['list.toSorted (a.js)']);
  expect(foundIn('Response.json(1)', { firefox: 114 })).toEqual(['Response.json (a.js)']);
  expect(foundIn('Promise.try(work); new Temporal.Now(); node.moveThis.togglePopover()', { chrome: 100 })).toEqual(
    expect.arrayContaining(['Promise.try (a.js)', 'Temporal (a.js)', 'togglePopover (a.js)']),
  );
});

test('finds what Safari has on a Mac or an iPad, but not on an iPhone', () => {
  expect(foundIn('stage.requestPointerLock()')).toEqual(['stage.requestPointerLock (a.js)']);
  expect(known.members.get('exitFullscreen')?.safari).toBe(Number.POSITIVE_INFINITY);
});

test('dates a feature from its first version, even if a later one completed it or added a constructor', () => {
  expect(foundIn('use(devicePixelRatio, view.HTMLIFrameElement)')).toEqual([]);
  expect(foundIn('use(devicePixelRatio)', { safari: 2 })).toEqual(['devicePixelRatio (a.js)']);
});

test('no style sets a line’s style, color, or thickness with the text-decoration shorthand', () => {
  const wrong =
    "a { text-decoration: underline wavy red; } b { text-decoration:underline 1px } { textDecoration: 'dotted' }";
  expect(findDecorationShorthands(wrong)).toEqual(['underline wavy red', 'underline 1px', 'dotted']);
  expect(findDecorationShorthands('a { text-decoration: underline; text-decoration-style: wavy }')).toEqual([]);
  const files = globSync(['*.html', 'src/**/*.{css,html,ts,tsx}'], { exclude: ['src/testing/**'] });
  expect(files.length).toBeGreaterThan(1000);
  const found = files.flatMap((file) => findDecorationShorthands(readFileSync(file, 'utf8')).map((one) => [file, one]));
  expect(found).toEqual([]);
});

test('the README lists the supported browsers', () => {
  const { chrome, firefox, safari } = OLDEST_SUPPORTED_BROWSERS;
  const promise = `Chrome and Edge ${chrome}, Firefox ${firefox}, and Safari ${safari}`;
  expect(readFileSync('README.md', 'utf8')).toContain(promise);
});

test('ignores names that the scripts define themselves', () => {
  expect(foundIn('const shown = { togglePopover: 1 }; shown.togglePopover', { chrome: 100 })).toEqual([]);
  expect(foundIn('const Temporal = 1; use(Temporal)')).toEqual([]);
});
