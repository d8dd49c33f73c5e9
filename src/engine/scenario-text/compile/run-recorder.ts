/**
 * Builds a run while simulating it, so that each action can depend on what has happened. Timers are frozen unless a
 * line lets them run.
 */
import type { ServerId } from '../../cluster-model';
import { RUN_LIMITS } from '../../share/run-limits';
import {
  type Action,
  type ActionSource,
  advanceCluster,
  cloneRaftCluster,
  lateFollowers,
  limitReachedBy,
  type Microseconds,
  messageLossTime,
  moveDeadlines,
  nextTransitionTime,
  type Packet,
  type RecordedAction,
  type RoundTrip,
  type Run,
  type SimulatedCluster,
  simulateRaftRun,
  type Transition,
  timerStopsBefore,
  timerTimeBetween,
  withRoundTrip,
} from '../../sim';
import { refuse, SCENARIO_LIMITS, withinLimit } from '../scenario-errors';
import { LateMessages } from './late-messages';

/** A placeholder for the end of the last timer stop, until the real end is known. */
const OPEN_END = RUN_LIMITS.time;

/**
 * Events within this many microseconds count as simultaneous, because the simulator spaces tied events a microsecond
 * apart.
 */
export const TIE = 400;

/** Whether to drop a message. `unsent` drops it too, but leaves it out of the story, and `late` holds it instead. */
type Loss = (packet: Packet) => boolean | 'unsent' | 'late';

/** Tests that decide which of a line's messages are dropped and when the line ends. */
export interface Watch {
  /**
   * Whether to drop a message that's being sent. The deliveries and disk writes that follow from this line inherit the
   * test, but timers don't.
   */
  readonly loses?: Loss;
  /**
   * Whether to drop a message only so that the line can stop where it should, although the author didn't ask for a
   * loss.
   */
  readonly losesUnasked?: (packet: Packet) => boolean;
  /** Whether the line ends with this transition. */
  readonly ends?: (transition: Transition) => boolean;
}

/**
 * The compiler's versions, newest first. Released links hold runs from older versions, bugs included, and recovering
 * their steps needs the same behavior. Versions 1 to 10 were last used in 536c8a58, 9b781bf4, c71ab2ec, 3a2c1ca2,
 * 1575834f, 935d29b4, 18cd5c239, ce5006670, 7fce9a1d7, and 395f80735.
 */
export const COMPILER_VERSIONS = [11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1] as const;
export type CompilerVersion = (typeof COMPILER_VERSIONS)[number];

export class RunRecorder {
  readonly version: CompilerVersion;
  readonly cluster: SimulatedCluster;
  /** The requests whose answers must be dropped, whenever they're sent. */
  unanswered: { readonly client: number; readonly serial: number }[] = [];
  now: Microseconds;
  /** The keys of the flights that count as unsent, or that were lost through `Watch.losesUnasked`. */
  readonly unaskedLosses: number[] = [];
  readonly late = new LateMessages();
  /** Who the lines come from, or undefined if they're the reader's. */
  by: 'script' | undefined = 'script';
  /** Whether the next action continues the latest move. */
  joins = false;
  /** Whether nothing has happened yet, so that round trips go into the config. */
  isLayingOut = false;
  /** Whether a delay has changed since the last message, in which case the author may want a server to time out. */
  isRetimed = false;
  /** Is told of each transition, except those of a fork. */
  observer: ((transition: Transition) => void) | null = null;
  private run: Run;
  private readonly actions: RecordedAction[];
  /** The drops that are still to come, in order of time. */
  private drops: RecordedAction[] = [];
  /** For each transition, by its number, the tests that decide which messages caused by it are lost. */
  private readonly losses = new Map<number, ReadonlySet<Loss>>();
  /** The arrival time of the last message that is still subject to such a test. */
  private lossesEnd = 0;
  private readonly transitionsBefore: number;
  private readonly actionsBefore: number;

  /** Continues a run from `time`, discarding everything that was going to happen later. */
  constructor(run: Run, time: Microseconds, version: CompilerVersion = COMPILER_VERSIONS[0]) {
    this.version = version;
    this.now = time;
    this.actions = run.actions.filter(({ at }) => at <= time);
    this.run = this.withTimersStopped(run, time + 1);
    this.cluster = simulateRaftRun(this.run, time);
    this.transitionsBefore = this.cluster.transitions;
    this.actionsBefore = this.actions.length;
  }

