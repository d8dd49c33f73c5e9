import { type LogTable, printTable } from '../../engine/scenario-text';
import { linksBetween, MILLISECOND, meanOf, roundTripBetween } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';

/** The scenario that starts from a cluster's logs. It keeps the sites, with the round trips that they have now. */
export function textOfEdit(table: LogTable, { network }: Frame): string {
  const { sites = [] } = network;
  const lines = sites.map(
    ({ name, servers }) => `site ${name}: ${servers.map((id) => table.rows[id - 1].name).join(', ')}`,
  );
  const trips = sites.flatMap((one, i) =>
    sites.slice(i).flatMap((other) => {
      if (linksBetween(one, other).length === 0) return [];
      return `round trip ${one.name} ${other.name} ${meanOf(roundTripBetween(network, one, other)) / MILLISECOND} ms`;
    }),
  );
  return [printTable(table), ...lines, ...trips].join('\n');
}
