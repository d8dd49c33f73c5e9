/** Names the feature that took over in a step that the listing doesn't cover. */
import { isQuorum, type MessageType, priorityOf, type RaftServer, type RuleId } from '../raft';
import type { Transition } from '../sim';

/** The rules and message types that show that an extension ran. */
const SIGNS = {
  override: ['overruled'],
  preVote: ['askPreVote', 'PreVote', 'PreVoteResponse'],
  stickyLeader: ['ignoreWhileLed'],
  checkQuorum: ['quorumLost'],
  snapshots: ['takeSnapshot', 'sendSnapshot', 'InstallSnapshot', 'InstallSnapshotResponse'],
  transfer: ['beginTransfer', 'sendTimeoutNow', 'holdForTransfer', 'abandonTransfer', 'yieldToPriority', 'TimeoutNow'],
  reads: ['beginRead', 'serveRead', 'sendReadIndex', 'followerRead', 'abandonRead', 'ReadIndex', 'ReadIndexResponse'],
  membership: [
    'catchUp',
    'cancelCatchUp',
    'changeMember',
    'beginJoint',
    'leaveJoint',
    'adoptConfiguration',
    'rollBackConfiguration',
    'leaveCluster',
    'refuseSecondChange',
    'refuseEarlyChange',
  ],
  conflictHint: ['jumpBack'],
  heartbeatsWait: ['heartbeatsWait'],
} satisfies Record<string, readonly (RuleId | MessageType)[]>;

export type Extension = keyof typeof SIGNS | 'priorities' | 'pipeline' | 'retryLookup' | 'singleServer' | 'other';

/** The extension that visibly ran in a transition, even if the listing would reach the same result. */
export function extensionIn({ rules, flight }: Transition, before: RaftServer, after: RaftServer): Extension | null {
  const packet = flight?.packet;
  const seen: readonly unknown[] = [...rules, packet?.type];
  const found = Object.entries(SIGNS).find(([, signs]) => signs.some((sign) => seen.includes(sign)));
  if (found !== undefined) return found[0] as Extension;
  if (packet?.type === 'ClientRequest' && packet.command.operation.type === 'read') return 'reads';
  if (rules.includes('stayQuiet')) return priorityOf(after.options, after.id) === 0 ? 'priorities' : 'membership';
  if (rules.includes('restartFromDisk') && after.snapshot !== null) return 'snapshots';
  if (![before, after].every(hasOnlyVoters)) return 'membership';
  return isQuorum(after.configuration, [after.id], after.options.off.includes('quorumHalf')) ? 'singleServer' : null;
}

/** The listing counts majorities among a server and all its peers, which is wrong for learners and joint consensus. */
const hasOnlyVoters = ({ id, peers, configuration: { voters, next } }: RaftServer): boolean =>
  next === null && voters.includes(id) && peers.length === voters.length - 1;

/** The extension that accounts for differences between the listing and the engine. */
export function extensionBehind(
  differences: readonly string[],
  { rules, flight }: Transition,
  server: RaftServer,
): Extension {
  const { options, role, peers, snapshot } = server;
  const packet = flight?.packet;
  if (packet !== undefined && 'term' in packet && !peers.includes(packet.from)) return 'membership';
  if (priorityOf(options, server.id) === 0 && differences.includes('electionTimer')) return 'priorities';
  if (options.conflictHint && rules.includes('failConsistencyCheck')) return 'conflictHint';
  if (options.retryLookup && (rules.includes('awaitCommand') || rules.includes('respondAfterApply')))
    return 'retryLookup';
  if (options.pipeline && role === 'leader' && differences.some((name) => name === 'messages' || name === 'sentIndex'))
    return 'pipeline';
  if (packet?.type === 'AppendEntries' && packet.prevLogIndex < (snapshot?.last.index ?? 0)) return 'snapshots';
  return 'other';
}
