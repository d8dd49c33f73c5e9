import { expect, test } from 'vitest';
import { suggestParameterName } from './misspelt-parameters';

test('a slip is told from what hosts add', () => {
  expect(['senario', 'view', 'autoPlay', 'bsae'].map(suggestParameterName)).toEqual([
    'scenario',
    'views',
    'autoplay',
    'base',
  ]);
  const others = 'scenario load id v class style slot title part hidden tabindex data-x utm_source loading name src';
  expect(others.split(' ').filter(suggestParameterName)).toEqual([]);
});
