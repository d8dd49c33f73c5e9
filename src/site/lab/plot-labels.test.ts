import { expect, it } from 'vitest';
import { LAB_TEXTS, LANGUAGES } from '../../i18n';
import { EXPERIMENTS, type Experiment, experimentSeriesOf } from '../../lab';
import { ANY_TEXT, en, exactly, zh } from '../../testing/wording';
import { CUSTOM_EXPERIMENT } from './lab-address';
import { seriesName } from './plot-labels';

const OWN_READS: Experiment = {
  ...CUSTOM_EXPERIMENT,
  base: 'reads',
  measure: 'staleness',
  sweep: { parameter: 'reads', values: [0] },
};

async function namesIn(language: 'en' | 'zh-CN'): Promise<string[]> {
  const texts = await LAB_TEXTS.load(language);
  return [...EXPERIMENTS, CUSTOM_EXPERIMENT, OWN_READS].flatMap((one) =>
    experimentSeriesOf(one).map((line) => seriesName(texts, one, line)),
  );
}

it.each(LANGUAGES)('every experiment and each of its variants has texts in %s', async (language) => {
  const { experiments } = await LAB_TEXTS.load(language);
  // Figure 16's variants need no texts, because they're named after their settings.
  const wordless = EXPERIMENTS.flatMap(({ id, variants }) => {
    const named = experiments[id]?.variants;
    if (named === undefined) return [id];
    return id === 'figure-16' ? [] : variants.filter((one) => !(one.id in named)).map((one) => `${id}: ${one.id}`);
  });
  expect(wordless, 'describe these experiments in lab.ts').toEqual([]);
});

it('the second part of a label starts in lower case, except for names', async () => {
  const names = await namesIn('en');
  expect(names).toContainEqual(
    expect.stringMatching(
      exactly(`${en.lab.experiments.continents.variants?.leader1}, ${ANY_TEXT} ${en.lab.regions[0]}`),
    ),
  );
  for (const name of names) {
    const [, second] = name.split(', ');
    if (second !== undefined) expect(second).toMatch(/^([a-z]|\w*[a-z][A-Z]|\d)/);
  }
});

it('in Chinese there is no space between a word and its number', async () => {
  const names = await namesIn('zh-CN');
  expect(names).toContainEqual(
    expect.stringMatching(
      exactly(`${zh.lab.experiments.continents.variants?.leader1}，${ANY_TEXT}${zh.lab.regions[0]}`),
    ),
  );
  for (const name of names) expect(name).not.toMatch(/在 /);
});
