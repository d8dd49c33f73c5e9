import type { Command, LogIndex, ServerId } from '../../engine/cluster-model';
import type { PropertyId } from '../../engine/invariants/safety-property';
import type { Message, MessageType } from '../../engine/raft';
import { isServerToServerPacket } from '../../engine/sim';
import type { RecordedStep, RecordedStepItem, ServerStatePatch } from './recorded-step';

type Invocation = Extract<RecordedStepItem, { type: 'invoke' }>;

/** Kinds of messages and fields that a recorder may include or omit independently. */
type Kind = MessageType | 'entries' | 'leaderCommit' | 'confirmation';

/**
 * Tracks which kinds of facts a recording includes. The absence of a line only proves something if the recording has
 * other lines of that kind. For state, they must come from the same server. For messages, they can come from any
 * server, as long as this one records messages at all.
 */
export class RecordingCoverage {
  /** Whether the recording includes crashes or restarts. */
  readonly tellsRestarts: boolean;
  private readonly fields = new Set<string>();
  private readonly kinds = new Set<string>();
  private readonly senders = new Set<ServerId>();
  private readonly receivers = new Set<ServerId>();
  private readonly addressees = new Set<ServerId>();
  private readonly leaders = new Set<ServerId>();
  /** Servers whose messages show that their logs aren't empty. */
  private readonly owners = new Set<ServerId>();
  /** Whether every write in a log also has a recorded client request. */
  private readonly hasClients: boolean;

  /** @param commands all commands that occur in the recording */
  constructor(
    steps: readonly RecordedStep[],
    initial: readonly (ServerStatePatch | null)[],
    commands: readonly Command[],
  ) {
    const asked = new Set(
      steps.flatMap(({ items }) => items.flatMap((item) => (item.type === 'invoke' ? namesOf(item) : []))),
    );
    this.hasClients = commands.every(
      (command) => command.type !== 'client' || command.operation.type === 'get' || asked.has(namesOf(command)[0]),
    );
    this.tellsRestarts = steps.some(({ action }) => action?.type === 'crash' || action?.type === 'restart');
    initial.forEach((patch, i) => {
      if (patch !== null) this.state(i + 1, patch);
    });
    for (const { server, kind, flight, items } of steps) {
      if (server === null) continue;
      if (kind === 'deliver' && flight !== null) {
        this.receivers.add(server);
        this.kinds.add(`received ${flight.packet.type}`);
      }
      for (const item of items) {
        if ('patch' in item) this.state(server, item.patch);
        else if (item.type === 'send' && isServerToServerPacket(item.flight.packet)) this.message(item.flight.packet);
      }
    }
  }

  private state(server: ServerId, patch: ServerStatePatch): void {
    if (patch.role === 'leader') this.leaders.add(server);
    for (const field of Object.keys(patch)) {
      // Some recorders log only election wins, so a "leader" role does not show that role changes are recorded.
      if (field !== 'role' || patch.role !== 'leader') this.fields.add(`${server} ${field}`);
    }
  }

  private message(message: Message): void {
    const { from, to } = message;
    this.senders.add(from);
    this.addressees.add(to);
    for (const kind of kindsOf(message)) this.kinds.add(kind);
    if (lastIn(message) > 0) this.owners.add(from);
  }

  has(server: ServerId, field: keyof ServerStatePatch): boolean {
    return this.fields.has(`${server} ${field}`);
  }

  /** Whether a server's log is known: it is recorded, or the server's messages all imply that it is empty. */
  hasLog(server: ServerId): boolean {
    return this.has(server, 'log') || (this.senders.has(server) && !this.owners.has(server));
  }

  get unproven(): readonly PropertyId[] {
    const hasLogs = [...this.leaders].every((server) => this.hasLog(server));
    return [
      ...(hasLogs ? [] : ['leaderCompleteness' as const]),
      ...(this.hasClients ? [] : ['linearizability' as const]),
    ];
  }

  sends(server: ServerId, kind: Kind): boolean {
    return this.senders.has(server) && this.kinds.has(kind);
  }

  /** Whether the recording includes messages sent to this server. */
  addresses(server: ServerId): boolean {
    return this.addressees.has(server);
  }

  receives(server: ServerId, type: MessageType): boolean {
    return this.receivers.has(server) && this.kinds.has(`received ${type}`);
  }
}

/** Keys that match an operation to a log entry: its client and serial, if it has one, and its content. */
function namesOf({ client, serial, operation }: Pick<Invocation, 'client' | 'serial' | 'operation'>): string[] {
  const content = JSON.stringify(operation);
  return serial > 0 ? [`${client} ${serial}`, content] : [content];
}

/** The last index that a RequestVote, AppendEntries, or AppendEntriesResponse shows its sender to have, or else 0. */
function lastIn(message: Message): LogIndex {
  if (message.type === 'RequestVote') return message.lastLogIndex;
  if (message.type === 'AppendEntries') return message.prevLogIndex + message.entries.length;
  return message.type === 'AppendEntriesResponse' ? message.matchIndex : 0;
}

function kindsOf(message: Message): Kind[] {
  const { type } = message;
  if (type === 'AppendEntries') {
    if (message.entries.length > 0) return [type, 'entries'];
    return message.leaderCommit > 0 ? [type, 'leaderCommit'] : [type];
  }
  // A success without a request id or a matchIndex does not show which entries it acknowledges.
  const isClear = type === 'AppendEntriesResponse' && message.success && (message.re !== 0 || message.matchIndex > 0);
  return isClear ? [type, 'confirmation'] : [type];
}
