import { expect, test } from 'vitest';
import { CHAPTERS } from '../content/chapters';
import { LANGUAGES, loadChapterCaptions } from '../i18n';
import { loadAllTextsSync } from '../i18n/all-texts-eager';
import { nonRaftProtocolTexts as english } from '../i18n/en/protocols/protocols';
import { nonRaftProtocolTexts as chinese } from '../i18n/zh/protocols/protocols';
import { panelsMentionedIn } from './panels-mentioned-in-text';

test.each([
  ['en', english],
  ['zh-CN', chinese],
] as const)('%s: what a scenario says about a rule has the button that opens the rules', (language, { scenes }) => {
  const { actions } = loadAllTextsSync(language);
  const tasks = Object.values(scenes).map(({ tryIt }) => tryIt);
  const told = tasks.filter((task) => panelsMentionedIn(task, actions).includes('rules'));
  expect(told).toHaveLength(22);
  expect(tasks.filter((task) => !told.includes(task)).join()).not.toMatch(
    /rule|[Tt]urn .*back on|[Tt]urn off|规则|去掉/,
  );
});

test('the tasks of a chapter have the same buttons in all languages', async () => {
  for (const entry of CHAPTERS) {
    const [first, ...others] = await Promise.all(
      LANGUAGES.map(async (language) => {
        const { tryIt, steps } = await loadChapterCaptions(language, entry.id);
        const { actions } = loadAllTextsSync(language);
        return [tryIt, ...Object.values(steps).map((step) => step.tryIt ?? '')].map((task) =>
          panelsMentionedIn(task, actions),
        );
      }),
    );
    for (const other of others) expect(other, entry.id).toEqual(first);
  }
});
