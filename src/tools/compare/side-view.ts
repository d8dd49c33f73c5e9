/** Decides how each side of a comparison is drawn, and how its harm is marked. */
import { entryAt } from '../../engine/cluster-model';
import { type Microseconds, moveAt } from '../../engine/sim';
import type { ComparedRuns } from '../../engine/trace/compare/compared-runs';
import { isInTheLogs } from '../../engine/trace/compare/contrast';
import type { Frame } from '../../engine/trace/frame-types';
import { harmOf, placeOf, type RunHarm, serversOf } from '../../engine/trace/harm';
import { transitionsBetween } from '../../engine/trace/trace-operations';
import { remember } from '../../picture/stage/scene/remember';
import type { Findings, StagePart, StageView } from '../../picture/stage/stage-view';

/** Whether a client sends a request in either run from this time on, by hand or automatically. */
const hasRequestsSince = ({ traces }: ComparedRuns, time: Microseconds): boolean =>
  traces.some(({ run: { config, actions } }) => {
    let { interval } = config.clients;
    for (const { at, action } of actions) {
      if (at >= time && (interval > 0 || 'operation' in action)) return true;
      if (action.type === 'setClients') interval = action.interval;
    }
    return interval > 0;
  });

/** Whether the difference, or a request that came after it, shows in the logs rather than in who is the leader. */
function isAboutLogs(runs: ComparedRuns, time: Microseconds): boolean {
  const { harms, scene } = runs.contrast;
  const latest = moveAt(runs.traces[0].run, time)?.actions[0];
  if (scene !== null && latest && 'operation' in latest.action && latest.at >= scene.end) return true;
  const harm = harms[1] ?? harms[0];
  if (harm !== null) return harm.type !== 'twoLeaders' && harm.type !== 'deposed';
  return hasRequestsSince(runs, scene?.start ?? 0);
}

/** The marks for a side's harm, for as long as the picture still shows it. */
function marksOf(harm: RunHarm, frame: Frame, sceneEnd = 0): Findings {
  // The stage draws a deleted entry in red if it was committed, but by now no server may remember that.
  if (harm.type === 'lostWrite') return { committed: { index: harm.index, term: harm.term } };
  const place = placeOf(harm.type === 'violation' ? harmOf(harm.violation) : harm, frame);
  // The damage can be gone by the time the scene stops, for example if a leader has already stepped down.
  if (place === null || (place.servers.length === 0 && frame.time <= sceneEnd))
    return { wrongServers: serversOf(harm) };
  const { servers, index } = place;
  return index === 0 || harm.type === 'violation'
    ? { wrongServers: servers }
    : { wrongEntries: servers.map((server) => ({ server, index })) };
}

function deletionOf(
  { traces, contrast: { harms, decisions, scene } }: ComparedRuns,
  side: number,
): Microseconds | undefined {
  const [harm, decision] = [harms[side], decisions[side]];
  if (harm?.type === 'lostWrite' || harm?.type === 'leaderLosesEntries') return harm.at;
  if (harm?.type === 'differentCommands' && scene !== null) {
    // If one of the two servers has replaced the entry that it applied, the logs agree, and only the deletion shows why.
    const replacement = transitionsBetween(traces[side], scene.start, scene.end).findLast(
      ({ server, before, after }) => {
        const old = before?.log && entryAt(before.log, harm.index);
        const isReplaced = old && after?.log && entryAt(after.log, harm.index)?.term !== old.term;
        return (
          isReplaced && (server === harm.server || server === harm.other) && (before.lastApplied ?? 0) >= harm.index
        );
      },
    );
    if (replacement !== undefined) return replacement.at;
  }
  return decision?.rule === (decision?.isOn ? 'noTruncate' : 'overTruncate') ? decision.at : undefined;
}

/** How to draw one side. There's room for only the ring or the logs, so it's whichever shows the difference. */
export function sideView(runs: ComparedRuns, side: number, frame: Frame): StageView {
  const { harms, scene } = runs.contrast;
  const [{ time }, trace, harm] = [frame, runs.traces[side], harms[side]];
  const findings = harm !== null && harm.at <= time ? marksOf(harm, frame, scene?.end) : {};
  // A deletion that either caption mentions stays in the picture. Both sides make room for it from the start.
  const deletedAt = remember(runs, `deletion ${side}`, () => deletionOf(runs, side) ?? deletionOf(runs, 1 - side));
  const shared = { findings, deletedAt, look: 'narrated' } as const;
  // At the outcome, messages would cover the servers and entries that the comparison rests on.
  const isOutcome = time === scene?.end && harms.some((one) => one?.type === 'twoLeaders' || isInTheLogs(one));
  const without: StagePart[] = isOutcome ? ['messages'] : [];
  if (!isAboutLogs(runs, time))
    return { ...shared, arrangement: 'ring', without: [...without, 'logs', 'values', 'client'] };
  if (harms.every((one) => one?.type !== 'wrongAnswer')) without.push('client');
  // On a phone, the end of a row has room for its deleted entries only if nothing else is there.
  if (harms.some(isInTheLogs)) without.push('values');
  if (harms.some((one) => isInTheLogs(one) && one?.type !== 'missingEntry')) without.push('tallies');
  const hasNotes =
    frame.options.stickyLeader || trace.run.actions.some(({ action }) => action.type === 'changeMembers');
  if (deletedAt !== undefined && hasNotes) without.push('captions');
  const entries = Math.max(
    remember(runs, 'longest log', () => longestLogOf(runs)),
    ...frame.servers.map(({ log }) => log.index),
  );
  return { ...shared, arrangement: 'rows', without, entries };
}

/** Both sides make room for the same number of entries, so that their columns match and stay put during the scene. */
function longestLogOf(runs: ComparedRuns): number {
  const { start = 0, end = 0 } = runs.contrast.scene ?? {};
  const transitions = runs.traces.flatMap((trace) => transitionsBetween(trace, start, end));
  return Math.max(0, ...transitions.map(({ after }) => after?.log?.index ?? 0));
}
