import { beforeEach, expect, test } from 'vitest';
import { replaceAddressUnlessNavigated } from '../store/route';

beforeEach(() => {
  window.history.replaceState(null, '', '#story=leader-election&cue=first');
});

test('the address follows the steps of a chapter', () => {
  replaceAddressUnlessNavigated('#story=leader-election&cue=crash');
  expect(window.location.hash).toBe('#story=leader-election&cue=crash');
});

test('an anchor within the page is no other page', () => {
  window.location.hash = '#stage';
  replaceAddressUnlessNavigated('#story=leader-election&cue=crash');
  expect(window.location.hash).toBe('#story=leader-election&cue=crash');
});

test.each(['#story=split-votes', '#learn', '#play'])('who has gone on to %s gets there', (next) => {
  window.location.hash = next;
  replaceAddressUnlessNavigated('#story=leader-election&cue=crash');
  expect(window.location.hash).toBe(next);
});
