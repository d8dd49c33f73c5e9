import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { AvailabilityTrack } from './AvailabilityTrack';

const period = (from: number, term = 0) => ({ from, leader: term || null, term });

function pathsOf(periods: ReturnType<typeof period>[], from: number, until?: number) {
  const axis = { from, to: from + 100, left: 0, right: 100 };
  const markup = renderToStaticMarkup(<AvailabilityTrack {...{ periods, axis, until }} y={0} />);
  return Object.fromEntries([...markup.matchAll(/class="([^"]+)" d="([^"]+)"/g)].map(([, look, d]) => [look, d]));
}

test('the track has a color for each term, a gap for each outage, and neither before the first leader', () => {
  expect(pathsOf([period(0), period(10, 1), period(40), period(60, 2)], 0, 90)).toEqual({
    'is-start': 'M0.0 0H10.0',
    'term-1': 'M10.0 0H40.0',
    'is-gap': 'M40.0 0H60.0',
    'term-2': 'M60.0 0H90.0',
  });
});

test('a brief outage stays visible, and the track stays within its window', () => {
  expect(pathsOf([period(0), period(10, 1), period(250), period(250.1, 2), period(400)], 200)).toEqual({
    'term-1': 'M0.0 0H50.0',
    'is-gap': 'M50.0 0H53.0',
    'term-2': 'M53.0 0H100.0',
  });
});
