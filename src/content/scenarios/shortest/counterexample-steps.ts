/**
 * A notation for the counterexamples' schedules, and its translation into actions. No timer expires by itself, and the
 * network delivers exactly the listed exchanges.
 *
 * A step is a timeout, a client request, a restart, a membership change, a read, or an RPC with its response.
 * Independent steps can be reordered, and the order used here needs the fewest actions.
 */

import type { ReadMode, ServerId } from '../../../engine/cluster-model';
import { type Action, directedLinkIndex, MILLISECOND, type RecordedAction } from '../../../engine/sim';
import { assert } from '../../../engine/utils';
import { act } from '../../vocabulary';

export type CounterexampleStep =
  /** An action on servers. Their messages reach only the receivers of the RPCs that follow. */
  | {
      readonly type: 'cause';
      readonly by: readonly ServerId[];
      readonly actions: readonly Action[];
      readonly counts: number;
      /** Milliseconds after the previous action, or null to wait until that action's effects are over. */
      readonly after: number | null;
    }
  | { readonly type: 'rpc'; readonly from: ServerId; readonly to: readonly ServerId[] };

type ScheduleCause = Extract<CounterexampleStep, { type: 'cause' }>;

const cause = (by: readonly ServerId[], actions: readonly Action[], counts = 1): ScheduleCause => ({
  type: 'cause',
  by,
  actions,
  counts,
  after: null,
});

export const electionTimeoutStep = (...servers: ServerId[]): CounterexampleStep =>
  cause(servers, servers.map(act.expireTimer), servers.length);
/** Other servers handle a candidate's vote request, and it handles their responses. */
export const deliverRequestVoteStep = (from: ServerId, ...to: ServerId[]): CounterexampleStep => ({
  type: 'rpc',
  from,
  to,
});
/** Other servers handle a leader's AppendEntries request, and it handles their responses. */
export const deliverAppendEntriesStep = deliverRequestVoteStep;
export const clientWriteStep = (server: ServerId, value: string): CounterexampleStep =>
  cause([server], [act.put('x', value, { to: server })]);
export const restartServerStep = (server: ServerId): CounterexampleStep =>
  cause([server], [act.crash(server), act.restart(server)]);
export const reconfigureStep = (server: ServerId, ...voters: ServerId[]): CounterexampleStep =>
  cause([server], [act.changeMembers(server, voters)]);
export const clientReadStep = (server: ServerId, mode: ReadMode): CounterexampleStep =>
  cause([server], [act.read('x', mode, { to: server })]);
/** A leader's heartbeat timer expires. This doesn't count as a step, but the AppendEntries requests that follow do. */
export const heartbeatTimeoutStep = (server: ServerId): CounterexampleStep =>
  cause([server], [act.expireTimer(server)], 0);
/** An action that the schedule omits but our simulator needs. `after` works as in `CounterexampleStep`. */
export const extraActionStep = (action: Action, after: number | null = null): CounterexampleStep => ({
  ...cause([], [action], 0),
  after,
});

export function countCounterexampleSteps(steps: readonly CounterexampleStep[]): number {
  return steps.reduce((sum, step) => sum + (step.type === 'cause' ? step.counts : step.to.length), 0);
}

/** Time for a complete exchange of messages, including disk writes and a client's request. */
const EXCHANGE_MS = 120;
/** The network changes this long before it is used, so that both are visible. */
const NETWORK_LEAD_MS = 30;
/** Time between actions that belong together. */
const SAME_STEP_GAP_MS = 2;
const RESTART = 40;

/**
 * Converts steps into actions, in time order.
 *
 * @param voters the initial voters. Other servers receive nothing until a membership change.
 */
export function counterexampleStepsToActions(
  steps: readonly CounterexampleStep[],
  voters: readonly ServerId[],
): RecordedAction[] {
  const recorded: RecordedAction[] = [];
  const world = new Reachability(voters);
  let at = EXCHANGE_MS - NETWORK_LEAD_MS;
  let last = 0;
  const note = (action: Action, time = at): void => {
    recorded.push({ at: time * MILLISECOND, action, by: 'script' });
    last = time;
    world.follow(action);
  };
  for (const { first, rpcs } of acts(steps)) {
    if (first.after !== null) {
      note(first.actions[0], last + first.after);
      continue;
    }
    const change = world.changeFor(first, rpcs);
    if (change !== null) {
      note(change);
      at += NETWORK_LEAD_MS;
    }
    for (const [i, action] of first.actions.entries()) {
      if (i > 0) at += action.type === 'restart' ? RESTART : SAME_STEP_GAP_MS;
      note(action);
    }
    at += first.by.length > 0 ? EXCHANGE_MS - NETWORK_LEAD_MS : NETWORK_LEAD_MS;
  }
  return recorded;
}

interface CauseWithCalls {
  readonly first: ScheduleCause;
  readonly rpcs: Extract<CounterexampleStep, { type: 'rpc' }>[];
}

/** Groups each cause with the RPCs that it triggers. */
function acts(steps: readonly CounterexampleStep[]): CauseWithCalls[] {
  const found: CauseWithCalls[] = [];
  for (const step of steps) {
    if (step.type === 'cause') {
      found.push({ first: step, rpcs: [] });
      continue;
    }
    const last = found.at(-1);
    assert(last?.first.by.includes(step.from) === true, 'an RPC follows what makes its server send it');
    last.rpcs.push(step);
  }
  return found;
}

/** Which servers can reach each other after the actions so far. */
class Reachability {
  private readonly known: Set<ServerId>;
  private groups: readonly (readonly ServerId[])[] = [];
  private readonly held = new Set<number>();

  constructor(voters: readonly ServerId[]) {
    this.known = new Set(voters);
  }

  follow(action: Action): void {
    if (action.type === 'partition') this.groups = action.groups;
    if (action.type === 'heal') this.groups = [];
    if (action.type === 'hold') this.held.add(directedLinkIndex(action.from, action.to));
    if (action.type === 'release') this.held.delete(directedLinkIndex(action.from, action.to));
    if (action.type === 'changeMembers') for (const id of action.voters) this.known.add(id);
  }

  /** The network action needed before a cause, or null. Each server must reach exactly the receivers of its RPCs. */
  changeFor({ by, actions }: ScheduleCause, rpcs: CauseWithCalls['rpcs']): Action | null {
    const joining = actions.flatMap((action) => (action.type === 'changeMembers' ? action.voters : []));
    const others = [...new Set([...this.known, ...joining])].sort((a, b) => a - b);
    const heard = (from: ServerId, to: ServerId) => rpcs.some((rpc) => rpc.from === from && rpc.to.includes(to));
    const suits = (groups: typeof this.groups): boolean =>
      by.every((from) =>
        others.every(
          (to) =>
            to === from || this.held.has(directedLinkIndex(from, to)) || isLinked(groups, from, to) === heard(from, to),
        ),
      );
    if (isSilent(actions) || suits(this.groups)) return null;
    if (suits([])) return act.heal();
    const near = others.filter((id) => by.includes(id) || by.some((from) => heard(from, id)));
    const sides = [near, others.filter((id) => !near.includes(id))];
    assert(suits(sides), 'two sides are enough');
    return act.partition(...sides);
  }
}

/** Whether these actions make no server send a message to another. */
const isSilent = (actions: readonly Action[]): boolean =>
  actions.every(({ type }) => type === 'crash' || type === 'restart');

function isLinked(groups: readonly (readonly ServerId[])[], from: ServerId, to: ServerId): boolean {
  const groupOf = (id: ServerId) => groups.findIndex((group) => group.includes(id));
  return groupOf(from) === groupOf(to);
}
