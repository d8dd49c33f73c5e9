import type { Entry } from '../../engine/cluster-model';
import { frameAt } from '../../engine/trace/frame-at';
import type { Frame, ServerView } from '../../engine/trace/frame-types';
import type { Trace } from '../../engine/trace/trace-types';
import { entryAtIndex } from './log-lookup';

/** Each leader commits all that came before, so only the last few matter. */
const EARLIER_LEADERS = 6;

const lastCommitted = ({ log, commitIndex }: ServerView): Entry | null => entryAtIndex(log, commitIndex);

/** By the span of a leadership that has ended. */
const committedInSpan = new WeakMap<object, Entry | null>();

/**
 * The last entry of each committed prefix, even if no server knows that it is committed: a crash makes a leader forget
 * its commitIndex.
 */
export function committedEntries(trace: Trace, { time, servers }: Pick<Frame, 'time' | 'servers'>): Entry[] {
  const earlier = trace.spans
    .flat()
    .filter(({ role, status, from, to }) => role === 'leader' && status !== 'crashed' && from < to && to <= time)
    .sort((a, b) => b.to - a.to)
    .slice(0, EARLIER_LEADERS)
    .map((span) => {
      if (!committedInSpan.has(span)) {
        // A leader that removes itself commits in the very instant in which it steps down.
        const [before, after] = [span.to - 1, span.to].map((at) => frameAt(trace, at).servers[span.server - 1]);
        committedInSpan.set(
          span,
          lastCommitted(after.commitIndex > before.commitIndex && after.term === before.term ? after : before),
        );
      }
      return committedInSpan.get(span) ?? null;
    });
  return [...earlier, ...servers.map(lastCommitted)].filter((entry) => entry !== null);
}