  /** An independent copy, for trying a line. */
  fork(): RunRecorder {
    const actions = [...this.actions];
    return Object.assign(Object.create(RunRecorder.prototype), this, {
      cluster: cloneRaftCluster(this.cluster),
      run: { ...this.run, actions },
      actions,
      observer: null,
      drops: [...this.drops],
      late: this.late.copy(),
      losses: new Map(this.losses),
      unanswered: [...this.unanswered],
      unaskedLosses: [...this.unaskedLosses],
    });
  }

  get nextTime(): Microseconds {
    return nextTransitionTime(this.cluster, this.run);
  }

  /** Whether nothing more will happen by itself. */
  get isQuiet(): boolean {
    return this.nextTime >= OPEN_END;
  }

  get isLegacy(): boolean {
    return this.version === 1;
  }

  /** When a flight will be dropped, or OPEN_END if the scenario lets it arrive. */
  lossTimeOf(key: number): Microseconds {
    return this.drops.find(({ action }) => action.type === 'drop' && action.message === key)?.at ?? OPEN_END;
  }

  /** For how long the timers have been frozen since this time. */
  frozenTimeSince(time: Microseconds): Microseconds {
    return this.now - time - timerTimeBetween(this.run.config.timerStops, time, this.now);
  }

  /** Stops dropping the messages that follow from earlier lines. */
  endLosses(): void {
    this.losses.clear();
  }

  /** Carries out an action immediately. Returns whether the line ends with it. */
  act(action: Action, watch: Watch = {}): boolean {
    return this.record({ at: this.now + 1, action }, watch);
  }

  /** Carries out an action that only arranges things. */
  setUp(action: Action, by: ActionSource = 'setUp'): void {
    this.record({ at: this.now + 1, action, by }, {});
  }

  setRoundTrip(trip: RoundTrip, by: ActionSource | undefined): void {
    const { network } = this.cluster;
    if (!this.isLayingOut || Object.keys(network.links).length > 0) {
      this.record({ at: this.now + 1, action: { type: 'setRoundTrip', ...trip }, by }, {});
      return;
    }
    const { roundTrips } = Object.assign(network, withRoundTrip(network, trip));
    this.run = { ...this.run, config: { ...this.run.config, roundTrips } };
  }

  /** Call this before timers run, so that a distant follower doesn't depose a healthy leader. */
  awaitHeartbeats(): void {
    if (this.version < 8 || this.isRetimed) return;
    if (lateFollowers(this.cluster, this.now, this.run.config).length > 0) this.setUp({ type: 'awaitHeartbeats' });
  }

  /** Expires the server's timer and simulates the consequences. Returns whether the line ended early. */
  fire(id: ServerId, watch: Watch): boolean {
    return this.act({ type: 'expireTimer', server: id }, watch) || this.settle(watch);
  }

  /** Simulates until nothing more happens or the line ends early. Returns whether it ended early. */
  settle(watch: Watch, limit = OPEN_END - 1): boolean {
    for (;;) {
      const next = this.nextTime;
      const [drop] = this.drops;
      const forLate = this.late.nextAction(this.cluster);
      const planned = forLate && !(drop && drop.at <= forLate.at) ? forLate : drop;
      const isPlannedNext = planned !== undefined && planned.at <= next;
      const at = isPlannedNext ? Math.max(planned.at, this.now + 1) : next;
      if (at > limit) return false;
      if (isPlannedNext && planned === drop) this.drops.shift();
      if (isPlannedNext ? this.record({ ...planned, at }, watch) : this.advance(at, watch)) return true;
    }
  }

  /** Lets time pass while timers are frozen. */
  idle(duration: Microseconds): void {
    const end = this.now + duration;
    this.settle({}, end);
    this.now = end;
  }

  /** Lets time pass while timers run. */
  wait(duration: Microseconds): void {
    this.stopTimersAt(this.now + 1 + duration);
    this.idle(duration);
  }

  /** Lets timers run until `limit`, unless the line ends first. Returns whether it ended early. */
  runTimers(limit: Microseconds, watch: Watch): boolean {
    this.stopTimersAt(Math.max(limit, this.now) + 1);
    const hasEnded = this.settle(watch, limit);
    if (!hasEnded) this.now = Math.max(this.now, limit - TIE);
    this.stopTimersAt(this.now + 1);
    return hasEnded;
  }

