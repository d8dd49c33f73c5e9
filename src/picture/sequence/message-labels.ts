/** The labels on the sequence diagram's arrows. */
import type { Entry, Operation } from '../../engine/cluster-model';
import {
  type AnyProtocolTypes,
  type AnyTransition,
  type ClientRequest,
  type ClientResponse,
  type Flight,
  isServerToServerPacket,
} from '../../engine/sim';
import { formatOperation } from '../../engine/sim/operation-text';
import { logCommandLabel } from '../logs/entry-labels';
import type { SequenceWording } from './sequence-types';

type Message = AnyProtocolTypes['message'];

/** Longer lists of entries or values are summarized. */
export const MAX_LISTED = 3;

function entryLabel({ command, index }: Entry, { texts, nameOf }: SequenceWording): string {
  if (command.type !== 'configuration') return `#${index}\u00a0${logCommandLabel(command, texts.message.noop)}`.trim();
  const { voters, next } = command.configuration;
  const sets = (next === null ? [voters] : [voters, next]).map((ids) => `{${ids.map(nameOf).join(' ')}}`);
  return `#${index}\u00a0${texts.message.configuration} ${sets.join(' + ')}`;
}

export const indexRangeLabel = (from: number, to: number): string => (from === to ? `#${to}` : `#${from}–${to}`);

export function entriesLabel(entries: readonly Entry[], wording: SequenceWording): string {
  const [first, last] = [entries[0].index, entries[entries.length - 1].index];
  if (entries.length > MAX_LISTED && last - first === entries.length - 1) return indexRangeLabel(first, last);
  return wording.texts.parts(entries.map((entry) => entryLabel(entry, wording)));
}

export const valuesLabel = (values: readonly string[], { texts }: SequenceWording): string =>
  values.length > MAX_LISTED ? texts.message.values(values.length) : texts.parts(values);

/** The index of the last entry in an AppendEntries request. */
export function lastIndexIn(packet: Flight<AnyProtocolTypes>['packet'], { kit }: SequenceWording): number | undefined {
  const request = isServerToServerPacket(packet) ? kit.summarizeRequest?.(packet) : null;
  return request?.type === 'append' ? request.entries.at(-1)?.index : undefined;
}

/** @param operation what the client asked for, if the request is in the part of the run that was read */
export function clientMessageLabel(
  packet: ClientRequest | ClientResponse,
  operation: Operation | undefined,
  wording: SequenceWording,
): string {
  const isRequest = packet.type === 'ClientRequest';
  const client = isRequest ? packet.from : packet.to;
  const label = isRequest ? formatOperation(packet.command.operation) : answerLabel(packet, operation, wording);
  return client === 1 ? label : wording.texts.aside(label, wording.texts.message.client(client));
}

export function answerLabel(
  { answer }: ClientResponse,
  operation: Operation | undefined,
  { texts, nameOf }: SequenceWording,
): string {
  if (answer.type === 'redirect') return texts.message.redirect(answer.leader === null ? null : nameOf(answer.leader));
  if (answer.ok && (operation?.type === 'get' || operation?.type === 'read'))
    return `${operation.key} = ${answer.value ?? '∅'}`;
  const outcome = answer.ok ? texts.message.ok : texts.message.failed;
  const asked = operation && formatOperation(operation);
  return asked ? texts.labeled(outcome, asked) : outcome;
}

/**
 * @param decided the transition in which the sender decided to send the message
 * @param index the index of the last entry in the request that the message answers
 */
export function serverMessageLabel(
  message: Message,
  decided: AnyTransition,
  index: number | undefined,
  wording: SequenceWording,
): string {
  const { kit, texts } = wording;
  if (!kit.hasRoles) return otherProtocolLabel(message, wording);
  const { mark, positive } = kit.appearanceOf(message);
  if (mark === 'heartbeat') return texts.message.heartbeat;
  if ('readIndex' in message) return `#${message.readIndex}`;
  if (positive && index !== undefined) return `${texts.message.ok}\u00a0#${index}`;
  if (positive === true) return mark.endsWith('granted') ? texts.message.yes : texts.message.ok;
  if (positive === false) {
    const reason = rejectionReason(message, decided, wording);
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

function rejectionReason(
  message: Message,
  { rules, before }: AnyTransition,
  { texts, nameOf }: SequenceWording,
): string | null {
  if (rules.includes('refuseOlderTerm')) return texts.message.oldTerm;
  if (rules.includes('refuseSecondVote') && before?.votedFor) return texts.message.voted(nameOf(before.votedFor));
  if (rules.includes('refuseStaleLog')) return texts.message.staleLog;
  const isMismatch = rules.includes('failConsistencyCheck') && 'prevLogIndex' in message;
  return isMismatch ? texts.message.mismatch(Number(message.prevLogIndex)) : null;
}

function otherProtocolLabel(message: Message, wording: SequenceWording): string {
  const { kit, texts, nameOf } = wording;
  const { says, numbers = [], cells = [] } = kit.labelOf(message) ?? {};
  const { candidate, positive } = kit.appearanceOf(message);
  if (says === 'heartbeat' || says === 'yes' || says === 'no') return texts.message[says];
  if (candidate !== undefined) return texts.labeled(message.type, nameOf(candidate));
  if (positive && cells.length === 0 && 'ballot' in message) return message.type;
  const details = numbers.length === 0 && 'ballot' in message ? [message.ballot] : numbers;
  // In a reader's own protocol, the first detail is the message's type.
  const name = (says === 'own' ? details : [message.type, ...details]).join(' ').trim();
  const values = cells.map(({ text }) => text);
  return values.length === 0 ? name : texts.labeled(name, valuesLabel(values, wording));
}
