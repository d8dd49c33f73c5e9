import type { Entry } from '../../engine/cluster-model';
import type { RunConfig } from '../../engine/sim';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { ServerRolePeriod, Trace } from '../../engine/trace/trace-types';
import { entryAtIndex } from './log-lookup';

/** How many former leaders to check. Committing an entry also commits all earlier ones, so the last few are enough. */
const EARLIER_LEADERS = 6;

const lastCommitted = ({ log, commitIndex }: ServerView): Entry | null => entryAtIndex(log, commitIndex);

/** Caches the last entry that each former leader knew to be committed, keyed by its period as leader. */
const committedInSpan = new WeakMap<object, Entry | null>();

/**
 * The entries that were committed before the run began. Scenario text marks them, since a server that starts crashed has
 * no commitIndex to read. Other preset logs mark nothing, so theirs are the entries that every voter stores (§5.4.2).
 */
function committedAtStart({ run, kit, source, keyframes: [start] }: Trace): (Entry | null)[] {
  const { initial, firstIndex = 1, voters, timerStops } = run.config as Partial<RunConfig>;
  if (!initial?.length || source.origin !== null) return [];
  const logs = start.hosts.map((host) => kit.viewOf(host, start, 0).log);
  const marked = initial.flatMap(({ committed }, i) =>
    committed ? entryAtIndex(logs[i], firstIndex - 1 + committed) : [],
  );
  // Only scenario text stops timers, and its runs keep those stops after they lose their text.
  if (marked.length > 0 || run.text !== undefined || timerStops?.length) return marked;
  const isShared = ({ index, term }: Entry) =>
    logs.slice(0, voters || undefined).every((log) => entryAtIndex(log, index)?.term === term);
  let entry = logs[0];
  while (entry.previous !== null && !isShared(entry)) entry = entry.previous;
  return entry.previous === null ? [] : [entry];
}

/** A server's most recent leaderships that ended by this time. */
function lastLeaderships(spans: readonly ServerRolePeriod[], time: number): ServerRolePeriod[] {
  const found: ServerRolePeriod[] = [];
  for (let i = spans.length - 1; i >= 0 && found.length < EARLIER_LEADERS; i--) {
    const { role, status, from, to } = spans[i];
    if (role === 'leader' && status !== 'crashed' && from < to && to <= time) found.push(spans[i]);
  }
  return found;
}

/**
 * The last committed entry according to the initial state, each recent former leader, and each server. Former leaders
 * are included because a crash makes a leader forget its commitIndex, so no server may know that an entry is committed.
 */
export function committedEntries(trace: Trace, { time, servers }: Pick<Frame, 'time' | 'servers'>): Entry[] {
  const earlier = trace.spans
    .flatMap((spans) => lastLeaderships(spans, time))
    .sort((a, b) => b.to - a.to)
    .slice(0, EARLIER_LEADERS)
    .map((span) => {
      if (!committedInSpan.has(span)) {
        // A leader that removes itself commits at the same moment that it steps down.
        const [before, after] = [span.to - 1, span.to].map((at) => frameAt(trace, at).servers[span.server - 1]);
        committedInSpan.set(
          span,
          lastCommitted(after.commitIndex > before.commitIndex && after.term === before.term ? after : before),
        );
      }
      return committedInSpan.get(span) ?? null;
    });
  const given = committedAtStart(trace);
  return [...given, ...earlier, ...servers.map(lastCommitted)].filter((entry) => entry !== null);
}

/**
 * Whether a leader has committed a different entry at this index, and none has committed this one. Once a rule is
 * broken, a follower's commitIndex can cover an entry that no leader ever committed.
 *
 * @param earlier the result of `committedEntries` without any servers
 */
export function isContradicted(earlier: readonly Entry[], { servers }: Frame, { index, term }: Entry): boolean {
  const current = servers.flatMap((server) => (server.role === 'leader' && lastCommitted(server)) || []);
  const terms = [...earlier, ...current].flatMap((log) => entryAtIndex(log, index)?.term ?? []);
  return terms.length > 0 && !terms.includes(term);
}

/**
 * Whether an entry that `loser` deleted can't be restored, because another entry has replaced it, the newest leader is
 * missing it, or no server has it anymore.
 */
export function isBeyondRepair(servers: readonly ServerView[], loser: ServerView, { index, term }: Entry): boolean {
  const holds = ({ log, base }: ServerView) => index <= base || entryAtIndex(log, index)?.term === term;
  if (holds(loser)) return false;
  const leader = servers.find((one) => one.role === 'leader' && servers.every((other) => other.term <= one.term));
  return loser.log.index >= index || !(leader ? holds(leader) : servers.some(holds));
}
