/** Membership changes: joint consensus (§6), single-server changes and catching up (D§4). */
import {
  type Configuration,
  configurationOf,
  isMember,
  isSameConfiguration,
  membersOf,
  type ServerId,
} from './configuration';
import type { ConfigurationRequest, EffectSink } from './effects';
import { appendToLog } from './log';
import { isRuleDisabled } from './options';
import { becomeFollower } from './role-changes';
import { initFollowerProgress, replicateLastEntry, sendMissingEntries } from './send-entries';
import { hasCommittedOwnTerm, mayStartElection, type RaftServer, refreshConfiguration, refreshPeers } from './server';

/** D§4.2.1: a new server that still lags after this many rounds is abandoned. */
const ROUNDS_MAX = 10;

/** Starts the requested change if the leader may; otherwise does nothing. */
export function handleConfigurationRequest(server: RaftServer, request: ConfigurationRequest, out: EffectSink): void {
  if (server.role !== 'leader' || server.transfer !== null) return;
  if (cancelsCatchUp(server, request.voters)) {
    out.rule('cancelCatchUp');
    server.catchUp = null;
    refreshPeers(server);
    return;
  }
  if (!isAllowedChange(server, request)) return;
  if (isMembershipChanging(server) && !isRuleDisabled(server.options, 'configOverlap')) {
    out.rule('refuseSecondChange');
    return;
  }
  // A leader of an earlier term may have started a change that this leader does not know about.
  if (!hasCommittedOwnTerm(server) && !isRuleDisabled(server.options, 'configBeforeNoop')) {
    out.rule('refuseEarlyChange');
    return;
  }
  const { voters, joint } = request;
  const newcomers = voters.filter((id) => !isMember(server.configuration, id));
  if (newcomers.length === 0) startChange(server, voters, joint, out);
  else startCatchUp(server, voters, joint, newcomers, out);
}

/**
 * Whether asking for these voters cancels the change that new servers are catching up for. That's safe, because the
 * change has no entry in the log yet. A new server that has crashed would otherwise block every later change.
 */
export const cancelsCatchUp = ({ catchUp, configuration }: RaftServer, voters: readonly ServerId[]): boolean =>
  catchUp !== null && isSameConfiguration(configuration, configurationOf(voters));

/** Without joint consensus only one server may be added or removed, so that old and new majorities overlap (D§4.1). */
function isAllowedChange(
  { configuration: { voters: old }, options }: RaftServer,
  { voters, joint }: ConfigurationRequest,
) {
  if (voters.length === 0) return false;
  const added = voters.filter((id) => !old.includes(id)).length;
  const removed = old.filter((id) => !voters.includes(id)).length;
  if (added + removed === 0) return false;
  return joint || added + removed === 1 || isRuleDisabled(options, 'configJump');
}

/** Whether a change is in progress: its last entry is uncommitted, or new servers are still catching up. */
export function isMembershipChanging(server: RaftServer): boolean {
  return (
    server.catchUp !== null || server.configurationIndex > server.commitIndex || server.configuration.next !== null
  );
}

function startCatchUp(
  server: RaftServer,
  voters: readonly ServerId[],
  joint: boolean,
  newcomers: readonly ServerId[],
  out: EffectSink,
): void {
  out.rule('catchUp');
  server.catchUp = { voters, joint, newcomers, round: 1, target: server.log.index, since: server.clock };
  refreshPeers(server);
  for (const id of newcomers) {
    initFollowerProgress(server, id);
    // The new server's log is unknown, but most likely empty.
    server.nextIndex[id] = 1;
    sendMissingEntries(server, id, out);
  }
  advanceLearnerCatchUp(server, out);
}

/**
 * Ends the round once the new servers have its entries. If it took less than an election timeout, they've caught up.
 */
export function advanceLearnerCatchUp(server: RaftServer, out: EffectSink): void {
  const { catchUp, matchIndex, clock, electionMin } = server;
  if (catchUp === null || catchUp.newcomers.some((id) => matchIndex[id] < catchUp.target)) return;
  const quick = clock - catchUp.since < electionMin;
  if (quick || catchUp.round >= ROUNDS_MAX) {
    server.catchUp = null;
    if (quick) {
      out.rule('caughtUp');
      startChange(server, catchUp.voters, catchUp.joint, out);
    } else {
      out.rule('giveUpCatchUp');
      refreshPeers(server);
    }
    return;
  }
  server.catchUp = { ...catchUp, round: catchUp.round + 1, target: server.log.index, since: clock };
  // A round with nothing to send is already over, and no acknowledgment would ever end it.
  advanceLearnerCatchUp(server, out);
  if (server.catchUp !== null) out.rule('nextRound');
}

function startChange(server: RaftServer, voters: readonly ServerId[], joint: boolean, out: EffectSink): void {
  const { configuration } = server;
  const next: Configuration = joint ? { voters: configuration.voters, next: voters } : configurationOf(voters);
  out.rule(joint ? 'beginJoint' : 'changeMember');
  appendConfiguration(server, next, out);
}

function appendConfiguration(server: RaftServer, configuration: Configuration, out: EffectSink): void {
  server.log = appendToLog(server.log, server.currentTerm, { type: 'configuration', configuration });
  adoptConfiguration(server, out);
  for (const id of membersOf(configuration)) if (server.matchIndex[id] === undefined) initFollowerProgress(server, id);
  replicateLastEntry(server, out);
  if (isRuleDisabled(server.options, 'removeSelfEarly') && !isMember(configuration, server.id))
    leaveCluster(server, out);
}

/** Uses the latest configuration in the log, committed or not (§6). */
function adoptConfiguration(server: RaftServer, out: EffectSink): void {
  refreshConfiguration(server);
  out.rule('adoptConfiguration');
}

/** A follower that becomes a voter also starts its election timer, in case the leader has crashed. */
export function adoptConfigurationAsFollower(server: RaftServer, out: EffectSink): void {
  const couldStand = mayStartElection(server);
  adoptConfiguration(server, out);
  if (!couldStand && mayStartElection(server)) out.setTimer('election');
}

/**
 * Called when the leader's configuration entry is committed. Cnew follows Cold,new; a leader outside Cnew steps down
 * (§6).
 */
export function handleConfigurationCommitted(server: RaftServer, out: EffectSink): void {
  const { configuration, configurationIndex, commitIndex } = server;
  if (server.role !== 'leader' || configurationIndex > commitIndex) return;
  if (configuration.next !== null) {
    out.rule('leaveJoint');
    appendConfiguration(server, configurationOf(configuration.next), out);
  } else if (!isMember(configuration, server.id)) {
    leaveCluster(server, out);
  }
}

function leaveCluster(server: RaftServer, out: EffectSink): void {
  out.rule('leaveCluster');
  server.leader = null;
  becomeFollower(server, out);
}
