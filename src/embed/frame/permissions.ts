/** Decides what readers may do, based on the permissions that the embed's author has granted. */
import type { EmbedPermission } from '../../engine/share/embed-options';
import type { AnyAction } from '../../engine/sim';
import { type UiCommandId, uiCommandById } from '../../store';

/** The permission that each action needs. */
const PERMISSION_BY_ACTION: Readonly<Record<Exclude<AnyAction['type'], 'inGroup'>, EmbedPermission>> = {
  crash: 'crash',
  restart: 'crash',
  pause: 'crash',
  resume: 'crash',
  setDisk: 'crash',
  expireTimer: 'timer',
  setClock: 'timer',
  setTiming: 'timer',
  setElectionTimeout: 'timer',
  setElectionMin: 'timer',
  resetTimeout: 'timer',
  awaitHeartbeats: 'timer',
  alignTimers: 'timer',
  spreadTimers: 'timer',
  partition: 'partition',
  isolate: 'partition',
  rejoin: 'partition',
  cut: 'partition',
  repair: 'partition',
  heal: 'partition',
  hold: 'partition',
  release: 'partition',
  setNetwork: 'partition',
  setLink: 'partition',
  resetLink: 'partition',
  setRoundTrip: 'partition',
  drop: 'message',
  duplicate: 'message',
  deliver: 'message',
  clientRequest: 'client',
  refuse: 'client',
  setClients: 'client',
  setClientTimeout: 'client',
  retryRequest: 'client',
  askVote: 'message',
  talk: 'message',
  submit: 'client',
  letRun: 'timer',
  lead: 'timer',
  crashClient: 'client',
  restartClient: 'client',
  addServer: 'config',
  changeMembers: 'config',
  transfer: 'config',
  compact: 'config',
  setOptions: 'rules',
  // Wiping a disk can violate safety, so the `crash` permission isn't enough for it.
  wipe: 'rules',
  decide: 'rules',
};

/** Whether an embed with these permissions offers a command. */
export function isCommandPermitted(id: UiCommandId, allow: readonly EmbedPermission[]): boolean {
  const { acts, also } = uiCommandById(id);
  if (!also?.includes('embed') || (id === 'undo' && allow.length === 0)) return false;
  return acts.every((type) => type !== 'inGroup' && allow.includes(PERMISSION_BY_ACTION[type]));
}
