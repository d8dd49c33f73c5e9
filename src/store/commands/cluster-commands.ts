/** Commands that act on servers, network links, and messages. */
import type { ServerId } from '../../engine/cluster-model';
import type { Action, AnyAction, HostStatus } from '../../engine/sim';
import { protocolSupportsAction } from '../../engine/trace/supported-actions';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { type ServerMoveKind, serverMoveAt } from '../../steps/cluster-actions';
import type { PanelId } from '../app-state';
import type { UiCommand, UiCommandContext, UiCommandGroup } from './ui-command';

/** A command that runs a single action, with or without a target. It works in embeds, too, if the author allows it. */
interface ActionEntry<Id extends string> {
  readonly id: Id;
  readonly keys?: readonly string[];
  readonly acts: UiCommand['acts'];
  /** The action to run now, or null if there's none, as when the command has no target. */
  action(context: UiCommandContext): AnyAction | null;
  state?(context: UiCommandContext): 0 | 1;
}

export function defineActionCommand<Id extends string>(
  group: UiCommandGroup,
  { keys = [], action, ...rest }: ActionEntry<Id>,
): UiCommand<Id> {
  return {
    group,
    keys,
    also: ['embed'],
    ...rest,
    enabled: (context) => {
      const wanted = action(context);
      return wanted !== null && context.store.refusal(wanted) === null;
    },
    run: (context) => {
      const wanted = action(context);
      if (wanted !== null) context.store.act(wanted);
    },
    explain: (context) => {
      const wanted = action(context);
      // Waiting may never end this refusal, so the reader gets its notice, which says what will.
      if (wanted !== null && context.store.refusal(wanted) === 'catchingUp') context.store.act(wanted);
    },
  };
}

/** Defines a command that opens a panel. `acts` lists the actions that the panel is for, if any. */
export function definePanelCommand<Id extends string>(
  group: UiCommandGroup,
  id: Id,
  panel: PanelId,
  acts: UiCommand['acts'] = [],
  keys: readonly string[] = [],
): UiCommand<Id> {
  // A panel of actions is useless in a recording, or in a protocol that doesn't have those actions.
  const enabled = ({ store }: UiCommandContext) => {
    const { trace } = store.getState().session;
    return (
      acts.length === 0 || (!isImportedRecording(trace) && acts.some((type) => protocolSupportsAction(trace.kit, type)))
    );
  };
  return { id, group, keys, acts, panel, enabled, run: ({ store }) => store.showPanel(panel) };
}

const server = <Id extends string>(parts: ActionEntry<Id>) => defineActionCommand('server', parts);
const message = <Id extends string>(parts: ActionEntry<Id>) => defineActionCommand('message', parts);

/** The target server, or null. */
export function commandTargetServer({ store, target }: UiCommandContext): ServerId | null {
  const meant = target ?? store.getState().view.selection;
  return meant?.type === 'server' ? meant.id : null;
}

/** The flight key of the target message, or null. */
function targetMessage({ store, target }: UiCommandContext): number | null {
  const meant = target ?? store.getState().view.selection;
  return meant?.type === 'message' ? meant.key : null;
}

const serverView = (context: UiCommandContext) =>
  context.store.frame().servers[(commandTargetServer(context) ?? 0) - 1] ?? null;

const hasStatus = (context: UiCommandContext, status: HostStatus): 0 | 1 =>
  serverView(context)?.status === status ? 1 : 0;

const isIsolated = (context: UiCommandContext): 0 | 1 => (serverView(context)?.isolated ? 1 : 0);

/** The action of a move on the target server, or null if the list of moves doesn't offer it now. */
export const serverMove =
  (kind: ServerMoveKind) =>
  (context: UiCommandContext): Action | null => {
    const { store } = context;
    const view = serverView(context);
    const move = view && serverMoveAt(store.getState().session.trace, store.frameToMove(), view.id, kind);
    // The store refuses a move during a catch-up too, and `explain` needs its action.
    return move && (!move.refusal || move.refusal === 'catchingUp') ? move.actions[0] : null;
  };

function onMessage(type: 'drop' | 'duplicate' | 'deliver') {
  return {
    acts: [type],
    action: (context: UiCommandContext): Action | null => {
      const key = targetMessage(context);
      return key === null ? null : { type, message: key };
    },
  };
}

const NUMBERS = Array.from({ length: 9 }, (_, i) => String(i + 1));

const selectServer: UiCommand<'selectServer'> = {
  id: 'selectServer',
  also: ['embed'],
  group: 'server',
  keys: NUMBERS,
  acts: [],
  enabled: () => true,
  run: ({ store }, key) => {
    const { servers } = store.frame();
    const { selection } = store.getState().view;
    const after = selection?.type === 'server' ? (selection.id % servers.length) + 1 : 1;
    const id = key === undefined ? after : Number(key);
    if (servers[id - 1] !== undefined) store.select({ type: 'server', id, isByKey: true });
  },
};

