/** Works out a server's membership status and the votes that it has received. */
import type { Configuration, ServerId } from '../../../engine/cluster-model';
import { type VoteTallyRow, voteTalliesPerVoterSet } from '../../../engine/trace/decision-evidence';
import type { Frame, ServerView } from '../../../engine/trace/frame-types';
import { configurationBefore, entryAtIndex } from '../../logs/log-lookup';

/**
 * - voter: the leader counts it, or it's in its own configuration and no leader's is known to have removed it
 * - learner: is catching up before the leader counts it
 * - spare: is in neither its own configuration nor the leader's, and its log doesn't say that it was removed
 * - leaving: an entry removes it, but it's still the leader, or the change isn't adopted or committed yet
 * - removed: the leader's configuration or a committed one excludes it, whether or not it has that entry
 */
export type MembershipStatus = 'voter' | 'learner' | 'spare' | 'leaving' | 'removed';

function isIn({ voters, next }: Configuration, id: ServerId): boolean {
  return voters.includes(id) || next?.includes(id) === true;
}

/** Whether a server's latest configuration entry adds or removes that server, but the cluster hasn't adopted it. */
function hasUnadoptedChange(view: ServerView, leader: ServerView | null, frame: Frame): boolean {
  const { id, log, configuration, configurationIndex: index } = view;
  const entry = index > view.base ? entryAtIndex(log, index) : null;
  const before = entry && configurationBefore(entry, frame.firstVoters);
  if (!before || isIn(before, id) === isIn(configuration, id)) return false;
  return leader === null
    ? frame.servers.every(({ commitIndex }) => commitIndex < index)
    : index > leader.base && entryAtIndex(leader.log, index)?.term !== entry.term;
}

/** Whether a server's latest configuration entry is the one that removes it. */
function hasOwnRemoval({ id, log, base, configurationIndex: index }: ServerView, frame: Frame): boolean {
  const entry = index > base ? entryAtIndex(log, index) : null;
  const before = entry && configurationBefore(entry, frame.firstVoters);
  return Boolean(before && isIn(before, id));
}

/** Whether a committed configuration, at least as new as the server's own, leaves it out. */
const isLeftOut = ({ id, configurationIndex }: ServerView, { servers }: Frame): boolean => {
  const newest = servers.reduce((a, b) => (b.configurationIndex > a.configurationIndex ? b : a));
  return (
    newest.configurationIndex >= Math.max(1, configurationIndex) &&
    servers.some(
      (one) =>
        one.configurationIndex === newest.configurationIndex &&
        one.commitIndex >= one.configurationIndex &&
        !isIn(one.configuration, id),
    )
  );
};

/** Whether this leader appended the entry that removes a server, and hasn't committed it yet. */
function isRemoving({ log, term, commitIndex, configurationIndex }: ServerView, id: ServerId, frame: Frame): boolean {
  const entry = configurationIndex > commitIndex ? entryAtIndex(log, configurationIndex) : null;
  const before = entry?.term === term && configurationBefore(entry, frame.firstVoters);
  return Boolean(before && isIn(before, id));
}

export function membershipStatusOf(view: ServerView, leader: ServerView | null, frame: Frame): MembershipStatus {
  const removed = leader !== null && isRemoving(leader, view.id, frame) ? 'leaving' : 'removed';
  if (view.membership === 'voter') {
    if (leader === null)
      return isLeftOut(view, frame) && !hasUnadoptedChange(view, leader, frame) ? 'removed' : 'voter';
    if (leader.id === view.id || isIn(leader.configuration, view.id)) return 'voter';
    const isNews = leader.term >= view.term - 1 && leader.configurationIndex >= view.configurationIndex;
    return (isNews || isLeftOut(view, frame)) && !hasUnadoptedChange(view, leader, frame) ? removed : 'voter';
  }
  if (view.role === 'leader' || hasUnadoptedChange(view, leader, frame)) return 'leaving';
  if (leader !== null && isIn(leader.configuration, view.id)) return view.role === 'follower' ? 'voter' : 'leaving';
  return hasOwnRemoval(view, frame) ? removed : view.role === 'follower' ? view.membership : 'leaving';
}

/**
 * The halves of a joint configuration that a server is in. Null if it's in neither or the configuration isn't joint.
 */
export type JointConfigurationHalf = 'old' | 'new' | 'both' | null;

export function jointConfigurationHalfOf({ voters, next }: Configuration, id: ServerId): JointConfigurationHalf {
  if (next === null) return null;
  const isNew = next.includes(id);
  if (voters.includes(id)) return isNew ? 'both' : 'old';
  return isNew ? 'new' : null;
}

/** A candidate's votes. For a leader in joint consensus, the replicas of the joint configuration entry. */
export function voteTallyRowsOf(view: Omit<ServerView, 'membership'>): readonly VoteTallyRow[] | null {
  const { votes, configuration, status, role, matchIndex, configurationIndex } = view;
  // In protocols other than Raft, a leader may have no votes to show.
  if (status === 'crashed' || votes === null || (role === 'leader' && configuration.next === null)) return null;
  const copyOf = (id: ServerId) => ((matchIndex?.[id] ?? 0) >= configurationIndex ? 'granted' : 'unknown');
  return voteTalliesPerVoterSet(configuration, role === 'leader' ? copyOf : (id) => votes[id - 1] ?? 'unknown');
}
