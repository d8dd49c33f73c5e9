import { expect, test } from 'vitest';
import { parseRoute } from '../store/route';
import { upgradeUrl } from './urls';

test('a link to a removed step opens the step that replaced it', () => {
  expect(parseRoute('#story=replicated-state&cue=list-opening&from=tour/end')).toEqual({
    page: 'story',
    chapter: 'replicated-state',
    stepId: 'list',
    from: 'tour/end',
  });
});

test.each(['', 'story=tour&cue=list-opening', 'example&text=a%20b+c&cue=2', 'run=AQ&t=1.5'])(
  'today’s URL "%s" stays as it is',
  (hash) => expect(upgradeUrl(hash)).toBe(hash),
);

test.each([
  ['#practise', {}],
  ['#games', { kind: 'puzzle' }],
  ['#failures', { kind: 'story' }],
  ['#levels', { kind: 'level' }],
  ['#write', { kind: 'code' }],
  ['#challenges', { kind: 'challenge' }],
  ['#challenges&v=7', { kind: 'challenge', variant: 7 }],
])('the former list %s opens the Practice page with its kind selected', (hash, fields) =>
  expect(parseRoute(hash)).toEqual({ page: 'practice', ...fields }),
);
