/**
 * Describes the damage that a winning game does to the cluster. The safety checks can fire before the damage is
 * visible, so extra moves may be played to show it.
 */
import { type Entry, entriesBetween, entryAt, type LogIndex, type ServerId, type Term } from '../cluster-model';
import type { PropertyId, Violation } from '../invariants';
import { linesOfMove, type Spelling, serverNameIn } from './board-move';
import { holdsEntry, type Word, wordOf } from './move-outcome';
import { type Position, playLines, positionAt, wasCommitted } from './position';

export type Harm =
  | { readonly type: 'twoLeaders'; readonly servers: readonly ServerId[]; readonly term: Term }
  /**
   * With `lacks`, the leader is missing a committed entry that another server still has. With `lost`, no server has it.
   */
  | { readonly type: 'lost' | 'lacks'; readonly word: Word; readonly leader: ServerId }
  /** The winning move made a server delete a committed entry that another server still has. */
  | { readonly type: 'deleted'; readonly word: Word; readonly server: ServerId }
  | {
      readonly type: 'applied';
      readonly index: LogIndex;
      readonly by: readonly { readonly server: ServerId; readonly word: Word }[];
    }
  | { readonly type: 'staleRead'; readonly value: Word }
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

/** Works out the damage that a violation causes. `before` is the position before the winning move. */
export function harmOf(violation: Violation, before: Position, end: Position, spelling: Spelling): ShownHarm {
  const { property, servers, proof } = violation;
  const other = { harm: { type: 'other', property } } as const;
  switch (property) {
    case 'electionSafety':
      return { harm: { type: 'twoLeaders', servers: servers.toSorted(), term: proof[proof.length - 1].term } };
    case 'leaderCompleteness':
      return lossOf(violation, before, end, spelling) ?? other;
    case 'stateMachineSafety': {
      const by = proof.flatMap((step) =>
        step.server === null ? [] : { server: step.server, word: wordOf(entryOf(step, end)) },
      );
      return { harm: { type: 'applied', index: proof[0].index, by } };
    }
    case 'linearizability': {
      const read = proof.find(({ role, operation }) => role === 'answered' && operation?.type === 'read');
      return read === undefined ? other : { harm: { type: 'staleRead', value: read.value } };
    }
    default:
      return other;
  }
}

/** The entry that a step of a proof is about. */
const entryOf = ({ server, at, index }: Violation['proof'][number], { run }: Position) =>
  server === null ? null : entryAt(positionAt(run, at).hosts[server - 1].server.log, index);

/** The committed entries that servers have deleted between two positions. */
const deletedBetween = (before: Position, end: Position) =>
  before.hosts.flatMap(({ id: server, server: { log } }) =>
    entriesBetween(log, 1, log.index)
      .filter((entry) => !holdsEntry(end.hosts[server - 1].server.log, entry) && wasCommitted(before, entry))
      .map((entry) => ({ server, entry })),
  );

const holdersOf = (entry: Entry, { hosts }: Position) => hosts.filter(({ server }) => holdsEntry(server.log, entry));

/** Shows the loss: the leader appends up to the missing entry's index, then overwrites the entry on other servers. */
function lossOf(
  { proof, servers: [, leader] }: Violation,
  before: Position,
  end: Position,
  spelling: Spelling,
): ShownHarm | null {
  const commit = proof.find(({ role }) => role === 'committed');
  const entry = commit && entryOf(commit, end);
  if (!entry) return null;
  // The safety checks may flag a different entry from the one the player just saw deleted. Report the deleted one.
  const deleted = deletedBetween(before, end);
  if (deleted.length > 0 && !deleted.some((one) => holdsEntry(one.entry, entry))) {
    const [{ server, entry: gone }] = deleted;
    const word = wordOf(gone);
    return {
      harm: holdersOf(gone, end).length > 0 ? { type: 'deleted', word, server } : { type: 'lost', word, leader },
    };
  }
  const harmIn = (position: Position): Harm => ({
    type: holdersOf(entry, position).length === 0 ? 'lost' : 'lacks',
    word: wordOf(entry),
    leader,
  });
  const { currentTerm, log } = end.hosts[leader - 1].server;
  // A server in a later term would depose the leader.
  const holders = holdersOf(entry, end).filter(
    ({ server, status }) => status === 'up' && server.currentTerm <= currentTerm,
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
  const sent = playLines(position, [spelling.send(name(leader), holders.map(({ id }) => name(id)).join(' '))]);
  const overwriting = sent.ok && sent.value.transitions.findLast(({ rules }) => rules.includes('truncateConflict'));
  if (!sent.ok || !overwriting) return { harm: harmIn(end) };
  const seenAt = positionAt(sent.value.run, overwriting.at);
  const words = entriesBetween(position.hosts[leader - 1].server.log, log.index + 1, entry.index).map(wordOf);
  return { harm: harmIn(seenAt), playedOn: { leader, words, position: seenAt } };
}
