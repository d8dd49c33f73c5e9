/** Runs a level: plays to the next decision that is up to the reader, and goes on with the answer. */
import type { RunSegment } from '../../content/challenges/challenge-builders';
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
import type { AppStore } from '../../store';
import type { ExercisePlayer } from '../challenge/challenge-player';

export interface LevelPlayerState {
  /** The run plays; a decision is due; or the level is over. */
  readonly phase: 'watching' | 'asked' | 'over';
  readonly answers: LevelAnswers;
  /** What the reader has decided so far. */
  readonly made: readonly JudgedLevelDecision[];
  /** The decision that comes next, or null. */
  readonly due: PendingLevelDecision | null;
  /** The consequence of the last decision, if it was wrong. */
  readonly consequence: MistakeConsequence | null;
  /** The part of the run on stage. */
  readonly stretch: RunSegment;
}

export interface LevelPlayer extends ExercisePlayer {
  turn(): LevelPlayerState;
  subscribe(listener: () => void): () => void;
  decide(answer: PendingLevelDecision['choices'][number]): void;
  /** Takes back the last decision, which is due again. */
  takeBack(): void;
}

/** The matching phases of a challenge. */
const PHASES = { watching: 'running', asked: 'predict', over: 'revealed' } as const;

/** Playback goes this many virtual microseconds past a consequence, so that it is visible. */
const CONSEQUENCE_MARGIN = 3000;

export function createLevelPlayer(store: AppStore, level: BeAServerLevel): LevelPlayer {
  const listeners = new Set<() => void>();
  let turn: LevelPlayerState;
  const set = (next: LevelPlayerState) => {
    turn = next;
    for (const listener of listeners) listener();
  };
  const onArrive = () => set({ ...turn, phase: turn.due === null ? 'over' : 'asked' });
  let withdraw = () => {};

  const turnOf = (answers: LevelAnswers, from: number): LevelPlayerState => {
    const made = judgedLevelDecisions(level, answers);
    const isWrong = made.at(-1)?.isRight === false;
    const due = isWrong ? null : nextPendingLevelDecision(level, answers);
    const consequence = isWrong ? consequenceOfMistake(level, answers) : null;
    const until =
      consequence === null ? (due === null ? level.until : due.at - 1) : consequence.at + CONSEQUENCE_MARGIN;
    return {
      phase: 'watching',
      answers,
      made,
      due,
      consequence,
      stretch: { run: levelRunWithAnswers(level, answers), from, until },
    };
  };
  const play = (next: LevelPlayerState) => {
    const { run, from, until } = next.stretch;
    store.show(run, from);
    set(next);
    withdraw = store.playTo({ until, hurries: true, passesViolations: true, endsOnPause: true, onArrive });
  };

  play(turnOf([], level.from));
  return {
    turn: () => turn,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    decide: (answer) => {
      const { phase, due, answers } = turn;
      if (phase === 'asked' && due !== null) play(turnOf(withLevelAnswer(answers, due, answer), due.at - 1));
    },
    takeBack: () => {
      const next = turnOf(turn.answers.slice(0, -1), level.from);
      store.show(next.stretch.run, next.stretch.until);
      set({ ...next, phase: 'asked' });
    },
    phase: () => PHASES[turn.phase],
    stretch: () => turn.stretch,
    run: store.finishPlayRequest,
    watch: () => {
      if (turn.phase === 'over') play({ ...turn, phase: 'watching' });
    },
    look: (time) => {
      if (turn.phase !== 'watching') store.seek(Math.min(time, turn.stretch.until));
    },
    dispose: () => {
      withdraw();
      store.pause();
    },
  };
}
