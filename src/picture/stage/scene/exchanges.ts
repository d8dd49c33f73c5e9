/** Reduces the messages between two parties to how their exchange ended. */
import { groups, max } from 'd3';
import { type Entry, entriesBetween, entryAt, type MessageSymbol, type ServerId } from '../../../engine/cluster-model';
import {
  type AnyProtocolTypes,
  type AnyTransition,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
} from '../../../engine/sim';
import { deletedEntries } from '../../../engine/trace/harm';
import type { ProtocolKit } from '../../../engine/trace/protocol-kit';
import type { PointTarget } from '../../../engine/trace/step-subject';

const KINDS = {
  vote: 'ask',
  prevote: 'ask',
  granted: 'vote',
  pregranted: 'vote',
  denied: 'no',
  predenied: 'no',
  append: 'entries',
  snapshot: 'snapshot',
  heartbeat: 'heartbeat',
  success: 'ack',
  installed: 'ack',
  rejected: 'no',
  handover: 'handover',
  readindex: 'readIndex',
  readable: 'readIndex',
} as const satisfies Record<MessageSymbol, string>;

const ABOUT_VOTES: readonly MessageSymbol[] = ['vote', 'granted', 'denied', 'prevote', 'pregranted', 'predenied'];

/** A message that has arrived or been lost, and may stay in the picture as an arrow. */
export interface Arrow {
  /** The key of its flight. */
  readonly key: number;
  /** `request`, `answer`, and `redirect` are a client's. */
  readonly kind: (typeof KINDS)[MessageSymbol] | 'request' | 'answer' | 'redirect';
  readonly topic: 'votes' | 'log' | 'client' | 'handover' | 'readIndex';
  /** The candidate, leader, or client that began the exchange, and the server that it addressed. */
  readonly asker: number;
  readonly other: ServerId;
  readonly isReply: boolean;
  /** `down` means that the receiver had crashed. */
  readonly fate: 'arrived' | 'lost' | 'cut' | 'down';
  /** The term that it carried, or 0 if it carried none. */
  readonly term: number;
  /** The term of the election or the leader that it belongs to. A pre-vote belongs to the election that it's for. */
  readonly round: number;
  readonly sentAt: Microseconds;
  /** When it arrived or was lost. */
  readonly at: Microseconds;
  readonly entries: readonly Entry[];
  /** The serial number of a client's request, or of the one that it answers. */
  readonly serial: number;
  readonly isPreVote?: boolean;
  /** Whether it, or a message that it stands for, changed a server's log, term, role, or vote, or was a vote that counted. */
  readonly changes: boolean;
  /** Whether it changed anything, even if that's only a commitIndex or a hidden no-op, or was rejected. */
  readonly isNews: boolean;
  /** Whether its receiver merely took note of it, as of a refusal or a follower's progress. */
  readonly isNoted: boolean;
  /** Whether it's a leader's request that its receiver rejected. */
  readonly isRejected: boolean;
  /** Whether its receiver took its entries or its snapshot. */
  readonly isStored: boolean;
  /** Whether it was held on its way, so that it arrived only because somebody released it. */
  readonly isLate: boolean;
  /** Whether an action dropped it. */
  readonly isDropped: boolean;
  /** Whether it's a refusal from a later term than its receiver's. */
  readonly isNewer?: boolean;
  /** Whether it stands for the opposite direction too, and so has two heads. */
  readonly isMutual?: boolean;
  /** Whether it got through before a partition came between its ends. */
  readonly isBeforeCut?: boolean;
  /** Whether the author points at it, so that it's never left out. */
  readonly isPointed?: boolean;
}

export const senderOf = ({ asker, other, isReply }: Arrow): number => (isReply ? other : asker);
export const receiverOf = ({ asker, other, isReply }: Arrow): number => (isReply ? asker : other);

/** Whom an arrow joins, in each direction that it points. */
export function waysOf({ topic, asker, other, isReply, isMutual }: Arrow): PointTarget[] {
  const first = { type: topic === 'client' ? 'client' : 'server', id: asker } as const;
  const second = { type: 'server', id: other } as const;
  const [there, back] = [
    { from: first, to: second },
    { from: second, to: first },
  ];
  return (isMutual ? [there, back] : [isReply ? back : there]).map((way) => ({ type: 'arrow', ...way }));
}

