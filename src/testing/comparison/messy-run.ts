import {
  type Action,
  allMessagesInFlight,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Run,
  simulateRaftRun,
} from '../../engine/sim';
import { seededRandomBetween } from '../../engine/utils';

/** A run like a curious reader's: a dozen failures, repairs, writes, and reads, often aimed at a leader. */
export function messyRun(seed: number): Run {
  let draws = 0;
  const between = (min: number, max: number) => seededRandomBetween(seed, 7, draws++, min, max);
  const pick = <Item>(items: readonly Item[]) => items[between(0, items.length - 1)];
  const config = defaultRunConfig(pick([3, 4, 5, 5]));
  const options = { ...config.options, preVote: seed % 5 === 0, noop: seed % 7 !== 0 };
  let run = createRaftRun(seed, { ...config, options });
  for (let i = 1, at = 400 * MILLISECOND; i <= 12; i++, at += between(5, 400) * MILLISECOND) {
    const cluster = simulateRaftRun(run, at - 1);
    const ids = cluster.hosts.map(({ id }) => id);
    const leaders = cluster.hosts.filter(({ server }) => server.role === 'leader').map(({ id }) => id);
    const down = cluster.hosts.filter(({ status }) => status === 'crashed').map(({ id }) => id);
    const [server, to] = [pick(ids), pick(leaders.length > 0 ? leaders : ids)];
    const write: Action = { type: 'clientRequest', client: 1, operation: { type: 'put', key: 'x', value: `${i}` }, to };
    const action = pick<Action>([
      write,
      { ...write, once: true },
      { ...write, once: true },
      { type: 'clientRequest', client: 1, operation: { type: 'read', key: 'x', mode: 'readIndex' }, to, once: true },
      down.length > 0 ? { type: 'restart', server: down[0] } : { type: 'crash', server: pick([server, to]) },
      { type: 'isolate', server },
      { type: 'partition', groups: [[...new Set([server, to])].sort()] },
      { type: 'heal' },
      { type: 'heal' },
      { type: 'drop', message: pick(allMessagesInFlight(cluster))?.key ?? 1 },
    ]);
    run = { ...run, actions: [...run.actions, { at, action }] };
  }
  return run;
}
