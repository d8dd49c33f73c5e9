/** Makes a scenario's crashes lose the disk writes that they would lose with the line `without fsync-before-reply`. */
import { diskWithout } from '../../protocols/raft/without-rule';
import type { PersistentState } from '../../raft';
import { sceneWithout } from '../../scenario-text/compile/compile-scenario';
import { type DurationRange, MILLISECOND, type Microseconds, type RecordedAction, type Run } from '../../sim';
import { clusterAt, createTrace, forkTrace, transitionsBetween } from '../trace-operations';
import type { RaftTrace, Trace } from '../trace-types';
import { freeTimeFrom, type OtherRun } from './shared-actions';

const crashesOf = ({ actions }: Run) =>
  actions.flatMap(({ at, action }) => (action.type === 'crash' ? { at, server: action.server } : []));

const keyOf = ({ currentTerm, votedFor, log }: Pick<PersistentState, 'currentTerm' | 'votedFor' | 'log'>): string =>
  String([currentTerm, votedFor, log.index, log.term]);

/**
 * The compiler decides what each crash leaves on disk. Its run can't be shown itself, because its lines wait for slow
 * disks and would fall behind the reader's. Instead, the first write that a crash loses is made to last until then.
 *
 * @param withAdded builds the run without fsync, given some more actions
 */
export function withUnsyncedWrites(
  own: RaftTrace,
  run: Run,
  withAdded: (added: readonly RecordedAction[]) => OtherRun,
): OtherRun {
  const added: RecordedAction[] = [];
  let other = withAdded(added);
  const scene = sceneWithout('ackBeforeFsync', run);
  if (scene === null) return other;
  const [typed, typedCrashes] = [createTrace(scene.run), crashesOf(scene.run)];
  let trace = forkTrace(own, other.run as Run);
  const setDisk = (server: number, latency: DurationRange, time: Microseconds, direction: 1 | -1) => {
    const taken = { ...run, actions: [...run.actions, ...added] };
    const at = freeTimeFrom(time, direction, taken, trace as Trace);
    added.push({ at, action: { type: 'setDisk', server, latency }, by: 'setUp' });
  };
  for (const [i, { at, server }] of crashesOf(run).entries()) {
    if (at >= scene.typedUntil || typedCrashes[i]?.server !== server) break;
    const kept = keyOf(clusterAt(typed, typedCrashes[i].at).hosts[server - 1].durable);
    const { disk, durable } = clusterAt(trace, at).hosts[server - 1];
    const since = crashesOf(run).findLast((one) => one.server === server && one.at < at)?.at ?? 0;
    const write = transitionsBetween(trace, since, at - 1).findLast(
      (one) => one.server === server && one.before !== null && keyOf(one.before) === kept,
    );
    if (keyOf(durable) === kept || write === undefined) continue;
    const length = Math.ceil((at - write.at) / MILLISECOND + 1) * MILLISECOND;
    setDisk(server, { min: length, max: length }, write.at, -1);
    setDisk(server, disk, at, 1);
    other = withAdded(added);
    trace = forkTrace(trace, other.run as Run);
  }
  if (!Number.isFinite(scene.typedUntil)) return other;
  // The reader's own actions come after the last line, so they meet the disks that the line would have left.
  const { hosts, options } = clusterAt(trace, scene.typedUntil);
  for (const { id, disk } of hosts) setDisk(id, diskWithout(options, disk), scene.typedUntil, -1);
  return withAdded(added);
}