/** Selects the next or previous message in flight, for keyboard users. */
const selectMessage: UiCommand<'selectMessage'> = {
  id: 'selectMessage',
  also: ['embed'],
  group: 'message',
  keys: ['.', ','],
  acts: [],
  enabled: ({ store }) => store.frame().messages.length > 0,
  run: ({ store }, key) => {
    const { messages } = store.frame();
    if (messages.length === 0) return;
    const { selection } = store.getState().view;
    const at = messages.findIndex((view) => selection?.type === 'message' && view.key === selection.key);
    const next = key === ',' ? (at <= 0 ? messages.length : at) - 1 : (at + 1) % messages.length;
    store.pick({ type: 'message', key: messages[next].key });
  },
};

/** Far slower than a healthy disk, and than a round trip between nearby sites. */
const SLOW_DISK = { min: 100_000, max: 100_000 };

function hasSlowDisk(context: UiCommandContext): 0 | 1 {
  const { store } = context;
  const disk = store.cluster().hosts[(commandTargetServer(context) ?? 0) - 1]?.disk;
  return disk !== undefined && disk.max > store.getState().session.run.config.disk.max ? 1 : 0;
}

const hasServer = (context: UiCommandContext): boolean => commandTargetServer(context) !== null;

export const serverUiCommands = [
  selectServer,
  server({
    id: 'crash',
    keys: ['c'],
    acts: ['crash', 'restart'],
    state: (context) => hasStatus(context, 'crashed'),
    action: serverMove('crash'),
  }),
  server({
    id: 'freeze',
    keys: ['z'],
    acts: ['pause', 'resume'],
    state: (context) => hasStatus(context, 'paused'),
    action: (context) => {
      const id = commandTargetServer(context);
      return id === null ? null : { type: hasStatus(context, 'paused') ? 'resume' : 'pause', server: id };
    },
  }),
  server({
    id: 'expireTimer',
    keys: ['t'],
    acts: ['expireTimer'],
    action: (context) => {
      const expire = serverMove('expireTimer')(context);
      if (expire?.type !== 'expireTimer') return null;
      // While the run is paused, the server becomes a candidate at once, and the reader chooses whom it asks.
      const { store } = context;
      const stand = { type: 'talk', server: expire.server, to: null } as const;
      const isPaused = store.isHeld() || store.frame().isByHand;
      return isPaused && store.refusal(stand) === null ? stand : expire;
    },
  }),
  server({ id: 'isolate', keys: ['i'], acts: ['isolate', 'rejoin'], state: isIsolated, action: serverMove('isolate') }),
  server({
    id: 'slowDisk',
    acts: ['setDisk'],
    state: hasSlowDisk,
    action: (context) => {
      const id = commandTargetServer(context);
      const latency = hasSlowDisk(context) ? context.store.getState().session.run.config.disk : SLOW_DISK;
      return id === null ? null : { type: 'setDisk', server: id, latency };
    },
  }),
  {
    ...definePanelCommand('server', 'machine', 'machine', ['setClock', 'setDisk']),
    enabled: (context: UiCommandContext) =>
      hasServer(context) && !isImportedRecording(context.store.getState().session.trace),
  },
] as const;

/** The actions that bring back each server that is down. */
const returns = ({ store }: UiCommandContext): Action[] =>
  store.frame().servers.flatMap(({ id, status }): Action[] => {
    if (status === 'up') return [];
    return [{ type: status === 'crashed' ? 'restart' : 'resume', server: id }];
  });

const restartAll: UiCommand<'restartAll'> = {
  id: 'restartAll',
  also: ['embed'],
  group: 'network',
  keys: ['Shift+r'],
  acts: ['restart', 'resume'],
  enabled: (context) => returns(context).some((action) => context.store.refusal(action) === null),
  run: (context) => context.store.actTogether(returns(context)),
};

/** Defines a command for an action that has no fields. */
export const clusterCommand = <Type extends 'alignTimers' | 'spreadTimers' | 'heal' | 'addServer'>(
  type: Type,
  key: string,
) => defineActionCommand('network', { id: type, keys: [key], acts: [type], action: () => ({ type }) as Action });

export const networkUiCommands = [
  clusterCommand('alignTimers', 'Shift+v'),
  clusterCommand('spreadTimers', 'Shift+x'),
  restartAll,
  definePanelCommand('network', 'partition', 'partition', ['partition'], ['p']),
  clusterCommand('heal', 'h'),
] as const;

export const messageUiCommands = [
  selectMessage,
  message({ id: 'drop', keys: ['x'], ...onMessage('drop') }),
  message({ id: 'deliver', keys: ['d'], ...onMessage('deliver') }),
  message({ id: 'duplicate', keys: ['r'], ...onMessage('duplicate') }),
] as const;
