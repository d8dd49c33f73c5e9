/** A user protocol: its compiled functions, and the API that they can call. */

import type {
  JsonLikeFields,
  JsonLikeValue,
  UserProtocolBehavior,
  UserProtocolInput,
  UserProtocolReply,
  UserProtocolStepResult,
  UserProtocolTypes,
  UserProtocolViolation,
  UserServerAppearance,
  UserServerDisk,
} from '../../engine/protocols/user-defined/behavior-types';
import { formatJsonLikeValue } from '../../engine/protocols/user-defined/format-values';
import type { ClientResponse, Microseconds, ServerHost } from '../../engine/sim';
import { MILLISECOND } from '../../engine/sim';
import { evaluateUserCode, type LoadedUserCode, type UserCodeCallContext } from '../rules/compile';
import { UserCodeException } from '../rules/errors';
import { freezeJsonLikeValue, mutableCopy } from './json-like-values';

const NAMES = ['disk', 'memory', 'start', 'request', 'receive', 'timeout', 'promises', 'show'] as const;

const MAX_MESSAGES_PER_CALL = 200;

interface Effects {
  readonly sent: { readonly to: number; readonly content: JsonLikeFields }[];
  readonly answers: UserProtocolReply[];
  wait: Microseconds | null;
  readonly consoleOutput: string[];
}

type UserCallback = (...values: unknown[]) => unknown;

/**
 * A protocol's source, compiled and ready to run. The constructor throws a `UserCodeException` if the source can't be
 * used.
 */
export class UserProtocolProgram {
  readonly promises: readonly (readonly [name: string, judge: UserCallback])[];
  private readonly loaded: LoadedUserCode;
  private readonly disk: JsonLikeFields;
  private readonly memory: JsonLikeFields;
  private effects: Effects = noEffects();
  private servers: readonly number[] = [];
  /** The acting server's state before the call. */
  private known: JsonLikeFields = {};
  private isShown = true;

  constructor(source: string) {
    this.loaded = evaluateUserCode(source, NAMES, this.tools());
    const { found } = this.loaded;
    if (['start', 'request', 'receive', 'timeout'].every((name) => typeof found[name] !== 'function')) {
      throw new UserCodeException({ type: 'missing', line: null, detail: 'receive' });
    }
    this.disk = this.run(REST, () => freezeJsonLikeValue(found.disk ?? {}, undefined, 'disk')) as JsonLikeFields;
    this.memory = this.run(REST, () => freezeJsonLikeValue(found.memory ?? {}, undefined, 'memory')) as JsonLikeFields;
    const promises = Object.entries((found.promises ?? {}) as Readonly<Record<string, unknown>>);
    this.promises = promises.filter((one): one is [string, UserCallback] => typeof one[1] === 'function');
  }

  /**
   * The behavior of the servers in one run, from its start.
   *
   * @param isShown whether the run is displayed
   */
  script(seed: number, servers: number, isShown: boolean): UserProtocolBehavior {
    this.isShown = isShown;
    this.servers = Array.from({ length: servers }, (_, i) => i + 1);
    return new ProtocolRunner(this, seed, servers);
  }

  /** Calls the user's function for an input. */
  act(
    host: ServerHost<UserProtocolTypes>,
    occasion: UserProtocolInput,
    call: UserCodeCallContext,
  ): UserProtocolStepResult {
    const before = host.server;
    const first = occasion.type === 'start' ? { ...this.memory, ...this.disk, ...before.me, id: host.id } : before.me;
    const me = mutableCopy(first) as Record<string, unknown>;
    me.servers = this.servers;
    me.others = this.servers.filter((id) => id !== host.id);
    this.effects = noEffects();
    this.known = before.me;
    const written = this.loaded.found[occasion.type] as UserCallback | undefined;
    return this.run(call, () => {
      written?.(me, ...argumentsOf(occasion));
      const { servers: _, others: __, ...rest } = me;
      const after = freezeJsonLikeValue({ ...rest, id: host.id }, before.me, 'me') as JsonLikeFields;
      const disk = this.diskOf(after, before.disk);
      const { sent, answers, wait, consoleOutput } = this.effects;
      const look = after === before.me ? before.look : this.look(after);
      return { memory: { me: after, disk, look }, sent, answers, wait, consoleOutput: consoleOutput.join(' ') };
    });
  }

