/**
 * Describes a protocol's transitions and messages, in one sentence each. In this file, a "step" is a transition of the
 * simulator.
 */
import type { NonRaftProtocolId, NonRaftTypes } from '../../engine/protocols/protocol-definition';
import type { JsonLikeFields } from '../../engine/protocols/user-defined/behavior-types';
import { formatJsonLikeFields } from '../../engine/protocols/user-defined/format-values';
import {
  type AnyAction,
  type AnyProtocolTypes,
  type AnyTransition,
  isServerToServerPacket,
  type Transition,
} from '../../engine/sim';
import { clientRequestUpdate } from '../../engine/trace/explain/detect-server-changes';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import type { ProtocolTexts } from '../../i18n';
import type {
  LegendMessageExample,
  ProtocolMessageTextParams,
  ProtocolStepTextParams,
} from '../../i18n/protocol-text-params';

/** A transition of any protocol. Some callers have a more specific type for theirs. */
type Step = AnyTransition | Transition<NonRaftTypes>;

/** Whether a step deserves a sentence in the narration. The others are routine. */
export const isNotableTransition = ({ rules: words }: ProtocolTexts, step: Step): boolean =>
  step.action !== null ||
  step.rules.some((rule) => Object.hasOwn(words, rule)) ||
  changesReceiver(step) ||
  isRequestToDownServer(step) ||
  clientRequestUpdate(step) !== null;

/** Whether a client's request was lost because its server is down. */
const isRequestToDownServer = ({ kind, flight, events }: Step): boolean =>
  kind === 'lose' &&
  flight?.packet.type === 'ClientRequest' &&
  events.some((event) => event.type === 'lose' && event.reason === 'crashed');

/** Whether a message changed what its receiver knows, as one vote out of several does. */
function changesReceiver({ kind, flight, before, after }: Step): boolean {
  if (kind !== 'deliver' || flight === null || !isServerToServerPacket(flight.packet) || before === null) return false;
  const now = after as unknown as Readonly<Record<string, unknown>>;
  // A change to `counted` alone is routine, because the picture shows the tally.
  return Object.entries(before).some(([name, value]) => name !== 'counted' && now[name] !== value);
}

/**
 * The sentence for a step's most significant rule, its action, what happened to a client's request, or its message.
 * Null for routine steps.
 *
 * @param isNamed whether the client keeps retrying the same server instead of looking for another
 */
export function notableTransitionSentence(
  texts: ProtocolTexts,
  protocol: string,
  step: Step,
  isNamed = false,
): string | null {
  const rule = Object.keys(texts.rules).find((id) => step.rules.includes(id));
  if (rule !== undefined) return texts.rules[rule](factsOf(step));
  if (step.action !== null) return texts.actionsDone[step.action.type]?.(factsOf(step)) ?? null;
  if (isRequestToDownServer(step)) return texts.unheard(factsOf(step));
  const news = clientRequestUpdate(step);
  if (news !== null) return texts.requestNews[isNamed ? 'waits' : news.status](factsOf(step));
  return changesReceiver(step)
    ? messageSentence(texts, protocol, step.flight?.packet as AnyProtocolTypes['message'])
    : null;
}

/** Like `notableTransitionSentence`, but also describes routine steps. */
export function transitionSentence(texts: ProtocolTexts, protocol: string, step: Step, isNamed = false): string {
  const told = notableTransitionSentence(texts, protocol, step, isNamed);
  if (told !== null) return told;
  const { kind, flight } = step;
  if (kind === 'diskWrite') return texts.written(factsOf(step));
  if (kind === 'client') return step.events.length === 0 ? texts.busy : texts.actionsDone.clientRequest(factsOf(step));
  if (flight === null) return texts.routine;
  if (kind === 'lose') return lossSentence(texts, step);
  if (flight.packet.type === 'ClientResponse') return texts.answered;
  return isServerToServerPacket(flight.packet)
    ? messageSentence(texts, protocol, flight.packet)
    : texts.rules.ownRequest(factsOf(step));
}

function lossSentence(texts: ProtocolTexts, step: Step): string {
  const type = step.flight?.packet.type;
  const say = type === 'ClientRequest' ? texts.lostRequest : type === 'ClientResponse' ? texts.lostAnswer : texts.lost;
  return say(factsOf(step));
}

/** Why a server sent a message in this step, or why the message was lost; null for routine messages. */
export function messageReasonSentence(texts: ProtocolTexts, protocol: string, step: Step): string | null {
  if (step.kind === 'lose') return lossSentence(texts, step);
  return step.flight?.packet.type === 'ClientRequest'
    ? texts.rules.ownRequest(factsOf(step))
    : notableTransitionSentence(texts, protocol, step);
}

/** Describes an action on the cluster in one sentence. */
export const actionSentence = (texts: ProtocolTexts, action: AnyAction): string =>
  texts.actionsDone[action.type]?.(
    factsOf({
      kind: 'action',
      rules: [],
      server: 'server' in action ? action.server : null,
      flight: null,
      action,
      events: [],
      before: null,
      after: null,
    }),
  ) ?? '';

