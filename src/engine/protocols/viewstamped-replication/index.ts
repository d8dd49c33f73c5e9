import type { ServerId } from '../../cluster-model';
import type { ServerHost, SimulatedCluster } from '../../sim';
import { type MessageLabel, messageLabel } from '../../trace/message-appearance';
import { createProtocolKit } from '../create-kit';
import { formatWrite } from '../message-fields';
import type { ProtocolDefinition, ServerAppearance } from '../protocol-definition';
import { createDisplayLogConverter, type DisplayLogCell, droppedEntries } from '../state-as-display-log';
import { viewstampedDecisionOf } from './decision-evidence';
import { viewstampedMessageFields } from './message-fields';
import { createViewstampedReplication } from './protocol';
import { createViewstampedChecks } from './safety-checks';
import {
  createReplica,
  opNumberOf,
  primaryOf,
  type StartView,
  VIEWSTAMPED_RULE_SWITCHES,
  type ViewstampedEntry,
  type ViewstampedMessage,
  type ViewstampedTypes,
} from './server';

const VIEWSTAMPED_REPLICATION_DEFINITION: ProtocolDefinition<ViewstampedTypes> = {
  id: 'viewstamped-replication',
  create: createViewstampedReplication,
  firstDurable: () => ({}),
  // Replicas keep nothing on disk.
  idle: ['setDisk'],
  serverOf: (_, __, clock) => createReplica(clock),
  switches: VIEWSTAMPED_RULE_SWITCHES,
  modes: [],
  rounds: [
    'advanceOp',
    'commit',
    'commitAlone',
    'startViewChange',
    'startView',
    'askRecovery',
    'recovered',
    'rejoinEmpty',
    'ignoreForgotten',
    'getState',
    'takeState',
  ],
  createChecks: createViewstampedChecks,
  decisionOf: viewstampedDecisionOf,
  looks: ['plain', 'asks', 'doubts', 'leads'],
  factsOf: (host, { hosts }) => factsOf(host, hosts.length),
  numberOf: ({ server }) => server.view,
  logOf: ({ server: { log, commit } }) => logOf(log, ({ op }) => op > commit),
  deletedIn: (before, after) => droppedEntries(logOf, before.entries, after.entries),
  lastIndexOf: ({ entries }) => entries?.op ?? 0,
  fieldsOf: viewstampedMessageFields,
  labelOf,
  marks: {
    Prepare: 'append',
    PrepareOk: 'success',
    Commit: 'heartbeat',
    StartViewChange: 'vote',
    DoViewChange: 'granted',
    StartView: 'snapshot',
    Recovery: 'prevote',
    RecoveryResponse: 'pregranted',
    GetState: 'readindex',
    NewState: 'snapshot',
  },
  awaits: awaitedBy,
  stateOf: ({ server }) => ({
    phase: server.status,
    view: server.view,
    lastNormal: server.lastNormal,
    op: opNumberOf(server.log),
    commit: server.commit,
    values: server.values,
  }),
};

function factsOf({ id, server }: ServerHost<ViewstampedTypes>, servers: number): ServerAppearance {
  const { status, view } = server;
  if (status === 'recovering') return { look: 'doubts', state: 'recovering', numbers: [] };
  const primary = primaryOf(view, servers);
  if (status === 'viewChange')
    return { look: 'asks', isBacking: primary !== id, state: 'changingView', numbers: [view] };
  return primary === id
    ? { look: 'leads', state: 'leadsView', numbers: [view] }
    : { look: 'plain', state: 'backsUp', numbers: [primary, view] };
}

/** A backup waits for its primary, a new primary for the others' logs, and a recovering server for their responses. */
function awaitedBy(
  { id, server }: ServerHost<ViewstampedTypes>,
  { hosts }: SimulatedCluster<ViewstampedTypes>,
): readonly ServerId[] {
  const { status, view, doViewChanges, responses } = server;
  const primary = primaryOf(view, hosts.length);
  if (status !== 'recovering' && primary !== id) return [primary];
  if (status === 'normal') return [];
  const heard = (status === 'recovering' ? responses : doViewChanges).map(({ from }) => from);
  return hosts.map((host) => host.id).filter((other) => !heard.includes(other));
}

const cellOf = ({ op, view, command }: Omit<ViewstampedEntry, 'previous'>, commit = op): DisplayLogCell => ({
  column: op,
  text: formatWrite(command.operation),
  // The viewstamp that the protocol is named after.
  note: `${view}.${op}`,
  look: op <= commit ? 'sure' : 'open',
  epoch: view,
});

const logOf = createDisplayLogConverter<ViewstampedEntry>(cellOf);

const cellsOf = (log: StartView['log'], commit: number, after = 0) =>
  log.map((entry, i) => cellOf({ ...entry, op: after + i + 1 }, commit));

function labelOf(message: ViewstampedMessage): MessageLabel {
  switch (message.type) {
    case 'Prepare':
      return { ...messageLabel('store'), cells: [cellOf(message, message.commit)] };
    case 'PrepareOk':
      return messageLabel('stored', message.op || '');
    case 'Commit':
      return message.commit === 0 ? messageLabel('heartbeat') : messageLabel('commitUpTo', message.commit);
    case 'StartViewChange':
      return messageLabel('callView', message.view);
    case 'DoViewChange':
      return { ...messageLabel('logForView', message.view), cells: cellsOf(message.log, message.commit) };
    case 'StartView':
      return { ...messageLabel('viewBegins', message.view), cells: cellsOf(message.log, message.commit) };
    case 'Recovery':
      return messageLabel('recover');
    case 'RecoveryResponse':
      return { ...messageLabel('inView', message.view), cells: cellsOf(message.log ?? [], message.commit) };
    case 'GetState':
      return messageLabel('askAfter', message.after);
    case 'NewState':
      return { ...messageLabel('missed'), cells: cellsOf(message.log, message.commit, message.after) };
  }
}

export const PROTOCOL_KIT = createProtocolKit(VIEWSTAMPED_REPLICATION_DEFINITION);
