import { expect, test } from 'vitest';
import { isTooShortToStackViews, stackedViewsHeight } from './view-layout';

test('the height of all views is known before they are drawn, and the cluster shrinks first', () => {
  const usual = stackedViewsHeight(['cluster', 'log'], 5, 640, true);
  expect(usual.wanted).toBeGreaterThan(302);
  expect(usual.least).toBeLessThan(302);
  expect(usual.wanted).toBeGreaterThan(usual.least);
  expect(stackedViewsHeight(['cluster'], 5, 640, true).least).toBeLessThan(302);
  // More servers, narrower frames and more views need more height. A figure without controls needs less.
  expect(stackedViewsHeight(['cluster', 'log'], 9, 640, true).wanted).toBeGreaterThan(usual.wanted);
  expect(stackedViewsHeight(['cluster', 'log'], 5, 390, true).least).toBeGreaterThan(usual.least);
  expect(stackedViewsHeight(['cluster', 'log', 'safety'], 5, 640, true).least).toBeGreaterThan(usual.least);
  expect(stackedViewsHeight(['cluster', 'log'], 5, 640, false).least).toBeLessThan(usual.least);
  // The explanation is beside the cluster.
  expect(stackedViewsHeight(['cluster', 'log', 'why'], 5, 640, true)).toEqual(usual);
});

test('in a small frame the cluster and the other views take turns', () => {
  expect(isTooShortToStackViews(['cluster', 'safety'], 427, 320)).toBe(true);
  expect(isTooShortToStackViews(['cluster', 'safety'], 427, 480)).toBe(false);
  expect(isTooShortToStackViews(['cluster', 'safety'], 640, 302)).toBe(false);
  expect(isTooShortToStackViews(['log', 'safety'], 427, 320)).toBe(false);
  // The stage draws the logs itself, so there is no second view to stack.
  expect(isTooShortToStackViews(['cluster', 'log'], 427, 320)).toBe(false);
});
