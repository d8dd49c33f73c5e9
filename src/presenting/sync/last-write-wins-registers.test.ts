import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { LastWriteWinsRegisters, type SyncValueParser } from './last-write-wins-registers';
import { parseSyncMessage, type SyncMessage } from './sync-message';

const number: SyncValueParser = (value) => (Number.isSafeInteger(value) ? value : undefined);
const NAMES = ['run', 'time', 'show'] as const;
const READERS = { run: number, time: number, show: number };
const IDS = ['a', 'b', 'c'];

interface Write {
  readonly type: 'set' | 'update';
  readonly who: number;
  readonly names: readonly string[];
  readonly value: number;
}

/** An event of the test: a write, a status message, or a message that arrives, is duplicated or lost. */
type Event =
  | Write
  | { readonly type: 'have'; readonly who: number }
  | { readonly type: 'arrive' | 'twice' | 'lost'; readonly at: number };

const who = fc.nat(IDS.length - 1);
const event: fc.Arbitrary<Event> = fc.oneof(
  fc.record({
    type: fc.constantFrom('set' as const, 'update' as const),
    who,
    names: fc.uniqueArray(fc.constantFrom(...NAMES), { minLength: 1 }),
    value: fc.nat(9),
  }),
  fc.record({ type: fc.constant('have' as const), who }),
  fc.record({ type: fc.constantFrom('arrive' as const, 'twice' as const, 'lost' as const), at: fc.nat(50) }),
);

interface Letter {
  readonly to: number;
  readonly message: SyncMessage;
}

class World {
  readonly replicas = IDS.map((id) => new LastWriteWinsRegisters(id, READERS));
  letters: Letter[] = [];
  posted = 0;

  post(from: number, messages: readonly SyncMessage[]): void {
    for (const message of messages) {
      this.posted++;
      IDS.forEach((_, to) => {
        if (to !== from) this.letters.push({ to, message: JSON.parse(JSON.stringify(message)) });
      });
    }
  }

  deliver({ to, message }: Letter): void {
    this.post(to, this.replicas[to].receive(message).answers);
  }

  happen(one: Event): void {
    if ('names' in one) {
      const values = Object.fromEntries(one.names.map((name) => [name, one.value]));
      this.post(one.who, [this.replicas[one.who][one.type](values)]);
    } else if (one.type === 'have') {
      this.post(one.who, [this.replicas[one.who].have()]);
    } else if (this.letters.length > 0) {
      const at = one.at % this.letters.length;
      const letter = this.letters[at];
      if (one.type !== 'twice') this.letters.splice(at, 1);
      if (one.type !== 'lost') this.deliver(letter);
    }
  }

  /** Every replica sends its versions once, and all messages arrive. */
  settle(): void {
    this.post(0, [this.replicas[0].have()]);
    this.post(1, [this.replicas[1].have()]);
    this.post(2, [this.replicas[2].have()]);
    for (let n = 0; this.letters.length > 0; n++) {
      if (n > 5000) throw new Error('They never come to rest.');
      const [next] = this.letters.splice(0, 1);
      this.deliver(next);
    }
  }

  states(): unknown[] {
    return this.replicas.map((replica) => [replica.have(), NAMES.map((name) => replica.value(name))]);
  }
}

describe('replicas that lost, duplicated or reordered messages', () => {
  test('converge after exchanging their versions, and then go silent', async () => {
    await fc.assert(
      fc.property(fc.array(event, { maxLength: 60 }), (events) => {
        const world = new World();
        for (const one of events) world.happen(one);
        world.letters = [];
        world.settle();
        const [first, ...others] = world.states();
        for (const other of others) expect(other).toEqual(first);
        const before = world.posted;
        world.settle();
        expect(world.posted - before).toBe(3);
      }),
      { numRuns: 400 },
    );
  });

  test('converge without further messages when everything arrives, in any order', async () => {
    await fc.assert(
      fc.property(fc.array(event.filter(({ type }) => ['set', 'update', 'arrive'].includes(type))), (events) => {
        const world = new World();
        for (const one of events) world.happen(one);
        while (world.letters.length > 0) world.happen({ type: 'arrive', at: 7 });
        const [first, ...others] = world.states();
        for (const other of others) expect(other).toEqual(first);
      }),
    );
  });

  test('would diverge if the last arrival won: the test can fail', () => {
    const late = new LastWriteWinsRegisters('a', READERS);
    const early = late.set({ time: 1 });
    const later = late.set({ time: 2 });
    const other = new LastWriteWinsRegisters('b', READERS);
    other.receive(later);
    expect(other.receive(early).changed).toEqual([]);
    expect(other.value('time')).toBe(2);
  });
});

describe('an invalid message', () => {
  test('changes nothing and never throws', async () => {
    const replica = new LastWriteWinsRegisters('a', READERS);
    replica.set({ time: 5 });
    const before = replica.have();
    await fc.assert(
      fc.property(fc.anything(), (data) => {
        expect(replica.receive(data)).toEqual({ changed: [], answers: [] });
      }),
      { numRuns: 500 },
    );
    expect(replica.have()).toEqual(before);
  });

  test('is rejected: unknown registers, invalid values, stamps out of range, too much data', () => {
    const replica = new LastWriteWinsRegisters('a', READERS);
    const set = (registers: unknown) => replica.receive({ raftarium: 1, type: 'sync:set', registers }).changed;
    const stamp = { count: 1, writer: 'b' };
    expect(set({ other: { stamp, value: 1 } })).toEqual([]);
    expect(set({ time: { stamp, value: 'soon' } })).toEqual([]);
    expect(set({ time: { stamp: { count: -1, writer: 'b' }, value: 1 } })).toEqual([]);
    expect(set({ time: { stamp: { count: 2 ** 60, writer: 'b' }, value: 1 } })).toEqual([]);
    expect(set({ time: { stamp: { count: 1, writer: 'x'.repeat(41) }, value: 1 } })).toEqual([]);
    expect(set(Object.fromEntries(Array.from({ length: 40 }, (_, i) => [`n${i}`, { stamp, value: 1 }])))).toEqual([]);
    expect(set(JSON.parse('{"__proto__":{"stamp":{"count":1,"writer":"b"},"value":1}}'))).toEqual([]);
    expect(parseSyncMessage({ raftarium: 2, type: 'sync:bye', id: 'b' })).toBeNull();
    expect(parseSyncMessage({ raftarium: 1, type: 'sync:here', id: 'b', role: 'king', digest: '' })).toBeNull();
    expect(set({ time: { stamp, value: 1 } })).toEqual(['time']);
  });
});

test('an offered default yields to any real write, whichever arrives first', () => {
  const [a, b] = ['a', 'zz'].map((id) => new LastWriteWinsRegisters(id, READERS));
  const written = a.set({ run: 1 });
  const offered = b.offer({ run: 2, time: 3 });
  expect(a.receive(offered).changed).toEqual(['time']);
  expect(b.receive(written).changed).toEqual(['run']);
  expect([a, b].map((one) => [one.value('run'), one.value('time')])).toEqual([
    [1, 3],
    [1, 3],
  ]);
  // `offer` only sets a default, so it does not replace a known value.
  b.offer({ run: 9 });
  expect(b.value('run')).toBe(1);
});
