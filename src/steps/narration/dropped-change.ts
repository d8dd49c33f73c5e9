/** Narrates a membership change that was dropped because a newcomer's higher term deposed the leader. */
import { type Entry, isMember, type ServerId } from '../../engine/cluster-model';
import { isOptionOn, withOption } from '../../engine/protocols/raft/effective-options';
import type { RaftOptions } from '../../engine/raft';
import { type Move, moveAt } from '../../engine/sim';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import { leaderSteppedDown } from '../../engine/trace/explain/detect-server-changes';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, isUp, talksTo } from '../../engine/trace/reach';
import { transitionAt } from '../../engine/trace/trace-operations';
import type { ServerRolePeriod, Trace } from '../../engine/trace/trace-types';
import type { SituationOf } from '../../i18n/situation-text-params';
import { frameBefore, frameBeforeSpan } from './per-action';

const hasPreVote = ({ options }: Frame): boolean => isOptionOn(options as RaftOptions, 'preVote');

/**
 * The change that was dropped since the last move. Turning on PreVote doesn't count as a move here, because the reader
 * then needs to know what's left to do.
 */
export function droppedChange(trace: Trace, frame: Frame): SituationOf<'changeDropped'> | null {
  const asked = actionsOfType(trace.run, 'changeMembers').findLast(({ at }) => at <= frame.time);
  const last = asked && moveAt(trace.run, frame.time);
  if (!asked || !last) return null;
  const move = turnsOnPreVote(trace, frame, last) ? moveAt(trace.run, last.from - 1) : last;
  const spans = trace.spans[asked.action.server - 1] ?? [];
  const since = Math.max(asked.at, move?.at ?? 0);
  const after = spans.find(({ from }, i) => since < from && from <= frame.time && spans[i - 1]?.role === 'leader');
  const deposal = after && deposalAt(trace, after);
  if (!deposal) return null;
  const { hasRun, ...facts } = deposal;
  if (hasRun && !hasPreVote(frame)) {
    const options = withOption(frame.options as RaftOptions, 'preVote', true);
    return { ...facts, outlook: null, remedy: { type: 'setOptions', options } };
  }
  return { ...facts, outlook: outlookOf(frame, frame.servers[facts.server - 1]) };
}

const turnsOnPreVote = (trace: Trace, frame: Frame, { actions: [first] }: Move): boolean =>
  first.action.type === 'setOptions' && hasPreVote(frame) && !hasPreVote(frameBefore(trace, first));

function outlookOf(frame: Frame, newcomer: ServerView): SituationOf<'changeDropped'>['outlook'] {
  const leader = ableLeaderOf(frame);
  if (leader === undefined || isMember(leader.configuration, newcomer.id)) return null;
  if (!isUp(newcomer) || !talksTo(frame, newcomer.id, leader.id)) return null;
  if (newcomer.term <= leader.term) return 'ready';
  return hasPreVote(frame) ? 'stillAhead' : null;
}

const deposals = new WeakMap<ServerRolePeriod, ReturnType<typeof findDeposal>>();

/** Cached, because every frame until the next move asks about the same moment. */
function deposalAt(trace: Trace, after: ServerRolePeriod) {
  if (!deposals.has(after)) deposals.set(after, findDeposal(trace, after));
  return deposals.get(after);
}

/** @param after the period that follows a leader's reign */
function findDeposal(trace: Trace, after: ServerRolePeriod) {
  const step = transitionAt(trace, after.from);
  const server = step?.kind === 'deliver' && step.server === after.server ? step.flight?.packet.from : undefined;
  if (!step || server === undefined || !leaderSteppedDown(step)) return null;
  const before = frameBeforeSpan(trace, after);
  const leader = before.servers[after.server - 1];
  if (after.term <= leader.term || !leader.leaderActivity?.catchUp?.newcomers.includes(server)) return null;
  const candidacies = trace.spans[server - 1].filter(
    ({ role, term }, i, own) =>
      role === 'candidate' && leader.term < term && term <= after.term && own[i - 1]?.term < term,
  );
  // It “kept” timing out after its removal if at least its last two elections came after that.
  const earlier = candidacies.at(-2);
  const isRemoved = earlier !== undefined && wasRemoved(frameBeforeSpan(trace, earlier), leader.id, server);
  const hasRun = candidacies.length > 0;
  return { type: 'changeDropped', server, leader: leader.id, isRemoved, hasRun, decidedAt: after.from } as const;
}

/** Whether `witness` knows that a server used to be a member, and that a committed change has removed it. */
function wasRemoved({ servers, firstVoters }: Frame, witness: ServerId, server: ServerId): boolean {
  const { log, configuration, configurationIndex, commitIndex } = servers[witness - 1];
  if (isMember(configuration, server) || configurationIndex > commitIndex) return false;
  for (let entry: Entry | null = log; entry !== null; entry = entry.previous)
    if (entry.command.type === 'configuration' && isMember(entry.command.configuration, server)) return true;
  return firstVoters.includes(server);
}
