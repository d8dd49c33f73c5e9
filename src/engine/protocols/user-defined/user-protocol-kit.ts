/** Builds the kit of a user protocol. Its servers do whatever a `UserProtocolBehavior`, the "script", returns. */

import { EMPTY_LOG, type Log, type MessageSymbol } from '../../cluster-model';
import {
  type ClientCommandOf,
  type ClientResponse,
  hostClockTime,
  type Protocol,
  type ServerHost,
  type UserProtocolEvent,
  type WorldContext,
} from '../../sim';
import { messageLabel } from '../../trace/message-appearance';
import type { ProtocolKit } from '../../trace/protocol-kit';
import type { TraceObserver } from '../../trace/trace-observer';
import { memoize } from '../../utils';
import { NonRaftProtocolBase } from '../client-request-dedup';
import { createProtocolKit } from '../create-kit';
import type { ProtocolDefinition } from '../protocol-definition';
import { withLogCell } from '../state-as-display-log';
import type {
  JsonLikeFields,
  UserProtocolBehavior,
  UserProtocolBehaviorFactory,
  UserProtocolInput,
  UserProtocolStepResult,
  UserProtocolTypes,
  UserProtocolViolation,
  UserServerAppearance,
} from './behavior-types';
import { formatChangedFields, formatJsonLikeFields, formatJsonLikeValue } from './format-values';

const BLANK: UserServerAppearance = { leads: false, says: '', term: 0, log: [] };
const EMPTY = { fields: {}, look: BLANK };

class OwnProtocol extends NonRaftProtocolBase<UserProtocolTypes> implements Protocol<UserProtocolTypes> {
  private readonly script: UserProtocolBehavior;

  constructor(world: WorldContext<UserProtocolTypes>, createScript: UserProtocolBehaviorFactory) {
    super(world);
    this.script = createScript(world);
  }

  request(
    host: ServerHost<UserProtocolTypes>,
    { client, serial, operation: { key, value } }: ClientCommandOf<UserProtocolTypes>,
  ): void {
    this.world.rule('ownRequest');
    this.carryOut(host, { type: 'request', write: { id: `C${client}-${serial}`, key, value } });
  }

  receive(host: ServerHost<UserProtocolTypes>, { from, content }: UserProtocolTypes['message']): void {
    this.carryOut(host, { type: 'receive', message: { ...content, from } });
  }

  timeout(host: ServerHost<UserProtocolTypes>): void {
    const { me } = host.server;
    this.carryOut(host, { type: 'timeout' });
    // Report the timeout only if it changed the server's state. Other timeouts are routine, such as heartbeats.
    if (host.server.me !== me) this.world.rule('ownTimeout');
  }

  interval(_: ServerHost<UserProtocolTypes>): void {
    // User protocols have only one timer, which calls `timeout`.
  }

  begin(host: ServerHost<UserProtocolTypes>, isRestart: boolean): void {
    // The simulator calls this again for servers without a timer.
    if (!isRestart && hasServerStarted(host)) return;
    const stepResult = this.script.carryOut(host, { type: 'start' }, this.world.now);
    if (stepResult === null) return;
    if (isRestart) {
      this.world.rule('ownStart');
      this.follow(host, stepResult);
      return;
    }
    // At the start of a run, the initial state is on disk at once, without a write.
    host.durable = stepResult.memory.disk;
    host.server = { clock: host.server.clock, ...stepResult.memory };
    if (stepResult.wait !== null) this.world.setTimer('election', stepResult.wait);
    if (stepResult.sent.length === 0) return;
    host.outbox = stepResult.sent.map(({ to, content }) => ({
      ...messageOf(host, to, content),
      id: ++this.world.cluster.messageCount,
    }));
    host.writeDoneAt = Math.max(1, host.disk.max);
  }

  private carryOut(host: ServerHost<UserProtocolTypes>, occasion: UserProtocolInput): void {
    const stepResult = this.script.carryOut(host, occasion, this.world.now);
    if (stepResult !== null) this.follow(host, stepResult);
  }

  private follow(
    host: ServerHost<UserProtocolTypes>,
    { memory, sent, answers, wait, consoleOutput }: UserProtocolStepResult,
  ): void {
    const { world } = this;
    const before = host.server;
    host.server = { clock: before.clock, ...memory };
    if (memory.disk !== before.disk) world.persist();
    for (const { to, content } of sent) world.send(messageOf(host, to, content));
    for (const { client, serial, answer } of answers) {
      world.answer(
        host,
        { client, serial } as ClientCommandOf<UserProtocolTypes>,
        answer === 'done' ? { type: 'done', index: 0, value: null, ok: true } : { type: 'redirect', leader: answer },
      );
    }
    if (wait !== null) world.setTimer('election', wait);
    if (consoleOutput !== '') world.rule('ownSays');
    const told = answers.filter(({ answer }) => answer === 'done').map((one) => responseTo(host, one));
    // Answers that wait for a disk write are checked when they are sent.
    const isWaiting = memory.disk !== before.disk && host.disk.max > 0;
    this.report(host, isWaiting ? [] : told, consoleOutput || formatChangedFields(before.me, memory.me));
  }

