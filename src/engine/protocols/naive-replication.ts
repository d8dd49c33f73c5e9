/**
 * Naive replication, to show why copying isn't enough. One server stores a value, replies, and sends copies to the
 * others. If it goes silent, the first server to notice takes over, so an acknowledged write can be lost in a crash.
 * This is also the smallest example of a protocol; see src/engine/README.md.
 */
import type { ServerId } from '../cluster-model';
import { type ClientCommandOf, type HostStatus, hostClockTime, type Protocol, type ServerHost } from '../sim';
import { messageLabel } from '../trace/message-appearance';
import { NonRaftProtocolBase } from './client-request-dedup';
import { createProtocolKit } from './create-kit';
import { formatWrite, messageFields } from './message-fields';
import type { NonRaftTypes, ProtocolDefinition, ProtocolSafetyCheck, WriteRequest } from './protocol-definition';
import { createDisplayLogConverter } from './state-as-display-log';

interface CopiedWrite {
  readonly number: number;
  readonly write: WriteRequest;
  readonly previous: CopiedWrite | null;
}

interface CopyingDisk {
  readonly last: CopiedWrite | null;
  /** The server that this one believes is the primary. */
  readonly primary: ServerId;
}

interface Copying extends NonRaftTypes {
  readonly server: { clock: number; last: CopiedWrite | null; primary: ServerId };
  readonly durable: CopyingDisk;
  /** Carries the last write, and doubles as a heartbeat. */
  readonly message: { readonly type: 'Copy'; id: number; from: ServerId; to: ServerId; last: CopiedWrite | null };
  readonly action: never;
  readonly rule: 'answerAtOnce' | 'takeCopy' | 'takeOver' | 'persistFirst';
  readonly summary: CopyingDisk & { readonly status: HostStatus };
}

class CopyingProtocol extends NonRaftProtocolBase<Copying> implements Protocol<Copying> {
  request(host: ServerHost<Copying>, command: ClientCommandOf<Copying>): void {
    const { server, id } = host;
    if (server.primary !== id) {
      this.world.answer(host, command, { type: 'redirect', leader: server.primary });
      return;
    }
    const number = (server.last?.number ?? 0) + 1;
    this.world.rule('answerAtOnce');
    this.store(host, { number, write: command.operation, previous: server.last });
    this.world.answer(host, command, { type: 'done', index: number, value: command.operation.value, ok: true });
    this.copy(host);
  }

  receive(host: ServerHost<Copying>, { from, last }: Copying['message']): void {
    host.server.primary = from;
    this.world.clearTimer('heartbeat');
    this.world.setTimer('election');
    if (last === host.server.last) return;
    this.world.rule('takeCopy');
    this.store(host, last);
  }

  private store({ server }: ServerHost<Copying>, last: CopiedWrite | null): void {
    server.last = last;
    this.world.persist();
    if (last === null) return;
    this.world.emit({ type: 'decide', id: String(last.number), value: `${last.write.key}=${last.write.value}` });
  }

  private copy(host: ServerHost<Copying>): void {
    const { last } = host.server;
    for (const to of this.others(host)) this.world.send({ type: 'Copy', id: 0, from: host.id, to, last });
  }

  /** Takes over as the primary, because no copy has arrived for a while. */
  timeout(host: ServerHost<Copying>): void {
    host.server.primary = host.id;
    this.world.rule('takeOver');
    this.interval(host);
  }

  interval(host: ServerHost<Copying>): void {
    this.copy(host);
    this.world.setTimer('heartbeat');
  }

  begin(host: ServerHost<Copying>, isRestart: boolean): void {
    const isPrimary = host.server.primary === host.id;
    this.world.setTimer(isPrimary ? 'heartbeat' : 'election');
    if (isPrimary && isRestart) this.copy(host);
  }

  restart(host: ServerHost<Copying>): void {
    host.server = { ...host.durable, clock: hostClockTime(host, this.world.now) };
  }

  durable = ({ server: { last, primary } }: ServerHost<Copying>): CopyingDisk => ({ last, primary });
  summary = (host: ServerHost<Copying>) => ({ status: host.status, ...this.durable(host) });
}

/**
 * Checks that a new primary isn't behind the latest write that was acknowledged to a client. It compares only the
 * writes' numbers.
 */
function checkConfirmedWritesSurvive(): ProtocolSafetyCheck<Copying> {
  let confirmed: CopiedWrite | null = null;
  return {
    id: 'confirmed',
    check({ rules, after, server }) {
      if (rules.includes('answerAtOnce')) confirmed = after?.last ?? null;
      const isLost = rules.includes('takeOver') && (after?.last?.number ?? 0) < (confirmed?.number ?? 0);
      return isLost ? `S${server} takes over without x=${confirmed?.write.value}.` : null;
    },
  };
}

const logOf = createDisplayLogConverter(({ number: column, write }: CopiedWrite) => ({
  column,
  text: `${write.key}=${write.value}`,
  note: '',
  look: 'sure',
}));

export const NAIVE_REPLICATION_DEFINITION: ProtocolDefinition<Copying> = {
  id: 'copying',
  create: (world) => new CopyingProtocol(world),
  firstDurable: () => ({ last: null, primary: 1 }),
  serverOf: (_, durable, clock) => ({ ...durable, clock }),
  switches: [],
  modes: [],
  rounds: ['answerAtOnce', 'takeOver'],
  createChecks: () => [checkConfirmedWritesSurvive()],
  looks: ['plain', 'leads'],
  factsOf: ({ id, server: { primary } }) =>
    primary === id
      ? { look: 'leads', state: 'primary', numbers: [] }
      : { look: 'plain', state: 'backup', numbers: [primary] },
  logOf: ({ server }) => logOf(server.last),
  fieldsOf: ({ last }) => messageFields({ last: last?.number ?? 0, write: last ? formatWrite(last.write) : undefined }),
  labelOf: ({ last }) =>
    last === null
      ? messageLabel('heartbeat')
      : { ...messageLabel('copy'), cells: [{ text: formatWrite(last.write), note: '', look: 'sure' }] },
  marks: { Copy: 'append' },
  stateOf: ({ server: { last, primary } }) => ({ primary: `S${primary}`, last: last?.number ?? 0 }),
};

export const PROTOCOL_KIT = createProtocolKit(NAIVE_REPLICATION_DEFINITION);