function factsOf(
  step: Pick<Step, 'kind' | 'server' | 'flight' | 'action' | 'events' | 'before' | 'after' | 'rules'>,
): ProtocolStepTextParams {
  const { server, flight, action, events } = step;
  const sent = events.flatMap((event) => (event.type === 'send' ? [event.flight.packet] : []));
  const decided = events.find((event) => event.type === 'decide');
  // Include the server's own proposal, which isn't in any message while it waits for the disk.
  const packets = [flight?.packet, ...sent, ownProposal(step)] as readonly (Carrier | undefined)[];
  const carried = packets.flatMap((packet) => operationIn(packet) ?? [])[0];
  const news = clientRequestUpdate(step);
  const operation =
    (action as { readonly operation?: Operation } | null)?.operation ??
    (news?.operation as Operation | undefined) ??
    carried;
  const value = textOf(operation);
  const dropped = action?.type === 'drop' ? events.find((event) => event.type === 'lose')?.flight.packet : undefined;
  const link =
    action !== null && 'from' in action ? action : dropped && isServerToServerPacket(dropped) ? dropped : null;
  const asked = action?.type === 'clientRequest' ? action.to : news?.to;
  // Use the decided value only if it's a write, such as x=5, or is empty, which Paxos allows. Two-phase commit decides
  // "commit", which isn't a value.
  const stated = decided?.type === 'decide' && /^$|=/.test(decided.value) ? decided.value : value;
  const numbers = packets.flatMap(
    (packet) => packet?.ballot ?? packet?.epoch ?? packet?.view ?? packet?.transaction ?? [],
  );
  // A server that restarts knows only what it has read from its disk.
  const known = (action?.type === 'restart' ? step.after : step.before) as Carrier | null;
  return {
    s: nameOf(server ?? undefined),
    from: nameOf(flight?.packet.from ?? link?.from),
    to: nameOf(flight?.packet.to ?? link?.to ?? asked ?? undefined),
    value: stated,
    carried: value,
    n: String(numbers[0] ?? ''),
    description: events.find((event) => event.type === 'own')?.text ?? news?.value ?? '',
    yes: action !== null && 'refuses' in action && action.refuses === false,
    rules: step.rules,
    decision: known?.asked?.find(({ transaction }) => transaction === numbers[0])?.decision ?? '',
  };
}

/** The proposal of a proposer in Paxos, the epoch of a leader in Zab, or a coordinator's latest transaction. */
function ownProposal({ after }: Pick<Step, 'after'>): Carrier {
  const { ballot, accepted, acceptedEpoch, asked } = (after ?? {}) as Carrier;
  return { ballot, epoch: acceptedEpoch, transaction: asked?.at(-1)?.transaction, value: accepted?.at(-1)?.value };
}

const nameOf = (server: number | undefined): string => (server === undefined ? '' : `S${server}`);

const textOf = (operation: Operation | undefined): string =>
  operation === undefined ? '' : `${operation.key}=${operation.value}`;

/** What a message says, in its protocol's terminology. */
export function messageSentence(
  texts: ProtocolTexts,
  protocol: string,
  message: AnyProtocolTypes['message'],
  name = nameOf,
): string {
  const packet = message as unknown as Carrier;
  const facts: ProtocolMessageTextParams = {
    from: name(message.from),
    to: name(message.to),
    value:
      packet.content === undefined
        ? textOf(operationIn(packet) ?? reportedOperationIn(packet))
        : formatJsonLikeFields(packet.content),
    n: String(packet.ballot ?? packet.epoch ?? packet.view ?? ''),
    yes: packet.yes ?? false,
    leader: name(packet.leader),
  };
  if (packet.content !== undefined) return texts.sends(facts);
  return texts.messages[protocol as NonRaftProtocolId][message.type]?.(facts) ?? message.type;
}

/** A sample message of each type, for the legend. User protocols get none, because they define their own types. */
export function legendMessageExamples(
  texts: ProtocolTexts,
  { id, messages, appearanceOf }: ProtocolKit,
): readonly LegendMessageExample[] {
  if (!Object.hasOwn(texts.messages, id)) return [];
  // Use letters instead of names like S1, because on the stage, S1 has a role and sends only some of these messages.
  const letter = (server = 0) => 'ABC'[server];
  const fields = { id: 0, from: 0, to: 1, leader: 2, ballot: 3, write: { key: 'x', value: '5' } };
  return messages.flatMap((type) =>
    [true, false]
      .map((yes) => ({ ...fields, type, yes }) as AnyProtocolTypes['message'])
      .map((message) => ({ type, mark: appearanceOf(message).mark, says: messageSentence(texts, id, message, letter) }))
      .filter(({ mark }, i, [first]) => i === 0 || mark !== first.mark),
  );
}

interface Operation {
  readonly key: string;
  readonly value: string;
}

interface Command {
  readonly operation: Operation;
}

/** The fields that the sentences read from any protocol's messages and server states. */
interface Carrier {
  /** The payload of a user protocol's message. */
  readonly content?: JsonLikeFields;
  readonly command?: Command;
  readonly value?: Command | null;
  readonly write?: Operation;
  readonly last?: { readonly write: Operation } | number | null;
  readonly accepted?: readonly { readonly value: Command | null }[];
  readonly chosen?: readonly { readonly value: Command | null }[];
  readonly ballot?: number;
  readonly epoch?: number;
  readonly view?: number;
  readonly transaction?: number;
  readonly acceptedEpoch?: number;
  readonly asked?: readonly { readonly transaction: number; readonly decision: string | null }[];
  readonly yes?: boolean;
  readonly leader?: number;
}

const operationIn = (packet: Carrier | undefined): Operation | undefined =>
  packet?.write ?? packet?.command?.operation ?? packet?.value?.operation;

/** The latest stored operation that a message reports about its sender, if any. */
function reportedOperationIn({ last, accepted, chosen }: Carrier): Operation | undefined {
  if (typeof last === 'object') return last?.write;
  return (chosen?.at(-1) ?? accepted?.at(-1))?.value?.operation;
}
