import type { PropertyId } from '../../../engine/invariants/safety-property';
import { defaultRaftOptions, type RaftOptions, type RuleSwitch } from '../../../engine/raft';
import {
  createRaftRun,
  defaultRunConfig,
  initialVoters,
  MILLISECOND,
  type Microseconds,
  type RunConfig,
  SECOND,
} from '../../../engine/sim';
import { type Scenario, type TimedAction, toRecordedActions } from '../scenario-builders';
import {
  type CounterexampleStep,
  countCounterexampleSteps,
  counterexampleStepsToActions,
} from './counterexample-steps';

interface Shortest {
  readonly rule: RuleSwitch;
  readonly property: PropertyId;
  /** Length of the shortest possible schedule. */
  readonly shortest: number;
  readonly about: string;
  readonly steps: readonly CounterexampleStep[];
  /** The number of servers, which is three by default. */
  readonly servers?: number;
  readonly voters?: number;
  readonly options?: Partial<RaftOptions>;
  readonly initial?: RunConfig['initial'];
  /** Time shown after the last action. */
  readonly after?: Microseconds;
}

export function defineCounterexample({
  rule,
  property,
  shortest,
  about,
  steps,
  after = 100 * MILLISECOND,
  ...world
}: Shortest): Scenario {
  // Built lazily, because many pages load all scenarios to show one.
  let made: Pick<Scenario, 'run' | 'until'> | undefined;
  const plan = () => {
    if (made !== undefined) return made;
    const config = timerlessConfig(rule, world);
    const actions = counterexampleStepsToActions(steps, initialVoters(config));
    made = { run: { ...createRaftRun(1, config), actions }, until: actions[actions.length - 1].at + after };
    return made;
  };
  return {
    id: `break-${rule}`,
    about,
    get run() {
      return plan().run;
    },
    get until() {
      return plan().until;
    },
    breaking: { rule, property, steps: countCounterexampleSteps(steps), shortest },
  };
}

/** A counterexample that isn't known to be the shortest. A rule that only keeps the cluster live breaks no property. */
export function timedCounterexample(
  rule: NonNullable<Scenario['breaking']>['rule'],
  property: PropertyId | null,
  about: string,
  config: RunConfig,
  untilMs: number,
  ...steps: readonly TimedAction[]
): Scenario {
  const actions = toRecordedActions(...steps);
  const run = { ...createRaftRun(1, config), actions };
  const breaking = { rule, property, steps: actions.length, shortest: null };
  return { id: `break-${rule}`, about, run, until: untilMs * MILLISECOND, breaking };
}

/**
 * A cluster in which nothing happens by itself: no timer expires, leaders append no no-op, and clients wait patiently.
 */
export function timerlessConfig(
  rule: RuleSwitch,
  { servers = 3, voters = 0, options = {}, initial = null }: Partial<Shortest>,
): RunConfig {
  const base = defaultRunConfig(servers);
  return {
    ...base,
    voters,
    initial,
    options: { ...defaultRaftOptions(), noop: false, ...options, off: [rule] },
    timing: { electionMin: 20 * SECOND, electionMax: 21 * SECOND, heartbeat: 20 * SECOND },
    clients: { ...base.clients, timeout: 20 * SECOND, patience: 60 * SECOND },
  };
}
