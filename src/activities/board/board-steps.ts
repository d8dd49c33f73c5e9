/** The positions of a game as steps, so that the stage plays a move like any other step. */
import { type Position, type Puzzle, withheldSince } from '../../engine/board';
import type { StagePart } from '../../engine/trace/step-subject';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { SILENCE, type Step, type StepPicture } from '../../steps/step';

export interface BoardStep extends Step {
  /** The columns of the logs, with one for the next write. */
  readonly entries: number;
}

/** Room for this many entries is kept from the start, so that the first writes move nothing. */
const LEAST_COLUMNS = 3;

/** What a leader has noted about its followers, where the player needs it to foresee a move. */
function decisivePointer({ hosts }: Position): StepPicture['onlyPointer'] {
  const { configuration, options } = hosts[0].server;
  // With the check, a leader finds the right nextIndex within a move.
  if (options.off.includes('noConsistencyCheck')) return 'nextIndex';
  // If one follower makes a majority, each confirmation is counted at once.
  const most = options.off.includes('quorumHalf') ? 4 : 3;
  return configuration.voters.length > most ? 'matchIndex' : undefined;
}

/** The board has no clock, and its sentence gives the reasons. The puzzle's own lines may show or hide more. */
export function pictureOfPuzzle({ lesson, task, goal, start }: Puzzle): StepPicture {
  const isElectionOnly = goal === 'electionSafety' && start.hosts.every(({ server }) => server.log.index === 0);
  // Behind the logs stands only the + of a leader.
  const without: StagePart[] = ['timers', 'clock', 'keys', 'verdicts', 'values', isElectionOnly ? 'logs' : 'tallies'];
  if (goal !== 'linearizability') without.push('client');
  const usual: StepPicture = {
    arrangement: isElectionOnly ? 'ring' : 'rows',
    without,
    showsVotes: true,
    onlyPointer: isElectionOnly ? undefined : decisivePointer(start),
  };
  return stepsOfLesson(lesson, { usual: () => usual }).find(({ line }) => line === task.line)?.picture ?? usual;
}

/** All steps get the run of the last position, since only steps of one run are played from one to the next. */
export function stepsOfPositions(positions: readonly Position[], picture: StepPicture): BoardStep[] {
  const { run } = positions[positions.length - 1];
  // The stage shows lost messages only for a moment, so those of much earlier moves need not be listed.
  const untold = withheldSince(run, positions[0].time - 1_000_000);
  return positions.map(({ time, hosts }, i) => ({
    id: String(i),
    run,
    time,
    sentence: SILENCE,
    picture,
    about: { untold, heartbeats: true, since: time + 1, messages: false },
    entries: Math.max(LEAST_COLUMNS, ...hosts.map(({ server }) => server.log.index + 1)),
  }));
}