  stored(host: ServerHost<UserProtocolTypes>): void {
    const told = host.outbox.filter(
      (packet): packet is ClientResponse =>
        packet.type === 'ClientResponse' && (packet as ClientResponse).answer.type === 'done',
    );
    this.report(host, told, '');
  }

  private report(host: ServerHost<UserProtocolTypes>, told: readonly ClientResponse[], text: string): void {
    const broken = this.script.judge(host, told, this.world.now);
    if (text !== '' || broken.length > 0) this.world.emit({ type: 'own', text, broken });
  }

  restart(host: ServerHost<UserProtocolTypes>): void {
    const { fields, look } = host.durable;
    host.server = { clock: hostClockTime(host, this.world.now), me: fields, disk: host.durable, look };
  }

  durable = ({ server: { disk } }: ServerHost<UserProtocolTypes>) => disk;
  summary = ({ status, server: { me } }: ServerHost<UserProtocolTypes>) => ({ status, me });
}

/** Until its `start` call has been recorded, a server has no state, not even its id. */
export const hasServerStarted = ({ server }: Pick<ServerHost<UserProtocolTypes>, 'server'>): boolean =>
  server.me.id !== undefined;

const messageOf = (
  host: ServerHost<UserProtocolTypes>,
  to: number,
  content: JsonLikeFields,
): UserProtocolTypes['message'] => ({
  type: 'Own',
  id: 0,
  from: host.id,
  to,
  content,
});

const responseTo = (
  host: ServerHost<UserProtocolTypes>,
  { client: to, serial }: UserProtocolStepResult['answers'][number],
): ClientResponse => ({
  type: 'ClientResponse',
  id: 0,
  from: host.id,
  to,
  serial,
  answer: { type: 'done', index: 0, value: null, ok: true },
});

const logOf = memoize((texts: readonly string[]): Log => {
  const add = (log: Log, text: string, i: number) => withLogCell(log, { column: i + 1, text, note: '', look: 'sure' });
  return texts.reduce(add, EMPTY_LOG);
});

/** Draws a message with a true or false field as a granted or denied vote, and one with an object as AppendEntries. */
function markOf({ content }: UserProtocolTypes['message']): MessageSymbol {
  const values = Object.values(content);
  if (values.includes(true)) return 'granted';
  if (values.includes(false)) return 'denied';
  return values.some((value) => typeof value === 'object' && value !== null) ? 'append' : 'vote';
}

/** A kit whose servers follow this script. */
export function createUserProtocolKit(createScript: UserProtocolBehaviorFactory): ProtocolKit<UserProtocolTypes> {
  const definition: ProtocolDefinition<UserProtocolTypes> = {
    id: 'own',
    create: (world) => new OwnProtocol(world, createScript),
    firstDurable: () => EMPTY,
    serverOf: (_, disk, clock) => ({ clock, me: disk.fields, disk, look: disk.look }),
    switches: [],
    modes: [],
    rounds: ['ownSays', 'ownRequest', 'ownTimeout'],
    createChecks: () => [],
    looks: ['plain', 'leads'],
    factsOf: ({ server: { look } }) => ({
      look: look.leads ? 'leads' : 'plain',
      state: look.says !== '' ? 'own' : look.leads ? 'ownLeads' : 'ownRests',
      numbers: [look.says],
    }),
    numberOf: ({ server: { look } }) => look.term,
    logOf: ({ server }) => logOf(server.look.log),
    fieldsOf: ({ content }) =>
      Object.entries(content).map(([name, value]) => ({ name, value: formatJsonLikeValue(value) })),
    labelOf: ({ content: { type = '', ...rest } }) =>
      messageLabel('own', formatJsonLikeValue(type), formatJsonLikeFields(rest)),
    marks: { Own: markOf },
    stateOf: ({ server: { me } }) => me,
  };
  // All messages share one internal type, which means nothing to the user, so none is listed.
  return {
    ...createProtocolKit(definition),
    clientsWrite: true,
    messages: [],
    loadMonitor: () => Promise.resolve(() => watchPromises(new Map())),
  };
}

interface BrokenProperty {
  readonly property: string;
  readonly at: number;
  readonly seq: number;
  readonly servers: readonly number[];
  readonly text: string;
  readonly proof: readonly never[];
}

/** Keeps the first violation of each property. */
function watchPromises(
  broken: Map<string, BrokenProperty>,
): TraceObserver<UserProtocolTypes> & { violations(): readonly BrokenProperty[] } {
  return {
    observe: ({ events, at, seq, server }) => {
      for (const { promise, text } of userViolationsIn(events)) {
        if (broken.has(promise)) continue;
        broken.set(promise, { property: promise, at, seq, servers: server === null ? [] : [server], text, proof: [] });
      }
    },
    violations: () => [...broken.values()],
    clone: () => watchPromises(new Map(broken)),
  };
}

export const userViolationsIn = (events: readonly { readonly type: string }[]): readonly UserProtocolViolation[] =>
  events.flatMap((event) => (event.type === 'own' ? (event as UserProtocolEvent).broken : []));
