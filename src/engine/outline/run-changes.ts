/** Reduces a Raft run to the events that changed something, and traces each back to when it was set in motion. */
import type { Entry, Operation, ServerId } from '../cluster-model';
import { isAnswer } from '../scenario-text/compile/line-ends';
import {
  type Action,
  advanceCluster,
  createRaftCluster,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
  movesOf,
  type Packet,
  type Run,
  SECOND,
  type SimulatedCluster,
  settingOf,
  type Transition,
} from '../sim';
import { type AppliedState, missedValue } from '../trace/missed-value';
import {
  type ClusterFacts,
  clusterFactsOf,
  isUnchanged,
  linkFactsOf,
  type ServerFacts,
  serverFactsOf,
} from './cluster-facts';
import { nameOfRequest, refusalIn } from './refusals';

export const FAULTS = ['crash', 'pause', 'wipe', 'partition', 'isolate', 'cut', 'hold'] as const;
export const REPAIRS = ['restart', 'resume', 'heal', 'rejoin', 'repair', 'release'] as const;
export type FaultOrRepair = Extract<Action, { type: (typeof FAULTS | typeof REPAIRS)[number] }>;

export const isFaultOrRepair = (action: Action): action is FaultOrRepair =>
  [...FAULTS, ...REPAIRS].some((type) => type === action.type);

/** Something that begins, as opposed to a message that arrives. Each needs a line of its own in a scenario. */
export type Origin =
  | { readonly type: 'action'; readonly action: FaultOrRepair }
  | { readonly type: 'timeout'; readonly server: ServerId; readonly isTransfer: boolean }
  | { readonly type: 'append'; readonly server: ServerId; readonly entry: Entry; readonly isAutomatic: boolean }
  | { readonly type: 'read'; readonly server: ServerId; readonly key: string }
  /** A request of the reader's that no leader takes up, for example because the server crashes first. */
  | { readonly type: 'request'; readonly server: ServerId; readonly operation: Operation }
  | { readonly type: 'rules' };

export interface Change {
  readonly at: Microseconds;
  /**
   * When the change became certain. A request and its reply count from when the request was sent, so the changes that
   * are certain by any time form a state that the cluster could have been in, with no messages in flight.
   */
  readonly since: Microseconds;
  /**
   * When the request was sent. That's before `since` if the request is the reader's, if the server changed in the
   * meantime, or if a bookmark intervened.
   */
  readonly began: Microseconds;
  readonly origin?: Origin;
  /** For a request of the reader's that the client had to send again, when the reader made it. */
  readonly retriedSince?: Microseconds | undefined;
  /** Set for a reader's request if a fault, a repair, or a chosen timeout came between the click and this change. */
  readonly isOvertaken?: boolean;
  /** For a request that the reader sent to another server than the one that takes it up, that other server. */
  readonly triedFirst?: ServerId | undefined;
  /** Set for a timeout or a request if the reader chose its server. */
  readonly isChosen?: boolean;
  /** The server that began the exchange. */
  readonly actor: ServerId | null;
  readonly isByHand: boolean;
  /** Set if only a follower's commit index changed, without a drag. */
  readonly isMinor?: boolean;
  readonly server?: { readonly id: ServerId; readonly before: ServerFacts; readonly after: ServerFacts };
  readonly cluster?: Omit<ClusterFacts, 'servers'>;
}

/** A stale read, or one that a lease answers. It changes no server and no line can say it, so only a caption does. */
export interface LocalRead {
  /** When it was answered, or if it never was, when it was sent. */
  readonly at: Microseconds;
  readonly retriedSince?: Microseconds | undefined;
  readonly isOvertaken?: boolean;
  readonly server: ServerId;
  readonly key: string;
  /** `newer` is a value that had been applied before the read was sent, and that the answer misses. */
  readonly answer?: { readonly value: string | null; readonly newer: string | null; readonly isByLease: boolean };
}