  private diskOf(me: JsonLikeFields, before: UserServerDisk): UserServerDisk {
    const kept = Object.fromEntries(Object.keys(this.disk).map((name) => [name, me[name] ?? null]));
    const fields = freezeJsonLikeValue(kept, before.fields, 'disk') as JsonLikeFields;
    return fields === before.fields
      ? before
      : { fields, look: this.look({ ...this.memory, ...fields, id: me.id }, true) };
  }

  /** A server's appearance, guessed from common field names unless the user's `show` overrides it. */
  private look(me: JsonLikeFields, isDown = false): UserServerAppearance {
    if (!this.isShown) return BLANK_APPEARANCE;
    const { show } = this.loaded.found;
    const own = typeof show === 'function' ? ((show(mutableCopy(me)) ?? {}) as Readonly<Record<string, unknown>>) : {};
    const log = freezeJsonLikeValue(own.log ?? me.log ?? [], undefined, 'log');
    const leads = Boolean(own.leads ?? (me.leader === me.id || me.role === 'leader'));
    return {
      leads: leads && !isDown,
      says: String(own.says ?? me.role ?? '').slice(0, 24),
      term: Math.max(0, Math.floor(Number(own.term ?? me.term ?? 0)) || 0),
      log: (Array.isArray(log) ? (log as readonly JsonLikeValue[]) : [log]).map((one) =>
        formatJsonLikeValue(one).slice(0, 24),
      ),
    };
  }

  /**
   * Checks a property, and returns null if it holds. It's violated if its function returns a string, or a falsy value
   * other than undefined. The result is then the start of that string, or an empty one.
   */
  judge(judge: UserCallback, facts: object, call: UserCodeCallContext): string | null {
    const answer = this.run(call, () => judge(facts));
    if (typeof answer === 'string') return answer.slice(0, 200);
    return answer === undefined || answer ? null : '';
  }

  private run<T>(call: UserCodeCallContext, work: () => T): T {
    return this.loaded.run(call, work);
  }

  /** The API that user code can call. Invalid arguments throw an error at the caller's line. */
  private tools(): Readonly<Record<string, unknown>> {
    const send = (to: unknown, message: unknown) => {
      // Messages often repeat the server's state, so its frozen parts are reused.
      const content = freezeJsonLikeValue(message, this.known, 'The message');
      if (typeof content !== 'object' || content === null || Array.isArray(content)) {
        throw new TypeError('send needs a message with fields, as in send(2, { vote: true }).');
      }
      for (const id of Array.isArray(to) ? to : [to]) {
        if (!this.servers.includes(id as number)) throw new RangeError(`send: there is no server ${id}.`);
        if (this.effects.sent.length >= MAX_MESSAGES_PER_CALL) throw new RangeError('send: too many messages at once.');
        this.effects.sent.push({ to: id as number, content: content as JsonLikeFields });
      }
    };
    const reply = (write: unknown, answer: UserProtocolReply['answer']) => {
      const id = /^C([1-9])-(\d{1,9})$/.exec(String((write as { id?: unknown } | null)?.id));
      if (id === null) throw new TypeError('answer and redirect need the write that the client asked for.');
      const kept = freezeJsonLikeValue(write, undefined, 'The write') as JsonLikeFields;
      this.effects.answers.push({ client: Number(id[1]), serial: Number(id[2]), write: kept, answer });
    };
    const wait = (from: unknown, to: unknown = from) => {
      const length = Number(from) + (Number(to) - Number(from)) * this.loaded.random();
      if (!(length >= 1 && length <= 3_600_000)) throw new RangeError('wait needs milliseconds, from 1 on.');
      this.effects.wait = Math.round(length * MILLISECOND);
    };
    const log = (...values: unknown[]) => {
      const text = values.map((value) => formatJsonLikeValue(freezeJsonLikeValue(value, undefined, 'console.log')));
      this.effects.consoleOutput.push(text.join(' ').slice(0, 200));
    };
    return {
      send,
      answer: (write: unknown) => reply(write, 'done'),
      redirect: (write: unknown, to: unknown = null) =>
        reply(write, this.servers.includes(to as number) ? (to as number) : null),
      wait,
      console: { log, info: log, warn: log, error: log, debug: log },
    };
  }
}

