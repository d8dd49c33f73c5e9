/** Converts a game's positions to steps, so that the stage can animate a move like any other step. */
import { type Position, type Puzzle, withheldSince } from '../../engine/board';
import type { StagePart } from '../../engine/trace/step-subject';
import { stepsOfLesson } from '../../steps/scenario-steps';
import { SILENCE, type Step, type StepPicture } from '../../steps/step';

export interface BoardStep extends Step {
  /** The number of log columns to draw, including one for the next write. */
  readonly entries: number;
}

/** Reserving this many columns from the start keeps the first writes from shifting the layout. */
const LEAST_COLUMNS = 3;

/** Which of the leader's per-follower indexes to draw, if the player needs one to predict the result of a move. */
function decisivePointer({ hosts }: Position): StepPicture['pointers'] {
  const { configuration, options } = hosts[0].server;
  // nextIndex only matters without the consistency check. With it, a leader finds the right value within one move.
  if (options.off.includes('noConsistencyCheck')) return 'nextIndex';
  // If the leader and one follower are enough to commit, an acknowledgment counts at once, so matchIndex isn't needed.
  const most = options.off.includes('quorumHalf') ? 4 : 3;
  return configuration.voters.length > most ? 'matchIndex' : undefined;
}

/**
 * Chooses what the stage shows for a puzzle. By default it hides the timers, because the board has no clock, and the
 * labels that judge the cluster's state, because the caption explains each move. The puzzle's scenario can override
 * this.
 */
export function pictureOfPuzzle({ lesson, task, goal, start }: Puzzle): StepPicture {
  const isElectionOnly = goal === 'electionSafety' && start.hosts.every(({ server }) => server.log.index === 0);
  // Hiding these parts also leaves the space after the logs free for the leader's + button.
  const without: StagePart[] = ['timers', 'clock', 'keys', 'verdicts', 'values', isElectionOnly ? 'logs' : 'tallies'];
  if (goal !== 'linearizability') without.push('client');
  const usual: StepPicture = {
    arrangement: isElectionOnly ? 'ring' : 'rows',
    without,
    look: 'voteExercise',
    pointers: isElectionOnly ? undefined : decisivePointer(start),
  };
  return stepsOfLesson(lesson, { usual: () => usual }).find(({ line }) => line === task.line)?.picture ?? usual;
}

/** Every step uses the last position's run, because the stage only animates between steps of the same run. */
export function stepsOfPositions(positions: readonly Position[], picture: StepPicture): BoardStep[] {
  const { run } = positions[positions.length - 1];
  // Hide the messages that the moves dropped. Going back one second is enough, because older ones are no longer drawn.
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