/** A message that never arrived. */
export interface Loss {
  readonly packet: Packet;
  /** When it was sent, or for a reply, when its request was. */
  readonly began: Microseconds;
  readonly at: Microseconds;
  /** Set if an action dropped it, as the first move by hand does with whatever is in flight. */
  readonly isDropped: boolean;
}

/** Why a story ends before the time that was asked for. */
export interface EarlyEnd {
  readonly reason: 'membership' | 'snapshot' | 'tooLong' | 'noTable';
  readonly at: Microseconds;
}

export interface RunChanges {
  /** When the first move or bookmark comes, or 0 if there's none. */
  readonly begins: Microseconds;
  readonly start: { readonly at: Microseconds; readonly facts: ClusterFacts };
  readonly changes: readonly Change[];
  readonly localReads: readonly LocalRead[];
  /** The vote requests that arrived, including those that changed nothing. */
  readonly asked: readonly { readonly since: Microseconds; readonly from: ServerId; readonly to: ServerId }[];
  /** The requests that were refused, and those still in flight at the end, which may be. */
  readonly refusals: ReadonlySet<string>;
  /** These include the messages that are still in flight at the end, but are bound to be lost. */
  readonly losses: readonly Loss[];
  readonly until: Microseconds;
  readonly end: EarlyEnd | null;
}

/** How many events are examined. That's over ten minutes of an idle cluster. */
const MOST_EVENTS = 100_000;
/** How long before the first move the examination starts, so that it sees the messages in flight being sent. */
const LEAD_IN = SECOND;

const isNoop = ({ command }: Entry) => command.type === 'noop';
export const appendsNoop = (origin: Origin | undefined): boolean => origin?.type === 'append' && isNoop(origin.entry);

export const wins = ({ server }: Change): boolean => server?.after.role === 'leader' && server.before.role !== 'leader';

function reasonToEnd({ action, events }: Transition): EarlyEnd['reason'] | null {
  if (action?.type === 'changeMembers' || action?.type === 'addServer') return 'membership';
  return events.some(({ type }) => type === 'takeSnapshot' || type === 'restore') ? 'snapshot' : null;
}

/** What each server has applied, as far as it concerns one key. */
const appliedTo = (key: string, { hosts }: SimulatedCluster): AppliedState[] =>
  hosts.map(({ server, store }) => {
    const value = store.values.get(key);
    return { lastApplied: server.lastApplied, values: new Map(value === undefined ? [] : [[key, value]]) };
  });

const isLocalAnswer = ({ rules }: Transition) => rules.includes('readStale') || rules.includes('readByLease');

const isFaultOrTimeout = ({ origin, isChosen }: Change) =>
  origin?.type === 'action' || (origin?.type === 'timeout' && isChosen);

const retriedSince = (request: Change | undefined, { flight }: Transition) =>
  request && flight && flight.sentAt > request.at ? request.at : undefined;

