/**
 * The log of a class as a Redis stream. Each process keeps the events that it has read and restores them if Redis loses
 * its data. An event may therefore be in the stream twice; only its first occurrence counts.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClassRoomEvent } from './class-room';
import {
  CLASS_IDLE_EXPIRY_SECONDS,
  type ClassEventListener,
  type ClassEventLog,
  type ClassSecrets,
  newClassSecrets,
  type StorageTroubleListener,
} from './event-log';
import { requireOptional } from './optional-package';

/** The key of a class's secrets, which is also the prefix of its other keys, and how long they outlive its processes. */
interface Place {
  readonly key: string;
  readonly seconds: number;
}

const CLASS: Place = { key: 'raftarium:class', seconds: CLASS_IDLE_EXPIRY_SECONDS };

/** A rehearsal has its own keys, so that its invented votes stay out of the real class. */
const REHEARSAL: Place = { key: 'raftarium:rehearsal', seconds: 20 };

const expirationOf = ({ seconds }: Place) => ({ type: 'EX', value: seconds }) as const;

/** The timeout of a blocking read, and the delay before reconnecting. */
const BLOCKING_READ_MS = 5000;
const RECONNECT_DELAY_MS = 1000;

/** How many seconds a process may go without renewing its key before it and its phones are considered gone. */
const PRESENCE_SECONDS = 15;

/** Loads the Redis client on demand, because most classes don't need it and it's as large as the rest of the CLI. */
const loadRedisClient = () => requireOptional<typeof import('@redis/client')>('@redis/client');

/** Says what the installed client can't do, or returns null. Version 5.0 ignores `socketTimeout`. */
export function redisClientWarning(
  { version } = requireOptional<{ readonly version: string }>('@redis/client/package.json'),
): string | null {
  return version.startsWith('5.0.')
    ? `Warning: @redis/client ${version} can't detect a Redis server that stops responding, so the class would freeze without a warning instead of reconnecting. To fix that, run: npm install @redis/client@latest`
    : null;
}

async function connect(url: string) {
  const { createClient } = loadRedisClient();
  const socket = { connectTimeout: 5000, socketTimeout: 3 * BLOCKING_READ_MS, reconnectStrategy: false } as const;
  // Ignore error events, because commands reject with the same errors.
  return createClient({ url, socket })
    .on('error', () => undefined)
    .connect();
}

type Client = Awaited<ReturnType<typeof connect>>;

function disconnect(client: Client): void {
  if (client.isOpen) client.destroy();
}

interface RedisOptions {
  /** Whether to start a new class even if the database already has one. */
  readonly isNew: boolean;
  readonly isRehearsal?: boolean;
  readonly warn: (text: string) => void;
  readonly presenceSeconds?: number;
}

/** Joins the class in a Redis database, or starts one. Rejects if Redis is unreachable. */
export async function createRedisClassLog(
  url: string,
  options: RedisOptions,
): Promise<ClassEventLog & { readonly hasJoined: boolean }> {
  const place = options.isRehearsal ? REHEARSAL : CLASS;
  const first = await connect(url);
  try {
    const created = await first.set(place.key, JSON.stringify(newClassSecrets('online')), {
      expiration: expirationOf(place),
      ...(!options.isNew && { condition: 'NX' }),
    });
    const log = new RedisLog(url, place, JSON.parse((await first.get(place.key)) ?? ''), options);
    await log.connect();
    return Object.assign(log, { hasJoined: created === null });
  } finally {
    disconnect(first);
  }
}

class RedisLog implements ClassEventLog {
  readonly code: string;
  readonly key: string;
  private readonly url: string;
  private readonly place: Place;
  private readonly warn: RedisOptions['warn'];
  private readonly stream: string;
  private readonly secrets: string;
  /** The JSON of all events that were read, by their ids, in order. */
  private readonly events = new Map<string, string>();
  /** The events of this process that have not come back through the stream yet. */
  private readonly pending = new Map<string, { resolve(counts: boolean): void; reject(error: Error): void }>();
  /** A blocking read occupies its connection, so there are two. Null while Redis is unreachable. */
  private clients: { readonly reader: Client; readonly writer: Client } | null = null;
  private listener: ClassEventListener | null = null;
  private onTrouble: StorageTroubleListener = () => undefined;
  /** The process through which each phone is connected. */
  private readonly phones = new Map<string, { readonly connection: string; readonly process: string }>();
  /**
   * The prefix of this process's event IDs. It changes with each connection to Redis, because the process disconnects
   * its phones whenever it loses Redis.
   */
  private process = '';
  private readonly presenceSeconds: number;
  private checkedPresenceAt = 0;
  private lastRead = '0';
  private isFull = false;
  private isReplaced = false;
  private isClosed = false;

  constructor(
    url: string,
    place: Place,
    { code, key }: ClassSecrets,
    { warn, presenceSeconds = PRESENCE_SECONDS }: RedisOptions,
  ) {
    this.presenceSeconds = presenceSeconds;
    this.code = code;
    this.key = key;
    this.url = url;
    this.place = place;
    this.warn = warn;
    this.stream = `${place.key}:${code}`;
    this.secrets = JSON.stringify({ code, key });
  }

