import type { ServerId } from '../../cluster-model';
import type { ServerHost, SimulatedCluster } from '../../sim';
import { type MessageLabel, messageLabel } from '../../trace/message-appearance';
import { createProtocolKit } from '../create-kit';
import { formatWrite } from '../message-fields';
import type { ProtocolDefinition, ServerAppearance } from '../protocol-definition';
import { createDisplayLogConverter, droppedEntries } from '../state-as-display-log';
import { zabDecisionOf } from './decision-evidence';
import { zabMessageFields } from './message-fields';
import { createZab } from './protocol';
import { createZabChecks } from './safety-checks';
import {
  bootZabServer,
  EMPTY_ZAB_DISK,
  epochOf,
  formatZxid,
  isBetterVote,
  lastZxidOf,
  ZAB_RULE_SWITCHES,
  type ZabMessage,
  type ZabServer,
  type ZabTransaction,
  type ZabTypes,
} from './server';

const ZAB_DEFINITION: ProtocolDefinition<ZabTypes> = {
  id: 'zab',
  create: createZab,
  firstDurable: () => EMPTY_ZAB_DISK,
  serverOf: bootZabServer,
  switches: ZAB_RULE_SWITCHES,
  modes: [],
  rounds: [
    'look',
    'betterVote',
    'elected',
    'newEpoch',
    'activate',
    'propose',
    'commit',
    'commitAlone',
    'quorumLost',
    'leaderSilent',
    'othersKnowMore',
    'laterEpoch',
    'keepExtra',
    'cutExtra',
    'join',
  ],
  createChecks: createZabChecks,
  decisionOf: zabDecisionOf,
  looks: ['plain', 'asks', 'leads'],
  factsOf: ({ server, id }) => factsOf(server, id),
  // Until a majority has its history, a leader takes no requests and its epoch hasn't begun, so it reports 0.
  numberOf: ({ server: { state, phase, acceptedEpoch } }) =>
    state === 'leading' && phase !== 'broadcast' ? 0 : acceptedEpoch,
  logOf: ({ server: { history, delivered } }) => logOf(history, ({ zxid }) => zxid > lastZxidOf(delivered)),
  deletedIn: (before, after) => droppedEntries(logOf, before.history, after.history),
  lastIndexOf: ({ history }) => history?.index ?? 0,
  promisedNumberOf: ({ server }) => server.acceptedEpoch,
  fieldsOf: zabMessageFields,
  labelOf,
  marks: {
    Notification: 'vote',
    FollowerInfo: 'prevote',
    NewEpoch: 'handover',
    AckEpoch: 'granted',
    NewLeader: 'snapshot',
    Proposal: 'append',
    Ack: 'success',
    Commit: 'installed',
    Ping: 'heartbeat',
    Request: 'prevote',
  },
  candidateIn: (message) => (message.type === 'Notification' ? message.leader : undefined),
  isMinor: isForOthers,
  awaits: awaitedBy,
  stateOf: ({ server }) => ({
    state: server.state,
    phase: server.phase,
    leader: server.state === 'looking' ? null : `S${server.vote.leader}`,
    acceptedEpoch: server.acceptedEpoch,
    currentEpoch: server.currentEpoch,
    last: formatZxid(lastZxidOf(server.history)),
    delivered: formatZxid(lastZxidOf(server.delivered)),
    values: server.values,
  }),
};

function factsOf({ state, phase, vote, epoch, acceptedEpoch }: ZabServer, id: number): ServerAppearance {
  if (state === 'looking')
    return { look: 'asks', isBacking: vote.leader !== id, state: 'looking', numbers: [vote.leader] };
  if (state === 'leading') {
    if (phase === 'broadcast') return { look: 'leads', state: 'leads', numbers: [epoch] };
    return { look: 'leads', state: phase === 'discovery' ? 'gathering' : 'aligning', numbers: [epoch] };
  }
  return { look: 'plain', state: phase === 'broadcast' ? 'follows' : 'joining', numbers: [vote.leader, acceptedEpoch] };
}

const cellOf = ({ zxid, command }: Pick<ZabTransaction, 'zxid' | 'command'>) =>
  ({ text: formatWrite(command.operation), note: formatZxid(zxid), look: 'open', epoch: epochOf(zxid) }) as const;

const logOf = createDisplayLogConverter((one: ZabTransaction) => ({ ...cellOf(one), column: one.index, look: 'sure' }));

function labelOf(message: ZabMessage): MessageLabel {
  switch (message.type) {
    case 'Notification':
      return message.state === 'looking'
        ? messageLabel('voteFor', message.leader, message.zxid === 0 ? '' : formatZxid(message.zxid))
        : messageLabel('leaderIs', message.leader);
    case 'FollowerInfo':
      return messageLabel('join', message.acceptedEpoch);
    case 'NewEpoch':
      return messageLabel('newEpoch', message.epoch);
    case 'AckEpoch':
      return messageLabel('ackEpoch', message.epoch);
    case 'NewLeader':
      return message.history.length === 0
        ? messageLabel('historyEnds', message.after === 0 ? '' : formatZxid(message.after))
        : { ...messageLabel('history'), cells: message.history.map(cellOf) };
    case 'Proposal':
      return { ...messageLabel('store'), cells: [cellOf(message)] };
    case 'Ack':
      return messageLabel('stored', message.zxid === 0 ? '' : formatZxid(message.zxid));
    case 'Commit':
      return message.epoch === undefined
        ? messageLabel('commitUpTo', formatZxid(message.zxid))
        : messageLabel('epochBegins', message.epoch);
    case 'Ping':
      return messageLabel('heartbeat');
    case 'Request':
      return messageLabel('forward', formatWrite(message.command.operation));
  }
}

/** Whether a vote is minor for its receiver: it neither changes the receiver's vote nor is for the receiver. */
function isForOthers(
  message: ZabMessage,
  { id, server }: ServerHost<ZabTypes>,
  { options }: SimulatedCluster<ZabTypes>,
): boolean {
  if (message.type !== 'Notification' || message.state !== 'looking' || server.state !== 'looking') return false;
  if (message.round !== server.round || message.leader === id) return false;
  return !isBetterVote(message, server.vote, !options.off.includes('latestHistory'));
}

/** A follower waits for its leader. A leader waits for its followers if too few have answered recently. */
function awaitedBy(
  { server }: ServerHost<ZabTypes>,
  { hosts, timing }: SimulatedCluster<ZabTypes>,
): readonly ServerId[] {
  const { state, vote, followers, clock } = server;
  if (state !== 'leading') return state === 'following' ? [vote.leader] : [];
  const near = followers.filter(({ heardAt }) => clock - heardAt <= timing.electionMax / 2).map(({ id }) => id);
  if (near.length + 1 > hosts.length / 2) return [];
  return hosts.map(({ id }) => id).filter((id) => !near.includes(id));
}

export const PROTOCOL_KIT = createProtocolKit(ZAB_DEFINITION);
