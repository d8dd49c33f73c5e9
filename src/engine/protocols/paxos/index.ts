import { EMPTY_LOG, type Entry, type Log, type ServerId } from '../../cluster-model';
import type { ServerHost, SimulatedCluster } from '../../sim';
import { type MessageLabel, messageLabel } from '../../trace/message-appearance';
import { createProtocolKit } from '../create-kit';
import type { ProtocolDefinition, ServerAppearance } from '../protocol-definition';
import { createDisplayLogConverter, type DisplayLogCell, withLogCell } from '../state-as-display-log';
import { paxosDecisionOf } from './decision-evidence';
import { paxosMessageFields } from './message-fields';
import { createPaxos } from './protocol';
import { createPaxosChecks } from './safety-checks';
import {
  type AcceptedProposal,
  bootPaxosServer,
  type ChosenProposal,
  type ChosenValue,
  EMPTY_PAXOS_DISK,
  formatSlotValue,
  lastChosenSlot,
  PAXOS_MODES,
  PAXOS_RULE_SWITCHES,
  type PaxosMessage,
  type PaxosServer,
  type PaxosServerSummary,
  type PaxosTypes,
  proposerOf,
} from './server';

const PAXOS_DEFINITION: ProtocolDefinition<PaxosTypes> = {
  id: 'paxos',
  create: createPaxos,
  firstDurable: () => EMPTY_PAXOS_DISK,
  serverOf: bootPaxosServer,
  switches: PAXOS_RULE_SWITCHES,
  needsLeader: false,
  modes: PAXOS_MODES,
  rounds: [
    'prepare',
    'proposeOwn',
    'adoptValue',
    'ignoreValue',
    'choose',
    'lead',
    'stepDown',
    'tooFewAnswered',
    'restart',
  ],
  createChecks: createPaxosChecks,
  decisionOf: paxosDecisionOf,
  deletedIn: overwrittenValues,
  lastIndexOf: ({ chosen, accepted }) => Math.max(chosen?.slot ?? 0, ...accepted.map(({ slot }) => slot)),
  looks: ['plain', 'asks', 'leads'],
  factsOf: ({ server }, { hosts }) => factsOf(server, hosts.length),
  numberOf: ({ server }) => Math.max(server.ballot, server.promised),
  // Ballots skip numbers, so cycling through the colors would give 13 and 21 the same one.
  hueOf: proposerOf,
  logOf: ({ server }) => logOf(server),
  promisedNumberOf: ({ server }) => server.promised,
  fieldsOf: paxosMessageFields,
  labelOf,
  marks: {
    Prepare: 'vote',
    Promise: 'granted',
    Refuse: 'denied',
    Accept: 'append',
    Accepted: 'success',
    Learn: 'snapshot',
    Heartbeat: 'heartbeat',
    Ask: 'prevote',
  },
  awaits: awaitedBy,
  exportedFieldsOf: (message) =>
    'chosen' in message ? { chosen: message.chosen.map(({ slot, value }) => ({ slot, value })) } : {},
  stateOf: ({ server }) => ({
    phase: server.phase,
    ballot: server.ballot,
    promised: server.promised,
    accepted: server.accepted.map(({ slot, ballot, value }) => [slot, ballot, formatSlotValue(value)]),
    chosen: lastChosenSlot(server),
    values: server.values,
  }),
};

function factsOf({ phase, ballot, promised, promises, running }: PaxosServer, servers: number): ServerAppearance {
  const majority = Math.floor(servers / 2) + 1;
  if (phase === 'preparing') return { look: 'asks', state: 'preparing', numbers: [ballot, promises.length, majority] };
  if (phase === 'leading') return { look: 'leads', state: 'leading', numbers: [ballot] };
  if (phase === 'proposing') {
    return { look: 'asks', state: 'proposing', numbers: [ballot, running[0]?.acceptedBy.length ?? majority, majority] };
  }
  if (promised === 0) return { look: 'plain', state: 'acceptor', numbers: [] };
  return { look: 'plain', state: 'promised', numbers: [promised, proposerOf(promised)] };
}

/** A proposer waits for replies; an idle server waits for the proposer of the ballot that it promised. */
function awaitedBy({ server }: ServerHost<PaxosTypes>, { hosts }: SimulatedCluster<PaxosTypes>): readonly ServerId[] {
  const { phase, promised, promises, refusals, running } = server;
  if (phase === 'idle') return promised === 0 ? [] : [proposerOf(promised)];
  const all = hosts.map(({ id }) => id);
  const answered = phase === 'preparing' ? promises : (running[0]?.acceptedBy ?? all);
  return all.filter((id) => !answered.includes(id) && !refusals.includes(id));
}

const acceptedCell = ({ ballot, slot, value }: AcceptedProposal): DisplayLogCell => ({
  column: slot,
  text: formatSlotValue(value),
  note: String(ballot),
  look: 'open',
});
const chosenCell = (proposal: ChosenProposal): DisplayLogCell => ({ ...acceptedCell(proposal), look: 'sure' });
const chosenLog = createDisplayLogConverter<ChosenValue>(chosenCell);

function labelOf(message: PaxosMessage): MessageLabel {
  switch (message.type) {
    case 'Prepare':
      return messageLabel('askPromise', message.ballot);
    case 'Promise': {
      const cells = [...message.chosen.map(chosenCell), ...message.accepted.map(acceptedCell)];
      const earlier = cells.length === 1 ? message.accepted.map(({ ballot }) => ballot) : [];
      return { ...messageLabel(cells.length > 0 ? 'promiseWith' : 'promise', message.ballot, ...earlier), cells };
    }
    case 'Accept':
      return { ...messageLabel('accept'), cells: [acceptedCell(message)] };
    case 'Accepted':
      return messageLabel('accepted', message.ballot);
    case 'Refuse':
      return messageLabel('refuse', message.promised);
    case 'Learn':
      return { ...messageLabel('chosen'), cells: message.chosen.map(chosenCell) };
    case 'Heartbeat':
      return messageLabel('heartbeat');
    case 'Ask':
      return messageLabel('askChosen', message.slot);
  }
}

/** The server's slots as a log, with the values that it knows are chosen and the ones that it has only accepted. */
const logOf = ({ chosen, early, accepted }: PaxosServer): Log =>
  [...accepted.map(acceptedCell), ...early.map(chosenCell)].reduce(withLogCell, chosenLog(chosen));

/** The accepted values that this transition replaced with a different accepted or chosen value. */
function overwrittenValues(before: PaxosServerSummary, after: PaxosServerSummary): readonly Entry[] {
  if (before.accepted === after.accepted) return [];
  return before.accepted.flatMap((old) => {
    let { chosen } = after;
    while (chosen !== null && chosen.slot > old.slot) chosen = chosen.previous;
    const successor = after.accepted.find(({ slot }) => slot === old.slot) ?? chosen;
    const isOverwritten =
      successor?.slot === old.slot && formatSlotValue(successor.value) !== formatSlotValue(old.value);
    return isOverwritten ? withLogCell(EMPTY_LOG, acceptedCell(old)) : [];
  });
}

export const PROTOCOL_KIT = createProtocolKit(PAXOS_DEFINITION);
