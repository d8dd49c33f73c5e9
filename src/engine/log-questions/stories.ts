/** Turns a search's result into the lines of a scenario. */
import { type LogTable, printTable, termsOf } from '../scenario-text';
import { spellingOf } from '../scenario-text/syntax/line-spelling';
import { printCommand } from '../scenario-text/syntax/words';
import { groupBy } from '../utils';
import type { Future, ProofStory, StoryFact, StoryStep } from './answer-types';
import { type HistoryBounds, mayVote, type Round } from './history-search';
import { beforeTerm, type LogNode, type LogTree } from './log-tree';

/** The source of the scenario that plays a story. */
export const storyText = ({ table, steps }: ProofStory, sentenceOf: (fact: StoryFact) => string): string =>
  [table, '', ...steps.flatMap(({ fact, lines }) => [`> ${sentenceOf(fact)}`, ...lines]), ''].join('\n');

/** A leader has no election timer, so it must crash and restart before it can be a candidate again. */
const stepDown = (name: string) => [`crash ${name}`, `restart ${name}`];

const writeLine = (what: string, at: string, sentTo: readonly string[]) =>
  spellingOf('en').with(`write ${what} at ${at}`, { sentTo });

/** The story that leads from empty logs to the table. */
export function historyStory(
  table: LogTable,
  tree: LogTree,
  rounds: readonly Round[],
  bounds: HistoryBounds,
): ProofStory {
  const { rows } = table;
  const all = rows.map((_, i) => i);
  const namesOf = (servers: readonly number[]) => servers.map((i) => rows[i].name);
  const leading = new Set<number>();
  const steps = rounds.flatMap(({ term, leader, log, copies }): StoryStep[] => {
    const server = rows[leader].name;
    const voters = all.filter((i) => i !== leader && mayVote(bounds, i, term, leader));
    const by = voters.length < all.length - 1 ? ` by ${namesOf(voters).join(' ')}` : '';
    const election = [...(leading.has(leader) ? stepDown(server) : []), `elect ${server} in term ${term}${by}`];
    for (const i of all) if (voters.includes(i) || copies[i] !== null) leading.delete(i);
    leading.add(leader);

    const from = beforeTerm(log, term).index + 1;
    const writes = from <= log.index;
    const reached = namesOf(all.filter((i) => writes && copies[i] === log));
    const rest = all.filter((i) => copies[i] !== null && !reached.includes(rows[i].name));
    const lines = entriesToWrite(table, tree, log, from).map((what) => writeLine(what, server, reached));
    return [
      { fact: { type: 'elect', server, term }, lines: election },
      ...(writes ? [{ fact: { type: 'write', server, from, to: log.index, reached } as const, lines }] : []),
      ...[...groupBy(rest, (i) => copies[i] as LogNode)].map(([copy, to]) => copyStep(server, namesOf(to), copy, log)),
    ];
  });
  const empty = rows.map(({ name }) => ({ name, log: [], committed: 0, leader: false, down: false }));
  return { table: printTable({ ...table, rows: empty }), steps };
}

/**
 * What to write to extend `log` from index `from`: the table's commands if it has them, or otherwise a count of
 * entries.
 */
function entriesToWrite({ rows, firstIndex }: LogTable, tree: LogTree, log: LogNode, from: number): string[] {
  const commands = Array.from({ length: log.index - from + 1 }, (_, i) => {
    const cells = rows.map((row) => row.log[from + i - firstIndex]);
    return cells.find((cell) => cell?.term === log.term && cell.command !== null)?.command ?? null;
  });
  const counted = (count: number) => `${count} ${count === 1 ? 'entry' : 'entries'}`;
  if (!tree.entries.includes(log) || commands.every((command) => command === null)) return [counted(commands.length)];
  return commands.map((command) => (command === null ? counted(1) : printCommand(command)));
}

function copyStep(server: string, reached: readonly string[], copy: LogNode, log: LogNode | null): StoryStep {
  const line = `copy ${server} to ${reached.join(' ')}${copy === log ? '' : ` up to entry ${copy.index}`}`;
  return { fact: { type: 'copy', server, reached, upTo: copy.index }, lines: [line] };
}

/**
 * A move in which `leader` replicates `log` to `server`, or appends an entry if `server` is the leader itself. Servers
 * count from 0.
 */
export interface FutureMove {
  readonly leader: number;
  readonly server: number;
  readonly log: LogNode;
  /**
   * Whether `leader` has to win an election first. It's false if the table already marks it as a leader and it acts in
   * that term.
   */
  readonly isElected: boolean;
}

/** The story that starts at the table, plays these moves, and ends when `winner` is elected and commits its log. */
export function futureStory(table: LogTable, moves: readonly FutureMove[], winner: number): Future {
  const { rows } = table;
  const down = rows.filter((row) => row.down).map(({ name }) => name);
  const steps: StoryStep[] = [];
  if (down.length > 0) steps.push({ fact: { type: 'restart', servers: down }, lines: [`restart ${down.join(' ')}`] });
  const terms = termsOf(table);
  let elected: number | null = null;
  const elect = (leader: number) => {
    if (leader === elected) return;
    const { name: server, leader: leads, down } = rows[leader];
    const isInOffice = elected === null && leads && !down && terms[leader] === Math.max(...terms);
    steps.push({
      fact: { type: 'elect', server, term: null },
      lines: [...(isInOffice ? stepDown(server) : []), `elect ${server}`],
    });
    elected = leader;
  };
  for (const { leader, server, log, isElected } of moves) {
    const { name } = rows[leader];
    if (isElected) elect(leader);
    const fact = { type: 'write', server: name, from: log.index, to: log.index, reached: [] } as const;
    if (server === leader) steps.push({ fact, lines: [writeLine('1 entry', name, [])] });
    else steps.push(copyStep(name, [rows[server].name], log, null));
  }
  elect(winner);
  const { name } = rows[winner];
  steps.push({ fact: { type: 'commit', server: name }, lines: [`write 1 entry at ${name}`] });
  return { table: printTable(table), steps, leader: name, isIndirect: moves.length > 0 };
}
