import { type Entry, type Operation, termAt } from '../../engine/cluster-model';
import { isCandidateUpToDate, type Message as RaftMessage, type RaftServer } from '../../engine/raft';
import {
  type AnyCluster,
  type AnyProtocolTypes,
  type AnyTransition,
  type ClientRequest,
  type ClientResponse,
  type Flight,
  isServerToServerPacket,
} from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { missedValue } from '../../engine/trace/missed-value';
import { logCommandLabel } from '../logs/entry-labels';
import { CLIENTS, type SequenceCall, type SequenceWording } from './sequence-types';

type Message = AnyProtocolTypes['message'];
type LabelContext = SequenceWording & { readonly cluster: AnyCluster };

/** Longer lists of entries or values are summarized. */
export const MAX_LISTED = 3;

function entryLabel({ command, index }: Entry, { texts, nameOf }: SequenceWording): string {
  if (command.type !== 'configuration') return `#${index}\u00a0${logCommandLabel(command, texts.message.noop)}`.trim();
  const { voters, next } = command.configuration;
  const sets = (next === null ? [voters] : [voters, next]).map((ids) => `{${ids.map(nameOf).join(' ')}}`);
  return `#${index}\u00a0${texts.message.configuration} ${sets.join(' + ')}`;
}

/** A column's name in the middle of a sentence. */
export const objectName = (column: number, { texts, nameOf }: SequenceWording): string =>
  column === CLIENTS ? texts.spoken.client : nameOf(column);

export const indexRangeLabel = (from: number, to: number): string => (from === to ? `#${to}` : `#${from}–${to}`);

export function entriesLabel(entries: readonly Entry[], wording: SequenceWording): string {
  const [first, last] = [entries[0].index, entries[entries.length - 1].index];
  if (entries.length > MAX_LISTED && last - first === entries.length - 1) return indexRangeLabel(first, last);
  return wording.texts.parts(entries.map((entry) => entryLabel(entry, wording)));
}

export const valuesLabel = (values: readonly string[], { texts }: SequenceWording): string =>
  values.length > MAX_LISTED ? texts.message.values(values.length) : texts.parts(values);

export function lastIndexIn(packet: Flight<AnyProtocolTypes>['packet'], { kit }: SequenceWording): number | undefined {
  const request = isServerToServerPacket(packet) ? kit.summarizeRequest?.(packet) : null;
  return request?.type === 'append' ? request.entries.at(-1)?.index : undefined;
}

/** An arbitrary write, as in `write 2 entries`, has no text of its own. */
export const operationLabel = (operation: Operation, { texts }: SequenceWording): string =>
  formatOperation(operation).trim() || texts.message.write;

/** The value that a read should have returned, or undefined if the message isn't a stale answer. */
export function valueMissedBy(
  packet: ClientRequest | ClientResponse,
  call: SequenceCall | undefined,
): string | undefined {
  if (packet.type === 'ClientRequest' || packet.answer.type !== 'done' || call?.operation.type !== 'read')
    return undefined;
  return missedValue({ servers: [call.newest] }, call.operation.key, packet.answer);
}

/** @param call undefined if the request isn't in the part of the run that was read */
export function clientMessageLabel(
  packet: ClientRequest | ClientResponse,
  call: SequenceCall | undefined,
  sentAt: number,
  wording: SequenceWording,
): string {
  const { message, aside, parts } = wording.texts;
  const isRequest = packet.type === 'ClientRequest';
  const client = isRequest ? packet.from : packet.to;
  const label = isRequest
    ? operationLabel(packet.command.operation, wording)
    : answerLabel(packet, call?.operation, wording);
  const missed = valueMissedBy(packet, call);
  const remarks = [
    client === 1 ? [] : message.client(client),
    isRequest && call && call.askedAt < sentAt ? message.retry : [],
    call && missed !== undefined ? message.stale(call.operation.key, missed) : [],
  ].flat();
  return remarks.length === 0 ? label : aside(label, parts(remarks));
}

function answerLabel(
  { answer }: ClientResponse,
  operation: Operation | undefined,
  { texts, nameOf }: SequenceWording,
): string {
  if (answer.type === 'redirect') return texts.message.redirect(answer.leader === null ? null : nameOf(answer.leader));
  if (answer.ok && (operation?.type === 'get' || operation?.type === 'read'))
    return `${operation.key} = ${answer.value ?? '∅'}`;
  const outcome = answer.ok ? texts.message.ok : texts.message.failed;
  const asked = operation && formatOperation(operation);
  if (!asked) return outcome;
  // These commands don't say what they leave behind, and it's what shows how often they ran.
  const hasResult = (operation.type === 'inc' || operation.type === 'append') && answer.value !== null;
  return texts.labeled(
    outcome,
    hasResult ? texts.parts([asked, `${operation.key}\u00a0=\u00a0${answer.value}`]) : asked,
  );
}

