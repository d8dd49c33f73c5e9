/**
 * Describes the damage that a winning game does to the cluster. The safety checks can fire before the damage is
 * visible, so extra moves may be played to show it.
 */
import { entriesBetween, entryAt, type ServerId } from '../cluster-model';
import type { PropertyId, Violation } from '../invariants';
import type { Spelling } from '../scenario-text/syntax/line-spelling';
import { deletedEntries, harmOf, holdsEntry, isLost, type RunHarm } from '../trace/harm';
import { linesOfMove, serverNameIn } from './board-move';
import { type Word, wordOf } from './move-outcome';
import { type Position, playLines, positionAt, wasCommitted } from './position';

export type Harm =
  | Extract<RunHarm, { type: 'twoLeaders' | 'missingEntry' | 'differentCommands' | 'wrongAnswer' }>
  | { readonly type: 'lost'; readonly word: Word }
  /** The winning move made a server delete a committed entry that another server still has. */
  | { readonly type: 'deleted'; readonly word: Word; readonly server: ServerId }
  | { readonly type: 'other'; readonly property: PropertyId };

/** The extra moves played to show the damage: the leader appended `words` and sent its log. */
export interface PlayedOn {
  readonly leader: ServerId;
  readonly words: readonly Word[];
  /** The position in which the damage is visible. */
  readonly position: Position;
}

export interface ShownHarm {
  readonly harm: Harm;
  readonly playedOn?: PlayedOn;
}

/** @param before the position before the winning move */
export function showHarm(violation: Violation, before: Position, end: Position, spelling: Spelling): ShownHarm {
  const harm = harmOf(violation, (step) => wordOf(entryOf(step, end)));
  if (harm.type === 'missingEntry') return showLoss(harm, violation, before, end, spelling);
  if (harm.type === 'twoLeaders' || harm.type === 'differentCommands' || harm.type === 'wrongAnswer') return { harm };
  return { harm: { type: 'other', property: violation.property } };
}

/** The entry that a step of a proof is about. */
const entryOf = ({ server, at, index }: Violation['proof'][number], { run }: Position) =>
  server === null ? null : entryAt(positionAt(run, at).hosts[server - 1].server.log, index);

/** The committed entries that servers have deleted between two positions. */
const deletedBetween = (before: Position, end: Position) =>
  before.hosts.flatMap(({ id: server, server: { log } }) =>
    deletedEntries(log, end.hosts[server - 1].server.log)
      .filter((entry) => wasCommitted(before, entry))
      .map((entry) => ({ server, entry })),
  );

const serversIn = ({ hosts }: Position) => hosts.map(({ server }) => server);

/** Shows the loss: the leader appends up to the missing entry's index, then overwrites the entry on other servers. */
function showLoss(
  missing: Extract<Harm, { type: 'missingEntry' }>,
  { proof }: Violation,
  before: Position,
  end: Position,
  spelling: Spelling,
): ShownHarm {
  const { leader } = missing;
  const commit = proof.find(({ role }) => role === 'committed');
  const entry = commit && entryOf(commit, end);
  if (!entry) return { harm: missing };
  // The safety checks may flag a different entry from the one the player just saw deleted. Report the deleted one.
  const deleted = deletedBetween(before, end);
  if (deleted.length > 0 && !deleted.some((one) => holdsEntry(one.entry, entry))) {
    const [{ server, entry: gone }] = deleted;
    const word = wordOf(gone);
    return { harm: isLost(gone, serversIn(end)) ? { type: 'lost', word } : { type: 'deleted', word, server } };
  }
  const harmIn = (position: Position): Harm =>
    isLost(entry, serversIn(position)) ? { type: 'lost', word: missing.write } : missing;
  const { currentTerm, log } = end.hosts[leader - 1].server;
  // A server in a later term would depose the leader.
  const holders = end.hosts.filter(
    ({ server, status }) => status === 'up' && holdsEntry(server.log, entry) && server.currentTerm <= currentTerm,
  );
  if (holders.length === 0) return { harm: harmIn(end) };
  let position = end;
  for (let index = log.index; index < entry.index; index++) {
    const write = linesOfMove({ type: 'write', server: leader }, position.run, position.hosts, spelling);
    const longer = playLines(position, write);
    if (!longer.ok) return { harm: harmIn(end) };
    position = longer.value;
  }
  const name = (id: ServerId) => serverNameIn(end.run, id);
  const sent = playLines(position, [
    spelling.with(spelling.heartbeats(name(leader)), { sentTo: holders.map(({ id }) => name(id)) }),
  ]);
  const overwriting = sent.ok && sent.value.transitions.findLast(({ rules }) => rules.includes('truncateConflict'));
  if (!sent.ok || !overwriting) return { harm: harmIn(end) };
  const seenAt = positionAt(sent.value.run, overwriting.at);
  const words = entriesBetween(position.hosts[leader - 1].server.log, log.index + 1, entry.index).map(wordOf);
  return { harm: harmIn(seenAt), playedOn: { leader, words, position: seenAt } };
}
