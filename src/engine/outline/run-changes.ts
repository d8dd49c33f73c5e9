/** Reduces a Raft run to the events that changed something, and traces each back to when it was set in motion. */
import type { Entry, ServerId } from '../cluster-model';
import { isAnswer } from '../scenario-text/compile/line-ends';
import {
  type Action,
  advanceCluster,
  createRaftCluster,
  isServerToServerPacket,
  type Microseconds,
  movesOf,
  type Run,
  SECOND,
  type SimulatedCluster,
  settingOf,
  type Transition,
} from '../sim';
import { isReadOperation } from '../sim/operation-text';
import {
  type ClusterFacts,
  clusterFactsOf,
  isUnchanged,
  linkFactsOf,
  type ServerFacts,
  serverFactsOf,
} from './cluster-facts';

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
  | { readonly type: 'rules' };

export interface Change {
  readonly at: Microseconds;
  /**
   * When the change became certain. A request and its reply count from when the request was sent, so the changes that
   * are certain by any time form a state that the cluster could have been in, with no messages in flight.
   */
  readonly since: Microseconds;
  readonly origin?: Origin;
  /** The server that began the exchange. */
  readonly actor: ServerId | null;
  readonly isByHand: boolean;
  /** Set if only a follower's commit index changed. */
  readonly isMinor?: boolean;
  readonly server?: { readonly id: ServerId; readonly before: ServerFacts; readonly after: ServerFacts };
  readonly cluster?: Omit<ClusterFacts, 'servers'>;
}

/** Why a story ends before the time that was asked for. */
export interface EarlyEnd {
  readonly reason: 'membership' | 'snapshot' | 'read' | 'tooLong' | 'noTable';
  readonly at: Microseconds;
}

export interface RunChanges {
  /** When the first move or bookmark comes, or 0 if there's none. */
  readonly begins: Microseconds;
  readonly start: { readonly at: Microseconds; readonly facts: ClusterFacts };
  readonly changes: readonly Change[];
  /** The vote requests that arrived, including those that changed nothing. */
  readonly asked: readonly { readonly since: Microseconds; readonly from: ServerId; readonly to: ServerId }[];
  readonly until: Microseconds;
  readonly end: EarlyEnd | null;
}

/** How many events are examined. That's over ten minutes of an idle cluster. */
const MOST_EVENTS = 100_000;
/** How long before the first move the examination starts, so that it sees the messages in flight being sent. */
const LEAD_IN = SECOND;

const isNoop = ({ command }: Entry) => command.type === 'noop';
export const appendsNoop = (origin: Origin | undefined): boolean => origin?.type === 'append' && isNoop(origin.entry);

function reasonToEnd({ action, events }: Transition): EarlyEnd['reason'] | null {
  if (action?.type === 'changeMembers' || action?.type === 'addServer') return 'membership';
  if (events.some(({ type }) => type === 'takeSnapshot' || type === 'restore')) return 'snapshot';
  const operation = action && 'operation' in action ? action.operation : null;
  return operation && isReadOperation(operation) && !(operation.type === 'read' && operation.mode === 'readIndex')
    ? 'read'
    : null;
}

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
  for (const { server } of reader.changes.toReversed()) {
    const isKept = server && (server.after.role === 'leader' || server.after.leadsWithCommit);
    if (isKept && server.before.commit === server.after.commit) server.before.leadsWithCommit = true;
  }
  return { begins, start, changes: reader.changes, asked: reader.asked, until: end ? end.at - 1 : until, end };
}

class ChangeReader {
  readonly changes: Change[] = [];
  readonly asked: RunChanges['asked'][number][] = [];
  private readonly servers: ServerFacts[];
  private cluster: Omit<ClusterFacts, 'servers'>;
  private readonly marks: readonly Microseconds[];
  /** For each transition, when it happened and when it became certain. A disk write has the times of its cause. */
  private readonly times = new Map<number, Pick<Change, 'at' | 'since'>>();
  /** When each server's latest change became certain. Its later ones can't count from before that. */
  private readonly latest: Microseconds[] = [];
  /** The requests that the reader or a script sent. */
  private readonly requested = new Set<string>();