/**
 * @param decided the transition in which the sender decided to send the message
 * @param index the index of the last entry in the request that the message answers
 */
export function serverMessageLabel(
  message: Message,
  decided: AnyTransition,
  index: number | undefined,
  wording: LabelContext,
): string {
  const { kit, texts } = wording;
  if (!kit.hasRoles) return otherProtocolLabel(message, wording);
  const { mark, positive } = kit.appearanceOf(message);
  if (mark === 'heartbeat') return texts.message.heartbeat;
  if ('readIndex' in message) return texts.message.readIndex(Number(message.readIndex));
  if (positive && index !== undefined) return `${texts.message.ok}\u00a0#${index}`;
  const { before, after } = decided;
  const isSecondVote = before?.currentTerm === after?.currentTerm && before?.votedFor && before.votedFor !== message.to;
  if (mark === 'granted' && !decided.recorded && isSecondVote)
    return texts.aside(texts.message.yes, texts.message.votedBefore(wording.nameOf(before.votedFor)));
  if (positive === true) return mark.endsWith('granted') ? texts.message.yes : texts.message.ok;
  if (positive === false) {
    const reason = rejectionReason(decided, wording);
    return reason === null ? texts.message.no : texts.labeled(texts.message.no, reason);
  }
  const request = kit.summarizeRequest?.(message);
  if (request?.type === 'append') return `${message.type} ${entriesLabel(request.entries, wording)}`;
  if (request?.type === 'vote' && 'term' in message)
    return texts.parts([
      message.type,
      texts.message.term(Number('nextTerm' in message ? message.nextTerm : message.term)),
    ]);
  return 'lastIncludedIndex' in message ? `${message.type} #${message.lastIncludedIndex}` : message.type;
}

/** Adds the entry that a request's consistency check looks for. */
export function checkLabelOf(packet: object, label: string, { kit, texts }: SequenceWording): string | undefined {
  if (!kit.hasRoles || !('prevLogIndex' in packet && 'prevLogTerm' in packet)) return undefined;
  const { after, fromStart } = texts.message;
  const index = Number(packet.prevLogIndex);
  return texts.parts([label, index === 0 ? fromStart : after(index, Number(packet.prevLogTerm))]);
}

/** The fact that made a server say no. */
function rejectionReason(
  { rules, before, flight }: AnyTransition,
  { texts, nameOf, cluster }: LabelContext,
): string | null {
  const words = texts.message;
  const request = flight?.packet as RaftMessage | undefined;
  if (request === undefined || before?.log === undefined) return null;
  const { log, currentTerm, votedFor, role } = before;
  const isPreVote = rules.includes('refusePreVote');
  if (rules.includes('refuseOlderTerm') || (isPreVote && request.term < currentTerm))
    return words.oldTerm(currentTerm, request.term);
  if (rules.includes('refuseSecondVote') && votedFor) return words.voted(nameOf(votedFor));
  if (rules.includes('failConsistencyCheck') && 'prevLogIndex' in request && 'prevLogTerm' in request) {
    const { prevLogIndex: index, prevLogTerm: term } = request;
    return index > log.index ? words.missing(index) : words.mismatch(index, termAt(log, index), term);
  }
  if (!('lastLogTerm' in request) || !(isPreVote || rules.includes('refuseStaleLog'))) return null;
  const { options } = cluster;
  if (isPreVote && isCandidateUpToDate({ log, options } as RaftServer, request))
    return role === 'leader' ? words.isLeader : words.hasLeader;
  const { lastLogTerm, lastLogIndex } = request;
  const isShorter = lastLogIndex < log.index;
  const isByLength =
    lastLogTerm >= log.term || (isShorter && (lastLogIndex === 0 || options.off.includes('lengthOnly')));
  return isByLength ? words.longerLog(log.index, lastLogIndex) : words.laterLog(log.term, lastLogTerm);
}

function otherProtocolLabel(message: Message, wording: SequenceWording): string {
  const { kit, texts, nameOf } = wording;
  const { says, numbers = [], cells = [] } = kit.labelOf(message) ?? {};
  const { candidate, positive } = kit.appearanceOf(message);
  if (says === 'heartbeat' || says === 'yes' || says === 'no') return texts.message[says];
  if (candidate !== undefined) return texts.labeled(message.type, nameOf(candidate));
  if (positive && cells.length === 0 && 'ballot' in message) return message.type;
  const details = 'ballot' in message ? [numbers[0] ?? message.ballot] : numbers;
  // In a reader's own protocol, the first detail is the message's type.
  const name = (says === 'own' ? details : [message.type, ...details]).join(' ').trim();
  const values = cells.map(({ text }) => text);
  return values.length === 0 ? name : texts.labeled(name, valuesLabel(values, wording));
}
