/** The small piece of bad luck that a near miss adds to a run. */
import type { ServerId } from '../../cluster-model';
import { formatLinkTime } from '../../share/link-time-format';
import type { Microseconds, RecordedAction, Run } from '../../sim';
import type { RaftTrace } from '../trace-types';
import { mergedActions, type OtherRun, withSharedActions } from './shared-actions';

/** The server's election timer runs out, a client sends it a write, or it restarts. */
export interface Mishap {
  readonly type: 'timeout' | 'write' | 'restart';
  readonly server: ServerId;
  readonly at: Microseconds;
}

/** The value of a link's `luck` field, such as `w4at500-t2at912.5`. */
export const formatLuck = (mishaps: readonly Mishap[]): string =>
  mishaps.map(({ type, server, at }) => `${type[0]}${server}at${formatLinkTime(at)}`).join('-');

/** A write gets a value that the reader's own writes don't have, so that the captions can tell them apart. */
export function unluckyWrite({ actions }: Run) {
  const used = actions.flatMap(({ action }) =>
    'operation' in action && action.operation.type === 'put' ? action.operation.value : [],
  );
  let number = 1;
  while (used.includes(String(number))) number++;
  return { type: 'put', key: 'x', value: String(number) } as const;
}

/** The run with the mishaps added. The reader's later actions still happen. */
export function withBadLuck(trace: RaftTrace, mishaps: readonly Mishap[]): OtherRun {
  const { run } = trace;
  const added = mishaps.map(
    ({ type, server, at }): RecordedAction => ({
      at,
      by: 'script',
      action:
        type === 'write'
          ? { type: 'clientRequest', client: 1, operation: unluckyWrite(run), to: server, once: true }
          : { type: type === 'timeout' ? 'expireTimer' : type, server },
    }),
  );
  const all = mergedActions(run.actions, added);
  const next = all.findIndex(({ at }) => at === mishaps[0].at) + 1;
  return withSharedActions({ ...run, actions: all.slice(0, next) }, all.slice(next), run, trace, true);
}
