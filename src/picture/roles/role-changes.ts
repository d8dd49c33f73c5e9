/** The changes of role in a run, each with its arrow in the state diagram and its cause. */
import type { ServerId } from '../../engine/cluster-model';
import type { AnyServerSummary, AnyTransition, Microseconds } from '../../engine/sim';
import { startedElection } from '../../engine/trace/explain/detect-server-changes';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { remember } from '../stage/scene/remember';
import type { ArrowName, Station } from './roles-diagram';

export interface RoleChange {
  readonly server: ServerId;
  readonly at: Microseconds;
  readonly from: Station;
  readonly to: Station;
  /** None for a crash. A server that is alone wins as it times out, and so takes two. */
  readonly arrows: readonly ArrowName[];
  /** Set if it is not the cause that its arrow names: a leader has handed over, or a server gives up by itself. */
  readonly cause?: 'takesOver' | 'givesUp';
}

/** A server that asks for pre-votes stands with the candidates. */
export const stationOf = ({ role, status }: Pick<AnyServerSummary, 'role' | 'status'>): Station =>
  status === 'crashed' ? 'crashed' : role === 'precandidate' ? 'candidate' : role;

function arrowsBetween(from: Station, to: Station): ArrowName[] {
  if (to === 'crashed') return [];
  if (from === 'crashed') return ['restarts'];
  if (to === 'follower') return [from === 'leader' ? 'stepsDown' : 'yields'];
  if (to === 'leader') return from === 'follower' ? ['timesOut', 'wins'] : ['wins'];
  return from === 'leader' ? ['stepsDown', 'timesOut'] : [from === 'follower' ? 'timesOut' : 'again'];
}

function changeIn(transition: AnyTransition): RoleChange | [] {
  const { server, at, kind, before, after } = transition;
  if (server === null || before === null || after === null) return [];
  const [from, to] = [stationOf(before), stationOf(after)];
  const isAgain = before.role === 'candidate' && (after.role === 'precandidate' || startedElection(transition));
  if (from === to && !(from === 'candidate' && isAgain)) return [];
  const change = { server, at, from, to, arrows: arrowsBetween(from, to) };
  if (from === 'follower' && to === 'candidate' && kind === 'deliver') return { ...change, cause: 'takesOver' };
  const givesUp = from === 'leader' && to === 'follower' && after.currentTerm === before.currentTerm;
  return givesUp ? { ...change, cause: 'givesUp' } : change;
}

/** Those after one instant and up to another, oldest first. */
export const roleChangesBetween = (trace: Trace, after: Microseconds, until: Microseconds): readonly RoleChange[] =>
  remember(trace, `role changes ${after} ${until}`, () => transitionsBetween(trace, after, until).flatMap(changeIn));
