import { pairs } from 'd3';
import { renderToStaticMarkup } from 'react-dom/server';
import { expect, test } from 'vitest';
import { outageTexts as texts } from '../../i18n/en/sandbox/outages';
import { OutcomeDots } from './OutcomeDots';

type Outcomes = Parameters<typeof OutcomeDots>[0]['outcomes'];

const NEVER = { length: null, limit: 30_000_000, isSplit: false, isSlow: false };

const plot = (outcomes: Outcomes, original: Outcomes = []) =>
  renderToStaticMarkup(
    <OutcomeDots {...{ outcomes, original, texts }} own={null} ownLabel="" width={360} height={99} />,
  );

test('when nothing recovers, the axis spans the time that the replays waited', () => {
  for (const markup of [plot([NEVER]), plot(['deposed'], [NEVER])]) expect(markup).toContain('>30 s<');
  expect(plot(['deposed'])).not.toContain('>1 ms<');
});

test('a slow round trip is named in place of split votes', () => {
  const markup = plot([{ ...NEVER, isSlow: true }]);
  expect(markup).toContain(texts.slow(1, 1));
  const slow = { ...NEVER, length: 9_000_000, isSlow: true };
  expect(plot([NEVER, slow, slow, 'deposed'])).toContain('In 2 of 3 runs');
  expect(markup).not.toContain(texts.splits(0, 1));
});

test('a lost leader comes with no advice, since the replays don’t show which setting is to blame', () => {
  expect(plot(['deposed'])).not.toMatch(/\bTry\b/);
});

test.each([280, 358, 420])('at a width of %i, the labels of the axis stay apart', (width) => {
  for (let length = 50_000; length < 30_000_000; length *= 1.15)
    for (const rest of [[], [NEVER]]) {
      const outcomes = [{ ...NEVER, length }, ...rest];
      const markup = renderToStaticMarkup(
        <OutcomeDots {...{ outcomes, texts, width }} own={null} ownLabel="" height={99} />,
      );
      // At 12 px, a character of these labels is about 6 px wide.
      const labels = [...markup.matchAll(/<text x="([\d.]+)" y="96">([^<]+)/g)].map(([, x, text]) => ({
        left: Number(x) - 3 * text.length,
        right: Number(x) + 3 * text.length,
      }));
      expect(labels.length).toBeGreaterThanOrEqual(2 + rest.length);
      for (const [one, next] of pairs(labels)) expect(next.left - one.right, `${length}`).toBeGreaterThanOrEqual(6);
    }
});
