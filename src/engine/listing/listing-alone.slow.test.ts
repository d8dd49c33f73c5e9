/** A cluster that runs nothing but the listing, on a network that shares no code with the simulator. */
import { expect, test } from 'vitest';
import { EMPTY_LOG, entryAt, type Message } from '../raft';
import { seededRandomBetween } from '../utils';
import { type AnyLine, type Disk, execute, type ListingEvent, LOST_MEMORY } from './interpreter';
import { LISTING } from './listing';
import { listingFor } from './variants';

const CHAOTIC_EVENTS = 1500;
const CALM_ROUNDS = 20;

/** Runs a random scenario. Returns a description of what went wrong, or null. */
function runAlone(listing: readonly AnyLine[], seed: number, size: number): string | null {
  let draws = 0;
  const below = (limit: number) => seededRandomBetween(seed, 0, draws++, 0, limit - 1);
  const ids = Array.from({ length: size }, (_, i) => i + 1);
  const disks = new Map<number, Disk>(ids.map((id) => [id, { currentTerm: 0, votedFor: null, log: EMPTY_LOG }]));
  const memory = new Map(ids.map((id) => [id, LOST_MEMORY]));
  const network: Message[] = [];
  const leaders = new Map<number, number>();
  const applied = new Map<number, string>();
  let serial = 0;
  let fault: string | null = null;

  const restart = (me: number) => {
    memory.set(me, LOST_MEMORY);
    handle(me, { type: 'restart', disk: disks.get(me)! });
  };

  function handle(me: number, event: ListingEvent, crashesInWrite = false): void {
    const setting = { me, peers: ids.filter((id) => id !== me), batchMax: 2 };
    const { after, effects } = execute(listing, setting, memory.get(me)!, event);
    const isLost = crashesInWrite && effects.some(({ type }) => type === 'save');
    const isHeld = effects.some(({ type }) => type === 'holdMessages');
    memory.set(me, after);
    for (const effect of effects) {
      if (effect.type === 'save' && !isLost) disks.set(me, effect.disk);
      if (effect.type === 'send' && !(isLost && isHeld)) {
        const asReply = effect.fields.type?.endsWith('Response') ? { re: 0 } : {};
        network.push({ ...effect.fields, ...asReply, from: me, to: effect.to } as Message);
      }
      if (effect.type !== 'apply') continue;
      const entry = entryAt(after.log, effect.index);
      const text = JSON.stringify([entry?.term, entry?.command]);
      if ((applied.get(effect.index) ?? text) !== text) fault = `two entries applied at ${effect.index}`;
      applied.set(effect.index, text);
    }
    if (after.role === 'leader') {
      if ((leaders.get(after.currentTerm) ?? me) !== me) fault = `two leaders in term ${after.currentTerm}`;
      leaders.set(after.currentTerm, me);
    }
    if (isLost) restart(me);
  }

  const leads = (id: number) => memory.get(id)!.role === 'leader';
  const timeOut = (id: number) => handle(id, { type: leads(id) ? 'heartbeatTimeout' : 'electionTimeout' });
  const command = (id: number) =>
    handle(id, { type: 'client', client: 1, serial: ++serial, oldest: 0, operation: { type: 'inc', key: 'x' } });
  const deliverAll = () => {
    for (let message = network.shift(); message !== undefined; message = network.shift()) handle(message.to, message);
  };

  ids.forEach(restart);
  for (let i = 0; i < CHAOTIC_EVENTS && fault === null; i++) {
    const id = 1 + below(size);
    const dice = below(100);
    if (dice < 2) restart(id);
    else if (dice < 6 || network.length === 0) timeOut(id);
    else if (dice < 16) command(id);
    else {
      const at = below(network.length);
      const message = network[at];
      // A message that stays in the network can be delivered again.
      if (below(10) > 0) network.splice(at, 1);
      if (below(10) > 1) handle(message.to, message, below(20) === 0);
    }
  }

  // Once the failures stop, a new command must be applied everywhere.
  for (let round = 0; round < CALM_ROUNDS && fault === null; round++) {
    ids.filter(leads).forEach(timeOut);
    deliverAll();
    const leader = ids.find(leads);
    if (leader === undefined) {
      timeOut(ids[round % size]);
      deliverAll();
      continue;
    }
    command(leader);
    deliverAll();
    timeOut(leader);
    deliverAll();
    const { log } = memory.get(leader)!;
    if (leads(leader) && ids.every((id) => memory.get(id)!.lastApplied === log.index)) return fault;
  }
  return fault ?? 'no progress';
}

const SEEDS = Array.from({ length: 200 }, (_, i) => i + 1);

test('the listing alone is safe under loss, duplication, reordering and crashes, and live afterwards', () => {
  expect(SEEDS.flatMap((seed) => runAlone(LISTING, seed, 2 + (seed % 4)) ?? [])).toEqual([]);
});

test.each(['voteTwice', 'noElectionRestriction', 'noTruncate'] as const)('the same network exposes %s', (rule) => {
  const broken = listingFor({ noop: true, off: [rule] });
  expect(SEEDS.some((seed) => runAlone(broken, seed, 3) !== null)).toBe(true);
});
