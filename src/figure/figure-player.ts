/** Controls a figure's playback (step by step, looping, or as a live cluster) and applies the reader's actions. */

import type { ServerId } from '../engine/cluster-model';
import { continueRun, type ScenarioError } from '../engine/scenario-text';
import { type Action, lastActionTime, type Microseconds, type Run, withMove } from '../engine/sim';
import type { Frame } from '../engine/trace/frame-types';
import type { StageAnimation, StageMoment } from '../picture/stage/stage-view';
import { serverMoveAt } from '../steps/cluster-actions';
import type { TextStep } from '../steps/scenario-steps';
import { createStandalonePlayback, type StandaloneEnvironment } from '../steps/standalone-playback';
import { narratedStepIndex } from '../steps/step';
import { createStepPlayer, type StepPlayer } from '../steps/step-player';
import { labelsOfSteps, stageAnimationOf, viewOfStep } from '../steps/step-stage';
import { narratedStep, sequelOf } from '../steps/turns';
import { wordsOf } from './figure-content';
import { livePace, liveStepOf, liveViewOf } from './live-cluster';
import { restOf, stepAfterMove } from './reader-action';

export interface FigureState {
  /** The index of the author's current step, which stays the same while the reader acts. */
  readonly index: number;
  /** The step being shown, which the author wrote or a reader's action created. */
  readonly step: TextStep;
  /**
   * `tried` lists the current question's options that were already played, and `sequel` is what Next shows instead of
   * the next step.
   */
  readonly tried?: readonly number[];
  readonly sequel?: ReturnType<typeof sequelOf>;
  /** Whether the figure is playing automatically, as a loop or as a live cluster. */
  readonly isLooping: boolean;
  /** Whether the figure still shows the step that it opened on, so that going on means starting from the beginning. */
  readonly isOnPoster?: boolean;
  /** Why the reader's last action was impossible. */
  readonly refusal: ScenarioError | null;
}

export type FigurePicture = StageMoment & {
  readonly animation: StageAnimation | null;
  readonly reducedMotion: boolean;
};

export type FigureEnvironment = Omit<StandaloneEnvironment, 'isHidden' | 'onVisibility'>;

/** How long a looping figure pauses on a step, in real milliseconds. Long texts and the last step get more time. */
const holdOf = (step: TextStep, isLast: boolean) =>
  700 + 40 * (wordsOf(step) + labelsOfSteps([step]).join()).length + (isLast ? 1500 : 0);

export class FigurePlayer {
  readonly steps: readonly TextStep[];
  readonly isLive: boolean;
  private readonly speed: number;
  private readonly listeners = new Set<() => void>();
  private readonly playback;
  private player: StepPlayer<TextStep>;
  private currentState: FigureState;
  private currentPicture: FigurePicture | null = null;
  private isSeen = false;
  private isFrozen = false;
  /** Whether a live cluster jumps to the outcome of each action instead of playing, as it does with reduced motion. */
  private jumps = false;
  private onVisibility = () => {};
  private stopHolding = () => {};

  constructor(steps: readonly TextStep[], environment: FigureEnvironment) {
    const { speed = 1, play } = steps[0].scene.figure;
    this.isLive = play === 'live';
    this.steps = this.isLive ? [liveStepOf(steps[steps.length - 1])] : steps;
    this.speed = speed;
    const poster = this.steps.findIndex(({ isPoster }) => isPoster);
    const index = poster >= 0 ? poster : this.usualStart();
    const step = this.steps[index];
    this.currentState = { index, step, isLooping: false, refusal: null, isOnPoster: poster > 0 };
    this.playback = createStandalonePlayback(step, {
      ...environment,
      now: () => environment.now() * speed,
      requestFrame: (draw) => environment.requestFrame((now) => draw(now * speed)),
      isHidden: () => !this.isSeen || this.isFrozen,
      onVisibility: (listener) => {
        this.onVisibility = listener;
        return () => {};
      },
    });
    this.playback.subscribeTime(() => {
      if (this.isOverBudget()) this.update({ isLooping: false });
    });
    this.player = this.playerOf(this.steps, index);
  }

