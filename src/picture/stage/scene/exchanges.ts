/** Reduces the messages between two parties to how their exchange ended. */
import { groups } from 'd3';
import type { Entry, MessageSymbol, ServerId } from '../../../engine/cluster-model';
import {
  type AnyProtocolTypes,
  type AnyTransition,
  type Flight,
  isServerToServerPacket,
  type Microseconds,
} from '../../../engine/sim';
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
  /** `request` and `answer` are a client's. */
  readonly kind: (typeof KINDS)[MessageSymbol] | 'request' | 'answer';
  readonly topic: 'votes' | 'log' | 'client' | 'handover' | 'readIndex';
  /** The candidate, leader, or client that began the exchange, and the server that it addressed. */
  readonly asker: number;
  readonly other: ServerId;
  readonly isReply: boolean;
  /** `down` means that the receiver had crashed. */
  readonly fate: 'arrived' | 'lost' | 'cut' | 'down';
  /** The term that it carried, or 0 if it carried none. */
  readonly term: number;
  readonly sentAt: Microseconds;
  /** When it arrived or was lost. */
  readonly at: Microseconds;
  readonly entries: readonly Entry[];
  /** The serial number of a client's request, or of the one that it answers. */
  readonly serial: number;
  readonly isPreVote?: boolean;
  /** Whether it changed its receiver's log, commitIndex, term, or role. */
  readonly isNews: boolean;
  /** Whether it's a refusal from a later term than its receiver's. */
  readonly isNewer?: boolean;
  /** Whether it stands for the opposite direction too, and so has two heads. */
  readonly isMutual?: boolean;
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

/** Arrows that share an asker and a direction read as one gesture, such as "S1 sends to everyone." */
export const fanOf = ({ asker, isReply, topic }: Arrow): string => `${asker} ${isReply} ${topic === 'client'}`;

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
const STATE = ['log', 'commitIndex', 'currentTerm', 'role'] as const;

/** The messages that a transition delivered or lost. */
export function messagesEndedBy(kit: ProtocolKit, { kind, flight, events, at, before, after }: AnyTransition): Arrow[] {
  const arrowOf = (ended: AnyFlight, fate: Arrow['fate']): Arrow => {
    const { key, packet, sentAt } = ended;
    const request = isServerToServerPacket<AnyProtocolTypes>(packet) ? kit.summarizeRequest?.(packet) : undefined;
    const isNews = fate === 'arrived' && STATE.some((field) => before?.[field] !== after?.[field]);
    const entries = request?.type === 'append' ? request.entries : [];
    const [term, serial] = [
      Reflect.get(packet, 'term'),
      Reflect.get(Reflect.get(packet, 'command') ?? packet, 'serial'),
    ];
    return {
      ...placeOfMessage(kit, ended),
      key,
      fate,
      term: term ?? 0,
      serial: serial ?? 0,
      sentAt,
      at,
      entries,
      isNews,
    };
  };
  return [
    ...(kind === 'deliver' && flight !== null ? [arrowOf(flight, 'arrived')] : []),
    ...events.flatMap((event) => (event.type === 'lose' ? arrowOf(event.flight, FATES[event.reason]) : [])),
  ];
}

function outcomeOfLog(requests: readonly Arrow[], reply: Arrow | undefined): Arrow[] {
  const stored = requests.filter(({ kind, isNews }) => kind !== 'heartbeat' && isNews);
  const last = stored.at(-1);
  // A rejection is the point only if nothing repaired it.
  if (reply?.kind === 'no' && reply.fate === 'arrived' && reply.at >= (last?.at ?? 0)) return [reply];
  const carried = requests.findLast(({ kind }) => kind !== 'heartbeat');
  const missed = carried?.fate === 'arrived' ? undefined : carried;
  const entries = [...new Map(stored.flatMap((one) => one.entries).map((one) => [one.index, one])).values()];
  const sent = (last && { ...last, entries }) ?? missed ?? requests.findLast(({ isNews }) => isNews) ?? requests.at(-1);
  return [sent ?? [], reply && (reply.fate === 'lost' || reply.fate === 'cut' || !sent) ? reply : []].flat();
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
  if (last.topic === 'votes') return [reply && (last.isReply || last.term <= reply.term) ? reply : last];
  // A request and its answer are one arrow with two heads, unless one of them was lost.
  if (!last.isReply || request === undefined) return [last];
  return last.fate === 'arrived' ? [{ ...request, at: last.at, isMutual: true }] : [request, last];
}

/** One arrow for each exchange among these messages, or two if a request arrived and its reply didn't. */
export const outcomesOf = (messages: readonly Arrow[]): Arrow[] =>
  groups(messages, exchangeOf).flatMap(([, exchange]) => outcomeOf(exchange));
