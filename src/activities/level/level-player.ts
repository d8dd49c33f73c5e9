/** Runs a level. It plays until the reader has to make a decision, and then continues with their answer. */
import {
  type JudgedLevelDecision,
  judgedLevelDecisions,
  type LevelAnswers,
  levelRunWithAnswers,
  nextPendingLevelDecision,
  type PendingLevelDecision,
  withLevelAnswer,
} from '../../content/levels/judge-decisions';
import type { BeAServerLevel } from '../../content/levels/level-types';
import { consequenceOfMistake, type MistakeConsequence } from '../../content/levels/mistake-consequences';
import type { Run } from '../../engine/sim';
import type { Playthrough } from '../../steps/playthrough';
import type { AppStore } from '../../store';
import { createExercisePlayer, type ExercisePhase, type ExercisePlayer } from '../exercise/exercise-player';
import { clusterStep, decisionStep } from './level-steps';

interface LevelState {
  readonly phase: ExercisePhase;
  readonly run: Run;
  readonly answers: LevelAnswers;
  /** What the reader has decided so far. */
  readonly made: readonly JudgedLevelDecision[];
  /** The decision that comes next, or null. */
  readonly due: PendingLevelDecision | null;
  /** The consequence of the last decision, if it was wrong. */
  readonly consequence: MistakeConsequence | null;
}

export interface LevelPlayer extends ExercisePlayer<LevelState> {
  decide(answer: PendingLevelDecision['choices'][number]): void;
  /** Undoes the last decision, so that the reader has to make it again. */
  takeBack(): void;
}

/** Replays saved choices, up to the first that the level doesn't offer. */
function answersOf(level: BeAServerLevel, choices: unknown): LevelAnswers {
  let answers: LevelAnswers = [];
  for (const choice of Array.isArray(choices) ? choices : []) {
    const due = nextPendingLevelDecision(level, answers);
    if (!due?.choices.some((offered) => offered === choice)) break;
    answers = withLevelAnswer(answers, due, choice);
  }
  return answers;
}

export function createLevelPlayer(store: AppStore, level: BeAServerLevel, playthrough?: Playthrough): LevelPlayer {
  const { player, play } = createExercisePlayer<LevelState>(store);
  /** Plays from the last of these answers to the next decision, the consequence of a mistake, or the end. */
  const playOn = (answers: LevelAnswers) => {
    const run = levelRunWithAnswers(level, answers);
    const made = judgedLevelDecisions(level, answers);
    playthrough?.set(
      'choices',
      made.map(({ answer }) => answer),
    );
    const last = made.at(-1);
    const consequence = last?.isRight === false ? consequenceOfMistake(level, answers) : null;
    const due = consequence === null ? nextPendingLevelDecision(level, answers) : null;
    const end = consequence?.at ?? level.until;
    const state = { run, answers, made, due, consequence };
    play(
      last ? decisionStep(level, run, last.due) : clusterStep(level, run, level.from),
      due ? decisionStep(level, run, due) : clusterStep(level, run, end, consequence),
      { ...state, phase: 'running' },
      { ...state, phase: due ? 'predict' : 'revealed' },
    );
  };
  const resumed = answersOf(level, playthrough?.get('choices'));
  playOn(resumed);
  if (resumed.length > 0) player.skip();
  return {
    ...player,
    decide: (answer) => {
      const { phase, due, answers } = player.state();
      if (phase === 'predict' && due !== null) playOn(withLevelAnswer(answers, due, answer));
    },
    takeBack: () => {
      playOn(player.state().answers.slice(0, -1));
      player.skip();
    },
    watch: () => playOn(player.state().answers),
  };
}
