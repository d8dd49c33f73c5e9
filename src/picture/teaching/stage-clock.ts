/**
 * All that changes between two transitions: the time, and the progress of effects. Most marks are the same from frame
 * to frame, so the clock notes what each computation reads from it, and repeats only those whose readings have changed.
 */
import { MILLISECOND, type Microseconds } from '../../engine/sim';
import { clamp } from '../../engine/utils';
import type { StageSelectionTarget } from '../shared/decision-to-show';
import { ease, inSteps } from './marks';

/** How long an effect takes in virtual time: about a quarter of a second at the speed of a chapter. */
const EFFECT: Microseconds = 5 * MILLISECOND;

/** Timers that recede move in steps of this, all at once, so that most frames need not draw them. */
const TICK: Microseconds = 12 * MILLISECOND;

/** How far the picture is on its way to a still. */
export interface SceneProgress {
  /** What happened up to here has had its effect. */
  readonly since: Microseconds;
  /** The instant of the still; null if the run plays on. */
  readonly until: Microseconds | null;
  readonly settle: number;
  /** How far the claim of the step is drawn, 0 to 1. */
  readonly claimed: number;
}

export interface ClockOptions {
  readonly selection?: StageSelectionTarget | null;
  readonly reducedMotion?: boolean;
}

/** The selection is among them, since it changes at the end of most steps and few marks depend on it; -1 for none. */
type Variable = 'time' | 'tick' | 'settle' | 'claimed' | 'firstColumn' | 'selectedServer' | 'selectedMessage';

/** Each with its value. An instant stands for its effect. */
interface Readings {
  readonly exact: Map<Variable | Microseconds, number>;
  readonly stepped: Map<Microseconds, number>;
}

export type Memory = Map<string, Readings & { readonly value: unknown }>;

export class StageClock {
  private readonly variables: Record<Variable, number>;
  private readonly memory: Memory;
  /** The effects of all instants up to this one are over, in every frame that shares the memory. */
  private readonly longAgo: Microseconds;
  /** The same for this frame. */
  private readonly over: Microseconds;
  private readings: Readings | null = null;

  /** @param latest the instant of the last transition */
  constructor(
    time: Microseconds,
    latest: Microseconds,
    progress: SceneProgress,
    options: ClockOptions,
    memory: Memory,
  ) {
    const { since, settle, claimed } = progress;
    const { selection, reducedMotion } = options;
    this.variables = {
      time,
      tick: time - (time % TICK),
      settle,
      claimed: inSteps(claimed),
      firstColumn: 0,
      selectedServer: selection?.type === 'server' ? selection.id : -1,
      selectedMessage: selection?.type === 'message' ? selection.key : -1,
    };
    this.memory = memory;
    this.longAgo = latest - EFFECT;
    this.over = reducedMotion ? time : since;
  }

  /** The column at the left edge of the logs follows from effects, but changes far less often than they do. */
  setFirstColumn(column: number): void {
    this.variables.firstColumn = column;
  }

  read(name: Variable): number {
    this.readings?.exact.set(name, this.variables[name]);
    return this.variables[name];
  }

  /** How far the effect of something that happened at an instant has come, 0 to 1, in steps that suit a fade. */
  effect(at: Microseconds): number {
    if (at <= this.longAgo) return 1;
    const progress = inSteps(this.progressOf(at));
    this.readings?.stepped.set(at, progress);
    return progress;
  }

  /** The same without steps, for what moves far. */
  glide(at: Microseconds): number {
    if (at <= this.longAgo) return 1;
    const progress = this.progressOf(at);
    this.readings?.exact.set(at, progress);
    return progress;
  }

  /** The opacity of a mark that appears at one instant and goes at another. */
  during(from: Microseconds, to: Microseconds): number {
    return Math.max(0, this.effect(from) - this.effect(to));
  }

  /** @param name stands for all that `compute` depends on, besides this clock and the owner of the memory */
  remember<Value>(name: string, compute: () => Value): Value {
    const { memory, readings: outer } = this;
    let known = memory.get(name);
    if (known === undefined || !this.stillReads(known)) {
      const readings: Readings = { exact: new Map(), stepped: new Map() };
      this.readings = readings;
      known = { value: compute(), ...readings };
      this.readings = outer;
      if (memory.size > 300) memory.clear();
      memory.set(name, known);
    }
    if (outer !== null) {
      for (const [what, value] of known.exact) outer.exact.set(what, value);
      for (const [at, value] of known.stepped) outer.stepped.set(at, value);
    }
    return known.value as Value;
  }

  private stillReads({ exact, stepped }: Readings): boolean {
    for (const [what, value] of exact)
      if ((typeof what === 'string' ? this.variables[what] : this.progressOf(what)) !== value) return false;
    for (const [at, value] of stepped) if (inSteps(this.progressOf(at)) !== value) return false;
    return true;
  }

  private progressOf(at: Microseconds): number {
    const { time, settle } = this.variables;
    return at > time ? 0 : at <= this.over ? 1 : ease(clamp((time - at) / EFFECT + settle));
  }
}
