/** Moves through a list of steps, playing forward to the next one and rewinding to the previous one. */
import { MILLISECOND } from '../engine/sim';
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
import { elapsedAt, planAnimation, planCut, planRewind, type StepAnimation, sampleAnimation } from './step-animation';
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
  /** Syncs with the playhead. This also happens automatically whenever the time changes. */
  look(): void;
  dispose(): void;
}

export interface StepPlayerOptions {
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

export function createStepPlayer<S extends Step>(
  playback: StepPlayback,
  firstTold: readonly S[],
  { first = 0, turn: firstTurn, tracksPlayhead = false, drivesPlayback = () => true }: StepPlayerOptions = {},
): StepPlayer<S> {
  let written = firstTold;
  let turn = firstTurn;
  let steps = stepsInTurn(written, turn);
  const onPosition = new Set<(isOwn: boolean) => void>();
  const onProgress = new Set<() => void>();
  if (first !== null) playback.show(steps[first]);
  let position: StepPosition = {
    index: first ?? stepIndexAt(steps, 0, playback.time()),
    goal: null,
    ...(turn && { turn }),
  };
  let progress: StepProgress<S> = { time: playback.time(), motion: null };
  let animation: StepAnimation<S> | null = null;
  /** Real milliseconds since the animation began. */
  let elapsed = 0;
  let stopAnimation = () => {};
  let withdrawPlayRequest = () => {};

  const setTurn = (next: TurnState | undefined) => {
    if (!isSameTurn(next, turn)) steps = stepsInTurn(written, next);
    turn = next;
  };
  const set = ({ index, goal }: StepPosition, isOwn = true) => {
    position = { index, goal, ...(turn && { turn }) };
    for (const listener of onPosition) listener(isOwn);
  };
  const publish = (time = playback.time()) => {
    const motion = animation === null ? null : sampleAnimation(animation, elapsed).motion;
    if (motion === null && progress.motion === null && time === progress.time) return;
    progress = { time, motion };
    for (const listener of onProgress) listener();
  };
  /**
   * Starts an animation `at` milliseconds in, or ends the current one if `next` is null. Virtual time is frozen during
   * the lead and the settle, so they need no playback.
   */
  const enter = (next: StepAnimation<S> | null, at = 0) => {
    stopAnimation();
    withdrawPlayRequest();
    // With reduced motion, drop any animation that plays the run, and keep those that only fade.
    animation = playback.isMotionReduced() && next?.segments.length ? null : next;
    elapsed = at;
    publish();
    if (animation === null) return;
    const end = at < animation.departure && animation.segments.length > 0 ? animation.departure : animation.duration;
    stopAnimation = playback.animate((passed) => {
      if (elapsed >= end) return false;
      elapsed = Math.min(end, elapsed + passed);
      publish();
      return elapsed < end;
    });
  };
  const arrive = (index: number, next: StepAnimation<S> | null = null, at = 0) => {
    withdrawPlayRequest();
    playback.show(steps[index]);
    enter(next, at);
    set({ index, goal: null });
  };
  const setPlayRequest = (next: StepAnimation<S>, goal: number, choosesRate: boolean) => {
    const { start, to, departure, arrival } = next;
    const backwards = to.time < start;
    const rate = (to.time - start) / MILLISECOND / (arrival - departure);
    enter(next);
    withdrawPlayRequest = playback.playTo({
      until: to.time,
      backwards,
      rate: choosesRate && !backwards ? rate : undefined,
      passesViolations: true,
      waits: true,
      drivesPlayback,
      onArrive: () => arrive(goal, next, arrival),
      pace: (passed) => {
        if (animation === null) return (backwards ? -passed : passed) * MILLISECOND;
        catchUp(next);
        if (elapsed < departure || elapsed >= arrival) return 0;
        elapsed = Math.min(arrival, elapsed + passed);
        publish(elapsed < arrival ? sampleAnimation(next, elapsed).time : to.time);
        return progress.time - playback.time();
      },
    });
  };
  /** Resumes from the playhead's position if something else has moved it. */
  const catchUp = (current: StepAnimation<S>) => {
    const time = playback.time();
    if (time === progress.time) return;
    if (time !== current.start || elapsed > current.departure) elapsed = elapsedAt(current, time);
    publish();
  };
  const planTo = (goal: number, plan: typeof planAnimation) =>
    plan(steps[position.index], steps[goal], playback.isOnStage(steps[goal].run) ? playback.time() : null);
  const go = (goal: number, plan: typeof planAnimation) => {
    const { run, playsFrom } = steps[goal];
    if (plan === planAnimation && playsFrom !== undefined && !playback.isOnStage(run))
      playback.show({ ...steps[goal], time: playsFrom });
    const next = playback.isMotionReduced() ? planCut(steps[position.index], steps[goal]) : planTo(goal, plan);
    if (next.segments.length === 0) return arrive(goal, next);
    playback.turnTo?.(next.to);
    setPlayRequest(next, goal, true);
    set({ ...position, goal });
    playback.play();
  };
  /**
   * Returns -1 if the play head is before the current step, 0 if it's at it, and 1 if it's after it or in another run.
   * Without `tracksPlayhead`, it's always 0.
   */
  const side = () => {
    if (!tracksPlayhead) return 0;
    const { run, time } = steps[position.index];
    return playback.isOnStage(run) ? Math.sign(playback.time() - time) : 1;
  };
  const look = () => {
    const { index, goal } = position;
    const time = playback.time();
    const isOnStage = playback.isOnStage(steps[goal ?? index].run);
    if (goal !== null && animation !== null) catchUp(animation);
    if (time !== progress.time) publish();
    if (!drivesPlayback()) return;
    if (goal !== null && !isOnStage) {
      // The reader has changed the run, so the player stops driving it.
      enter(null);
      set({ index, goal: null });
    } else if (goal === null && isOnStage && tracksPlayhead) {
      const current = stepIndexAt(steps, index, time);
      if (current !== index) set({ index: current, goal: null });
    }
  };
  const finish = () => {
    if (position.goal !== null) arrive(Math.max(position.index, position.goal));
  };
  const cutTo = (index: number, next?: TurnState) => {
    const from = steps[position.index];
    setTurn(next);
    arrive(index, from === steps[index] ? null : planCut(from, steps[index]));
  };
  /**
   * Switches to another option's run immediately. The reader can't tell, because the runs are identical up to the
   * question.
   */
  const switchRun = (next: TurnState) => {
    setTurn(next);
    arrive(position.index);
  };
  const leaveDetour = () => {
    if (turn?.index === position.index && turn.detour !== null) switchRun({ ...turn, detour: null });
  };
  /** Continues the interactive question, and returns whether it had more to show. */
  const goOnInTurn = () => {
    const sequel = sequelOf(steps, position);
    if (turn === undefined || sequel === null) return false;
    if (sequel === 'takeBack') go(turn.index, planRewind);
    else cutTo(turn.index + (sequel === 'recap' ? 1 : 0), { ...turn, phase: sequel, tried: [], isMissed: false });
    return true;
  };
  const stopListening = playback.subscribeTime(look);
  const within = (index: number) => clamp(index, 0, steps.length - 1);
  const limited = ({ index, goal }: StepPosition) => ({
    index: within(index),
    goal: goal === null ? null : within(goal),
  });

  return {
    get steps() {
      return steps;
    },
    get written() {
      return written;
    },
    retell: (next) => {
      if (next === written) return;
      const before = steps;
      written = next;
      steps = stepsInTurn(written, turn);
      const narratedIndex = narratedStepIndex(position);
      // A lesson in another language stores other words, so its run differs.
      const changesRun =
        playback.isOnStage(before[narratedIndex].run) && steps[narratedIndex]?.run !== before[narratedIndex].run;
      if (changesRun || animation !== null) arrive(within(narratedIndex));
      else set(limited(position), false);
    },
    position: () => position,
    subscribe: (listener) => add(onPosition, listener),
    progress: { getSnapshot: () => progress, subscribe: (listener) => add(onProgress, listener) },
    finish,
    next: () => {
      const { index, goal } = position;
      finish();
      if ((goal !== null && goal < index) || goOnInTurn()) return true;
      if (turn !== undefined && position.index < turn.index) setTurn(undefined);
      leaveDetour();
      const to = position.index + (side() < 0 ? 0 : 1);
      if (to < steps.length) go(to, planAnimation);
      return to < steps.length || goal !== null;
    },
    choose: (option) => {
      if (position.goal !== null || !isTurnAt(steps, position.index)) return;
      switchRun(turnAfterChoice(steps, position, option));
      go(position.index + 1, planAnimation);
    },
    back: () => {
      const { index, goal } = position;
      if (goal !== null) arrive(Math.min(index, goal));
      if (goal !== null && goal > index) return true;
      leaveDetour();
      const to = position.index - (side() > 0 ? 0 : 1);
      if (to >= 0) go(to, planRewind);
      return to >= 0 || goal !== null;
    },
    again: () => {
      leaveDetour();
      const index = narratedStepIndex(position);
      arrive(Math.max(0, index - 1));
      if (index > 0) go(index, planAnimation);
    },
    goTo: cutTo,
    follow: (sent) => {
      const next = limited(sent);
      const { index, goal } = position;
      const from = steps[index];
      setTurn(sent.turn);
      if (next.goal === null) {
        if (next.index === goal) enter(animation, animation?.arrival);
        else if (next.index !== index) enter(planCut(from, steps[next.index]));
        else if (goal !== null) enter(null);
      } else if (next.goal !== goal) {
        position = next;
        const planned = planTo(next.goal, steps[next.goal].time < playback.time() ? planRewind : planAnimation);
        if (planned.segments.length > 0) setPlayRequest(planned, next.goal, false);
        else enter(null);
      }
      set(next, false);
    },
    mirror: (sent) => {
      enter(null);
      setTurn(sent.turn);
      set(limited(sent), false);
    },
    look,
    dispose: () => {
      stopListening();
      enter(null);
      playback.pause();
    },
  };
}

function add<Listener>(listeners: Set<Listener>, listener: Listener): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
