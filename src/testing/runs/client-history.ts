/** The client operations of a run up to a time, with their linearization points. Throws if they aren't linearizable. */

import { type ClientHistoryEvent, checkLinearizability } from '../../engine/invariants/client-history-checker';
import type { LinearizedOperation } from '../../engine/invariants/key-linearizability-checker';
import { type Microseconds, type Run, simulateRaftRun } from '../../engine/sim';

export function clientHistory(run: Run, until: Microseconds): readonly LinearizedOperation[] {
  const events: ClientHistoryEvent[] = [];
  simulateRaftRun(run, until, ({ at, seq, events: all }) => {
    for (const event of all) if (event.type === 'invoke' || event.type === 'return') events.push({ ...event, at, seq });
  });
  const { operations, contradiction } = checkLinearizability(events);
  if (contradiction !== null) throw new Error('The history of this run has no order.');
  return operations;
}
