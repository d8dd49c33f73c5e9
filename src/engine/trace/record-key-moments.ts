/** What a trace remembers of its whole past: the roles of the servers, and key moments for navigation. */
import type { AnyAction, AnyTransition, Microseconds, ProtocolTypes, SimulatedCluster } from '../sim';
import { becameLeader, hasNewSnapshot, reachedQuorumDecision, startedElection } from './explain/detect-server-changes';
import type { ProtocolKit } from './protocol-kit';
import type { KeyMoment, KeyMomentType, ServerRolePeriod, Trace } from './trace-types';

/** Enough for days of stable leadership. With constant elections the oldest key moments and spans are dropped. */
const MAX_KEY_MOMENTS = 20_000;

/** Adds an item to a record of the past, and drops the older half of a record that has grown too long. */
export function keepRecent<Item>(record: Item[], item: Item): void {
  if (record.push(item) > MAX_KEY_MOMENTS) record.splice(0, MAX_KEY_MOMENTS >> 1);
}

export function initialRolePeriods<P extends ProtocolTypes>(
  kit: ProtocolKit<P>,
  start: SimulatedCluster<P>,
): ServerRolePeriod[][] {
  return start.hosts.map((host) => {
    const { role, term } = kit.viewOf(host, start, 0);
    return [{ server: host.id, status: host.status, role, term, from: 0, to: Number.POSITIVE_INFINITY }];
  });
}

/** The period that contains `time`, or undefined if the server didn't exist yet or the period has been dropped. */
export const rolePeriodAt = (spans: readonly ServerRolePeriod[], time: Microseconds): ServerRolePeriod | undefined =>
  spans.findLast(({ from }) => from <= time);

/** Returns whether the transition began a new period. */
export function recordRolePeriod(trace: Trace, transition: AnyTransition): boolean {
  const { after, at, server, action } = transition;
  if (action?.type === 'addServer' && trace.spans.length < trace.head.hosts.length)
    trace.spans.push([newcomer(trace, at)]);
  if (after === null || server === null) return false;
  const spans = trace.spans[server - 1];
  const last = spans[spans.length - 1];
  if (last.status === after.status && last.role === after.role && last.term === after.currentTerm) return false;
  last.to = at;
  const { status, role, currentTerm: term } = after;
  keepRecent(spans, { server, status, role, term, from: at, to: Number.POSITIVE_INFINITY });
  return true;
}

const newcomer = ({ spans }: Trace, at: number): ServerRolePeriod => ({
  server: spans.length + 1,
  status: 'up',
  role: 'follower',
  term: 0,
  from: at,
  to: Number.POSITIVE_INFINITY,
});

export function recordKeyMoments(trace: Trace, transition: AnyTransition): void {
  const type = keyMomentOf(trace.kit, transition);
  if (type === null) return;
  const { at, seq, server, after, client } = transition;
  const mark: KeyMoment = { type, at, seq, server: client === null ? server : null, term: after?.currentTerm ?? null };
  keepRecent(trace.marks, mark);
}

/** The key moment that a transition represents, or null. */
export function keyMomentOf(
  { refusal }: Pick<ProtocolKit, 'refusal'>,
  transition: AnyTransition,
): KeyMomentType | null {
  const { action, before, after, rules, events } = transition;
  if (action !== null) {
    return isIdle(action.type, before?.status !== after?.status || rules.length > 0) ? null : markOfAction(action.type);
  }
  if (becameLeader(transition)) return 'leader';
  if (rules.some((rule) => MEMBER_RULES.includes(rule))) return 'members';
  if (rules.includes('installSnapshot')) return 'snapshot';
  if (transition.recorded) return markOfRecorded(transition);
  if (startedElection(transition)) return 'election';
  if (!reachedQuorumDecision(transition)) return null;
  return events.some((event) => event.type === 'decide' && event.value === refusal) ? 'refusal' : 'decision';
}

function markOfRecorded(transition: AnyTransition): KeyMomentType | null {
  const { before, after } = transition;
  if (after?.role === 'leader' && after.configuration !== before?.configuration) return 'members';
  if (startedElection(transition)) return 'election';
  return hasNewSnapshot(transition) ? 'snapshot' : null;
}

/** One of these rules fires when a leader appends a configuration. */
const MEMBER_RULES: readonly string[] = ['changeMember', 'beginJoint', 'leaveJoint'];

/** Whether an action on a server had no effect. */
function isIdle(type: AnyAction['type'], isChanged: boolean): boolean {
  return !isChanged && OF_SERVERS.includes(type);
}

const OF_SERVERS: readonly string[] = ['crash', 'restart', 'pause', 'resume', 'changeMembers', 'compact', 'wipe'];

function markOfAction(type: AnyAction['type']): KeyMomentType | null {
  switch (type) {
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
      return type;
    case 'wipe':
      return 'restart';
    case 'partition':
    case 'isolate':
    case 'cut':
    case 'hold':
      return 'cut';
    case 'heal':
    case 'rejoin':
    case 'repair':
    case 'release':
      return 'heal';
    case 'drop':
    case 'duplicate':
    case 'deliver':
      return 'message';
    case 'submit':
    case 'clientRequest':
      return 'request';
    case 'addServer':
    case 'changeMembers':
      return 'members';
    case 'compact':
      return 'snapshot';
    case 'setOptions':
      return 'rules';
    default:
      return null;
  }
}