export function changesOfRun(run: Run, until: Microseconds): RunChanges {
  const marks = (run.bookmarks ?? []).map(({ at }) => at).filter((at) => at <= until);
  const move = movesOf(run).find(({ at, actions }) => at <= until && settingOf(actions[0].action, run) === null);
  const begins = move || marks.length > 0 ? Math.min(move?.from ?? until, ...marks) : 0;
  const takesSnapshots = [run.config, ...run.actions.map(({ action }) => action)].some(
    (one) => 'options' in one && one.options.snapshotEvery > 0,
  );
  const from = takesSnapshots ? 0 : Math.max(0, begins - LEAD_IN);
  const cluster = createRaftCluster(run);
  advanceCluster(cluster, run, from);
  const start = { at: from, facts: clusterFactsOf(cluster) };
  const reader = new ChangeReader(start.facts, marks);
  const most = cluster.transitions + MOST_EVENTS;
  let end = null as EarlyEnd | null;
  advanceCluster(cluster, run, until, (transition) => {
    const reason = transition.seq > most ? 'tooLong' : reasonToEnd(transition);
    if (reason === null) reader.read(transition, cluster);
    else end = { reason, at: transition.at };
    return reason === null;
  });
  for (const flight of cluster.flights) {
    const isToCrashed =
      flight.packet.type !== 'ClientResponse' && cluster.hosts[flight.packet.to - 1]?.status === 'crashed';
    const request = nameOfRequest(flight.packet);
    if (flight.dropReason !== null || isToCrashed) reader.readLoss(flight, flight.due);
    else if (request !== null) reader.refusals.add(request);
  }
  const changes = reader.changes.filter((one) => !reader.takenUp.has(one));
  for (const { server } of changes.toReversed()) {
    const isKept = server && (server.after.role === 'leader' || server.after.showsCommit);
    if (isKept && server.before.commit === server.after.commit) server.before.showsCommit = true;
  }
  const { asked, refusals, losses } = reader;
  const localReads = [...reader.localReads.values()].sort((a, b) => a.at - b.at);
  return { begins, start, changes, localReads, asked, refusals, losses, until: end ? end.at - 1 : until, end };
}

class ChangeReader {
  readonly changes: Change[] = [];
  readonly asked: RunChanges['asked'][number][] = [];
  readonly refusals = new Set<string>();
  readonly losses: Loss[] = [];
  /** The `request` changes that an append or a read has since taken the place of. */
  readonly takenUp = new Set<Change>();
  /** By client and serial number. */
  readonly localReads = new Map<string, LocalRead>();
  /** What the servers had applied when each of the reader's reads was sent. */
  private readonly appliedBefore = new Map<string, AppliedState[]>();
  private readonly servers: ServerFacts[];
  private cluster: Omit<ClusterFacts, 'servers'>;
  private readonly marks: readonly Microseconds[];
  /** For each transition, when it happened and when it became certain. A disk write has the times of its cause. */
  private readonly times = new Map<number, Pick<Change, 'at' | 'since' | 'began'>>();
  /** When each server's latest change became certain. Its later ones can't count from before that. */
  private readonly latest: Microseconds[] = [];
  /** The transitions in which the reader ran out a server's timer. */
  private readonly expiries = new Set<number>();
  /** When the links last changed. */
  private relinkedAt: Microseconds = 0;
  /** The requests that the reader or a script sent, by client and serial number. */
  private readonly requested = new Map<string, Change>();

  constructor({ servers, ...cluster }: ClusterFacts, marks: readonly Microseconds[]) {
    this.servers = [...servers];
    this.cluster = cluster;
    this.marks = marks;
  }

  read(transition: Transition, cluster: SimulatedCluster): void {
    const { seq, at, kind, cause, server: id, flight, action, events } = transition;
    const packet = kind === 'deliver' && flight && isServerToServerPacket(flight.packet) ? flight.packet : null;
    const sent = this.times.get(cause) ?? { at, since: at, began: at };
    const isReply = packet !== null && isAnswer(packet);
    const isTransfer = packet?.type === 'TimeoutNow';
    const since =
      packet === null || isTransfer
        ? at
        : Math.max(
            isReply ? sent.since : sent.at,
            this.latest[id ?? 0] ?? 0,
            // A request that waits for the disk travels on the links as they are when it leaves.
            !isReply && flight && this.relinkedAt <= flight.sentAt ? this.relinkedAt : 0,
            // A bookmark's picture must not show what was still in flight.
            ...this.marks.flatMap((mark) => (mark < at ? mark + 1 : [])),
          );
    const began = packet === null || isTransfer ? at : isReply ? sent.began : sent.at;
    this.times.set(seq, kind === 'diskWrite' ? sent : { at, since, began });
    for (const one of events) if (one.type === 'lose') this.readLoss(one.flight, at, action !== null);
    if (packet?.type === 'RequestVote' || packet?.type === 'PreVote')
      this.asked.push({ since, from: packet.from, to: packet.to });
    const refusal = refusalIn(transition);
    if (refusal !== null) this.refusals.add(refusal);
    if (action?.type === 'expireTimer') this.expiries.add(seq);
    const base = {
      at,
      since,
      began,
      actor: packet && !isReply && !isTransfer ? packet.from : id,
      isByHand: !!cluster.byHand,
    };
    if (action !== null) {
      this.readRequest(transition, base, cluster);
      this.readCluster(action, base, cluster);
    }
    this.readLocalAnswer(transition, cluster);
    if (id !== null) this.readServer(transition, base, serverFactsOf(cluster.hosts[id - 1]));
  }

