import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { arbitraryBookmarkedRun } from '../../testing/arbitrary/arbitrary-run';
import { runsOf } from '../../testing/seeded-sample';
import { type Bookmark, createRaftRun, type Run } from '../sim';
import { seededRandom } from '../utils';
import { parseRunLinkError } from './link-errors';
import { runFromText } from './parse-run-text';
import { runFromJson, runToJson } from './run-json';
import { decodeRun, encodeRun } from './run-link';
import { crc16, fromBase64Url, toBase64Url } from './text-encoding';

const CAPTIONS = [
  'Five followers, and nobody leads. Whose timer runs out first?',
  'S3 stands for election in term 1 and votes for itself.',
  'Three of five votes are a majority, so S3 leads.',
  'A client writes. The entry is only on the leader so far: dashed means not yet committed.',
  'The entry is on three servers, a majority, so the leader commits it and answers.',
];

const lecture: Run = {
  ...createRaftRun(7),
  bookmarks: CAPTIONS.map((caption, i) => ({ at: 100_000 * (i + 1), name: `Step ${i + 1}`, caption, notes: '' })),
};

const codeOf = (text: string) => {
  const found = decodeRun(text);
  return found.ok ? 'opens' : parseRunLinkError(found.error).code;
};

function sealed(bytes: readonly number[]): string {
  const sum = crc16(bytes);
  return toBase64Url([...bytes, sum >> 8, sum & 0xff]);
}

describe('a run with bookmarks', () => {
  test('opens unchanged from its link and from its file', async () => {
    await fc.assert(
      fc.property(arbitraryBookmarkedRun(), (run) => {
        const link = encodeRun(run);
        expect(link).toMatch(/^[\w-]+$/);
        expect(decodeRun(link)).toEqual({ ok: true, value: run });
        expect(runFromJson(runToJson(run))).toEqual({ ok: true, value: run });
      }),
      { numRuns: runsOf(200) },
    );
  });

  test('has a short link', () => {
    const letters = CAPTIONS.join('').length;
    expect(encodeRun(lecture).length).toBeLessThan(letters * 1.05);
    expect(
      encodeRun({ ...createRaftRun(7), bookmarks: [{ at: 300_000, name: 'x', caption: '', notes: '' }] }).length,
    ).toBeLessThan(20);
  });

  test('has a newer version, so that readers without bookmarks reject it clearly', () => {
    expect(fromBase64Url(encodeRun(lecture))?.[0]).toBeGreaterThan(1);
    expect(fromBase64Url(encodeRun(createRaftRun(7)))?.[0]).toBe(1);
  });

  test('opens from published links', () => {
    const found = decodeRun(RECORDED);
    expect(found.ok && found.value.bookmarks).toEqual([
      { at: 250_000, name: 'Start', caption: 'Nobody leads yet.', notes: '' },
      { at: 700_123, name: '领导者', caption: 'S1 当选', notes: 'Ask: who voted?' },
    ]);
  });
});

const RECORDED = 'AgHQBOOj9dyWKiASSeU3RhcnROb2JvZHkgbGVhZHMgeWV0LumihuWvvOiAhVMxIOW9k-mAiUFzazogd2hvIHZvdGVkPw1N4';

describe('invalid bookmarks', () => {
  const wrong = (bookmarks: unknown) => {
    const found = runFromJson(JSON.stringify({ version: 2, seed: 1, bookmarks }));
    return found.ok ? 'opens' : found.error;
  };
  const good: Bookmark = { at: 1, name: 'a', caption: '', notes: '' };

  test('are reported by number and field', () => {
    expect(wrong([good])).toBe('opens');
    expect(wrong([good, { ...good, at: -1 }])).toBe('bookmark 2: at must be between 0 and 1000000000000');
    expect(wrong([{ ...good, name: 'x'.repeat(81) }])).toBe('bookmark 1: name must have at most 80 characters');
    expect(wrong([{ ...good, notes: 5 }])).toBe('bookmark 1: notes must be a string, not 5');
    expect(wrong([])).toBe('bookmarks must not be empty where they are given');
    expect(wrong(new Array(201).fill(good))).toBe('bookmarks must have at most 200 items');
    expect(wrong([{ ...good, html: '' }])).toBe('bookmark 1: "html" is not known here');
  });

  test('in a link never throw, whatever is changed in it', () => {
    const bytes = fromBase64Url(encodeRun(lecture))?.slice(0, -2) ?? [];
    let opened = 0;
    for (let n = 0; n < 4000; n++) {
      const changed = n % 2 === 0 ? [...bytes] : bytes.slice(0, 5 + (seededRandom(5, 1, n) % bytes.length));
      for (let i = 0; i < 1 + (n % 3); i++)
        changed[1 + (seededRandom(6, n, i) % (changed.length - 1))] = seededRandom(7, n, i) & 0xff;
      if (codeOf(sealed(changed)) === 'opens') opened++;
    }
    expect(opened).toBeLessThan(2000);
  });

  test('that claim a huge size cost little', () => {
    const bytes = fromBase64Url(encodeRun(lecture))?.slice(0, -2) ?? [];
    const filled = [...bytes.slice(0, 12), ...new Array<number>(140_000).fill(0xff)];
    expect(codeOf(sealed(filled))).toMatch(/damaged|newer/);
  });

  test('in a file are rejected with one sentence', () => {
    const found = runFromText(`#run=${encodeRun(lecture).slice(0, -1)}`);
    expect(found.ok ? 'opens' : parseRunLinkError(found.error).code).toBe('damaged');
  });
});
