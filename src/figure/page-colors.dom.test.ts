import { expect, onTestFinished, test } from 'vitest';
import { frameThemeAt } from './page-colors';

test.each([
  ['rgb(25, 25, 25)', 'rgb(0, 0, 0)', 'dark'],
  ['rgba(0, 0, 0, 0)', 'rgb(238, 238, 238)', 'dark'],
  ['rgb(255, 255, 255)', 'rgb(0, 0, 0)', 'light'],
])('a frame on %s, among text in %s, is %s', (backgroundColor, color, theme) => {
  const element = document.body.appendChild(document.createElement('div'));
  onTestFinished(() => element.remove());
  Object.assign(element.style, { backgroundColor, color });
  expect(frameThemeAt(element)).toBe(theme);
});