  /** The finished run. Its timers run from now on, and the losses that its last lines asked for still happen. */
  finish(): Run {
    const timerStops = timerStopsBefore(this.run.config.timerStops, this.now + 1);
    while (this.now < this.lossesEnd) this.wait(this.lossesEnd - this.now);
    const actions = this.actions.slice();
    for (const { at, ...drop } of this.drops) {
      actions.push(this.marked({ at: Math.max(at, this.now + 1, (actions.at(-1)?.at ?? 0) + 1), ...drop }));
    }
    return { ...this.run, actions, config: { ...this.run.config, timerStops } };
  }

  /** Lets timers run from now until `from`, and freezes them after that. */
  private stopTimersAt(from: Microseconds): void {
    const before = this.run.config.timerStops;
    this.run = this.withTimersStopped(this.run, from);
    moveDeadlines(this.cluster, this.now, before, this.run.config.timerStops);
  }

  private withTimersStopped(run: Run, from: Microseconds): Run {
    const stops = timerStopsBefore(run.config.timerStops, this.now + 1);
    const last = stops.at(-1);
    const goesOn = last !== undefined && last.to >= from;
    const timerStops = [...stops.slice(0, goesOn ? -1 : undefined), { from: goesOn ? last.from : from, to: OPEN_END }];
    if (timerStops.length > RUN_LIMITS.timerStops) this.refuseMore();
    return { ...run, actions: this.actions, config: { ...run.config, timerStops } };
  }

  private marked({ at, action, by = this.by }: RecordedAction): RecordedAction {
    const { joins } = this;
    this.joins = true;
    return { at, action, ...(by && { by }), ...(joins && { joins }) };
  }

  private record(recorded: RecordedAction, watch: Watch): boolean {
    // Leaves room in the run for what the reader does.
    const count = this.actions.push(this.marked(recorded));
    if (count - this.actionsBefore > RUN_LIMITS.actions * 0.75 || count > RUN_LIMITS.actions) this.refuseMore();
    this.late.follow(recorded.action);
    return this.advance(recorded.at, watch);
  }

  private advance(time: Microseconds, { loses, losesUnasked, ends }: Watch): boolean {
    let hasEnded = false;
    advanceCluster(this.cluster, this.run, time, (transition) => {
      const { seq, kind, cause } = transition;
      // Deliveries and disk writes inherit the losses of their cause. Timers don't.
      const losses = new Set(kind === 'deliver' || kind === 'diskWrite' ? this.losses.get(cause) : []);
      if (loses) losses.add(loses);
      const lasts = losses.size > 0 && !this.isLegacy;
      if (lasts) this.losses.set(seq, losses);
      for (const event of transition.events) {
        // Before compiler 10, the network's duplicate of a lost message still arrived.
        if (event.type !== 'send' && (event.type !== 'duplicate' || this.version < 10)) continue;
        const { key, packet, sentAt, arrivesAt, dropReason } = event.flight;
        const fates = [...losses].map((fateOf) => fateOf(packet));
        const isAsked = this.isLostAnswer(packet) || fates.some((fate) => fate && fate !== 'late');
        if (!isAsked && dropReason === null && fates.includes('late')) this.late.add(packet);
        // An unsent message stays out of the story even if a partition drops it first.
        if (fates.includes('unsent')) this.unaskedLosses.push(key);
        if (lasts && !isAsked && dropReason === null) this.lossesEnd = Math.max(this.lossesEnd, arrivesAt + TIE);
        if (dropReason !== null || !(isAsked || losesUnasked?.(packet))) continue;
        if (!isAsked) this.unaskedLosses.push(key);
        this.drops.push({
          at: messageLossTime(sentAt, arrivesAt),
          action: { type: 'drop', message: key },
          by: 'setUp',
        });
        this.drops.sort((a, b) => a.at - b.at);
      }
      this.observer?.(transition);
      hasEnded ||= ends?.(transition) ?? false;
    });
    this.now = time;
    if (limitReachedBy(this.cluster) !== null) this.refuseMore();
    withinLimit('events', this.cluster.transitions - this.transitionsBefore);
    return hasEnded;
  }

  private isLostAnswer(packet: Packet): boolean {
    if (packet.type !== 'ClientResponse') return false;
    return this.unanswered.some(({ client, serial }) => packet.to === client && packet.serial === serial);
  }

  private refuseMore(): never {
    return refuse({ type: 'limit', limit: 'events', most: SCENARIO_LIMITS.events });
  }
}
