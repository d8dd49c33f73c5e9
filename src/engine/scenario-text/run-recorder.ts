/** Writes a run while it simulates it, so that each action can depend on what has happened. Timers stand still. */
import { RUN_LIMITS } from '../share/run-limits';
import {
  type Action,
  advanceCluster,
  type Microseconds,
  messageLossTime,
  nextTransitionTime,
  type Packet,
  type RecordedAction,
  type Run,
  type SimulatedCluster,
  simulateRaftRun,
  type TimerStop,
  type Transition,
  timerStopsBefore,
} from '../sim';
import { refuse, SCENARIO_LIMITS, withinLimit } from './scenario-errors';

/** The end of the last stop, while it is not known. */
const OPEN_END = RUN_LIMITS.time;

/** Things that happen at the same time take a microsecond each. Within this span they count as simultaneous. */
export const TIE = 400;

/** What a line does with the transitions that follow from it. */
export interface Watch {
  /** Whether a message that is being sent gets lost on its way. */
  readonly loses?: (packet: Packet) => boolean;
  /** Whether it gets lost only so that the line can stop where it should. */
  readonly losesUnasked?: (packet: Packet) => boolean;
  /** Whether the line ends with this transition. */
  readonly ends?: (transition: Transition) => boolean;
}

export class RunRecorder {
  cluster: SimulatedCluster;
  now: Microseconds;
  /** The keys of their flights. */
  readonly unaskedLosses: number[] = [];
  private run: Run;
  private readonly actions: RecordedAction[];
  private stops: TimerStop[];
  /** The drops that are still to come, in order of time. */
  private drops: RecordedAction[] = [];
  private readonly transitionsBefore: number;
  private readonly actionsBefore: number;

  /** Goes on from an instant of a run, and forgets what was to happen later. */
  constructor(run: Run, time: Microseconds) {
    this.now = time;
    this.actions = run.actions.filter(({ at }) => at <= time);
    this.stops = timerStopsBefore(run.config.timerStops, time + 1);
    this.run = run;
    this.cluster = this.stopTimers();
    this.transitionsBefore = this.cluster.transitions;
    this.actionsBefore = this.actions.length;
  }

  /** Whether nothing more will happen by itself. */
  get isQuiet(): boolean {
    return nextTransitionTime(this.cluster, this.run) >= OPEN_END;
  }

  /** When a flight will be lost; never, if the text lets it arrive. */
  lossTimeOf(key: number): Microseconds {
    return this.drops.find(({ action }) => action.type === 'drop' && action.message === key)?.at ?? OPEN_END;
  }

  /** Carries out an action at once. Returns whether the line ends with it. */
  act(action: Action, watch: Watch = {}): boolean {
    return this.record({ at: this.now + 1, action }, watch);
  }

  /** Goes on until nothing more happens, or the line ends early. Returns whether it did. */
  settle(watch: Watch, limit = OPEN_END - 1): boolean {
    for (;;) {
      const next = nextTransitionTime(this.cluster, this.run);
      const [drop] = this.drops;
      const isDropNext = drop !== undefined && drop.at <= next;
      const at = isDropNext ? Math.max(drop.at, this.now + 1) : next;
      if (at > limit) return false;
      if (isDropNext) this.drops.shift();
      if (isDropNext ? this.record({ ...drop, at }, watch) : this.advance(at, watch)) return true;
    }
  }

  /** Lets time pass while timers stand still. */
  idle(duration: Microseconds): void {
    const end = this.now + duration;
    this.settle({}, end);
    this.now = end;
  }

  /** Lets time pass while timers run. */
  wait(duration: Microseconds): void {
    this.stops = timerStopsBefore(this.stops, this.now + 1);
    this.cluster = this.stopTimers(this.now + 1 + duration);
    this.idle(duration);
  }

  /** Lets timers run up to a time, unless the line ends before. Returns whether it did. */
  runTimers(limit: Microseconds, watch: Watch): boolean {
    this.stops = timerStopsBefore(this.stops, this.now + 1);
    this.cluster = this.stopTimers(Math.max(limit, this.now) + 1);
    const hasEnded = this.settle(watch, limit);
    if (!hasEnded) this.now = Math.max(this.now, limit - TIE);
    this.stops = timerStopsBefore(this.stops, this.now + 1);
    this.cluster = this.stopTimers();
    return hasEnded;
  }

  /** The run, whose timers go on from now. */
  finish(): Run {
    const actions = this.actions.slice();
    for (const { at, action } of this.drops) {
      actions.push({ at: Math.max(at, this.now + 1, (actions.at(-1)?.at ?? 0) + 1), action });
    }
    return {
      ...this.run,
      actions,
      config: { ...this.run.config, timerStops: timerStopsBefore(this.stops, this.now + 1) },
    };
  }

  /** A timer's deadline depends on the stops ahead, so the cluster is simulated anew. Its past stays the same. */
  private stopTimers(from = this.now === 0 ? 0 : this.now + 1): SimulatedCluster {
    const last = this.stops.at(-1);
    const goesOn = last !== undefined && last.to >= from;
    this.stops = [...this.stops.slice(0, goesOn ? -1 : undefined), { from: goesOn ? last.from : from, to: OPEN_END }];
    if (this.stops.length > RUN_LIMITS.timerStops) this.refuseMore();
    this.run = { ...this.run, actions: this.actions, config: { ...this.run.config, timerStops: this.stops } };
    return simulateRaftRun(this.run, this.now);
  }

  private record(recorded: RecordedAction, watch: Watch): boolean {
    // Leaves room in the run for what the reader does.
    const count = this.actions.push(recorded);
    if (count - this.actionsBefore > RUN_LIMITS.actions * 0.75 || count > RUN_LIMITS.actions) this.refuseMore();
    return this.advance(recorded.at, watch);
  }

  private advance(time: Microseconds, { loses, losesUnasked, ends }: Watch): boolean {
    let hasEnded = false;
    advanceCluster(this.cluster, this.run, time, (transition) => {
      for (const event of transition.events) {
        if (event.type !== 'send') continue;
        const { key, packet, sentAt, arrivesAt, dropReason } = event.flight;
        const isAsked = loses?.(packet);
        if (dropReason !== null || !(isAsked || losesUnasked?.(packet))) continue;
        if (!isAsked) this.unaskedLosses.push(key);
        this.drops.push({ at: messageLossTime(sentAt, arrivesAt), action: { type: 'drop', message: key } });
        this.drops.sort((a, b) => a.at - b.at);
      }
      hasEnded ||= ends?.(transition) ?? false;
    });
    this.now = time;
    withinLimit('events', this.cluster.transitions - this.transitionsBefore);
    return hasEnded;
  }

  private refuseMore(): never {
    return refuse({ type: 'limit', limit: 'events', most: SCENARIO_LIMITS.events });
  }
}
