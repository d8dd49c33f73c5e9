/** Prints the lines that put a scene's cluster in a given state. */
import type { ServerId } from '../../cluster-model';
import type { LinkFacts } from '../../outline/cluster-facts';
import { linksBetween, MILLISECOND, type Run, roundTripBetween } from '../../sim';
import type { Frame } from '../../trace/frame-types';
import type { LogTable } from '../scenario-types';
import { spellingOf } from '../syntax/line-spelling';
import { printTable } from '../tables/print-table';
import { actionsOfLinks, linesOfActions, namesOf, type Wording } from './action-lines';

export function siteLinesOf(config: Pick<Run['config'], 'sites' | 'roundTrips'>, wording: Wording): string[] {
  const { spelling, sites = [] } = wording;
  const nameOf = (position: number) => sites.find(({ name }) => name === config.sites?.[position].name)?.name;
  return [
    ...sites.map(({ name, servers }) => spelling.site(name, namesOf(wording, servers))),
    ...(config.roundTrips ?? []).flatMap(({ one, other, time }) => {
      const [from, to] = [nameOf(one), nameOf(other)];
      return from && to
        ? spelling.roundTrip(from, to, Math.round((time.min + time.max) / 200) / (MILLISECOND / 100))
        : [];
    }),
  ];
}

/** What a table can't say about a cluster. */
interface Conditions {
  /** The lines that come right after the table, such as options and sites. */
  readonly lines: readonly string[];
  /** The table's candidates that have no requests in flight. */
  readonly waiting: readonly ServerId[];
  readonly paused: readonly ServerId[];
  readonly links: LinkFacts;
}

export function printScene(wording: Wording, table: LogTable, { lines, waiting, paused, links }: Conditions): string[] {
  const { spelling, names } = wording;
  const pauses = paused.map((server) => ({ type: 'pause', server }) as const);
  return [
    printTable(table, spelling),
    ...lines,
    ...waiting.map((id) => spelling.link('drop', names[id - 1], names.toSpliced(id - 1, 1).join(' '))),
    ...linesOfActions([...actionsOfLinks(links), ...pauses], wording),
  ];
}

/** The scenario that has these logs, and the frame's candidates, paused servers, links, and sites. */
export function scenarioOfTable(table: LogTable, { servers, network, messages }: Frame): string {
  const { sites = [] } = network;
  const wording = { spelling: spellingOf('en'), names: table.rows.map(({ name }) => name), sites };
  const roundTrips = sites.flatMap((from, one) =>
    sites.flatMap((to, other) =>
      other < one || linksBetween(from, to).length === 0
        ? []
        : { one, other, time: roundTripBetween(network, from, to) },
    ),
  );
  const rows = table.rows.map((row, i) => {
    const { role, term } = servers[i];
    // An edit may have given the log an entry from the candidate's own term, which only a leader could have written.
    const isCandidate = role === 'candidate' && !row.leader && !row.down && row.log.every((one) => one.term < term);
    return isCandidate && !row.candidate ? { ...row, candidate: true as const, term, votedFor: undefined } : row;
  });
  const ids = rows.map((_, i) => i + 1);
  return printScene(
    wording,
    { ...table, rows },
    {
      lines: siteLinesOf({ sites, roundTrips }, wording),
      waiting: ids.filter((id) => rows[id - 1].candidate && messages.every(({ from }) => from !== id)),
      paused: ids.filter((id) => servers[id - 1].status === 'paused' && !rows[id - 1].down),
      links: network,
    },
  ).join('\n');
}
