/** Plays one figure: its author's steps, their loop, and what the reader does. It touches no page until it is seen. */
import type { Lesson, ScenarioError } from '../engine/scenario-text';
import type { StageAnimation, StageMoment } from '../picture/stage/stage-view';
import type { TextStep } from '../steps/scenario-steps';
import { createStandalonePlayback, type StandaloneEnvironment } from '../steps/standalone-playback';
import { toldStepIndex } from '../steps/step';
import { createStepPlayer, type StepPlayer } from '../steps/step-player';
import { stageAnimationOf, viewOfStep } from '../steps/step-stage';
import { narratedStep, sequelOf } from '../steps/turns';
import { stepsOfFigure, wordsOf } from './figure-content';
import { stepAfterAction } from './reader-action';

export interface FigureState {
  /** The index of the author's current step, which stays the same while the reader acts. */
  readonly index: number;
  /** The step on stage: the author's, or the one that the reader has made. */
  readonly step: TextStep;
  /** Of the turn on stage: the options that were played, and what Next shows in place of the next step. */
  readonly tried?: readonly number[];
  readonly sequel?: ReturnType<typeof sequelOf>;
  readonly isLooping: boolean;
  /** Why the reader's last action was impossible. */
  readonly refusal: ScenarioError | null;
}

export type FigurePicture = StageMoment & {
  readonly animation: StageAnimation | null;
  readonly reducedMotion: boolean;
};

export type FigureEnvironment = Omit<StandaloneEnvironment, 'isHidden' | 'onVisibility'>;

/** How long a loop stays on a step, in real milliseconds: time to read its sentence, and to see the end. */
const holdOf = (step: TextStep, isLast: boolean) => 700 + 40 * wordsOf(step).length + (isLast ? 1500 : 0);

export class FigurePlayer {
  readonly steps: readonly TextStep[];
  private readonly speed: number;
  private readonly listeners = new Set<() => void>();
  private readonly playback;
  private player: StepPlayer<TextStep>;
  private currentState: FigureState;
  private currentPicture: FigurePicture | null = null;
  private isSeen = false;
  private isFrozen = false;
  private onVisibility = () => {};
  private stopHolding = () => {};

  constructor(lesson: Lesson, environment: FigureEnvironment) {
    this.steps = stepsOfFigure(lesson);
    const { speed = 1, play } = lesson.scenes[0].figure;
    this.speed = speed;
    const index = play === 'still' ? this.steps.length - 1 : 0;
    const step = this.steps[index];
    this.currentState = { index, step, isLooping: false, refusal: null };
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
    this.player = this.playerOf(this.steps, index);
  }

  readonly subscribe = (listener: () => void) => {
    this.listeners.add(listener);
    return () => void this.listeners.delete(listener);
  };

  readonly state = (): FigureState => this.currentState;

  /** The same object until something moves. */
  readonly picture = (): FigurePicture => {
    if (this.currentPicture !== null) return this.currentPicture;
    const { steps, progress } = this.player;
    const { time, motion } = progress.getSnapshot();
    const trace = this.playback.trace();
    const view = viewOfStep(motion?.to ?? this.currentState.step, steps);
    const animation = motion && stageAnimationOf(motion, steps, trace);
    this.currentPicture = {
      trace,
      time,
      view,
      animation,
      reducedMotion: animation !== null && this.playback.isMotionReduced(),
    };
    return this.currentPicture;
  };

  /** Out of sight, a figure asks for no frames. */
  setSeen(isSeen: boolean): void {
    this.isSeen = isSeen;
    this.onVisibility();
  }

  /** After the last step comes the first. */
  next(): void {
    if (this.reset()) return;
    if (!this.player.next()) this.player.goTo(0);
  }

  /** Plays an option of the turn that is asked. */
  choose(option: number): void {
    this.setLooping(false, false);
    this.player.finish();
    this.player.choose(option);
  }

  back(): void {
    if (!this.reset()) this.player.back();
  }

  /** Plays the step on stage once more. */
  again(): void {
    this.player.again();
  }

  /** Plays a step from its beginning, or rewinds to it from the one after. Out of sight, it is there at once. */
  playStep(index: number): void {
    this.reset();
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

  /** A loop that is paused stops in the middle of its animation. */
  setLooping(isLooping: boolean, isFrozen = !isLooping): void {
    if (isLooping) this.reset();
    this.isFrozen = isFrozen;
    this.onVisibility();
    this.update({ isLooping });
  }

  /** Carries out a line of a scenario now. */
  act(line: string): void {
    this.setLooping(false, false);
    const { step } = this.currentState;
    const time = this.playback.time();
    const next = stepAfterAction(step, time, line);
    this.update({ refusal: next.ok ? null : next.error });
    if (!next.ok) return;
    this.change([{ ...step, run: next.value.run, time }, next.value], 0);
    this.player.next();
  }

  /** Goes back to the author's step. Returns whether the reader had left it. */
  reset(): boolean {
    const hasLeft = this.player.written !== this.steps;
    if (hasLeft) this.change(this.steps, this.currentState.index);
    this.update({ refusal: null });
    return hasLeft;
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
    const told = toldStepIndex(position);
    const step = narratedStep(steps, position);
    const tried = position.turn && steps[position.turn.index] === step ? position.turn.tried : undefined;
    const sequel = sequelOf(steps, position);
    this.update({ step, tried, sequel, ...(written === this.steps && { index: told }) });
  }

  private update(changes: Partial<FigureState>): void {
    this.currentState = { ...this.currentState, ...changes };
    const { isLooping, step, index } = this.currentState;
    this.stopHolding();
    if (isLooping && this.player.position().goal === null) this.hold(holdOf(step, index === this.steps.length - 1));
    this.redraw();
  }

  /** Counts in frames, so that it waits while the figure is out of sight. */
  private hold(duration: number): void {
    // The clock runs at the figure's speed, but nobody reads faster.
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
