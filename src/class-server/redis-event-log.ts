/**
 * The log of a class as a Redis stream. Each process keeps the events that it has read and restores them if Redis loses
 * its data. An event may therefore be in the stream twice; only its first occurrence counts.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  CLASS_IDLE_EXPIRY_SECONDS,
  type ClassEventListener,
  type ClassEventLog,
  type ClassSecrets,
  newClassSecrets,
} from './event-log';

const CLASS_KEY = 'raftarium:class';
const expiration = { type: 'EX', value: CLASS_IDLE_EXPIRY_SECONDS } as const;

/** The timeout of a blocking read, and the delay before reconnecting. */
const BLOCKING_READ_MS = 5000;
const RECONNECT_DELAY_MS = 1000;

async function connect(url: string) {
  // Imported lazily: most classes need no Redis, and its client is as large as the rest of the CLI.
  const { createClient } = await import('@redis/client');
  const socket = { connectTimeout: 5000, socketTimeout: 3 * BLOCKING_READ_MS, reconnectStrategy: false } as const;
  // Commands reject with the same errors.
  return createClient({ url, socket })
    .on('error', () => undefined)
    .connect();
}

type Client = Awaited<ReturnType<typeof connect>>;

function disconnect(client: Client): void {
  if (client.isOpen) client.destroy();
}

interface RedisOptions {
  /** Starts a new class even if the database has one. */
  readonly isNew: boolean;
  readonly warn: (text: string) => void;
}

/** Joins the class in a Redis database, or begins one. Rejects if there is no Redis. */
export async function createRedisClassLog(url: string, { isNew, warn }: RedisOptions): Promise<ClassEventLog> {
  const first = await connect(url);
  try {
    await first.set(CLASS_KEY, JSON.stringify(newClassSecrets('online')), {
      expiration,
      ...(!isNew && { condition: 'NX' }),
    });
    const log = new RedisLog(url, JSON.parse((await first.get(CLASS_KEY)) ?? ''), warn);
    await log.connect();
    return log;
  } finally {
    disconnect(first);
  }
}

class RedisLog implements ClassEventLog {
  readonly code: string;
  readonly key: string;
  private readonly url: string;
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
  private lastRead = '0';
  private isReplaced = false;
  private isClosed = false;

  constructor(url: string, { code, key }: ClassSecrets, warn: RedisOptions['warn']) {
    this.code = code;
    this.key = key;
    this.url = url;
    this.warn = warn;
    this.stream = `${CLASS_KEY}:${code}`;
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
      restore.set(CLASS_KEY, this.secrets, { expiration, ...(lost.length === 0 && { condition: 'NX' }) });
      await restore.expire(this.stream, CLASS_IDLE_EXPIRY_SECONDS).exec();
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
      const counts = this.listener?.(JSON.parse(message.event)) ?? false;
      this.pending.get(message.by)?.resolve(counts);
      this.pending.delete(message.by);
    }
  }

  /** Keeps the class from expiring. Rejects if the database was emptied. */
  private async renew(writer: Client): Promise<void> {
    const [secrets] = await Promise.all([
      writer.get(CLASS_KEY),
      writer.expire(CLASS_KEY, CLASS_IDLE_EXPIRY_SECONDS),
      writer.expire(this.stream, CLASS_IDLE_EXPIRY_SECONDS),
    ]);
    if (secrets === null) throw new Error('its database is empty');
    if (secrets === this.secrets || this.isReplaced) return;
    this.isReplaced = true;
    this.warn('Redis has another class now. Start this command again to join it.');
  }

  readonly follow: ClassEventLog['follow'] = async (onEvent, onAvailable) => {
    this.listener = onEvent;
    for (const event of this.events.values()) onEvent(JSON.parse(event));
    while (!this.isClosed) {
      try {
        if (this.clients === null) {
          await this.connect();
          this.warn('Redis is back.');
          onAvailable(true);
        } else {
          const { reader, writer } = this.clients;
          await this.renew(writer);
          const news = await reader.xRead({ key: this.stream, id: this.lastRead }, { BLOCK: BLOCKING_READ_MS });
          this.receive(news?.[0].messages ?? []);
        }
      } catch (error) {
        if (this.clients !== null) {
          this.warn(`Redis is away: ${(error as Error).message}. The class waits for it, and no answer is lost.`);
          this.disconnect();
          onAvailable(false);
        }
        await sleep(RECONNECT_DELAY_MS, null, { ref: false });
      }
    }
    this.disconnect();
  };

  readonly append: ClassEventLog['append'] = async (event) => {
    const writer = this.clients?.writer;
    if (writer === undefined) throw new Error('Redis is away.');
    // New events must not precede the restored history.
    await this.renew(writer);
    const by = randomUUID();
    return new Promise((resolve, reject) => {
      this.pending.set(by, { resolve, reject });
      writer.xAdd(this.stream, '*', { by, event: JSON.stringify(event) }).catch((error) => {
        this.pending.delete(by);
        reject(error);
      });
    });
  };

  private disconnect(): void {
    for (const client of Object.values(this.clients ?? {})) disconnect(client);
    this.clients = null;
    for (const { reject } of this.pending.values()) reject(new Error('Redis is away.'));
    this.pending.clear();
  }

  readonly isDurable = () => true;

  readonly close = () => {
    this.isClosed = true;
    this.disconnect();
  };
}
