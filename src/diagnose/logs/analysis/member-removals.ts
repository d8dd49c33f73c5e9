import { type EvidenceLines, type LogFilePosition, logFilePositionOf, toEvidenceLines } from '../report/evidence-lines';
import { isSameStep, type LoggedEvent } from './logged-event';
import type { ServerIdentities } from './server-identities';

export interface MemberRemoval extends LogFilePosition {
  readonly server: string;
  /** Another name under which lines may report the same removal. It equals `server` if there's none. */
  readonly alias: string;
  readonly isAddedAgain: boolean;
  readonly proof: EvidenceLines;
}

/** A server that's starting up logs old removals again within this time. */
const STARTUP_REPLAY_MS = 5000;

/** Maps each server that logs its own removal to the ID in the nearest removal that may be the same event. */
function possibleAliases(all: readonly LoggedEvent[], servers: ServerIdentities): Map<string, string> {
  const removals = all.filter(({ kind }) => kind === 'removed');
  const selfReports = new Map(removals.filter(({ isOwn }) => isOwn).map((one) => [one.server, one]));
  const aliases = new Map<string, string>();
  for (const [server, report] of selfReports) {
    const distance = ({ place }: LoggedEvent) => Math.abs(place - report.place);
    const [nearest] = removals
      .filter((one) => !selfReports.has(one.server) && servers.mayBeAliases(server, one.server))
      .filter((one) => one.writer !== report.writer || isSameStep(one, report))
      .sort((a, b) => distance(a) - distance(b));
    if (nearest !== undefined) aliases.set(server, nearest.server);
  }
  return aliases;
}

/** The latest removal of each server. */
export function findMemberRemovals(all: readonly LoggedEvent[], servers: ServerIdentities): MemberRemoval[] {
  const removals = new Map<string, MemberRemoval>();
  const starts = new Map<string, number>();
  /**
   * The clocks on which each server's removal was logged. An addition is only known to come after the removal if it's
   * logged on one of them.
   */
  const witnesses = new Set<string>();
  const aliases = possibleAliases(all, servers);
  for (const one of all) {
    const { kind, server, log, at, clock } = one;
    if (kind === 'removed') witnesses.add(`${server} ${clock}`);
    const known = removals.get(server);
    if (kind === 'began' && at !== null) starts.set(log, at);
    else if (kind === 'added' && known?.isAddedAgain === false && witnesses.has(`${server} ${clock}`))
      removals.set(server, { ...known, isAddedAgain: true, proof: toEvidenceLines(known, one) });
    else if (kind === 'removed' && known?.isAddedAgain !== false) {
      const isReplayed = at !== null && at - (starts.get(log) ?? Number.NEGATIVE_INFINITY) <= STARTUP_REPLAY_MS;
      const removal = {
        ...logFilePositionOf(one),
        server: servers.name(server),
        alias: servers.name(aliases.get(server) ?? server),
        isAddedAgain: false,
        proof: toEvidenceLines(one),
      };
      if (!isReplayed && ![...aliases.values()].includes(server)) removals.set(server, removal);
    }
  }
  return [...removals.values()];
}
