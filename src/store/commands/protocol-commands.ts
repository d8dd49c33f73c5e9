/** Commands for membership, leadership, snapshots and the protocol's rules. */
import { isMember, membersOf, type ServerId } from '../../engine/cluster-model';
import { type Action, readersLastMove } from '../../engine/sim';
import type { ServerView } from '../../engine/trace/frame-types';
import { leadersOf } from '../../engine/trace/reach';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import {
  clusterCommand,
  commandTargetServer,
  defineActionCommand,
  definePanelCommand,
  serverMove,
} from './cluster-commands';
import type { UiCommandContext } from './ui-command';

/**
 * The server that receives membership and leadership requests, which is the leader with the highest term that hasn't
 * crashed. Null if there's none.
 */
function leaderOf({ store }: Pick<UiCommandContext, 'store'>): ServerView | null {
  return leadersOf(store.frameToMove()).at(0) ?? null;
}

const isCatchingUp = ({ leaderActivity }: ServerView, id: ServerId): boolean =>
  leaderActivity?.catchUp?.newcomers.includes(id) ?? false;

/** Whether a server is a member, or the leader has begun to add it. */
const isIn = (leader: ServerView | null, id: ServerId | null): boolean =>
  leader !== null && id !== null && (isMember(leader.configuration, id) || isCatchingUp(leader, id));

/** Returns 0 if the command would remove the server from the cluster, or 1 if it would add it. */
function membership(context: UiCommandContext): 0 | 1 {
  const leader = leaderOf(context);
  return leader === null || isIn(leader, commandTargetServer(context)) ? 0 : 1;
}

function changeMembership(context: Pick<UiCommandContext, 'store'>, id: ServerId | null): Action | null {
  const leader = leaderOf(context);
  if (leader === null || id === null) return null;
  // Asking for the voters that the leader already has cancels the change.
  if (isCatchingUp(leader, id))
    return { type: 'changeMembers', server: leader.id, voters: leader.configuration.voters, joint: false };
  const now = membersOf(leader.configuration);
  const voters = isIn(leader, id) ? now.filter((other) => other !== id) : [...now, id].sort((a, b) => a - b);
  return { type: 'changeMembers', server: leader.id, voters, joint: false };
}

/** Starts a new server and adds it to the cluster as soon as a leader can accept it. */
export function addMember(context: Pick<UiCommandContext, 'store'>, start: Action = { type: 'addServer' }): void {
  const { store } = context;
  if (!store.act(start).ok) return;
  const joining = waitingJoin(context, store.cluster().hosts.length);
  if (joining.isReady()) joining.perform();
  else store.actWhenReady(joining, true);
}

export function waitingJoin(context: Pick<UiCommandContext, 'store'>, id: ServerId) {
  const { store } = context;
  const join = () => changeMembership(context, id);
  // The reader may add the server in some other way while this waits.
  const hasJoined = () => isIn(leaderOf(context), id);
  const isReady = (action = join()) => hasJoined() || (action !== null && store.refusal(action) === null);
  const perform = (action = join()) => {
    // The reader may have made other moves while this waited.
    const isLatest = readersLastMove(store.getState().session.run)?.actions.at(-1)?.action.type === 'addServer';
    if (action !== null && !hasJoined()) store.act(action, { sequel: isLatest ? 'joins' : 'waited' });
  };
  return { server: id, isReady, perform };
}

function compact(context: UiCommandContext): Action | null {
  const server = commandTargetServer(context);
  return server === null ? null : { type: 'compact', server };
}

/**
 * Returns 1 if a two-phase commit participant is set to vote no. It checks whether the action would change anything,
 * because the server's label doesn't show the setting while it waits for a decision.
 */
const refuses = (context: UiCommandContext): 0 | 1 => {
  const server = commandTargetServer(context);
  return server !== null && context.store.refusal({ type: 'refuse', server, refuses: true }) === 'noChange' ? 1 : 0;
};

/**
 * Commands for membership changes, and for actions on the selected server such as transferring leadership or taking a
 * snapshot.
 */
export const membershipUiCommands = [
  defineActionCommand('server', {
    id: 'refuse',
    acts: ['refuse'],
    state: refuses,
    action: (context) => {
      const server = commandTargetServer(context);
      return server === null ? null : { type: 'refuse', server, refuses: refuses(context) === 0 };
    },
  }),
  defineActionCommand('server', { id: 'transfer', keys: ['v'], acts: ['transfer'], action: serverMove('transfer') }),
  defineActionCommand('server', { id: 'compact', keys: ['Shift+c'], acts: ['compact'], action: compact }),
  defineActionCommand('server', { id: 'wipe', acts: ['wipe'], action: serverMove('wipe') }),
  defineActionCommand('server', {
    id: 'membership',
    keys: ['u'],
    acts: ['changeMembers'],
    state: membership,
    action: (context) => changeMembership(context, commandTargetServer(context)),
  }),
  { ...clusterCommand('addServer', 'a'), run: (context: UiCommandContext) => addMember(context) },
  definePanelCommand('network', 'members', 'members', ['changeMembers', 'addServer'], ['Shift+m']),
] as const;

export const protocolUiCommands = [
  {
    ...definePanelCommand('run', 'rules', 'rules', [], ['b', 'q', 'Shift+b']),
    also: ['lecture'],
    enabled: ({ store }: UiCommandContext) => !isImportedRecording(store.getState().session.trace),
  },
  definePanelCommand('run', 'scenarios', 'scenarios', [], ['Shift+e']),
] as const;

/** Commands for switching between Raft groups. */
export const raftGroupUiCommands = [
  {
    id: 'nextGroup',
    group: 'view',
    keys: ['Shift+n'],
    also: ['lecture'],
    acts: [],
    enabled: ({ store }: UiCommandContext) => (store.getState().session.run.config.groups ?? 1) > 1,
    run: ({ store }: UiCommandContext) => {
      const { run, group } = store.getState().session;
      store.showGroup((group % (run.config.groups ?? 1)) + 1);
    },
  },
] as const;
