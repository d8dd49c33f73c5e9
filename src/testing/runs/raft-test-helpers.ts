/** Helpers for protocol tests: logs, servers, messages and steps in one line each. */
import {
  appendToLog,
  type ClientCommand,
  EMPTY_LOG,
  type Entry,
  entriesBetween,
  type Log,
  type LogIndex,
  type ServerId,
  type Term,
  termAt,
} from '../../engine/cluster-model';
import {
  type AppendEntries,
  type AppendEntriesResponse,
  defaultRaftOptions,
  type Message,
  type MessageType,
  type RaftOptions,
  type RaftServer,
  type RequestVote,
  type RequestVoteResponse,
  restartFromDisk,
  type ServerEffect,
  type ServerInput,
  type ServerStepResult,
  stepServer,
} from '../../engine/raft';

const known = new Map<string, Log>([['', EMPTY_LOG]]);

/** The log with these terms, from index 1. Equal logs are one object, as in a cluster. */
export function logWithTerms(terms: readonly Term[]): Log {
  const name = terms.join(',');
  let log = known.get(name);
  if (log === undefined) {
    const index = terms.length;
    log = appendToLog(
      logWithTerms(terms.slice(0, -1)),
      terms[index - 1],
      testCommand(index, `${terms[index - 1]}.${index}`),
    );
    known.set(name, log);
  }
  return log;
}

export function termsOf(log: Log): Term[] {
  return entriesBetween(log, 1, log.index).map(({ term }) => term);
}

/** Client 1's command with this serial: put x = value. */
export function testCommand(serial: number, value = String(serial)): ClientCommand {
  return { type: 'client', client: 1, serial, oldest: serial, operation: { type: 'put', key: 'x', value } };
}

type PerServer = Readonly<Record<ServerId, LogIndex>>;

export interface TestServerOptions
  extends Partial<Omit<RaftServer, 'id' | 'log' | 'options' | 'configuration' | 'initial' | PerServerField>> {
  readonly term?: Term;
  readonly log?: readonly Term[];
  readonly options?: Partial<RaftOptions>;
  /** Number of servers, 5 by default. All of them vote unless `voters` is given. */
  readonly of?: number;
  readonly voters?: readonly ServerId[];
  /** The voters of Cnew in a joint configuration. */
  readonly next?: readonly ServerId[];
  /** A leader's indexes for some servers. The other servers get the initial values. */
  readonly nextIndex?: PerServer;
  readonly matchIndex?: PerServer;
  readonly sentIndex?: PerServer;
  readonly ackedStamp?: PerServer;
  readonly heardAt?: PerServer;
}

type PerServerField = 'nextIndex' | 'matchIndex' | 'sentIndex' | 'ackedStamp' | 'heardAt';

/**
 * A server as in the paper's figures: one of five, without options. A leader has voted for itself and has its initial
 * indexes unless given otherwise. Committed entries are applied.
 */
export function testServer(id: ServerId, overrides: TestServerOptions = {}): RaftServer {
  const { term, log = [], options, of = 5, voters, next = null, ...rest } = overrides;
  const { nextIndex, matchIndex, sentIndex, ackedStamp, heardAt, ...fields } = rest;
  const ids = Array.from({ length: of }, (_, i) => i + 1);
  const blank = { currentTerm: 0, votedFor: null, log: EMPTY_LOG, snapshot: null };
  const made = restartFromDisk(
    id,
    blank,
    { voters: voters ?? ids, next },
    { ...defaultRaftOptions(), noop: false, ...options },
  );
  made.log = logWithTerms(log);
  made.currentTerm = term ?? made.log.term;
  if (fields.role === 'candidate' || fields.role === 'leader') {
    made.votedFor = id;
    made.votesGranted = [id];
  }
  if (fields.role === 'leader') {
    const slots = (initial: LogIndex, given: PerServer = {}) =>
      Array.from({ length: of + 1 }, (_, other) => given[other] ?? initial);
    made.leader = id;
    made.nextIndex = slots(made.log.index + 1, nextIndex);
    made.matchIndex = slots(0, { [id]: made.log.index, ...matchIndex });
    made.sentIndex = slots(0, sentIndex);
    made.ackedStamp = slots(-1, { [id]: Number.MAX_SAFE_INTEGER, ...ackedStamp });
    made.heardAt = slots(fields.clock ?? 0, { [id]: Number.MAX_SAFE_INTEGER, ...heardAt });
  }
  return Object.assign(made, { lastApplied: fields.commitIndex ?? 0 }, fields);
}

interface Addressed {
  readonly from?: ServerId;
  readonly to?: ServerId;
  readonly term: Term;
  readonly id?: number;
}

