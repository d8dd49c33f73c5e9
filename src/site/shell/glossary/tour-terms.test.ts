import { expect, test } from 'vitest';
import { loadTour } from '../../../activities/chapter/load-lesson';
import { TOURS } from '../../../content/tours/catalog';
import { GLOSSARY_TEXTS } from '../../../i18n/faq-text-loaders';
import { markGlossaryTerms } from './find-terms';

/** These steps have bold text that isn't a glossary term, such as a word that's only emphasized. */
const STRESSED = ['users', 'random', 'never', 'commits', 'kept', 'first-without', 'assumption', 'later-terms', 'both'];

test.each(['en', 'zh-CN'])('in %s, each term that a tour sets in bold opens its line', async (language) => {
  const glossary = await GLOSSARY_TEXTS.load(language);
  const tours = await Promise.all(TOURS.map(({ id }) => loadTour(language, id)));
  const isExplained = (text: string) => markGlossaryTerms([text], glossary)[0].some((part) => typeof part !== 'string');
  const unexplained = tours
    .flatMap(({ steps }) => steps)
    .filter(
      ({ id, sentence }) =>
        !STRESSED.includes(id) && sentence.spans.some(({ bold, text }) => bold && !isExplained(text)),
    );
  expect(unexplained.map(({ sentence }) => sentence.text)).toEqual([]);
});