  constructor({ servers, ...cluster }: ClusterFacts, marks: readonly Microseconds[]) {
    this.servers = [...servers];
    this.cluster = cluster;
    this.marks = marks;
  }

  read(transition: Transition, cluster: SimulatedCluster): void {
    const { seq, at, kind, cause, server: id, flight, action, events } = transition;
    const packet = kind === 'deliver' && flight && isServerToServerPacket(flight.packet) ? flight.packet : null;
    const sent = this.times.get(cause) ?? { at, since: at };
    const isReply = packet !== null && isAnswer(packet);
    const isTransfer = packet?.type === 'TimeoutNow';
    const since =
      packet === null || isTransfer
        ? at
        : Math.max(
            isReply ? sent.since : sent.at,
            this.latest[id ?? 0] ?? 0,
            // A bookmark's picture must not show what was still in flight.
            ...this.marks.flatMap((mark) => (mark < at ? mark + 1 : [])),
          );
    this.times.set(seq, kind === 'diskWrite' ? sent : { at, since });
    if (packet?.type === 'RequestVote' || packet?.type === 'PreVote')
      this.asked.push({ since, from: packet.from, to: packet.to });
    const base = { at, since, actor: packet && !isReply && !isTransfer ? packet.from : id, isByHand: !!cluster.byHand };
    if (action !== null) {
      for (const one of events) if (one.type === 'invoke') this.requested.add(`${one.client} ${one.serial}`);
      this.readCluster(action, base, cluster);
    }
    if (id !== null) this.readServer(transition, base, serverFactsOf(cluster.hosts[id - 1]));
  }

  private readCluster(action: Action, base: Change, cluster: SimulatedCluster): void {
    const now = { links: linkFactsOf(cluster), options: cluster.options };
    const rulesOf = ({ options }: typeof now) => String(options.off.toSorted());
    const hasNewLinks = isFaultOrRepair(action) && JSON.stringify(now.links) !== JSON.stringify(this.cluster.links);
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
      const isMinor = isUnchanged(before, facts) && origin?.type !== 'read';
      if (isMinor && before.commit === facts.commit) return;
      this.servers[id - 1] = facts;
      this.latest[id] = since;
      this.changes.push({
        ...base,
        since,
        isMinor,
        origin: isMinor ? undefined : origin,
        server: { id, before, after: facts },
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

  private originOf({ kind, server, action, rules, flight }: Transition, { log }: ServerFacts): Origin | undefined {
    const id = server as ServerId;
    const packet = flight?.packet;
    if (action !== null) return isFaultOrRepair(action) ? { type: 'action', action } : undefined;
    if (kind === 'electionTimeout' || packet?.type === 'TimeoutNow')
      return { type: 'timeout', server: id, isTransfer: kind !== 'electionTimeout' };
    if (packet?.type !== 'ClientRequest') return undefined;
    const { client, serial, operation } = packet.command;
    const isAutomatic = !this.requested.has(`${client} ${serial}`);
    if (rules.includes('acceptCommand')) return { type: 'append', server: id, entry: log, isAutomatic };
    const isRead = operation.type === 'read' && !isAutomatic && !rules.includes('redirectClient');
    return isRead ? { type: 'read', server: id, key: operation.key } : undefined;
  }
}

/** The cluster with every change that was certain before this time. */
export function factsBefore({ start, changes }: RunChanges, time: Microseconds): ClusterFacts {
  const servers = [...start.facts.servers];
  let { links, options } = start.facts;
  for (const { since, server, cluster } of changes) {
    if (since >= time) continue;
    if (server) servers[server.id - 1] = server.after;
    if (cluster) ({ links, options } = cluster);
  }
  return { servers, links, options };
}