  readLoss({ packet, cause, sentAt }: Flight, at: Microseconds, isDropped = false): void {
    const sent = this.times.get(cause);
    this.losses.push({ packet, at, isDropped, began: (isAnswer(packet) ? sent?.began : sent?.at) ?? sentAt });
  }

  private readRequest({ action, events }: Transition, base: Change, cluster: SimulatedCluster): void {
    const invoked = events.find((one) => one.type === 'invoke');
    if (invoked === undefined) return;
    const server = events.find((one) => one.type === 'send')?.flight.packet.to;
    const origin = server && action && 'operation' in action && { server, operation: action.operation };
    const isChosen = action?.type === 'clientRequest' && action.to !== null;
    const change: Change = origin ? { ...base, actor: server, isChosen, origin: { type: 'request', ...origin } } : base;
    const name = `${invoked.client} ${invoked.serial}`;
    this.requested.set(name, change);
    if (!origin) return;
    const { operation } = origin;
    if (operation.type === 'read') this.appliedBefore.set(name, appliedTo(operation.key, cluster));
    if (operation.type === 'read' && operation.mode === 'stale')
      this.localReads.set(name, { at: base.at, server: origin.server, key: operation.key });
    else this.changes.push(change);
  }

  private readLocalAnswer(transition: Transition, cluster: SimulatedCluster): void {
    const { at, server, flight, rules } = transition;
    if (!isLocalAnswer(transition) || server === null || flight?.packet.type !== 'ClientRequest') return;
    const { client, serial, operation } = flight.packet.command;
    const name = `${client} ${serial}`;
    const [request, servers] = [this.requested.get(name), this.appliedBefore.get(name)];
    if (!request || !servers || this.localReads.get(name)?.answer) return;
    const { key } = operation;
    const { lastApplied: index, values } = appliedTo(key, cluster)[server - 1];
    const value = values.get(key) ?? null;
    const newer = missedValue({ servers }, key, { index, value }) ?? null;
    const answer = { value, newer, isByLease: rules.includes('readByLease') };
    this.localReads.set(name, {
      at,
      retriedSince: retriedSince(request, transition),
      isOvertaken: this.isOvertaken(request),
      server,
      key,
      answer,
    });
    this.takenUp.add(request);
    // The picture shows the server's state, which has to agree with its answer.
    this.servers[server - 1].showsCommit = true;
  }

  private readCluster(action: Action, base: Change, cluster: SimulatedCluster): void {
    const now = { links: linkFactsOf(cluster), options: cluster.options };
    const rulesOf = ({ options }: typeof now) => String(options.off.toSorted());
    const hasNewLinks = isFaultOrRepair(action) && JSON.stringify(now.links) !== JSON.stringify(this.cluster.links);
    if (hasNewLinks) this.relinkedAt = base.at;
    if (hasNewLinks) this.changes.push({ ...base, cluster: now, origin: { type: 'action', action } });
    else if (rulesOf(now) !== rulesOf(this.cluster))
      this.changes.push({ ...base, cluster: now, origin: { type: 'rules' } });
    else if (action.type === 'setOptions') this.changes.push({ ...base, cluster: now });
    this.cluster = now;
  }