/** A placeholder appearance for fuzzing, which draws nothing. */
const BLANK_APPEARANCE: UserServerAppearance = { leads: false, says: '', term: 0, log: [] };

const REST: UserCodeCallContext = { seed: 0, now: 0 };

const noEffects = (): Effects => ({ sent: [], answers: [], wait: null, consoleOutput: [] });

function argumentsOf(occasion: UserProtocolInput): readonly unknown[] {
  if (occasion.type === 'request') return [mutableCopy(occasion.write)];
  return occasion.type === 'receive' ? [mutableCopy(occasion.message)] : [];
}

/** Runs the servers of one run and checks the protocol's properties. */
class ProtocolRunner implements UserProtocolBehavior {
  private readonly program: UserProtocolProgram;
  private readonly seed: number;
  private readonly hosts: (ServerHost<UserProtocolTypes> | undefined)[];
  /** The writes that have been acknowledged to clients. */
  private answered: readonly JsonLikeFields[] = [];
  private readonly answers = new Map<string, JsonLikeFields>();
  private was: JsonLikeFields = {};
  /** Whether the latest call started a server or changed its state. */
  private hasUncheckedChanges = true;
  private readonly disks: UserServerDisk[] = [];
  private readonly broken = new Set<string>();

  constructor(program: UserProtocolProgram, seed: number, servers: number) {
    this.program = program;
    this.seed = seed;
    this.hosts = new Array(servers);
  }

  carryOut(
    host: ServerHost<UserProtocolTypes>,
    occasion: UserProtocolInput,
    now: Microseconds,
  ): UserProtocolStepResult {
    this.hosts[host.id - 1] = host;
    this.was = host.server.me;
    const stepResult = this.program.act(host, occasion, this.callOf(host, now));
    this.hasUncheckedChanges = occasion.type === 'start' || stepResult.memory.me !== this.was;
    for (const { client, serial, write } of stepResult.answers) this.answers.set(`C${client}-${serial}`, write);
    return stepResult;
  }

  judge(
    host: ServerHost<UserProtocolTypes>,
    told: readonly ClientResponse[],
    now: Microseconds,
  ): readonly UserProtocolViolation[] {
    const isStored = this.disks[host.id] !== host.durable;
    this.disks[host.id] = host.durable;
    // Skip the checks if nothing changed, as after most heartbeats.
    if (!this.hasUncheckedChanges && !isStored && told.length === 0) return [];
    for (const { to, serial } of told) {
      const write = this.answers.get(`C${to}-${serial}`);
      if (write !== undefined && !this.answered.includes(write)) this.answered = [...this.answered, write];
    }
    const open = this.program.promises.filter(([name]) => !this.broken.has(name));
    if (open.length === 0) return [];
    const hosts = this.hosts.filter((one) => one !== undefined);
    const facts = {
      servers: hosts.filter(({ status }) => status !== 'crashed').map(({ server }) => server.me),
      disks: hosts.map(({ durable }) => durable.fields),
      answered: this.answered,
      me: host.server.me,
      was: this.was,
    };
    return open.flatMap(([promise, judge]) => {
      const text = this.program.judge(judge, facts, this.callOf(host, now));
      if (text === null) return [];
      this.broken.add(promise);
      return [{ promise, text }];
    });
  }

  /** The context for a call. Its seed makes the random numbers differ between runs and between servers. */
  private readonly callOf = (
    { id, server: { clock } }: ServerHost<UserProtocolTypes>,
    now: Microseconds,
  ): UserCodeCallContext => ({
    seed: (this.seed * 16 + id) >>> 0,
    now: (clock || now) / MILLISECOND,
  });
}
