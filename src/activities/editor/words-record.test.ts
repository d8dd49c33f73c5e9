import { expect, test } from 'vitest';
import { draftTexts } from '../../i18n/en/scenario-text/drafts';
import { checkWords } from './changed-steps';
import { EMPTY_RECORD, readWordsRecord } from './words-record';

const STORY = `# Mine
servers 3
> Entry 1 stays behind.
elect S1
write x←1, replies lost
point at S2 entry 1 "Stored"
point at S1 "Waiting"
? What now?
- [x] An election
- [ ] Nothing
> An election.
crash S1
S2 times out
`;

// Saved records hold these hashes. If they change, every saved word gets a mark, so the record needs a new version.
test('the facts of version 1 keep their hashes', () => {
  const { words } = checkWords(EMPTY_RECORD, { text: STORY }, draftTexts)?.record ?? EMPTY_RECORD;
  expect(words.map(({ key, facts }) => `${key} ${facts}`)).toMatchInlineSnapshot(`
    [
      "2a6e3614c11301dc 69fabb9ca85d58cd,3b0da703f4d3174f",
      "c5ef88be64186125 a98d5bb39f8020e4",
      "1bc74a67193c8d72 4c778cb9bc214bd2",
      "e209e1da8f6c0ad5 8a144561db209ef8",
      "20f536849fe574bb 1451269dd2435573",
      "f774ba0510e0002b 28840949d9eb0cca",
    ]
  `);
});

test('a record survives JSON, and a damaged or newer one starts over', () => {
  const stored = JSON.parse(JSON.stringify(checkWords(EMPTY_RECORD, { text: STORY }, draftTexts)?.record));
  expect(readWordsRecord(stored).words).toHaveLength(6);
  for (const other of [undefined, 3, { ...stored, version: 2 }, { ...stored, words: [{ key: 1 }] }])
    expect(readWordsRecord(other)).toBe(EMPTY_RECORD);
});
