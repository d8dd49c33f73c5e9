/** Moves through a list of steps, playing forward to the next one and rewinding to the previous one. */
import { clamp } from '../engine/utils';
import {
  narratedStepIndex,
  type Step,
  type StepPlayback,
  type StepPosition,
  type StepProgress,
  stepIndexAt,
  type TurnState,
} from './step';
import { planAnimation, planCut, planRewind, type StepAnimation } from './step-animation';
import { createStepAnimator } from './step-animator';
import { isSameTurn } from './step-position';
import { isTurnAt, onlyOptionLeft, sequelOf, stepsInTurn, turnAfterChoice } from './turns';

export interface StepPlayer<S extends Step = Step> {
  /**
   * The current steps. During an interactive question (a turn), the question and outcome depend on the reader's choice.
   */
  readonly steps: readonly S[];
  /** The steps as they were given. */
  readonly written: readonly S[];
  position(): StepPosition;
  /**
   * Calls the listener when the position is set. `isOwn` is false if `follow` or `mirror` set it, or if `retell` left
   * it in place.
   */
  subscribe(listener: (isOwn: boolean) => void): () => void;
  /** The time and motion for the picture, which change on every frame. */
  readonly progress: {
    getSnapshot(): StepProgress<S>;
    subscribe(listener: () => void): () => void;
  };
  /**
   * Plays to the next step, or returns false at the end. It first finishes any forward animation, so that two presses
   * move two steps.
   */
  next(): boolean;
  /**
   * Plays one option of the current interactive question. By contrast, `next` plays the right one or takes a wrong one
   * back.
   */
  choose(option: number): void;
  /** Ends an animation at the later of its two steps. */
  finish(): void;
  /** Rewinds to the previous step, or returns false at the start. It first finishes any backward animation. */
  back(): boolean;
  /** Replays the current step's animation. */
  again(): void;
  /** Jumps to a step without playing the run. `turn` sets the state of its interactive question. */
  goTo(index: number, turn?: TurnState): void;
  /** Plays the animation that another window has begun. That window also sends its run and time. */
  follow(position: StepPosition): void;
  /** Adopts the position of another player that shares this playback and controls it. */
  mirror(position: StepPosition): void;
  /** Replaces the steps with reworded ones, keeping the position. */
  retell(steps: readonly S[]): void;
  /** Call this after the run has changed. It happens automatically whenever the time changes. */
  syncWithPlayhead(): void;
  dispose(): void;
}

export interface StepPlayerOptions<S extends Step = Step> {
  /** The step to show immediately, which defaults to the first. Null leaves the play head where it is. */
  readonly first?: number | null;
  /** The state of the interactive question at that step. */
  readonly turn?: TurnState;
  /**
   * Whether the current step follows the play head, however it's moved. Next and Back then start from the play head.
   */
  readonly tracksPlayhead?: boolean;
  /** Whether this window decides when a step is reached, as opposed to waiting for another window. */
  readonly drivesPlayback?: () => boolean;
  /** The step to stay at if the reader changes the run on the way to a step. It defaults to the one that was left. */
  readonly interruptedAt?: (steps: readonly S[], position: StepPosition) => number;
}

/**
 * Handles a press of Next. While the run is playing toward a step, it only finishes that animation, so that no question
 * goes by unseen. After a wrong choice that leaves only one option, it plays that correct one.
 *
 * @param isEnd whether the reader leaves the steps here, even though more follow
 */
export function pressNext(player: StepPlayer, isEnd = false): boolean {
  const { goal, turn } = player.position();
  const option = onlyOptionLeft(player.steps, player.position());
  if (goal !== null) player.finish();
  else if (turn === undefined || option === null) return !isEnd && player.next();
  else {
    player.goTo(turn.index, turn);
    player.choose(option);
  }
  return true;
}

/**
 * A player is either *resting* at a step or *heading* for one, and `position.goal` says which.
 *
 * - Resting → heading: `headFor`, if the run has to play to get there. Otherwise, it rests at that step right away.
 * - Heading → resting: `restAt`, when the playhead arrives or the reader skips ahead, or `syncWithPlayhead`, when the
 *   reader changes the run.
 *
 * `follow` and `mirror` copy either state from another player.
 */
