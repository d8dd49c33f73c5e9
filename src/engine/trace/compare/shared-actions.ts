/** Repeats the reader's actions in a second run. */
import {
  type AnyAction,
  type AnyCluster,
  type AnyRun,
  allMessagesInFlight,
  earliestDivergenceTime,
  findFlight,
  isSetUp,
  type Microseconds,
  runBefore,
  runOfRaftGroup,
  withBookmarks,
} from '../../sim';
import { createLookaheadTrace } from '../find-transitions';
import { frameAt } from '../frame-at';
import { leadersOf } from '../reach';
import { clusterAt, forkTrace, transitionAt } from '../trace-operations';
import type { Trace } from '../trace-types';

type RecordedAction = AnyRun['actions'][number];
type Flight = AnyCluster['flights'][number];

/** The run that's compared with the reader's. */
export interface OtherRun {
  readonly run: AnyRun;
  /** The reader's actions that have no effect in it, such as dropping a message that it never sent. */
  readonly skipped: readonly RecordedAction[];
  /** Whether it's a branch plus what the reader has done since the comparison opened. */
  readonly repeats?: boolean;
}

/**
 * The microsecond closest to `time`, going in one direction, in which nothing else happens. Anywhere else, one more
 * action would delay an event, and with it everything that follows.
 */
export function freeTimeFrom(time: Microseconds, direction: 1 | -1, { actions }: AnyRun, trace: Trace): Microseconds {
  const lookahead = createLookaheadTrace(trace);
  let free = time;
  while (transitionAt(lookahead, free)?.at === free || actions.some(({ at }) => at === free)) free += direction;
  return free;
}

/** The actions with some more among them. One that falls inside a move joins it, so that the move stays whole. */
export function mergedActions(actions: readonly RecordedAction[], added: readonly RecordedAction[]): RecordedAction[] {
  const joined = added.map((one) =>
    actions.find(({ at }) => at > one.at)?.joins ? { ...one, joins: true as const } : one,
  );
  return [...actions, ...joined].sort((a, b) => a.at - b.at);
}

/** The fields of a message that count or link to what was sent before it, and so say nothing about the message. */
const BOOKKEEPING = ['id', 're', 'stamp', 'previous', 'jump', 'image'];

const contentOf = ({ packet, sentAt }: Flight): string =>
  JSON.stringify([sentAt, packet], (key, value) => (BOOKKEEPING.includes(key) ? undefined : value));

const routeOf = ({ packet: { type, from, to }, sentAt }: Flight): string => `${[sentAt, type, from, to]}`;

/** The key of the same message in the other cluster, or undefined if it isn't in flight there. */
function sameFlight(key: number, own: AnyCluster, other: AnyCluster, describe = contentOf): number | undefined {
  const flight = findFlight(own, key);
  if (flight === null) return undefined;
  const content = describe(flight);
  // A duplicated message has several flights with the same content.
  const [owns, others] = [own, other].map((cluster) =>
    allMessagesInFlight(cluster)
      .filter((one) => describe(one) === content)
      .map((one) => one.key)
      .sort((a, b) => a - b),
  );
  return others[owns.indexOf(key)];
}

/**
 * Appends actions from the reader's run to another run.
 *
 * @param own the reader's run, with all of its Raft groups
 * @param trace the trace of one of its groups, which saves simulating the past again
 * @param followsLeader whether a request to the reader's leader goes to whichever server leads the other run
 */
export function withSharedActions(
  start: AnyRun,
  shared: readonly RecordedAction[],
  own: AnyRun,
  trace: Trace,
  followsLeader = false,
): OtherRun {
  const { kit } = trace;
  const actions = [...start.actions];
  const skipped: RecordedAction[] = [];
  const traces = new Map<number, readonly Trace[]>();
  const tracesOf = (group: number) => {
    const known = traces.get(group) ?? Array<Trace>(2).fill(createLookaheadTrace(trace));
    const next = [own, { ...start, actions: [...actions] }].map((run, i) =>
      forkTrace(known[i], runOfRaftGroup(run, group)),
    );
    traces.set(group, next);
    return next;
  };
  const clustersBefore = (at: Microseconds, group: number) => tracesOf(group).map((one) => clusterAt(one, at - 1));
  const translated = ({ at, action, by }: RecordedAction, group = 1): AnyAction | null => {
    if (action.type === 'inGroup') {
      const inner = translated({ at, action: action.action, by }, action.group);
      return inner && ({ ...action, action: inner } as AnyAction);
    }
    if ('message' in action) {
      const [here, there] = clustersBefore(at, group);
      // A scenario's line, such as `only to S2`, loses a link's messages whatever they contain.
      const message = sameFlight(action.message, here, there, by ? routeOf : contentOf);
      return message === undefined ? null : { ...action, message };
    }
    // A request that's sent only once would end at a follower's redirect.
    if (followsLeader && action.type === 'clientRequest' && action.once) {
      const leaders = leadersOf(frameAt(tracesOf(group)[1], at - 1));
      const leader = leaders.find(({ id }) => id === action.to) ?? leaders.at(0);
      const { once, ...retried } = action;
      return leader ? { ...action, to: leader.id } : { ...retried, to: null };
    }
    if (!['changeMembers', 'transfer', 'askVote'].includes(action.type)) return action;
    const [here, there] = clustersBefore(at, group).map((cluster) => kit.refuse?.(cluster, action as never));
    // Any other refusal comes from one of Raft's rules, which is what the comparison is there to show.
    return here !== there && (there === 'notLeader' || there === 'noChange') ? null : action;
  };
  // If a move's first action is skipped, the next one begins the move.
  let hasBegun = actions.length > 0;
  for (const { joins, ...recorded } of shared) {
    const action = translated(recorded);
    const isJoined: boolean = hasBegun && joins === true;
    hasBegun = action !== null || isJoined;
    if (action !== null) actions.push({ ...recorded, action, ...(isJoined && { joins }) });
    else if (!isSetUp(recorded)) skipped.push(recorded);
  }
  const run = { ...start, actions };
  // A bookmark describes a moment of the reader's run.
  const parting = earliestDivergenceTime(run, own);
  const bookmarks = (start.bookmarks ?? []).filter(({ at }) => at < parting);
  return { run: withBookmarks(run, bookmarks), skipped };
}

/**
 * A branch, continued with whatever the reader has done in their own run since the two were put side by side.
 *
 * @param before the reader's run at that time
 */
export function withActionsSince(before: AnyRun, branch: AnyRun, own: AnyRun, trace: Trace): OtherRun {
  const since = earliestDivergenceTime(before, { ...before, actions: own.actions });
  const shared = own.actions.filter(({ at }) => at >= since);
  if (shared.length === 0) return { run: branch, skipped: [] };
  // Acting in the past drops the later actions, so the runs can part before the reader's first new one.
  return { ...withSharedActions(runBefore(branch, shared[0].at), shared, own, trace, true), repeats: true };
}
