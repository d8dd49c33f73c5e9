import { expect, test } from 'vitest';
import { FAQ_QUESTIONS, FAQ_TOPICS } from '../../content/faq';
import { LANGUAGES, loadTexts } from '../../i18n';
import { loadFaqTexts } from '../../i18n/faq-text-loaders';
import { loadLinkTitles } from './link-titles';

test.each(LANGUAGES)('every question has words in %s, and leads on to places that exist', async (language) => {
  const topics = FAQ_TOPICS.map(({ id }) => id);
  const words = await loadFaqTexts(language, topics);
  expect(Object.keys(words).sort()).toEqual(FAQ_QUESTIONS.map(({ id }) => id).sort());
  for (const { id, next } of FAQ_QUESTIONS) {
    expect(next.length, id).toBeGreaterThan(0);
    expect(next, id).not.toContain(`question=${id}`);
    for (const place of await loadLinkTitles(language, next)) {
      expect(place.title, `${id} leads to ${place.address}`).not.toBe(place.address.split('=')[1]);
    }
  }
});

test.each(LANGUAGES)('what a question in %s says to open is in the menu', async (language) => {
  const [{ actions }, words] = await Promise.all([
    loadTexts(language),
    loadFaqTexts(
      language,
      FAQ_TOPICS.map(({ id }) => id),
    ),
  ]);
  const labels = Object.values(actions).map(({ label }) => label.replace('…', ''));
  const names = Object.values(words).flatMap(
    ({ tryIt }) => /(?<=Open ).+?(?= in the menu)|(?<=菜单的“).+?(?=”)/.exec(tryIt)?.[0] ?? [],
  );
  expect(names.length).toBeGreaterThan(0);
  expect(labels).toEqual(expect.arrayContaining(names));
});
