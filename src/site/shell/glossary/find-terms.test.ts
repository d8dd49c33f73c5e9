import { expect, test } from 'vitest';
import { GLOSSARY_TERMS } from '../../../content/faq/glossary';
import { GLOSSARY_TEXTS } from '../../../i18n/faq-text-loaders';
import { markGlossaryTerms } from './find-terms';

const [en, zh] = await Promise.all(['en', 'zh-CN'].map((language) => GLOSSARY_TEXTS.load(language)));
const marked = (pieces: readonly string[], terms = en) =>
  markGlossaryTerms(pieces, terms).flatMap((piece) =>
    piece.flatMap((part) => (typeof part === 'string' ? [] : [part.text])),
  );

test('marks each term once, in the longest form', () => {
  expect(marked(['The leader’s log has entries. ', 'A second leader has none: its election timeout ran out.'])).toEqual(
    ['leader', 'log', 'entries', 'election timeout'],
  );
  expect(marked(['It determines catalogues and voters.'])).toEqual([]);
  expect(marked(['多数派存下了这个条目，领导者把它提交。多数派必有交集。'], zh)).toEqual([
    '多数派',
    '条目',
    '领导者',
    '提交',
  ]);
});

test('no letter is lost', () => {
  const text = 'Followers vote; the majority of votes makes a leader in term 2.';
  const parts = markGlossaryTerms([text], en)[0].map((part) =>
    typeof part === 'string' ? part : part.before + part.text + part.after,
  );
  expect(parts.join('')).toBe(text);
});

test('a term keeps the marks beside it on its line', () => {
  const bound = (text: string, terms = en) =>
    markGlossaryTerms([text], terms)[0].flatMap((part) =>
      typeof part === 'string' ? [] : [part.before + part.text + part.after],
    );
  expect(bound('It leads term\u00a02 (a majority), with 3\u00a0votes.')).toEqual([
    'term\u00a0',
    'majority)',
    '\u00a0votes.',
  ]);
  expect(bound('已有多数派，所以条目已提交。', zh)).toEqual(['多数派，', '条目', '已提交。']);
});

test('every term has a definition and a step', () => {
  expect(Object.keys(GLOSSARY_TERMS).sort()).toEqual(Object.keys(en).sort());
});
