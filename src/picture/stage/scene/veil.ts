/** Reduces a cluster to what one of its servers, or its first client, knows about it. */
import { min } from 'd3';
import { entryAt, type ServerId } from '../../../engine/cluster-model';
import { type AnyProtocolTypes, isServerToServerPacket, MILLISECOND } from '../../../engine/sim';
import type { Frame, ServerView } from '../../../engine/trace/frame-types';
import type { BlindSpot, Trace } from '../../../engine/trace/trace-types';
import { lastMatchingIndex } from '../../logs/log-lookup';
import type { Journey, RecentHistory } from './recent-history';
import { remember } from './remember';

/** The term shown for a server that nothing is known about. */
export const UNKNOWN_TERM = 0;

export const isInBlindSpot = ({ source }: Trace, id: ServerId, part: BlindSpot['part'], time: number): boolean =>
  source.origin?.blindSpots.some(
    (one) => one.server === id && one.part === part && one.from <= time && time < one.to,
  ) === true;

/** Whether a real cluster's log files leave open what a server is doing, or whether it's running at all. */
export const isSilent = (trace: Trace, { id, status }: ServerView, time: number): boolean =>
  status !== 'crashed' && isInBlindSpot(trace, id, 'state', time);

const ROLE_OF_SENDER: Readonly<Record<string, ServerView['role']>> = {
  AppendEntries: 'leader',
  InstallSnapshot: 'leader',
  RequestVote: 'candidate',
};

/** @param you the server whose knowledge to keep, or undefined for the first client */
export const historyKnownTo = (history: RecentHistory, you: ServerId | undefined): RecentHistory =>
  remember(history, `known to ${you}`, () => {
    const { frame, events, decisions } = history;
    const journeys = arrivingAt(history, you);
    const own = frame.servers.find(({ id }) => id === you);
    const servers = frame.servers.map((server) => (server === own ? own : knownOf(server, own, journeys)));
    const network = { ...frame.network, groups: servers.map(() => 0), isolated: [], cuts: [], holds: [] };
    return {
      ...history,
      frame: { ...frame, servers, network, clients: frame.clients.map((client) => requestsKnownTo(client, you)) },
      events: events.map((some, i) => (i + 1 === you ? some : [])),
      decisions: decisions.filter(({ server }) => server === you),
      journeys,
      committed: [],
      networkChange: undefined,
    };
  });

/** The messages that will reach a server next, which it's about to decide on. */
function arrivingAt({ journeys }: RecentHistory, you: ServerId | undefined): Journey[] {
  const coming = journeys.filter(
    ({ flight: { packet, dropReason }, end }) =>
      end === undefined && dropReason === null && packet.to === you && packet.type !== 'ClientResponse',
  );
  const first = min(coming, ({ flight }) => flight.arrivesAt) ?? 0;
  return coming.filter(({ flight }) => flight.arrivesAt < first + MILLISECOND);
}

/**
 * What `you` knows about another server. A message reveals its sender's role and term, and a leader knows the part of a
 * log that has been acknowledged.
 */
function knownOf(server: ServerView, you: ServerView | undefined, arriving: readonly Journey[]): ServerView {
  const message = arriving
    .map(({ flight }) => flight.packet)
    .find((packet) => isServerToServerPacket<AnyProtocolTypes>(packet) && packet.from === server.id);
  const told = (field: string) => Number((message && Reflect.get(message, field)) ?? 0);
  const confirmed = Math.max(you?.matchIndex?.[server.id] ?? 0, told('matchIndex'));
  const log = entryAt(server.log, you ? Math.min(confirmed, lastMatchingIndex(server.log, you.log)) : 0);
  return {
    ...server,
    role: ROLE_OF_SENDER[message?.type ?? ''] ?? 'follower',
    term: told('term') || UNKNOWN_TERM,
    log: log ?? server.log,
    configuration: (you ?? server).configuration,
    status: 'up',
    membership: 'voter',
    commitIndex: 0,
    lastApplied: 0,
    base: 0,
    values: new Map(),
    votedFor: null,
    leader: null,
    votes: null,
    leaderActivity: null,
    nextIndex: null,
    matchIndex: null,
    isolated: false,
    waiting: 0,
  };
}

/**
 * The requests that `you` knows about. A server knows those that are waiting for its response, and a client knows its
 * own.
 */
function requestsKnownTo(client: Frame['clients'][number], you: ServerId | undefined): Frame['clients'][number] {
  if (you === undefined && client.id === 1) return client;
  return { ...client, recent: [], pending: client.pending.filter(({ target }) => target === you) };
}
