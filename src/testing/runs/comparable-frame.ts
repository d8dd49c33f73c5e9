/** The parts of a frame that raft-trace/1 covers. An exported run must look the same when it is opened again. */
import { entriesBetween, type Log } from '../../engine/cluster-model';
import type { Message, PersistentState } from '../../engine/raft';
import { isLinkCut } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { MessageView, ServerView } from '../../engine/trace/frame-types';
import { clusterAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';

/** The messages that were handled on arrival, by ID and time. Messages that waited or were lost aren't compared. */
export function messageArrivalKeys(trace: Trace, until: number): ReadonlySet<string> {
  const arrivals = new Set<string>();
  for (const { kind, at, flight } of transitionsBetween(trace, 0, until)) {
    if (kind === 'deliver' && flight?.arrivesAt === at) arrivals.add(`${flight.packet.id} ${at}`);
  }
  return arrivals;
}

/** @param arrivals the messages to include */
export function comparableFrameAt(trace: Trace, time: number, arrivals: ReadonlySet<string>) {
  const frame = frameAt(trace, time);
  const isTold = ({ message, phase, arrivesAt }: MessageView) =>
    phase === 'flying' && arrivals.has(`${message.id} ${arrivesAt}`);
  return {
    time,
    servers: frame.servers.map(serverLook),
    // Sort the messages, because the order of two identical copies can't be recovered.
    messages: frame.messages
      .filter(isTold)
      .map(messageLook)
      .sort((a, b) => a.id - b.id || a.progress - b.progress),
    cuts: cutsOf(trace, time),
    firstVoters: frame.firstVoters,
  };
}

function serverLook(view: ServerView) {
  const { id, status, role, term, votedFor, commitIndex, lastApplied, log, durable, timer, base } = view;
  const isUp = status !== 'crashed';
  const members = view.configuration.voters.concat(view.configuration.next ?? []);
  const indexes = (of: readonly number[] | null) =>
    of === null ? null : members.filter((one) => one !== id).map((one) => of[one] ?? 0);
  return {
    id,
    isUp,
    role,
    term,
    votedFor,
    // A trace doesn't record a follower's `leader`, which can't always be inferred from the messages it receives.
    leader: role === 'leader' ? view.leader : null,
    commitIndex,
    lastApplied,
    log: logLook(log, base),
    durable: durableLook(durable),
    timer: isUp && timer?.kind === 'election' ? timer.remaining : null,
    granted: role === 'candidate' ? view.votes?.map((vote) => vote === 'granted') : null,
    majority: view.majority,
    configuration: view.configuration,
    configurationIndex: base === 0 ? view.configurationIndex : 0,
    base,
    nextIndex: indexes(view.nextIndex),
    matchIndex: indexes(view.matchIndex),
    values: [...view.values].sort(),
  };
}

function logLook(log: Log, base: number): string {
  return entriesBetween(log, base + 1, log.index)
    .map(({ index, term, command }) => `${index} ${term} ${JSON.stringify(command, withoutOldest)}`)
    .join('\n');
}

/** Ignores a client's `oldest` unanswered request, which the format does not record. */
const withoutOldest = (key: string, value: unknown) => (key === 'oldest' ? undefined : value);

const durableLook = ({ currentTerm, votedFor, log, snapshot }: Readonly<PersistentState>) =>
  [currentTerm, votedFor, log.index, log.term, snapshot?.last.index ?? 0].join(' ');

function messageLook({ message, from, to, progress, terms, positive, heartbeat }: MessageView) {
  const { id, type, term } = message as Message;
  return { id, type, term, from, to, progress, terms, positive, heartbeat };
}

function cutsOf(trace: Trace, time: number): string {
  const { network, hosts } = clusterAt(trace, time);
  const pairs = hosts.flatMap(({ id: from }) => hosts.map(({ id: to }) => [from, to] as const));
  return pairs.filter(([from, to]) => from !== to && isLinkCut(network, from, to)).join(' ');
}