/** Everything that one party did about one topic in one term, such as a candidate's election. */
export const roundOf = ({ asker, topic, round }: Arrow): string => `${topic} ${asker} ${round}`;

/** The arrows of a round that share a direction read as one gesture, such as "S1 sends to everyone." */
export const fanOf = (arrow: Arrow): string => `${roundOf(arrow)} ${arrow.isReply}`;

type AnyFlight = Flight<AnyProtocolTypes>;

/** Who began the exchange that a message belongs to, and what it's about. */
export function placeOfMessage(kit: ProtocolKit, { packet }: AnyFlight) {
  const look = isServerToServerPacket<AnyProtocolTypes>(packet) ? kit.appearanceOf(packet) : null;
  const isReply = look ? look.positive !== null || look.mark === 'readable' : packet.type === 'ClientResponse';
  const kind = look ? KINDS[look.mark] : isReply ? 'answer' : 'request';
  const ownTopic = kind === 'handover' || kind === 'readIndex' ? kind : 'log';
  const topic = look === null ? 'client' : ABOUT_VOTES.includes(look.mark) ? 'votes' : ownTopic;
  const [asker, other] = isReply ? [packet.to, packet.from] : [packet.from, packet.to];
  return { kind, topic, asker, other, isReply, isPreVote: look?.mark.startsWith('pre') } as const;
}

export const exchangeOf = ({ asker, other, topic }: Pick<Arrow, 'asker' | 'other' | 'topic'>): string =>
  `${topic} ${asker} ${other}`;

const FATES = { cut: 'cut', crashed: 'down', loss: 'lost', dropped: 'lost' } as const;
const COUNTS: readonly string[] = ['countVote', 'countPreVote'];
const NOTES: readonly string[] = ['countRefusal', 'stepBack', 'jumpBack'];
const REJECTS: readonly string[] = ['failConsistencyCheck', 'refuseOlderTerm'];
const STATE = ['currentTerm', 'role', 'votedFor'] as const;

/**
 * The messages that a transition delivered or lost.
 *
 * @param isShown false for a no-op that the picture hides
 */
export function messagesEndedBy(
  kit: ProtocolKit,
  transition: AnyTransition,
  isShown: (entry: Entry) => boolean,
): Arrow[] {
  const { kind, flight, events, at, before, after } = transition;
  const fired = (rules: readonly string[]) => transition.rules.some((rule) => rules.includes(rule));
  const arrowOf = (ended: AnyFlight, fate: Arrow['fate']): Arrow => {
    const { key, packet, sentAt, arrivesAt, due } = ended;
    const place = placeOfMessage(kit, ended);
    const request = isServerToServerPacket<AnyProtocolTypes>(packet) ? kit.summarizeRequest?.(packet) : undefined;
    const entries = request?.type === 'append' ? request.entries : [];
    const term: number = Reflect.get(packet, 'term') ?? 0;
    const round: number = Reflect.get(packet, 'nextTerm') ?? term;
    const [was, is] = fate === 'arrived' ? [before, after] : [];
    const isCounted = place.topic === 'votes' && place.isReply && fired(COUNTS);
    const logChanges =
      was?.log && is?.log ? [...deletedEntries(was.log, is.log), ...deletedEntries(is.log, was.log)] : [];
    const changes =
      (fate === 'arrived' && isCounted) ||
      STATE.some((field) => was?.[field] !== is?.[field]) ||
      logChanges.some(isShown);
    const committed = is?.log ? entriesBetween(is.log, (was?.commitIndex ?? 0) + 1, is.commitIndex ?? 0) : [];
    const acknowledged = is?.log && fired(['advanceMatch']) && entryAt(is.log, Reflect.get(packet, 'matchIndex'));
    const isRejected = fate === 'arrived' && place.topic === 'log' && fired(REJECTS);
    const isNoted = fate === 'arrived' && (fired(NOTES) || Boolean(acknowledged && isShown(acknowledged)));
    return {
      ...place,
      ...(packet.type === 'ClientResponse' &&
        Reflect.get(packet, 'answer').type === 'redirect' && { kind: 'redirect' }),
      // A hidden no-op looks like a heartbeat.
      ...(place.kind === 'entries' && !entries.some(isShown) && { kind: 'heartbeat' }),
      key,
      fate,
      term,
      round,
      serial: Reflect.get(Reflect.get(packet, 'command') ?? packet, 'serial') ?? 0,
      sentAt,
      at,
      entries,
      changes,
      isNoted,
      isRejected,
      isStored: was?.log !== is?.log || was?.snapshot !== is?.snapshot,
      isNews: changes || isRejected || was?.log !== is?.log || committed.some(isShown),
      isLate: fate === 'arrived' && due > arrivesAt,
      isDropped: fate === 'lost' && kind === 'action',
    };
  };
  return [
    ...(kind === 'deliver' && flight !== null ? [arrowOf(flight, 'arrived')] : []),
    ...events.flatMap((event) => (event.type === 'lose' ? arrowOf(event.flight, FATES[event.reason]) : [])),
  ];
}

