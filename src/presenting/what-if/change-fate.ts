/** Works out what became of a membership change, so that a "what if?" about one can end with that. */
import { type Entry, entriesBetween, isMember } from '../../engine/cluster-model';
import { actionsOfType } from '../../engine/trace/actions-of-type';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import { ableLeaderOf, hasMajority, isUp } from '../../engine/trace/reach';
import { transitionAt, transitionsBetween } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { Consequence } from '../../i18n/what-if-params';
import { committedEntries } from '../../picture/logs/committed-entries';
import { holds } from '../../steps/narration/writes';

export const isJointEntry = ({ command }: Entry): boolean =>
  command.type === 'configuration' && command.configuration.next !== null;

/** The fate of the latest change that a leader agreed to make. */
export function fateOfChange(trace: RaftTrace, end: Frame): Consequence<Entry> {
  const request = actionsOfType(trace.run, 'changeMembers').findLast(
    ({ at }) =>
      at <= end.time &&
      transitionAt(trace, at)?.rules.some((rule) => rule === 'catchUp' || rule === 'adoptConfiguration'),
  );
  if (request === undefined) return { type: 'changeNotStarted', voters: end.servers[0].configuration.voters };
  const { server, voters } = request.action;
  const appended = transitionsBetween(trace, request.at - 1, end.time)
    .flatMap(({ before, after }) =>
      before?.role === 'leader' && after?.currentTerm === before.currentTerm
        ? entriesBetween(after.log, before.log.index + 1, after.log.index)
        : [],
    )
    .filter(({ command }) => command.type === 'configuration');
  const committed = appended.findLast((entry) => committedEntries(trace, end).some((last) => holds(last, entry)));
  const entry = committed ?? appended.at(0);
  const lacksEntry = ({ log }: ServerView) => entry === undefined || !holds(log, entry);
  const leader = ableLeaderOf(end);
  if (committed !== undefined) {
    const rivals = end.servers.filter(
      (one) => lacksEntry(one) && isMember(one.configuration, one.id) && hasMajority(end, one, lacksEntry),
    );
    if (rivals.length > 0 && end.options.off.length > 0)
      return { type: 'changeUnsafe', rivals: rivals.map(({ id }) => id) };
    if (leader ? lacksEntry(leader) : end.servers.every(lacksEntry)) return { type: 'changeLost' };
    return isJointEntry(committed) ? { type: 'changeHalfway' } : { type: 'changeComplete', voters };
  }
  if ((leader ? [leader] : end.servers).some((one) => isUp(one) && one.leaderActivity?.catchUp))
    return { type: 'changeAwaitsLearners' };
  const old = frameAt(trace, request.at - 1).servers[server - 1].configuration.voters;
  if (end.servers.every(lacksEntry)) return { type: 'changeAbandoned', voters: old, wasLogged: entry !== undefined };
  return leader && lacksEntry(leader) ? { type: 'changeLeftOut', server: leader.id } : { type: 'changeUndecided' };
}
