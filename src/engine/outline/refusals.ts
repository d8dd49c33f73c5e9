/** Names the requests that servers refuse, so that two runs can be compared. A refusal leaves no trace in their states. */
import type { Packet, Transition } from '../sim';
import { formatOperation } from '../sim/operation-text';

/** Null for a packet that can't be refused. */
export function nameOfRequest(packet: Packet): string | null {
  if (packet.type === 'AppendEntries' || packet.type === 'RequestVote')
    return `${packet.type} ${packet.from} ${packet.to} ${packet.term}`;
  return packet.type === 'ClientRequest' ? `client ${packet.to} ${formatOperation(packet.command.operation)}` : null;
}

/** The request that a transition refuses. A failed consistency check doesn't count, because the leader just backs up. */
export function refusalIn({ kind, flight, before, after, rules }: Transition): string | null {
  if (kind !== 'deliver' || !flight || !before || !after) return null;
  const { packet } = flight;
  const isRefused =
    packet.type === 'RequestVote'
      ? after.currentTerm !== packet.term || after.votedFor !== packet.from
      : packet.type === 'AppendEntries'
        ? packet.term < before.currentTerm
        : rules.includes('redirectClient');
  return isRefused ? nameOfRequest(packet) : null;
}
