import { expect, test } from 'vitest';
import { isTooShortToStackViews, stackedViewsHeight } from './view-layout';

test('the height of all views is known before they are drawn, and the cluster shrinks first', () => {
  const usual = stackedViewsHeight(['cluster', 'log'], 5, 640, true);
  expect(usual.least).toBeGreaterThan(302);
  expect(usual.least).toBeLessThan(540);
  expect(usual.wanted).toBeGreaterThan(usual.least);
  expect(stackedViewsHeight(['cluster'], 5, 640, true).least).toBeLessThan(302);
  // More servers, narrower frames and more views need more height. A figure without controls needs less.
  expect(stackedViewsHeight(['cluster', 'log'], 9, 640, true).least).toBeGreaterThan(usual.least);
  expect(stackedViewsHeight(['cluster', 'log'], 5, 390, true).least).toBeGreaterThan(usual.least);
  expect(stackedViewsHeight(['cluster', 'log', 'safety'], 5, 640, true).least).toBeGreaterThan(usual.least);
  expect(stackedViewsHeight(['cluster', 'log'], 5, 640, false).least).toBeLessThan(usual.least);
  // The explanation is beside the cluster.
  expect(stackedViewsHeight(['cluster', 'log', 'why'], 5, 640, true)).toEqual(usual);
});

test('in a small frame the cluster and the other views take turns', () => {
  expect(isTooShortToStackViews(['cluster', 'log'], 5, 427, 320)).toBe(true);
  expect(isTooShortToStackViews(['cluster', 'log'], 5, 427, 480)).toBe(false);
  // The logs of all servers have to be in sight.
  expect(isTooShortToStackViews(['cluster', 'log'], 5, 360, 400)).toBe(false);
  expect(isTooShortToStackViews(['cluster', 'log'], 7, 360, 400)).toBe(true);
  expect(isTooShortToStackViews(['cluster', 'log'], 5, 640, 302)).toBe(false);
  expect(isTooShortToStackViews(['log', 'safety'], 5, 427, 320)).toBe(false);
});
