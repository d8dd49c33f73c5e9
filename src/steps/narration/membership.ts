/** Narrates a membership change, from a new server's first appearance until the last entry commits. */
import { isMember } from '../../engine/cluster-model';
import { type Microseconds, moveAt } from '../../engine/sim';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, talksTo } from '../../engine/trace/reach';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import type { Situation } from '../../i18n/situation-text-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { configurationBefore, entryAtIndex } from '../../picture/logs/log-lookup';
import { situationOfAction } from './actions';
import { type ActionOfRun, followsRules, frameBefore } from './per-action';
import { holds } from './writes';

/** Describes the server that the last move created, or that it made a leader start or stop bringing up to date. */
export function newcomer(trace: Trace, frame: Frame, recorded: ActionOfRun, since: Microseconds): Situation | null {
  const last = moveAt(trace.run, frame.time)?.actions.findLast(({ at }) => at <= frame.time) ?? recorded;
  const isCreated = recorded.action.type === 'addServer' && recorded.at >= since;
  const waiting = joining(frame, last) ?? (isCreated ? situationOfAction(trace, frame, recorded) : null);
  if (waiting !== null) return stalledJoin(frame) ?? waiting;
  return last.at >= since ? canceledJoin(trace, last) : null;
}

/** Describes a new server that the working leader is waiting for in vain. */
export function stalledJoin(frame: Frame): Situation | null {
  const leader = ableLeaderOf(frame);
  const catchUp = leader?.leaderActivity?.catchUp;
  if (!leader || !catchUp || frame.options.off.length > 0) return null;
  for (const server of catchUp.newcomers) {
    const { status } = frame.servers[server - 1];
    // A reply that's already on its way may still end the round.
    const mayFinish =
      (leader.matchIndex?.[server] ?? 0) >= catchUp.target ||
      frame.messages.some(({ from, to }) => from === server && to === leader.id);
    if (mayFinish || (status === 'up' && talksTo(frame, leader.id, server))) continue;
    return { type: 'stalledJoin', server, how: status === 'up' ? 'unreachable' : status };
  }
  return null;
}

function canceledJoin(trace: Trace, recorded: ActionOfRun): Situation | null {
  const { at, action } = recorded;
  if (action.type !== 'changeMembers' || !transitionAt(trace, at)?.rules.includes('cancelCatchUp')) return null;
  const servers = frameBefore(trace, recorded).servers[action.server - 1].leaderActivity?.catchUp?.newcomers;
  return servers ? { type: 'canceledJoin', leader: action.server, servers, decidedAt: at } : null;
}

function joining(frame: Frame, { action }: ActionOfRun): Situation | null {
  if (action.type !== 'changeMembers' || action.joint || action.server > frame.servers.length) return null;
  const leader = frame.servers[action.server - 1];
  const server = action.voters.find((id) => leader.leaderActivity?.catchUp?.newcomers.includes(id));
  return server !== undefined && isUp(leader) ? { type: 'joining', server } : null;
}

/** A server's latest configuration entry, the configuration before it, and the servers that it adds or removes. */
function latestChangeOf({ firstVoters, servers }: Frame, { log, configuration, configurationIndex }: ServerView) {
  const entry = entryAtIndex(log, configurationIndex);
  const before = entry?.command.type === 'configuration' ? configurationBefore(entry, firstVoters) : null;
  if (entry === null || before === null) return null;
  return { entry, before, moved: servers.filter(({ id }) => isMember(before, id) !== isMember(configuration, id)) };
}

/** Describes the configuration entry that the working leader has appended but not yet committed. */
export function changeInProgress(trace: Trace, frame: Frame): Situation | null {
  const leader = ableLeaderOf(frame);
  if (leader === undefined || leader.configurationIndex <= leader.commitIndex) return null;
  const change = latestChangeOf(frame, leader);
  if (change?.entry.term !== leader.term || !followsRules(trace, frame)) return null;
  const phase = leader.configuration.next ? 'joint' : change.before.next ? 'afterJoint' : 'single';
  return { type: 'changing', leader: leader.id, phase };
}

/** Describes the latest change, if its last entry committed at or after `since`. */
export function completedChange(trace: Trace, frame: Frame, since: Microseconds): Situation | null {
  if (actionsOfType(trace.run, 'changeMembers').length === 0) return null;
  const informed = frame.servers.reduce((a, b) => (b.commitIndex > a.commitIndex ? b : a));
  const { configuration, configurationIndex: index, commitIndex } = informed;
  if (configuration.next !== null || index > commitIndex) return null;
  const commit = transitionsBetween(trace, since, frame.time).find(
    ({ before, after }) =>
      before?.role === 'leader' && (before.commitIndex ?? 0) < index && index <= (after?.commitIndex ?? 0),
  );
  const change = commit && latestChangeOf(frame, informed);
  // A new leader's commitIndex can also pass an entry that an earlier leader committed.
  if (!change || committedEntries(trace, { time: commit.at - 1, servers: [] }).some((one) => holds(one, change.entry)))
    return null;
  const facts = { members: configuration.voters.length, decidedAt: commit.at };
  if (change.before.next !== null) {
    const resigned = commit.after?.role === 'leader' ? null : commit.server;
    return followsRules(trace, frame) ? { type: 'changed', resigned, ...facts } : null;
  }
  const server = change.moved.at(0)?.id;
  return server ? { type: isMember(configuration, server) ? 'joined' : 'left', server, ...facts } : null;
}