  private usualStart(): number {
    return this.steps[0].scene.figure.play === 'still' ? this.steps.length - 1 : 0;
  }

  /** Goes to the step that the figure would open on without a poster. Returns whether it was on its poster. */
  leavePoster(): boolean {
    if (!this.currentState.isOnPoster) return false;
    this.change(this.steps, this.usualStart());
    return true;
  }

  readonly subscribe = (listener: () => void) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };

  readonly state = (): FigureState => this.currentState;

  readonly frame = (): Frame => this.playback.frames.current();

  /** Returns the current picture, which is cached until something changes. */
  readonly picture = (): FigurePicture => {
    this.currentPicture ??= this.isLive ? this.livePicture() : this.stepPicture();
    return this.currentPicture;
  };

  private livePicture(): FigurePicture {
    const from = { trace: this.playback.trace(), time: this.steps[0].time, view: liveViewOf(this.steps[0]) };
    const animation = this.currentState.isLooping ? { from, lead: 1, settle: 0 } : null;
    return { ...from, time: this.playback.time(), animation, reducedMotion: this.jumps };
  }

  private stepPicture(): FigurePicture {
    const { steps, progress } = this.player;
    const { time, motion } = progress.getSnapshot();
    const trace = this.playback.trace();
    const view = viewOfStep(motion?.to ?? this.currentState.step, steps);
    const animation = motion && stageAnimationOf(motion, steps, trace);
    return {
      trace,
      time,
      view,
      animation,
      reducedMotion: animation !== null && this.playback.isMotionReduced(),
    };
  }

  /** Starts a loop or a live cluster, unless the reader prefers reduced motion. */
  autoplay(): void {
    const loops = this.steps[0].scene.figure.play === 'loop' && this.steps.length > 1;
    if (this.isLive) this.continueLive(this.currentState.step, this.playback.time());
    else if (loops && !this.playback.isMotionReduced()) this.setLooping(true);
  }

  /** A figure requests no animation frames while it's off screen. */
  setSeen(isSeen: boolean): void {
    this.isSeen = isSeen;
    this.onVisibility();
  }

  /** Goes to the next step, wrapping around after the last. If the reader has acted, it only undoes that. */
  next(): void {
    if (this.reset()) return;
    // Unless the start has something to say, the story begins with the step after it.
    if (this.leavePoster() && wordsOf(this.steps[0]) !== '') return;
    if (!this.player.next()) this.player.goTo(0);
  }

  /** Plays the outcome of one option of the current question. */
  choose(option: number): void {
    this.setLooping(false, false);
    this.player.finish();
    this.player.choose(option);
  }

  back(): void {
    if (!this.reset() && !this.leavePoster()) this.player.back();
  }

  /** Replays the current step. */
  again(): void {
    this.player.again();
  }

  /** Plays a step from its beginning, or rewinds to it from the next one. An off-screen figure jumps straight there. */
  playStep(index: number): void {
    this.reset();
    if (this.isLive) return;
    this.setLooping(false, false);
    if (!this.isSeen) {
      this.change(this.steps, index);
      return;
    }
    const { index: reached, goal } = this.player.position();
    const rewinds = goal === null && index === reached - 1;
    if (!rewinds && (goal !== null || reached !== index - 1)) this.player.goTo(Math.max(0, index - 1));
    if (rewinds) this.player.back();
    else if (index > 0) this.player.next();
  }

  /** Starts or stops automatic playback. By default, stopping freezes the animation where it is. */
  setLooping(isLooping: boolean, isFrozen = !isLooping): void {
    if (isLooping && this.isLive) this.runLive();
    else if (isLooping) this.reset();
    else if (this.isLive) this.playback.pause();
    this.isFrozen = isFrozen;
    this.onVisibility();
    this.update({ isLooping });
  }

  /** Runs one scenario line at the current time. */
  act(line: string): void {
    const time = this.playback.time();
    const continued = continueRun(this.currentState.step.run, time, line);
    if (continued.ok) this.playMove(continued.value.run, time, continued.value.end, continued.value.unaskedLosses);
    else this.update({ refusal: continued.error });
  }

  /** Applies actions at the current time, as one move. */
  perform(...actions: readonly Action[]): void {
    const run = withMove(this.currentState.step.run, this.playback.time() + 1, actions);
    this.playMove(run, this.isLive ? lastActionTime(run) : this.playback.time(), lastActionTime(run));
  }

  private playMove(run: Run, time: Microseconds, end: Microseconds, untold: readonly number[] = []): void {
    const step = { ...this.currentState.step, run, time };
    if (this.isLive) {
      const about = { ...step.about, untold: [...(step.about?.untold ?? []), ...untold] };
      this.continueLive({ ...step, about }, time, end);
      return;
    }
    this.setLooping(false, false);
    this.update({ refusal: null });
    this.change([step, stepAfterMove(step, run, end, untold)], 0);
    this.player.next();
  }

  /** Whether the simulator's budget has stopped the cluster. */
  readonly isOverBudget = (): boolean => this.playback.limit() !== null;

  readonly crashOrRestart = (server: ServerId): void =>
    this.perform(...serverMoveAt(this.playback.trace(), this.frame(), server, 'crash').actions);

  /**
   * Goes back to the author's step. Returns whether the reader had left it, which is always true for a live cluster.
   */
  reset(): boolean {
    if (this.isLive) {
      this.continueLive(this.steps[0]);
      return true;
    }
    const hasLeft = this.player.written !== this.steps;
    if (hasLeft) this.change(this.steps, this.currentState.index);
    this.update({ refusal: null });
    return hasLeft;
  }

  /** @param end the time at which the reader's action is over and the timers run again */
  private continueLive(step: TextStep, time: Microseconds = step.time, end = time): void {
    this.jumps = !this.currentState.isLooping && this.playback.isMotionReduced();
    this.playback.fork(step.run, this.jumps ? restOf(step.run, end) : time);
    this.update({ step, refusal: null });
    this.setLooping(!this.jumps && !this.isOverBudget());
  }

  private runLive(): void {
    const { playTo, trace, time } = this.playback;
    this.jumps = false;
    playTo({ until: Number.POSITIVE_INFINITY, pace: (elapsed) => livePace(trace(), time(), elapsed) });
  }

  private change(steps: readonly TextStep[], first: number): void {
    this.player.dispose();
    this.player = this.playerOf(steps, first);
    this.follow();
  }

  private playerOf(steps: readonly TextStep[], first: number): StepPlayer<TextStep> {
    const player = createStepPlayer(this.playback, steps, { first });
    player.subscribe(() => this.follow());
    player.progress.subscribe(() => this.redraw());
    return player;
  }

  private follow(): void {
    const { steps, written } = this.player;
    const position = this.player.position();
    const narratedIndex = narratedStepIndex(position);
    const step = narratedStep(steps, position);
    const tried = position.turn && steps[position.turn.index] === step ? position.turn.tried : undefined;
    const sequel = sequelOf(steps, position);
    this.update({ step, tried, sequel, isOnPoster: false, ...(written === this.steps && { index: narratedIndex }) });
  }

  private update(changes: Partial<FigureState>): void {
    this.currentState = { ...this.currentState, ...changes };
    const { isLooping, step, index } = this.currentState;
    this.stopHolding();
    if (isLooping && !this.isLive && this.player.position().goal === null)
      this.hold(holdOf(step, index === this.steps.length - 1));
    this.redraw();
  }

  /** Advances after a delay. The delay counts animation frames, so it pauses while the figure is off screen. */
  private hold(duration: number): void {
    // The clock runs at the figure's speed, so compensate to keep the reading time constant.
    let left = duration * this.speed;
    this.stopHolding = this.playback.animate((elapsed) => {
      left -= elapsed;
      if (left <= 0) this.next();
      return left > 0;
    });
  }

  private redraw(): void {
    this.currentPicture = null;
    for (const listener of this.listeners) listener();
  }
}
