/**
 * One window's copy of the shared registers. The last write wins, ordered by logical timestamps, so lost, repeated or
 * reordered messages do no harm: two replicas agree once they have exchanged their versions.
 */
import {
  isNewerTimestamp,
  type LamportTimestamp,
  type LastWriteWinsValue,
  parseSyncMessage,
  type SyncMessage,
} from './sync-message';

/** Validates a register's value. Returns the value, or undefined if it's invalid. */
export type SyncValueParser = (value: unknown) => unknown;

interface Received {
  /** The registers that others have changed. */
  readonly changed: readonly string[];
  /** The replies to broadcast. */
  readonly answers: readonly SyncMessage[];
}

/** How far a user's write advances the timestamp. It's about as many updates as playback sends in a day. */
const UPDATES_MOST = 2 ** 20;

const NOTHING: Received = { changed: [], answers: [] };

export class LastWriteWinsRegisters {
  private readonly registers = new Map<string, LastWriteWinsValue>();
  private readonly id: string;
  private readonly readers: Readonly<Record<string, SyncValueParser>>;
  private count = 0;

  /** @param readers a parser for each register. Registers without a parser are ignored. */
  constructor(id: string, readers: Readonly<Record<string, SyncValueParser>>) {
    this.id = id;
    this.readers = readers;
  }

  value(name: string): unknown {
    return this.registers.get(name)?.value;
  }

  /** Writes registers and returns the message to send. Wins over updates by others that have not arrived yet. */
  set(values: Readonly<Record<string, unknown>>): SyncMessage {
    this.count = (Math.floor(this.count / UPDATES_MOST) + 1) * UPDATES_MOST;
    return this.write(values);
  }

  /** Like `set`, but for changes that the user didn't make, such as the passing of time. */
  update(values: Readonly<Record<string, unknown>>): SyncMessage {
    this.count++;
    return this.write(values);
  }

  private write(values: Readonly<Record<string, unknown>>): SyncMessage {
    const stamp: LamportTimestamp = { count: this.count, writer: this.id };
    for (const [name, value] of Object.entries(values)) this.registers.set(name, { stamp, value });
    return this.messageWith(Object.keys(values));
  }

  /** Sets defaults for unknown registers; any real write overrides them. Returns the message to send. */
  offer(values: Readonly<Record<string, unknown>>): SyncMessage {
    const names = Object.keys(values).filter((name) => !this.registers.has(name));
    for (const name of names) this.registers.set(name, { stamp: { count: 0, writer: this.id }, value: values[name] });
    return this.messageWith(names);
  }

  /** A message that lists the version of each register. */
  have(): SyncMessage {
    const stamps = Object.fromEntries([...this.registers].map(([name, { stamp }]) => [name, stamp]));
    return { raftarium: 1, type: 'sync:have', stamps };
  }

  /** Applies an untrusted message, and ignores it if it's invalid. */
  receive(data: unknown): Received {
    const message = parseSyncMessage(data);
    if (message?.type === 'sync:set') return this.merge(message.registers);
    return message?.type === 'sync:have' ? this.compare(message.stamps) : NOTHING;
  }

  private merge(registers: Readonly<Record<string, LastWriteWinsValue>>): Received {
    const changed: string[] = [];
    const older: string[] = [];
    for (const [name, { stamp, value }] of Object.entries(registers)) {
      const reader = Object.hasOwn(this.readers, name) ? this.readers[name] : undefined;
      const known = this.registers.get(name);
      const read = reader?.(value);
      if (read === undefined) continue;
      this.count = Math.max(this.count, stamp.count);
      if (isNewerTimestamp(stamp, known?.stamp)) {
        this.registers.set(name, { stamp, value: read });
        changed.push(name);
      } else if (known !== undefined && isNewerTimestamp(known.stamp, stamp)) {
        older.push(name);
      }
    }
    return { changed, answers: older.length === 0 ? [] : [this.messageWith(older)] };
  }

  /** Replies with the registers that the peer is missing, and asks for the ones that are missing here. */
  private compare(stamps: Readonly<Record<string, LamportTimestamp>>): Received {
    const newer = [...this.registers].filter(([name, { stamp }]) => isNewerTimestamp(stamp, stamps[name]));
    const lacks = Object.entries(stamps).some(
      ([name, stamp]) => Object.hasOwn(this.readers, name) && isNewerTimestamp(stamp, this.registers.get(name)?.stamp),
    );
    const missing = newer.length === 0 ? [] : [this.messageWith(newer.map(([name]) => name))];
    return { changed: [], answers: lacks ? [...missing, this.have()] : missing };
  }

  private messageWith(names: readonly string[]): SyncMessage {
    const registers: Record<string, LastWriteWinsValue> = {};
    for (const name of names) {
      const register = this.registers.get(name);
      if (register !== undefined) registers[name] = register;
    }
    return { raftarium: 1, type: 'sync:set', registers };
  }
}
