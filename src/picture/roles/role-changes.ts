/** Finds the role changes in a run, each with its cause and its arrow in the state diagram. */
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
  /**
   * The arrows that the server takes. A crash has none. The only server in a cluster takes two, because it wins as soon
   * as it times out.
   */
  readonly arrows: readonly ArrowName[];
  /**
   * Set if the cause isn't the arrow's usual one, because of a leadership transfer or a leader that steps down by
   * itself.
   */
  readonly cause?: 'takesOver' | 'givesUp';
}

/** The box that a server belongs in. A server that's asking for pre-votes goes with the candidates. */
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

/** The role changes after `after` and up to `until`, oldest first. */
export const roleChangesBetween = (trace: Trace, after: Microseconds, until: Microseconds): readonly RoleChange[] =>
  remember(trace, `role changes ${after} ${until}`, () => transitionsBetween(trace, after, until).flatMap(changeIn));
