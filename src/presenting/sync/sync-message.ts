import { isRecord } from '../../engine/utils';

/** A logical timestamp: a growing counter, with the writer's name to break ties. */
export interface LamportTimestamp {
  readonly count: number;
  readonly writer: string;
}

export interface LastWriteWinsValue {
  readonly stamp: LamportTimestamp;
  readonly value: unknown;
}

const ROLES = ['presenter', 'audience', 'preview'] as const;
export type SyncRole = (typeof ROLES)[number];

export type SyncMessage =
  /** The latest known values of these registers. */
  | {
      readonly raftarium: 1;
      readonly type: 'sync:set';
      readonly registers: Readonly<Record<string, LastWriteWinsValue>>;
    }
  /**
   * The sender's version of each register. Peers reply with any newer values, and ask for the ones that they're
   * missing.
   */
  | { readonly raftarium: 1; readonly type: 'sync:have'; readonly stamps: Readonly<Record<string, LamportTimestamp>> }
  /** A heartbeat. `digest` is a hash of the cluster's state, so that windows can tell if they show the same thing. */
  | {
      readonly raftarium: 1;
      readonly type: 'sync:here';
      readonly id: string;
      readonly role: SyncRole;
      readonly digest: string;
    }
  | { readonly raftarium: 1; readonly type: 'sync:bye'; readonly id: string };

const COUNT_MOST = 2 ** 50;
const ID_MOST = 40;
const REGISTERS_MOST = 32;

/**
 * Parses a message, or returns null if it's invalid. Each register's value is checked later, by that register's parser.
 */
export function parseSyncMessage(data: unknown): SyncMessage | null {
  if (!isRecord(data) || data.raftarium !== 1) return null;
  switch (data.type) {
    case 'sync:set': {
      const registers = readTable(data.registers, readRegister);
      return registers === null ? null : { raftarium: 1, type: 'sync:set', registers };
    }
    case 'sync:have': {
      const stamps = readTable(data.stamps, readStamp);
      return stamps === null ? null : { raftarium: 1, type: 'sync:have', stamps };
    }
    case 'sync:here': {
      const { id, role, digest } = data;
      if (!isId(id) || !isId(digest) || !ROLES.includes(role as SyncRole)) return null;
      return { raftarium: 1, type: 'sync:here', id, role: role as SyncRole, digest };
    }
    case 'sync:bye':
      return isId(data.id) ? { raftarium: 1, type: 'sync:bye', id: data.id } : null;
    default:
      return null;
  }
}

export function isNewerTimestamp(a: LamportTimestamp, b: LamportTimestamp | undefined): boolean {
  if (b === undefined) return true;
  return a.count !== b.count ? a.count > b.count : a.writer > b.writer;
}

function readTable<Item>(value: unknown, read: (item: unknown) => Item | null): Readonly<Record<string, Item>> | null {
  if (!isRecord(value)) return null;
  const entries = Object.entries(value);
  if (entries.length > REGISTERS_MOST) return null;
  const found = entries.map(([name, item]) => [name, isId(name) ? read(item) : null]);
  return found.every(([, item]) => item !== null) ? Object.fromEntries(found) : null;
}

function readRegister(value: unknown): LastWriteWinsValue | null {
  const stamp = isRecord(value) ? readStamp(value.stamp) : null;
  return stamp === null || !isRecord(value) ? null : { stamp, value: value.value };
}

function readStamp(value: unknown): LamportTimestamp | null {
  if (!isRecord(value)) return null;
  const { count, writer } = value;
  if (!Number.isSafeInteger(count) || (count as number) < 0 || (count as number) > COUNT_MOST || !isId(writer)) {
    return null;
  }
  return { count: count as number, writer };
}

const isId = (value: unknown): value is string => typeof value === 'string' && value.length <= ID_MOST;