  /** Connects, restores the events that Redis has lost, and reads those that this process has missed. */
  async connect(): Promise<void> {
    const writer = await connect(this.url);
    try {
      const entries = (await writer.xRange(this.stream, '-', '+')) ?? [];
      const stored = new Set(entries.map(({ message }) => message.by));
      const lost = [...this.events].filter(([by]) => !stored.has(by));
      const restore = writer.multi();
      for (const [by, event] of lost) restore.xAdd(this.stream, '*', { by, event });
      // A class with history replaces one that another process started in the emptied database.
      const expiration = expirationOf(this.place);
      restore.set(this.place.key, this.secrets, { expiration, ...(lost.length === 0 && { condition: 'NX' }) });
      this.process = randomUUID();
      restore.set(this.presenceKey(this.process), '', { expiration: { type: 'EX', value: this.presenceSeconds } });
      await restore.expire(this.stream, this.place.seconds).exec();
      this.lastRead = '0';
      this.receive(entries);
      this.clients = { writer, reader: await connect(this.url) };
    } catch (error) {
      disconnect(writer);
      throw error;
    }
  }

  private receive(entries: readonly { readonly id: string; readonly message: Record<string, string> }[]): void {
    for (const { id, message } of entries) {
      this.lastRead = id;
      if (this.events.has(message.by)) continue;
      this.events.set(message.by, message.event);
      const event: ClassRoomEvent = JSON.parse(message.event);
      this.trackPhone(event, message.by);
      const counts = this.listener?.(event) ?? false;
      this.pending.get(message.by)?.resolve(counts);
      this.pending.delete(message.by);
    }
  }

  private trackPhone(event: ClassRoomEvent, by: string): void {
    if (event.type === 'join')
      this.phones.set(event.phone, { connection: event.connection, process: by.split(' ')[0] });
    if (event.type === 'leave' && this.phones.get(event.phone)?.connection === event.connection)
      this.phones.delete(event.phone);
  }

  private presenceKey(process: string): string {
    return `${this.stream}:process:${process}`;
  }

  /** Renews this process's presence key, and disconnects the phones of processes whose key has expired. */
  private async checkPresence(writer: Client): Promise<void> {
    if (performance.now() - this.checkedPresenceAt < (this.presenceSeconds * 1000) / 4) return;
    this.checkedPresenceAt = performance.now();
    const own = this.presenceKey(this.process);
    // EXPIRE works even if Redis is out of memory, but SET doesn't, so the SET detects a full database.
    await writer.expire(own, this.presenceSeconds);
    const expiration = { type: 'EX', value: this.presenceSeconds } as const;
    await this.watchWrite(writer, writer.set(own, '', { expiration })).catch(() => undefined);
    for (const process of new Set([...this.phones.values()].map((phone) => phone.process))) {
      if (await writer.exists(this.presenceKey(process))) continue;
      for (const [phone, { connection, process: through }] of this.phones)
        if (through === process) this.append({ type: 'leave', phone, connection }).catch(() => undefined);
    }
  }

  /** Awaits a write, and reports when Redis starts or stops rejecting writes. */
  private async watchWrite(writer: Client, write: Promise<unknown>): Promise<void> {
    const refusal = await write.then(
      () => null,
      (error: Error) => error,
    );
    if (writer.isReady && this.isFull !== (refusal !== null)) {
      this.isFull = refusal !== null;
      this.warn(refusal === null ? 'Redis takes answers again.' : `Redis takes no answers: ${refusal.message}`);
      this.onTrouble(this.isFull ? 'redisFull' : null);
    }
    if (refusal !== null) throw refusal;
  }

  /** Keeps the class from expiring. Rejects if the database was emptied. */
  private async renew(writer: Client): Promise<void> {
    const [secrets] = await Promise.all([
      writer.get(this.place.key),
      writer.expire(this.place.key, this.place.seconds),
      writer.expire(this.stream, this.place.seconds),
    ]);
    if (secrets === null) throw new Error('its database is empty');
    if (secrets === this.secrets || this.isReplaced) return;
    this.isReplaced = true;
    this.warn('Redis has another class now. Start this command again to join it.');
  }

  readonly follow: ClassEventLog['follow'] = async (onEvent, onTrouble) => {
    this.onTrouble = onTrouble;
    this.listener = onEvent;
    for (const event of this.events.values()) onEvent(JSON.parse(event));
    while (!this.isClosed) {
      try {
        if (this.clients === null) {
          await this.connect();
          this.warn('Redis is back.');
          onTrouble(null);
        } else {
          const { reader, writer } = this.clients;
          await this.renew(writer);
          await this.checkPresence(writer);
          const BLOCK = Math.min(BLOCKING_READ_MS, Math.floor((this.presenceSeconds * 1000) / 3));
          const news = await reader.xRead({ key: this.stream, id: this.lastRead }, { BLOCK });
          this.receive(news?.[0].messages ?? []);
        }
      } catch (error) {
        if (this.clients !== null) {
          this.warn(`Redis is away: ${(error as Error).message}. The class waits for it, and no answer is lost.`);
          this.disconnect();
          onTrouble('redisAway');
        }
        await sleep(RECONNECT_DELAY_MS, null, { ref: false });
      }
    }
    this.disconnect();
  };

  readonly append: ClassEventLog['append'] = async (event) => {
    const writer = this.clients?.writer;
    if (writer === undefined) throw new Error('Redis is away.');
    // `renew` rejects if the database was emptied, so that a new event can't be stored before the history is restored.
    await this.renew(writer);
    const by = `${this.process} ${randomUUID()}`;
    return new Promise((resolve, reject) => {
      this.pending.set(by, { resolve, reject });
      this.watchWrite(writer, writer.xAdd(this.stream, '*', { by, event: JSON.stringify(event) })).catch((error) => {
        this.pending.delete(by);
        reject(error);
      });
    });
  };

  private disconnect(): void {
    for (const client of Object.values(this.clients ?? {})) disconnect(client);
    this.clients = null;
    this.isFull = false;
    for (const { reject } of this.pending.values()) reject(new Error('Redis is away.'));
    this.pending.clear();
  }

  readonly isDurable = () => true;

  readonly close = () => {
    this.isClosed = true;
    this.disconnect();
  };
}
