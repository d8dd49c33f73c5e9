import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { logWithTerms, termsOf, testCommand } from '../../testing/runs/raft-test-helpers';
import {
  appendEntry,
  appendToLog,
  EMPTY_LOG,
  entriesBetween,
  entryAt,
  isUpToDate,
  type Log,
  termAt,
  truncateFrom,
} from './log';

const terms = fc.array(fc.integer({ min: 1, max: 5 }), { maxLength: 60 }).map((list) => list.sort((a, b) => a - b));
const index = fc.integer({ min: -3, max: 70 });

/** Compares a log with a plain array of terms. Indexes start at 1. */
function expectSame(log: Log, model: readonly number[]): void {
  expect(termsOf(log)).toEqual(model);
  expect(log.index).toBe(model.length);
  expect(log.term).toBe(model.at(-1) ?? 0);
}

describe('a log against a plain array', () => {
  test('append', async () => {
    await fc.assert(
      fc.property(terms, (list) => {
        let log = EMPTY_LOG;
        for (const [i, term] of list.entries()) log = appendToLog(log, term, testCommand(i));
        expectSame(log, list);
      }),
    );
  });

  test('entryAt and termAt', async () => {
    await fc.assert(
      fc.property(terms, index, (list, at) => {
        const log = logWithTerms(list);
        const isInside = at >= 0 && at <= list.length;
        expect(entryAt(log, at)?.index ?? null).toBe(isInside ? at : null);
        expect(termAt(log, at)).toBe(at === 0 ? 0 : (list[at - 1] ?? -1));
      }),
    );
  });

  test('truncateFrom', async () => {
    await fc.assert(
      fc.property(terms, index, (list, from) => {
        expectSame(truncateFrom(logWithTerms(list), from), list.slice(0, Math.max(0, from - 1)));
      }),
    );
  });

  test('entriesBetween takes any number for an index', () => {
    const log = logWithTerms([1, 1, 2]);
    expect(entriesBetween(log, Number.NaN, 3)).toEqual([]);
    expect(entriesBetween(log, 1.5, 3).map((entry) => entry.index)).toEqual([2, 3]);
  });

  test('entriesBetween', async () => {
    await fc.assert(
      fc.property(terms, index, index, (list, from, to) => {
        const indexes = list.map((_, i) => i + 1).filter((i) => i >= from && i <= to);
        expect(entriesBetween(logWithTerms(list), from, to).map((entry) => entry.index)).toEqual(indexes);
      }),
    );
  });

  test('any sequence of appends and truncations', async () => {
    const change = fc.oneof(
      fc.record({ append: fc.integer({ min: 1, max: 9 }) }),
      fc.record({ truncate: fc.integer({ min: 1, max: 40 }) }),
    );
    await fc.assert(
      fc.property(fc.array(change, { maxLength: 60 }), (changes) => {
        let log = EMPTY_LOG;
        let model: number[] = [];
        for (const each of changes) {
          if ('append' in each) {
            log = appendToLog(log, each.append, testCommand(0));
            model = [...model, each.append];
          } else {
            log = truncateFrom(log, each.truncate);
            model = model.slice(0, each.truncate - 1);
          }
          expectSame(log, model);
        }
      }),
    );
  });

  test('isUpToDate compares last terms first, then lengths', async () => {
    await fc.assert(
      fc.property(terms, terms, (mine, theirs) => {
        const [lastMine, lastTheirs] = [mine.at(-1) ?? 0, theirs.at(-1) ?? 0];
        const expected = lastTheirs === lastMine ? theirs.length >= mine.length : lastTheirs > lastMine;
        expect(isUpToDate(lastTheirs, theirs.length, logWithTerms(mine))).toBe(expected);
      }),
    );
  });
});

describe('logs as values', () => {
  test('a change leaves the earlier log untouched', () => {
    const log = logWithTerms([1, 2, 3]);

    appendToLog(log, 4, testCommand(4));
    truncateFrom(log, 2);

    expectSame(log, [1, 2, 3]);
  });

  test('truncating to a length returns the same log object of that length', () => {
    const log = logWithTerms([1, 1, 2, 3]);

    expect(truncateFrom(appendToLog(log, 3, testCommand(5)), 5)).toBe(log);
    expect(truncateFrom(log, 9)).toBe(log);
    expect(truncateFrom(log, 1)).toBe(EMPTY_LOG);
  });

  test('an entry that already follows the log is reused, otherwise copied', () => {
    const [shared, foreign] = [logWithTerms([1, 2]), logWithTerms([3, 4])];

    expect(appendEntry(logWithTerms([1]), shared)).toBe(shared);
    expect(appendEntry(logWithTerms([1]), foreign)).not.toBe(foreign);
    expect(termsOf(appendEntry(logWithTerms([1]), foreign))).toEqual([1, 4]);
  });

  test('any entry of a long log is a few steps away', () => {
    let log = EMPTY_LOG;
    for (let i = 1; i <= 100_000; i++) log = appendToLog(log, 1, testCommand(i));

    for (const at of [1, 2, 777, 65_536, 99_999]) {
      let steps = 0;
      for (let entry = log; entry.index > at; steps++) {
        entry = entry.jump !== null && entry.jump.index >= at ? entry.jump : (entry.previous as Log);
      }
      expect(steps).toBeLessThan(60);
      expect(entryAt(log, at)?.index).toBe(at);
    }
  });
});
