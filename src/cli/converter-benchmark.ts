/** Measures how long Make a figure takes. */
import { median, range } from 'd3';
import type { UngroupedAction } from '../engine/sim';
import { createRun, MILLISECOND, simulate } from '../index';
import { toScenario } from '../scenario';

/** Twenty moves, 400 ms apart: writes, crashes, restarts, partitions, and timeouts. */
function storyOf(seed: number) {
  const raft = simulate(createRun({ seed }));
  for (const round of range(4)) {
    const { id } = raft.waitFor(({ leader }) => leader);
    const other = (id % 5) + 1;
    const isCrash = round % 2 === 0;
    const operation = { type: 'put', key: 'x', value: `${round}` } as const;
    const moves: UngroupedAction[] = [
      { type: 'clientRequest', client: 1, operation, to: id },
      isCrash ? { type: 'crash', server: id } : { type: 'partition', groups: [[id, other]] },
      { type: 'clientRequest', client: 1, operation: { ...operation, key: 'y' }, to: other },
      isCrash ? { type: 'restart', server: id } : { type: 'heal' },
      { type: 'expireTimer', server: other },
    ];
    for (const action of moves) {
      raft.act(action);
      raft.seek(raft.time + 400 * MILLISECOND);
    }
  }
  return raft;
}

/** The median time to convert twenty moves, in milliseconds of CPU time. */
export function twentyMovesMs(): number {
  const times = range(21).map((seed) => {
    const { run, time } = storyOf(seed);
    const started = process.cpuUsage();
    const { warning } = toScenario(run, time);
    const { user, system } = process.cpuUsage(started);
    if (warning !== null) throw new Error(`The benchmark’s run wasn’t converted to its end. ${warning}`);
    return (user + system) / 1000;
  });
  return Math.round(median(times) ?? Number.NaN);
}