/** By default, requests go from S1 to S2, and responses go from S2 to S1. */
export const testMessage = {
  /** `log` is the candidate's log. */
  requestVote: ({ log = [], ...rest }: Addressed & { readonly log?: readonly Term[] }): RequestVote => ({
    type: 'RequestVote',
    id: 1,
    from: 1,
    to: 2,
    lastLogIndex: log.length,
    lastLogTerm: log.at(-1) ?? 0,
    transfer: false,
    ...rest,
  }),

  requestVoteResponse: (overrides: Addressed & { readonly voteGranted: boolean }): RequestVoteResponse => ({
    type: 'RequestVoteResponse',
    id: 1,
    from: 2,
    to: 1,
    re: 1,
    ...overrides,
  }),

  /**
   * `log` is the leader's log. The request carries `count` entries after index `prev`, or all the remaining entries if
   * `count` is omitted.
   */
  appendEntries: ({
    log = [],
    prev = 0,
    count = log.length - prev,
    leaderCommit = 0,
    ...rest
  }: Addressed & {
    readonly log?: readonly Term[];
    readonly prev?: LogIndex;
    readonly count?: number;
    readonly leaderCommit?: LogIndex;
  }): AppendEntries => ({
    type: 'AppendEntries',
    id: 1,
    from: 1,
    to: 2,
    prevLogIndex: prev,
    prevLogTerm: termAt(logWithTerms(log), prev),
    entries: entriesBetween(logWithTerms(log), prev + 1, prev + count),
    leaderCommit,
    stamp: 1,
    ...rest,
  }),

  /** A heartbeat of a leader with this log to a server that has all its entries. */
  heartbeat: (
    overrides: Addressed & { readonly log?: readonly Term[]; readonly leaderCommit?: LogIndex },
  ): AppendEntries => testMessage.appendEntries({ prev: overrides.log?.length ?? 0, ...overrides }),

  /** The response of a server that has the leader's entries up to `matchIndex`. */
  accepted: (
    overrides: Addressed & { readonly matchIndex: LogIndex; readonly prev?: LogIndex },
  ): AppendEntriesResponse => response({ success: true, ...overrides }),

  /** The response of a server whose entry at `prev` differs or is missing. */
  rejected: (
    overrides: Addressed & { readonly prev: LogIndex; readonly conflict?: AppendEntriesResponse['conflict'] },
  ): AppendEntriesResponse => response({ success: false, matchIndex: 0, ...overrides }),
};

function response({
  prev = 0,
  ...rest
}: Addressed &
  Pick<AppendEntriesResponse, 'success' | 'matchIndex'> &
  Partial<AppendEntriesResponse> & { readonly prev?: LogIndex }): AppendEntriesResponse {
  return {
    type: 'AppendEntriesResponse',
    id: 1,
    from: 2,
    to: 1,
    re: 1,
    stamp: 1,
    prevLogIndex: prev,
    conflict: null,
    ...rest,
  };
}

export const stepWithMessage = (to: RaftServer, received: Message): ServerStepResult =>
  stepServer(to, { type: 'receive', message: received });
export const stepElectionTimeout = (of: RaftServer): ServerStepResult => stepServer(of, { type: 'electionTimeout' });
export const stepHeartbeat = (of: RaftServer): ServerStepResult => stepServer(of, { type: 'heartbeatTimeout' });
export const stepClientRequest = (of: RaftServer, command: ClientCommand = testCommand(1)): ServerStepResult =>
  stepServer(of, { type: 'clientRequest', command });

/** Handles the inputs in order, and returns the server's final state. */
export function stepThroughInputs(start: RaftServer, inputs: readonly ServerInput[]): RaftServer {
  return inputs.reduce((current, input) => stepServer(current, input).server, start);
}

type MessageOf<Type extends MessageType> = Extract<Message, { type: Type }>;

/** The messages of a type that the step sent, in order. */
export function sentMessages<Type extends MessageType>({ effects }: ServerStepResult, type: Type): MessageOf<Type>[] {
  return allSentMessages(effects).filter((one): one is MessageOf<Type> => one.type === type);
}

/** The only message that the step sent. Throws unless the step sent exactly one message, and it has this type. */
export function onlySentMessage<Type extends MessageType>(taken: ServerStepResult, type: Type): MessageOf<Type> {
  const messages = allSentMessages(taken.effects);
  if (messages.length !== 1 || messages[0].type !== type) {
    throw new Error(`Expected one ${type}, found ${JSON.stringify(messages.map((one) => one.type))}`);
  }
  return messages[0] as MessageOf<Type>;
}

export function allSentMessages(effects: readonly ServerEffect[]): Message[] {
  return effects.flatMap((effect) => (effect.type === 'send' ? [effect.message] : []));
}

/** The effects as text, in order, such as `persist`, `send RequestVote`, `set election`, or `apply 3`. */
export function effectLabelsOf({ effects }: ServerStepResult): string[] {
  return effects.map((effect) => {
    switch (effect.type) {
      case 'send':
        return `send ${effect.message.type}`;
      case 'setTimer':
        return `set ${effect.timer}`;
      case 'clearTimer':
        return `clear ${effect.timer}`;
      case 'apply':
        return `apply ${effect.entry.index}`;
      case 'respond':
        return `respond ${effect.reply.type}`;
      default:
        return effect.type;
    }
  });
}

export const restartsElectionTimer = (taken: ServerStepResult): boolean =>
  effectLabelsOf(taken).includes('set election');

export function appliedEntriesOf({ effects }: ServerStepResult): Entry[] {
  return effects.flatMap((effect) => (effect.type === 'apply' ? [effect.entry] : []));
}

export function clientRepliesOf({ effects }: ServerStepResult) {
  return effects.flatMap((effect) => (effect.type === 'respond' ? [effect.reply] : []));
}