  private readServer(transition: Transition, base: Change, after: ServerFacts): void {
    const id = transition.server as ServerId;
    const add = (facts: ServerFacts, origin: Origin | undefined, since = base.since) => {
      const before = this.servers[id - 1];
      const isSame = isUnchanged(before, facts) && origin?.type !== 'read';
      if (isSame && before.commit === facts.commit) return;
      const now: ServerFacts = isSame && base.isByHand ? { ...facts, learnsCommit: true } : facts;
      this.servers[id - 1] = now;
      this.latest[id] = since;
      const isAsked = origin?.type === 'read' || (origin?.type === 'append' && !origin.isAutomatic);
      const request = isAsked ? this.requestOf(transition) : undefined;
      this.changes.push({
        ...base,
        since,
        began: isAsked ? (transition.flight?.sentAt ?? base.began) : base.began,
        retriedSince: retriedSince(request, transition),
        isOvertaken: request && this.isOvertaken(request),
        triedFirst: request?.isChosen && request.actor !== id ? (request.actor ?? undefined) : undefined,
        isChosen: origin?.type === 'timeout' && this.expiries.has(transition.cause),
        isMinor: isSame && !base.isByHand,
        origin: isSame ? undefined : origin,
        server: { id, before, after: now },
      });
    };
    if (!transition.rules.includes('appendNoop')) {
      add(after, this.originOf(transition, after));
      return;
    }
    // A leader that's elected by hand appends its no-op later or never, so the no-op is always a change of its own.
    const { log } = after;
    const matches = after.matches.with(id, Math.max(after.commit, log.index - 1));
    add({ ...after, log: log.previous as Entry, matches }, this.originOf(transition, after));
    add(after, { type: 'append', server: id, entry: log, isAutomatic: true }, base.since + 0.5);
  }

  private isOvertaken(request: Change): boolean {
    return this.changes.some((one) => isFaultOrTimeout(one) && one.at > request.at);
  }

  private requestOf({ flight }: Transition): Change | undefined {
    const command = flight?.packet.type === 'ClientRequest' ? flight.packet.command : null;
    return command ? this.requested.get(`${command.client} ${command.serial}`) : undefined;
  }

  private originOf(transition: Transition, { log }: ServerFacts): Origin | undefined {
    const { kind, server, action, rules, flight } = transition;
    const id = server as ServerId;
    const packet = flight?.packet;
    if (action !== null) return isFaultOrRepair(action) ? { type: 'action', action } : undefined;
    if (kind === 'electionTimeout' || packet?.type === 'TimeoutNow')
      return { type: 'timeout', server: id, isTransfer: kind !== 'electionTimeout' };
    if (packet?.type !== 'ClientRequest' || isLocalAnswer(transition)) return undefined;
    const { operation } = packet.command;
    const request = this.requestOf(transition);
    const isAppend = rules.includes('acceptCommand');
    const isRead = operation.type === 'read' && request && !rules.includes('redirectClient');
    if (request && (isAppend || isRead)) this.takenUp.add(request);
    if (isAppend) return { type: 'append', server: id, entry: log, isAutomatic: !request };
    return isRead ? { type: 'read', server: id, key: operation.key } : undefined;
  }
}

/**
 * When a change counts in the step that starts after `from`. A step can end with messages in flight, and those count
 * from when they arrive.
 */
export const sinceIn = (from: Microseconds, { since, at }: Change): Microseconds => (since > from ? since : at);

/**
 * The cluster with every change that was certain before this time.
 *
 * @param from the start of the step that the time is in. Without it, the cluster is exactly as the run had it.
 */
export function factsBefore({ start, changes }: RunChanges, time: Microseconds, from = time): ClusterFacts {
  const servers = [...start.facts.servers];
  let { links, options } = start.facts;
  for (const change of changes) {
    const { server, cluster } = change;
    if (sinceIn(from, change) >= time) continue;
    if (server) servers[server.id - 1] = server.after;
    if (cluster) ({ links, options } = cluster);
  }
  return { servers, links, options };
}
