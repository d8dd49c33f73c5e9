/** Fills in what a table leaves out. */
import type { ServerId, Term } from '../../cluster-model';
import type { InitialServerState } from '../../sim';
import type { LogTable } from '../scenario-types';
import { termsOf } from './assumed-terms';

/**
 * The initial server states for a table. A running candidate starts one term earlier, because the run begins by making
 * it time out.
 */
export function initialStatesOf(table: LogTable): InitialServerState[] {
  const { rows } = table;
  const terms = termsOf(table);
  // A command needs to be written only once for all copies of an entry.
  const commandAt = (at: number, term: Term) =>
    rows.find(({ log }) => log[at]?.term === term && log[at].command !== null)?.log[at].command ?? null;
  return rows.map(({ log, votedFor, committed, leader, candidate, down }, i) => ({
    currentTerm: candidate && !down ? terms[i] - 1 : terms[i],
    votedFor: votedFor !== undefined ? votedFor : leader || candidate ? i + 1 : leaderOfTerm(table, terms, terms[i]),
    log: log.map((entry) => entry.term),
    commands: log.map((entry, at) => entry.command ?? commandAt(at, entry.term)),
    ...(committed > 0 && { committed }),
    ...(leader && { leader }),
    ...(down && { crashed: true }),
  }));
}

/**
 * The server that the table marks as the term's leader or, failing that, the one with the most entries from that term.
 */
function leaderOfTerm({ rows }: LogTable, terms: readonly Term[], term: Term): ServerId | null {
  const named = rows.findIndex((row, i) => row.leader && terms[i] === term);
  if (named >= 0) return named + 1;
  const counts = rows.map(({ log }) => log.filter((entry) => entry.term === term).length);
  const most = Math.max(...counts);
  return most === 0 ? null : counts.indexOf(most) + 1;
}