interface PlayerState<S extends Step> {
  readonly written: readonly S[];
  /** Always `stepsInTurn(written, position.turn)`. It keeps its identity until one of those two changes. */
  readonly steps: readonly S[];
  /**
   * `index` and `goal` are within `steps`. While heading, `index` is still the step that the player left. The animator
   * holds a play request only while heading.
   */
  readonly position: StepPosition;
}

export function createStepPlayer<S extends Step>(
  playback: StepPlayback,
  written: readonly S[],
  { first = 0, turn, tracksPlayhead = false, drivesPlayback = () => true, interruptedAt }: StepPlayerOptions<S> = {},
): StepPlayer<S> {
  const firstSteps = stepsInTurn(written, turn);
  if (first !== null) playback.show(firstSteps[first]);
  let state: PlayerState<S> = {
    written,
    steps: firstSteps,
    position: positionOf(first ?? stepIndexAt(firstSteps, 0, playback.time()), null, turn),
  };
  const animator = createStepAnimator<S>(playback);
  const listeners = new Set<(isOwn: boolean) => void>();
  const currentStep = () => state.steps[state.position.index];
  const clamped = (index: number) => clamp(index, 0, state.steps.length - 1);

  function setPosition(index: number, goal: number | null, isOwn = true): void {
    state = { ...state, position: positionOf(index, goal, state.position.turn) };
    for (const listener of listeners) listener(isOwn);
  }

  const adoptPosition = ({ index, goal }: StepPosition) =>
    setPosition(clamped(index), goal === null ? null : clamped(goal), false);

  /** Listeners learn of the new turn from the `setPosition` that must follow. */
  function setTurn(next: TurnState | undefined): void {
    const { written, steps, position } = state;
    state = {
      written,
      steps: isSameTurn(next, position.turn) ? steps : stepsInTurn(written, next),
      position: positionOf(position.index, position.goal, next),
    };
  }

  /** @param animation the animation that leads here, of which only the part after `elapsed` is left to play */
  function restAt(index: number, animation?: StepAnimation<S>, elapsed = 0): void {
    animator.releasePlayhead();
    playback.show(state.steps[index]);
    if (animation === undefined) animator.stop();
    else animator.fade(animation, elapsed);
    setPosition(index, null);
  }

  const planFrom = (from: S, to: S, plan: typeof planAnimation) =>
    plan(from, to, playback.isOnStage(to.run) ? playback.time() : null);

  function playRunTo(goal: number, animation: StepAnimation<S>, choosesRate: boolean): void {
    const onArrive = () => restAt(goal, animation, animation.arrival);
    animator.playRun(animation, { choosesRate, drivesPlayback, onArrive });
  }

  function headFor(goal: number, plan: typeof planAnimation): void {
    const to = state.steps[goal];
    if (plan === planAnimation && to.playsFrom !== undefined && !playback.isOnStage(to.run))
      playback.show({ ...to, time: to.playsFrom });
    const animation = playback.isMotionReduced() ? planCut(currentStep(), to) : planFrom(currentStep(), to, plan);
    if (animation.segments.length === 0) {
      restAt(goal, animation);
      return;
    }
    playback.turnTo?.(animation.to);
    playRunTo(goal, animation, true);
    setPosition(state.position.index, goal);
    playback.play();
  }

  function cutTo(index: number, nextTurn?: TurnState): void {
    const from = currentStep();
    setTurn(nextTurn);
    const to = state.steps[index];
    restAt(index, from === to ? undefined : planCut(from, to));
  }

  function finish(): void {
    const { index, goal } = state.position;
    if (goal !== null) restAt(Math.max(index, goal));
  }

  function syncWithPlayhead(): void {
    const { steps, position } = state;
    const time = playback.time();
    const isOnStage = playback.isOnStage(steps[narratedStepIndex(position)].run);
    animator.syncWithPlayhead();
    if (!drivesPlayback()) return;
    if (position.goal !== null && !isOnStage) {
      // The reader has changed the run, so the player stops driving it.
      animator.stop();
      setPosition(interruptedAt?.(steps, position) ?? position.index, null);
    } else if (position.goal === null && isOnStage && tracksPlayhead) {
      const reached = stepIndexAt(steps, position.index, time);
      if (reached !== position.index) setPosition(reached, null);
    }
  }

  /** Where the playhead is, relative to the current step. Another run counts as after it. */
  function playheadSide(): 'before' | 'at' | 'after' {
    const { run, time } = currentStep();
    if (!tracksPlayhead) return 'at';
    if (!playback.isOnStage(run) || playback.time() > time) return 'after';
    return playback.time() < time ? 'before' : 'at';
  }

  /** Switches to another option's run. The reader can't tell, because the runs are identical up to the question. */
  function switchRun(nextTurn: TurnState): void {
    setTurn(nextTurn);
    restAt(state.position.index);
  }

  function leaveDetour(): void {
    const { index, turn } = state.position;
    if (turn?.index === index && turn.detour !== null) switchRun({ ...turn, detour: null });
  }

  /** Continues the interactive question, and returns whether it had more to show. */
  function continueTurn(): boolean {
    const { turn } = state.position;
    const sequel = sequelOf(state.steps, state.position);
    if (turn === undefined || sequel === null) return false;
    if (sequel === 'takeBack') headFor(turn.index, planRewind);
    else cutTo(turn.index + (sequel === 'recap' ? 1 : 0), { ...turn, phase: sequel, tried: [], isMissed: false });
    return true;
  }

  const stopListening = playback.subscribeTime(syncWithPlayhead);

  return {
    get steps() {
      return state.steps;
    },
    get written() {
      return state.written;
    },
    position: () => state.position,
    subscribe: (listener) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
    progress: animator.progress,
    finish,
    goTo: cutTo,
    syncWithPlayhead,
    next: () => {
      const { index, goal } = state.position;
      finish();
      if ((goal !== null && goal < index) || continueTurn()) return true;
      if (state.position.index < (state.position.turn?.index ?? 0)) setTurn(undefined);
      leaveDetour();
      const to = state.position.index + (playheadSide() === 'before' ? 0 : 1);
      if (to < state.steps.length) headFor(to, planAnimation);
      return to < state.steps.length || goal !== null;
    },
    choose: (option) => {
      const { steps, position } = state;
      if (position.goal !== null || !isTurnAt(steps, position.index)) return;
      switchRun(turnAfterChoice(steps, position, option));
      headFor(state.position.index + 1, planAnimation);
    },
    back: () => {
      const { index, goal } = state.position;
      if (goal !== null) restAt(Math.min(index, goal));
      if (goal !== null && goal > index) return true;
      leaveDetour();
      const to = state.position.index - (playheadSide() === 'after' ? 0 : 1);
      if (to >= 0) headFor(to, planRewind);
      return to >= 0 || goal !== null;
    },
    again: () => {
      leaveDetour();
      const index = narratedStepIndex(state.position);
      restAt(Math.max(0, index - 1));
      if (index > 0) headFor(index, planAnimation);
    },
    retell: (reworded) => {
      if (reworded === state.written) return;
      const { position } = state;
      const index = narratedStepIndex(position);
      const { run } = state.steps[index];
      state = { written: reworded, steps: stepsInTurn(reworded, position.turn), position };
      // A lesson in another language stores other words, so its run differs.
      const changesRun = playback.isOnStage(run) && state.steps[index]?.run !== run;
      if (changesRun || animator.animation() !== null) restAt(clamped(index));
      else adoptPosition(position);
    },
    follow: (sent) => {
      const [before, left] = [state.position, currentStep()];
      const [index, goal] = [clamped(sent.index), sent.goal === null ? null : clamped(sent.goal)];
      setTurn(sent.turn);
      const [from, to] = [state.steps[index], state.steps[goal ?? index]];
      const running = animator.animation();
      if (goal === null) {
        if (index === before.goal && running !== null) animator.fade(running, running.arrival);
        else if (index !== before.goal && index !== before.index) animator.fade(planCut(left, to));
        else if (before.goal !== null) animator.stop();
      } else if (goal !== before.goal) {
        state = { ...state, position: positionOf(index, goal, sent.turn) };
        const animation = planFrom(from, to, to.time < playback.time() ? planRewind : planAnimation);
        if (animation.segments.length > 0) playRunTo(goal, animation, false);
        else animator.stop();
      }
      adoptPosition(sent);
    },
    mirror: (sent) => {
      animator.stop();
      setTurn(sent.turn);
      adoptPosition(sent);
    },
    dispose: () => {
      stopListening();
      animator.stop();
      playback.pause();
    },
  };
}

const positionOf = (index: number, goal: number | null, turn: TurnState | undefined): StepPosition => ({
  index,
  goal,
  ...(turn && { turn }),
});
