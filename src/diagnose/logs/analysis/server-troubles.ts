/** Groups trouble, such as slow disks, late heartbeats, and lost connections, by the server that had it. */

import { countLeadingMatches, groupBy } from '../../../engine/utils';
import type { LogFactCollector, TroubleKind } from '../parse/log-facts';
import { TROUBLE_KINDS } from '../parse/log-facts';
import {
  type EvidenceLines,
  type LogFilePosition,
  type LogLineReference,
  toEvidenceLines,
} from '../report/evidence-lines';
import { type LoggedEvent, UNKNOWN_LOG_WRITER } from './logged-event';
import type { LoggedEventOrder } from './order-logged-events';
import type { ServerIdentities } from './server-identities';

export interface TroubleOccurrence extends LogFilePosition {
  readonly kind: TroubleKind;
  readonly server: string;
  readonly worst: number;
  readonly clock: string;
}

/** Each server's trouble, in chronological order. */
export type TroublesByServer = ReadonlyMap<string, readonly TroubleOccurrence[]>;

/** All trouble of one kind that a server had. */
export interface TroubleSummary extends Omit<TroubleOccurrence, 'clock'> {
  readonly times: number;
  readonly proof: EvidenceLines;
}

/** Trouble shortly before the end of a leadership may be its cause, and may be logged shortly after it. */
const CAUSE_WINDOW_BEFORE_MS = 30_000;
const CAUSE_WINDOW_AFTER_MS = 5000;
/** Assume that followers wait at most this long for a leader that they can't reach. */
const LOST_PEER_WINDOW_MS = 10_000;

/** Groups trouble by server. A lost connection is attributed to the peer that was lost. */
export function troublesByServer(
  { troubles }: LogFactCollector,
  servers: ServerIdentities,
  order: LoggedEventOrder,
): TroublesByServer {
  const causes = troubles.flatMap(({ kind, program, section, server, other, to, worst, line }) => {
    const writer = server ?? servers.writer(section, program, null, { line, lastLine: line });
    const subject = kind === 'lostPeer' ? other : writer;
    if (subject === null) return [];
    const clock = order.clockOf(writer ?? UNKNOWN_LOG_WRITER);
    return [
      { kind, server: servers.name(subject), worst, clock, file: section.file, line, at: order.timeOf(section, to) },
    ];
  });
  return groupBy(
    causes.sort((a, b) => a.at - b.at),
    ({ server }) => server,
  );
}

/** A period in which a server kept logging that it couldn't reach a peer. */
export interface FailedContact extends LogLineReference {
  readonly server: string;
  readonly peer: string;
  readonly from: number;
  readonly to: number;
}

export function findFailedContacts(
  { notices }: LogFactCollector,
  servers: ServerIdentities,
  { timeOf }: LoggedEventOrder,
): FailedContact[] {
  return [...notices.values()].flatMap((notice) => {
    const { kind, section, other, bursts } = notice;
    if (kind !== 'cannotReach' || other === null) return [];
    const pair = { server: servers.writerOfNotice(notice) ?? UNKNOWN_LOG_WRITER, peer: servers.root(other) };
    return bursts.map(({ from, to, line }) => ({
      ...pair,
      from: timeOf(section, from),
      to: timeOf(section, to),
      file: section.file,
      line,
    }));
  });
}

/** The peers that a line's writer lost its connection to at about the same time. */
export const peersLostAround = (troubles: TroublesByServer, { at, clock }: LoggedEvent): string[] =>
  [...troubles].flatMap(([server, all]) => {
    const from = countLeadingMatches(all, (one) => (one.at ?? 0) < (at ?? 0) - CAUSE_WINDOW_AFTER_MS);
    const to = countLeadingMatches(all, (one) => (one.at ?? 0) <= (at ?? 0) + CAUSE_WINDOW_AFTER_MS);
    return all.slice(from, to).some((one) => one.kind === 'lostPeer' && one.clock === clock) ? server : [];
  });

/** The worst trouble of each kind around the end of a leadership, with causes before their effects. */
export function worstTroublesBefore(
  all: readonly TroubleOccurrence[],
  since: number | null,
  until: number,
): TroubleOccurrence[] {
  const from = Math.max(until - CAUSE_WINDOW_BEFORE_MS, since ?? Number.NEGATIVE_INFINITY);
  const worst = new Map<TroubleKind, TroubleOccurrence>();
  for (let i = countLeadingMatches(all, ({ at }) => (at ?? 0) < from); i < all.length; i++) {
    const one = all[i];
    const lead = until - (one.at ?? 0);
    if (lead < -CAUSE_WINDOW_AFTER_MS) break;
    // Slow work is only logged once it's done, but a lost peer is logged immediately.
    if (one.kind === 'lostPeer' && (lead < 0 || lead > LOST_PEER_WINDOW_MS)) continue;
    if (one.worst >= (worst.get(one.kind)?.worst ?? 0)) worst.set(one.kind, one);
  }
  return TROUBLE_KINDS.flatMap((kind) => worst.get(kind) ?? []);
}

export function summarizeTroubles(
  { sections }: LogFactCollector,
  servers: ServerIdentities,
  order: LoggedEventOrder,
): TroubleSummary[] {
  const sums = new Map<string, TroubleSummary>();
  for (const section of sections) {
    for (const [kind, { program, times, worst, at, line, lines, lastLine }] of section.totals) {
      const writer = servers.writer(section, program, null, { line: lines[0], lastLine });
      if (kind === 'lostPeer') continue;
      const { file } = section;
      const server = servers.name(writer ?? UNKNOWN_LOG_WRITER);
      const known = sums.get(`${kind} ${server}`);
      const own = { kind, server, worst, file, line, at: order.timeOf(section, at) };
      const greater = known !== undefined && known.worst > worst ? known : own;
      const proof = toEvidenceLines(greater, ...(known?.proof ?? []), ...lines.map((one) => ({ file, line: one })));
      sums.set(`${kind} ${server}`, { ...greater, times: times + (known?.times ?? 0), proof });
    }
  }
  return [...sums.values()];
}
