import { entryAt } from '../../engine/cluster-model';
import { isSameCommand } from '../../engine/invariants/safety-property';
import type { Microseconds } from '../../engine/sim';
import { isInTheLogs } from '../../engine/trace/compare/contrast';
import { clusterAt, transitionAt } from '../../engine/trace/trace-operations';
import type { RaftTrace } from '../../engine/trace/trace-types';
import type { Arrangement, StagePart, StageView } from '../../picture/stage/stage-view';
import type { ComparedRuns } from './compared-runs';

/** Whether a client sends a request in either run from this time on, by hand or automatically. */
const hasRequestsSince = ({ traces }: ComparedRuns, time: Microseconds): boolean =>
  traces.some(({ run: { config, actions } }) => {
    let { interval } = config.clients;
    for (const { at, action } of actions) {
      if (at >= time && (interval > 0 || action.type === 'clientRequest')) return true;
      if (action.type === 'setClients') interval = action.interval;
    }
    return interval > 0;
  });

/** Whether the difference, or a request that came after it, shows in the logs rather than in who is the leader. */
function isAboutLogs(runs: ComparedRuns, time: Microseconds): boolean {
  const { harms, scene } = runs.contrast;
  const latest = runs.traces[0].run.actions.findLast(({ at }) => at <= time);
  if (scene !== null && latest?.action.type === 'clientRequest' && latest.at >= scene.end) return true;
  const harm = harms[1] ?? harms[0];
  if (harm !== null) return harm.type !== 'twoLeaders' && harm.type !== 'deposed';
  return hasRequestsSince(runs, scene?.start ?? 0);
}

/** The two entries that a side's harm is about, for as long as the logs still show what's wrong with them. */
function wrongEntriesOf({ traces, contrast }: ComparedRuns, side: number, time: Microseconds) {
  const harm = contrast.harms[side];
  if ((harm?.type !== 'differentCommands' && harm?.type !== 'differentLogs') || time < harm.at) return undefined;
  const { index } = harm;
  const servers = harm.type === 'differentLogs' ? harm.servers : [harm.server, harm.other ?? harm.server];
  const { hosts } = clusterAt(traces[side] as RaftTrace, time);
  const [one, other] = servers.map((id) => entryAt(hosts[id - 1].server.log, index));
  if (!one || !other) return undefined;
  const isShown =
    harm.type === 'differentLogs'
      ? one.term === harm.term && other.term === harm.term
      : one.term !== other.term || !isSameCommand(one.command, other.command);
  return isShown ? servers.map((server) => ({ server, index })) : undefined;
}

/**
 * How to draw one side.
 *
 * @param arrangement the sandbox's arrangement, or null if there's only room for the ring or the logs
 */
export function sideView(
  runs: ComparedRuns,
  side: number,
  time: Microseconds,
  arrangement: Arrangement | null,
): StageView {
  const { harms, decision, scene } = runs.contrast;
  const lost = harms.find((harm) => harm?.type === 'lostWrite');
  const deletion = lost ?? (decision?.rule === 'truncateConflict' && side === runs.withRule ? decision : undefined);
  // The captions mention the deleted entries, so they stay in the picture.
  const deletedAt = deletion && deletion.at <= time ? deletion.at : undefined;
  const wrongEntries = wrongEntriesOf(runs, side, time);
  const shared = { isNarrated: true, showsPoorLinks: true, deletedAt, wrongEntries };
  const ringAlone: StageView = { ...shared, arrangement: 'ring', without: ['logs', 'values', 'client'] };
  if (!isAboutLogs(runs, time) && (arrangement === null || (arrangement === 'ring' && !hasRequestsSince(runs, 0))))
    return ringAlone;
  if (arrangement !== null) return { ...shared, arrangement };
  const without: StagePart[] = harms.some((harm) => harm?.type === 'wrongAnswer') ? [] : ['client'];
  // On a phone, the end of a row has room for its deleted entries only if nothing else is there.
  if (deletion) without.push('values');
  if (wrongEntries || (deletedAt && transitionAt(runs.traces[side], deletedAt)?.rules.includes('truncateConflict')))
    without.push('tallies');
  // Between such close rows, a message would cover the entries that the comparison rests on.
  if (time === scene?.end && harms.some(isInTheLogs)) without.push('messages');
  return { ...shared, arrangement: 'rows', without };
}
