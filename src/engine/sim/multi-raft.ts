/**
 * Several Raft groups on the same servers, as in systems that shard their data (Multi-Raft). Each group is a separate
 * cluster with its own timers, messages, leader, log and clients. They share the hosts and the network, so actions on
 * those affect every group. A group's run is derived from the run of the whole.
 */
import { seededRandom } from '../utils';
import type { AnyAction, AnyRun } from './protocol-interface';
import {
  type Action,
  type RecordedAction,
  SINGLE_GROUP_ACTION_TYPES,
  type SingleGroupAction,
  type UngroupedAction,
} from './run';

/** Each group after the first gets its seed from the random stream `SEEDS + group`. */
const SEEDS = 900;

/**
 * The run of one group, with the actions on the shared servers and network and on this group.
 *
 * @param group counts from 1. The first group's run is the run itself, without the actions on other groups.
 */
export function runOfRaftGroup<R extends AnyRun>(run: R, group: number): R {
  if ((run.config.groups ?? 1) === 1) return run;
  const seed = group === 1 ? run.seed : seededRandom(run.seed, SEEDS + group, 0);
  // If a move begins with another group's action, this group's part of it begins with the next one.
  let hasBegun = false;
  const actions = (run.actions as readonly RecordedAction[]).flatMap(({ joins, ...recorded }): RecordedAction[] => {
    const action = actionIn(recorded.action, group);
    const isJoined = hasBegun && joins;
    hasBegun = action !== null || isJoined === true;
    return action === null ? [] : [{ ...recorded, action, ...(isJoined && { joins }) }];
  });
  return { ...run, seed, actions };
}

/** A recorded action as this group sees it, or null. */
function actionIn(action: Action, group: number): UngroupedAction | null {
  if (action.type === 'inGroup') return action.group === group ? action.action : null;
  return group === 1 || !isSingleGroupAction(action) ? action : null;
}

/** Wraps an action on a group in the form that the whole run records. */
export function toRaftGroupAction(action: UngroupedAction, group: number): Action;
export function toRaftGroupAction(action: AnyAction, group: number): AnyAction;
export function toRaftGroupAction(action: AnyAction, group: number): AnyAction {
  return group > 1 && isSingleGroupAction(action) ? { type: 'inGroup', group, action } : action;
}

export function isSingleGroupAction(action: AnyAction): action is SingleGroupAction {
  return (SINGLE_GROUP_ACTION_TYPES as readonly string[]).includes(action.type);
}
