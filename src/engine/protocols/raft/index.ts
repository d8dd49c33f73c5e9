import { SAFETY_PROPERTY_IDS } from '../../invariants/property-ids';
import {
  cloneServer,
  MESSAGE_TYPES,
  type Message,
  type MessageSymbol,
  messageInfoOf,
  RULE_SWITCHES,
  responseSuccessOrNull,
} from '../../raft';
import {
  availableLeader,
  cloneKeyValueStore,
  copyCluster,
  createRaftCluster,
  hashCluster,
  initialVoters,
  type RaftTypes,
  type SimulatedCluster,
} from '../../sim';
import { createRaftProtocol } from '../../sim/raft-adapter';
import { BREAKPOINT_FIELDS } from '../../trace/breakpoint-fields';
import type { RequestSummary } from '../../trace/message-appearance';
import type { ProtocolKit } from '../../trace/protocol-kit';
import { raftActionRefusalReason } from './action-refusals';
import { raftDecisionOf } from './decision-evidence';
import { hasCleanFirstElection } from './has-clean-first-election';
import { raftMessageFields, raftMessageLabel } from './message-fields';
import { RULE_SWITCHES_BY_TOPIC } from './rule-topics';
import { raftServerView } from './server-view';

export const RAFT_KIT: ProtocolKit<RaftTypes> = {
  id: 'raft',
  create: createRaftProtocol,
  start: createRaftCluster,
  copy: (cluster: SimulatedCluster) => copyCluster<RaftTypes>(cluster, cloneServer, cloneKeyValueStore),
  digest: (cluster) => hashCluster(cluster),
  viewOf: raftServerView,
  decisionOf: raftDecisionOf,
  availableLeader(cluster) {
    const host = availableLeader(cluster);
    return host && { server: host.id, term: host.server.currentTerm };
  },
  clientsWrite: true,
  hasCleanStart: hasCleanFirstElection,
  firstVoters: ({ config }) => initialVoters(config),
  appearanceOf: (message) => ({
    mark: markOf(message),
    positive: responseSuccessOrNull(message),
    terms: message.type === 'AppendEntries' ? message.entries.map(({ term }) => term) : NO_TERMS,
  }),
  labelOf: raftMessageLabel,
  confirmsRead: ({ rules }) => rules.includes('beginRead') || rules.includes('noteReadIndex'),
  summarizeRequest,
  fieldsOf: raftMessageFields,
  loadMonitor: async () => (await import('../../invariants')).createSafetyMonitor,
  safetyPropertiesOf: () => SAFETY_PROPERTY_IDS,
  actions: [
    'alignTimers',
    'spreadTimers',
    'setOptions',
    'addServer',
    'changeMembers',
    'transfer',
    'compact',
    'decide',
    'setElectionTimeout',
    'retryRequest',
    'setElectionMin',
    'resetTimeout',
    'awaitHeartbeats',
    'talk',
    'submit',
    'wipe',
    'askVote',
  ],
  refuse: raftActionRefusalReason,
  operations: ['put', 'append', 'inc', 'cas', 'get', 'read'],
  messages: MESSAGE_TYPES,
  numbers: BREAKPOINT_FIELDS,
  needsLeader: true,
  roles: ['follower', 'precandidate', 'candidate', 'leader'],
  hasRoles: true,
  hasListing: true,
  hasIndexes: true,
  switches: RULE_SWITCHES,
  topics: RULE_SWITCHES_BY_TOPIC,
  modes: [],
  rounds: [],
};

const NO_TERMS: readonly number[] = [];

function markOf(message: Message): MessageSymbol {
  const { mark } = messageInfoOf(message);
  if (message.type === 'AppendEntries' && message.entries.length === 0) return 'heartbeat';
  return typeof mark === 'string' ? mark : mark[responseSuccessOrNull(message) === false ? 1 : 0];
}

function summarizeRequest(message: Message): RequestSummary | undefined {
  if (message.type === 'RequestVote' || message.type === 'PreVote')
    return { type: 'vote', index: message.lastLogIndex, term: message.lastLogTerm };
  if (message.type !== 'AppendEntries') return undefined;
  const { prevLogIndex, prevLogTerm, entries, leaderCommit } = message;
  return { type: 'append', index: prevLogIndex, term: prevLogTerm, entries, commitIndex: leaderCommit };
}
