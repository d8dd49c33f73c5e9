/** Picks the one line of a step that a teacher would point at. */
import { type ExecutedLine, flatten } from './interpreter';
import { type ListingStep, needsRule } from './listing-step';
import { listingFor } from './variants';

type Test = (line: ExecutedLine, step: ListingStep) => boolean;

const holds: Test = ({ check }) => check?.holds !== false;
const fails: Test = ({ check }) => check?.holds === false;
const changes: Test = (line) => line.changes.length > 0;
const deposes: Test = (line) => line.changes.some(({ from }) => from === 'leader');

/** Whether a majority stores an entry that the leader can't commit yet, because it's from an earlier term. */
const withholds: Test = (line, step) => {
  const { log, matchIndex, peers, commitIndex } = step.after.server;
  const stored = [log.index, ...peers.map((p) => matchIndex[p])].sort((a, b) => b - a);
  return fails(line, step) && stored[Math.floor(stored.length / 2)] > commitIndex;
};

/** Whether the acknowledged entry is still uncommitted. */
const fallsShort: Test = (_, { transition, after: { server } }) =>
  server.matchIndex[transition.flight?.packet.from ?? 0] > server.commitIndex;

const setsTermOrVote = ({ before, after }: ListingStep): boolean =>
  before.server.votedFor !== after.server.votedFor || before.server.currentTerm !== after.server.currentTerm;

/** Lines that tell the reader something new, from the most to the least important. */
const NEWS: readonly (readonly [id: string, test: Test])[] = [
  ['deleteConflict', holds],
  ['becomeLeader', holds],
  ['commitOwnTerm', changes],
  ['commitOwnTerm', withholds],
  ['stepDown', deposes],
  ['staleCandidate', holds],
  ['oneVote', holds],
  ['upToDate', holds],
  ['staleLeader', holds],
  ['consistencyCheck', holds],
  ['grantVote', (_, step) => setsTermOrVote(step)],
  ['appendMissing', holds],
  ['followCommit', changes],
  ['appendCommand', holds],
  ['redirect', holds],
  ['stepBack', holds],
  ['newTerm', holds],
  ['load', holds],
  ['countVote', fails],
  ['majorityOfVotes', holds],
  ['countReplicas', fallsShort],
  ['adoptTerm', holds],
  ['followLeader', changes],
];

/** Lines to show when nothing above applies. The Next button skips these steps unless the pane shows every step. */
const BOOKKEEPING: typeof NEWS = [
  ['staleReply', holds],
  ['retriedCommand', holds],
  ['grantVote', holds],
  ['advanceMatch', holds],
  ['nothingNew', holds],
  ['latestProbe', fails],
  ['deleteConflict', fails],
  ['followLeader', holds],
  ['replicateToAll', holds],
  ['newerTerm', fails],
];

export interface DecisiveLine {
  readonly id: string;
  /** `fault` means that the step would have gone differently if no rule switch had changed this line. */
  readonly kind: 'fault' | 'news' | 'bookkeeping';
}

/**
 * Picks a step's most important line. Returns null if no line qualifies, as when the listing doesn't cover the step.
 */
export function decisiveLine(step: ListingStep): DecisiveLine | null {
  const { options } = step.before.server;
  const changed = options.off.length === 0 ? [] : flatten(listingFor(options)).map(({ line }) => line);
  const broken = changed.find(
    ({ id, changedBy = [] }) =>
      // Every later write omits the same term or vote, but only the step that sets it is worth stopping at.
      changedBy.length > 0 && (id !== 'save' || setsTermOrVote(step)) && needsRule(step, ...changedBy),
  );
  if (broken) return { id: broken.id, kind: 'fault' };
  const firstOf = (tests: typeof NEWS) =>
    tests.find(([id, test]) => step.lines.some((line) => line.id === id && test(line, step)))?.[0];
  const news = firstOf(NEWS);
  const id = news ?? firstOf(BOOKKEEPING);
  return id === undefined ? null : { id, kind: news === undefined ? 'bookkeeping' : 'news' };
}
