import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { Entry, Operation } from '../cluster-model';
import {
  applyEntryToKeyValueStore,
  cloneKeyValueStore,
  createKeyValueStore,
  type KeyValueAnswer,
  type KeyValueStore,
  keyValueContents,
} from './key-value-store';

const put = (value: string): Operation => ({ type: 'put', key: 'x', value });
const add = (value: string): Operation => ({ type: 'append', key: 'x', value });
const get: Operation = { type: 'get', key: 'x' };

function applied(
  store: KeyValueStore,
  serial: number,
  operation: Operation,
  client = 1,
  oldest = serial,
): KeyValueAnswer {
  const command = { type: 'client', client, serial, oldest, operation } as const;
  return applyEntryToKeyValueStore(store, { index: 1, term: 1, command, previous: null, jump: null } satisfies Entry);
}

const apply = (...of: Parameters<typeof applied>): string | null => applied(...of).value;

describe('operations', () => {
  test('return the resulting value', () => {
    const store = createKeyValueStore();

    const answers = [get, put('a'), get, add('b'), get].map((operation, i) => apply(store, i + 1, operation));

    expect(answers).toEqual([null, 'a', 'a', 'ab', 'ab']);
  });

  test('an append to a missing key starts with the empty string', () => {
    expect(apply(createKeyValueStore(), 1, add('b'))).toBe('b');
  });

  test('an inc adds to the current value, and fails on non-numeric text', () => {
    const store = createKeyValueStore();
    const inc: Operation = { type: 'inc', key: 'x' };

    expect([apply(store, 1, inc), apply(store, 2, inc)]).toEqual(['1', '2']);
    apply(store, 3, put('07'));
    expect(applied(store, 4, inc)).toEqual({ value: '07', ok: false });
    expect(store.values.get('x')).toBe('07');
  });

  test('a cas writes only if it finds the expected value, and returns what it found', () => {
    const store = createKeyValueStore();
    const cas = (expected: string | null, value: string): Operation => ({ type: 'cas', key: 'x', expected, value });

    expect(applied(store, 1, cas('a', 'b'))).toEqual({ value: null, ok: false });
    expect(applied(store, 2, cas(null, 'a'))).toEqual({ value: 'a', ok: true });
    expect(applied(store, 3, cas('b', 'c'))).toEqual({ value: 'a', ok: false });
  });

  test('with the rule broken, a duplicate is executed again', () => {
    const store = createKeyValueStore();
    const command = { type: 'client', client: 1, serial: 1, oldest: 1, operation: add('a') } as const;
    const entry = { index: 1, term: 1, command, previous: null, jump: null } satisfies Entry;

    expect([
      applyEntryToKeyValueStore(store, entry, true).value,
      applyEntryToKeyValueStore(store, entry, true).value,
    ]).toEqual(['a', 'aa']);
  });

  test('a no-op entry changes nothing', () => {
    const store = createKeyValueStore();

    applyEntryToKeyValueStore(store, { index: 1, term: 1, command: { type: 'noop' }, previous: null, jump: null });

    expect(store).toEqual(createKeyValueStore());
  });
});

// Clients number their commands; the state machine remembers the last ones and their answers (§8, D§6.3).
describe('a duplicate', () => {
  test('gets the first answer and is not executed again', () => {
    const store = createKeyValueStore();
    const first = apply(store, 1, add('a'));
    apply(store, 1, put('z'), 2);

    const second = apply(store, 1, add('a'));

    expect([first, second]).toEqual(['a', 'a']);
    expect(store.values.get('x')).toBe('z');
  });

  test('of a read that found nothing finds nothing again', () => {
    const store = createKeyValueStore();
    apply(store, 1, get);
    apply(store, 1, put('a'), 2);

    expect(apply(store, 1, get)).toBeNull();
  });

  test('of an operation whose answer the client has is ignored', () => {
    const store = createKeyValueStore();
    apply(store, 1, add('a'));
    apply(store, 2, add('b'));

    apply(store, 1, add('a'));

    expect(store.values.get('x')).toBe('ab');
  });

  test('is recognized per client', () => {
    const store = createKeyValueStore();

    expect([apply(store, 1, add('a'), 1), apply(store, 1, add('a'), 2)]).toEqual(['a', 'aa']);
  });

  test('answers are forgotten once the client has them', () => {
    const store = createKeyValueStore();
    for (let serial = 1; serial <= 50; serial++) apply(store, serial, add('a'), 1, Math.max(1, serial - 3));

    expect([...(store.sessions.get(1)?.answers.keys() ?? [])]).toEqual([47, 48, 49, 50]);
  });

  test('each operation takes effect once, whatever is duplicated', async () => {
    const order = fc.array(fc.integer({ min: 1, max: 12 }), { maxLength: 60 });
    await fc.assert(
      fc.property(order, (serials) => {
        const store = createKeyValueStore();
        for (const serial of serials) apply(store, serial, add(`${serial},`), 1, 1);
        const expected = [...new Set(serials)].map((serial) => `${serial},`).join('');
        expect(store.values.get('x') ?? '').toBe(expected);
      }),
    );
  });
});

describe('a copy', () => {
  test('is independent of the original', () => {
    const original = createKeyValueStore();
    apply(original, 1, put('a'));
    const copy = cloneKeyValueStore(original);

    apply(original, 2, put('b'));
    apply(copy, 2, put('c'));
    apply(copy, 3, put('d'));

    expect([original.values.get('x'), copy.values.get('x')]).toEqual(['b', 'd']);
    expect([...(original.sessions.get(1)?.answers ?? [])]).toEqual([[2, { value: 'b', ok: true }]]);
  });

  test('of a copy is independent too', () => {
    const original = createKeyValueStore();
    const second = cloneKeyValueStore(cloneKeyValueStore(original));

    apply(second, 1, put('a'));

    expect(original.values.size).toBe(0);
  });

  test('of the contents does not change later', () => {
    const store = createKeyValueStore();
    apply(store, 1, put('a'));
    const contents = keyValueContents(store);

    apply(store, 2, put('b'));

    expect([...contents]).toEqual([['x', 'a']]);
  });
});