/** The request that tells the most, with all the entries that were stored, and the last reply. */
function outcomeOfLog(requests: readonly Arrow[], reply: Arrow | undefined): Arrow[] {
  const stored = requests.filter(({ kind, isStored }) => kind !== 'heartbeat' && isStored);
  const last = stored.at(-1);
  // A rejection stands for its request, unless the log gained something first.
  if (reply?.kind === 'no' && reply.fate === 'arrived' && last === undefined)
    return [{ ...reply, changes: [reply, ...requests].some(({ changes }) => changes) }];
  const carried = requests.findLast(({ kind }) => kind !== 'heartbeat');
  const missed = carried?.fate === 'arrived' ? undefined : carried;
  const entries = [...new Map(stored.flatMap((one) => one.entries).map((one) => [one.index, one])).values()];
  const sent =
    (last && { ...last, entries, changes: true }) ??
    requests.findLast(({ changes }) => changes) ??
    missed ??
    requests.findLast(({ isLate }) => isLate) ??
    requests.findLast(({ isNews }) => isNews) ??
    requests.at(-1);
  return [sent ?? [], reply ?? []].flat();
}

function outcomeOf(all: readonly Arrow[]): Arrow[] {
  const latest = Math.max(...all.map(({ serial }) => serial));
  const messages = all.filter(({ serial }) => serial === latest);
  const requests = messages.filter(({ isReply }) => !isReply);
  const request = requests.at(-1);
  const last = messages[messages.length - 1];
  const answer = messages.findLast(({ isReply }) => isReply);
  const reply = answer && { ...answer, isNewer: answer.kind === 'no' && answer.term > (request?.term || Infinity) };
  if (last.topic === 'log') return outcomeOfLog(requests, reply);
  const changes = all.some((one) => one.changes);
  if (last.topic === 'votes') {
    // A real election follows from its pre-vote, and the answer that counted outlasts any that's repeated.
    const real = messages.filter(({ isPreVote }) => !isPreVote);
    const told = real.length > 0 ? real : messages;
    const replies = told.filter(({ isReply }) => isReply);
    const chosen = replies.findLast((one) => one.changes || one.isNoted) ?? replies.at(-1) ?? told[told.length - 1];
    // A blocked reply may not get far enough to show what it answers.
    const asked = chosen.isReply && chosen.fate === 'cut' ? told.filter((one) => !one.isReply).slice(-1) : [];
    return [
      ...asked,
      { ...chosen, changes, isNewer: chosen.kind === 'no' && chosen.term > (request?.term || Infinity) },
    ];
  }
  // A request and its answer are one arrow with two heads, unless one of them was lost.
  if (!last.isReply || request === undefined) return [{ ...last, changes }];
  const kind = last.kind === 'redirect' ? last.kind : request.kind;
  return last.fate === 'arrived'
    ? [{ ...request, kind, changes, at: last.at, isMutual: true }]
    : [{ ...request, changes }, last];
}

/** A refusal may carry a later term than its request, so it joins the latest round that it could be answering. */
function withRoundsOfRequests(exchange: readonly Arrow[]): Arrow[] {
  const asked = new Set<number>();
  return exchange.map((one) => {
    if (!one.isReply) asked.add(one.round);
    const round = one.kind === 'no' ? max(asked, (term) => (term <= one.round ? term : undefined)) : undefined;
    return round === undefined ? one : { ...one, round };
  });
}

/** How each exchange among these messages ended in each term: an arrow, and perhaps another one for its reply. */
export const outcomesOf = (messages: readonly Arrow[]): Arrow[] =>
  groups(messages, exchangeOf).flatMap(([, exchange]) =>
    groups(withRoundsOfRequests(exchange), roundOf).flatMap(([, round]) => outcomeOf(round)),
  );
