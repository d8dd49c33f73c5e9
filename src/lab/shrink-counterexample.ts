/**
 * Shortens a run that violates a property, so that it is easy to watch: fewer actions, fewer servers, default options,
 * even intervals. Each candidate is simulated, and accepted only if it violates the same property and is not longer.
 */
import { emptyRun } from '../engine/protocols/default-config';
import { protocolIdOf } from '../engine/protocols/kit-registry';
import {
  type Action,
  type AnyRun,
  MILLISECOND,
  type RecordedAction,
  type Run,
  type RunConfig,
  SECOND,
} from '../engine/sim';
import { counterexampleLength, type findFirstViolation, type ViolatingRun } from './fuzz';
import { loadMonitoredProtocol, violationFinderFor } from './monitored-protocol';
import { runNestedGeneratorTask } from './run-generator-task';

/** The shortest run so far. */
export interface CounterexampleShrinkProgress {
  readonly best: ViolatingRun;
}

/**
 * Shrinks each of the findings, of which there must be at least one, and returns the shortest result.
 *
 * @param customJudge replaces the usual check for violations, for runs of user code
 * @param usual creates the configuration that the page would give a new cluster
 */
export function* shrinkCounterexamples(
  findings: readonly ViolatingRun[],
  customJudge: typeof findFirstViolation | null = null,
  usual: DefaultConfigFactory = usualFor(findings[0].run),
): Generator<CounterexampleShrinkProgress, CounterexampleShrinkProgress, void> {
  let best: ViolatingRun | null = null;
  const [first] = findings;
  const judgeRun =
    customJudge ??
    violationFinderFor(
      yield* runNestedGeneratorTask(loadMonitoredProtocol(protocolIdOf(first.run as AnyRun)), { best: first }),
    );
  for (const finding of findings) {
    const shrinker = new Shrinker(finding, judgeRun, usual);
    for (const _ of shrinker.shrink()) yield { best: best ?? shrinker.best };
    if (best === null || isShorter(shrinker.best, best)) best = shrinker.best;
  }
  return { best: best ?? first };
}

const isShorter = (one: ViolatingRun, other: ViolatingRun): boolean =>
  (counterexampleLength(one) - counterexampleLength(other) || one.violation.at - other.violation.at) < 0;

class Shrinker {
  best: ViolatingRun;

  private readonly judge: typeof findFirstViolation;
  private readonly defaultConfig: DefaultConfigFactory;

  constructor(finding: ViolatingRun, judgeRun: typeof findFirstViolation, usual: DefaultConfigFactory) {
    this.best = finding;
    this.judge = judgeRun;
    this.defaultConfig = usual;
  }

  *shrink(): Generator<void, void, void> {
    this.trim();
    for (let length = Number.POSITIVE_INFINITY; counterexampleLength(this.best) < length;) {
      length = counterexampleLength(this.best);
      yield* this.removeBlocks();
      yield* this.removePairs();
      yield* this.simplifyConfig();
    }
    if (this.best.run.config.timing.electionMin >= SECOND) yield* this.equalizeIntervals();
    else yield* this.moveActionsEarlier();
  }

  /** Removes blocks of consecutive actions, from large to small. */
  private *removeBlocks(): Generator<void, void, void> {
    for (let size = counterexampleLength(this.best); size >= 1; size = size > 1 ? Math.ceil(size / 2) : 0) {
      for (let start = 0; start < counterexampleLength(this.best);) {
        const { actions } = this.best.run;
        const kept = [...actions.slice(0, start), ...actions.slice(start + size)];
        if (!(yield* this.try({ ...this.best.run, actions: kept }))) start += size;
      }
    }
  }

  /** Tries removing each pair of actions, because some can only go together, such as a cut and its repair. */
  private *removePairs(): Generator<void, void, void> {
    for (let i = 0; i < counterexampleLength(this.best); i++) {
      for (let j = i + 1; j < counterexampleLength(this.best) && counterexampleLength(this.best) <= PAIRS_MOST; j++) {
        const actions = this.best.run.actions.filter((_, at) => at !== i && at !== j);
        yield* this.try({ ...this.best.run, actions });
      }
    }
  }

  /** Sets each interval between actions to `STEP`, unless the violation depends on it. */
  private *equalizeIntervals(): Generator<void, void, void> {
    for (let i = 0; i < counterexampleLength(this.best); i++) {
      const { actions } = this.best.run;
      const gap = actions[i].at - (actions[i - 1]?.at ?? 0);
      if (gap !== STEP) yield* this.try({ ...this.best.run, actions: moved(actions, i, STEP - gap) }, true);
    }
  }

  /** Moves each action earlier, as long as the violation doesn't come later. */
  private *moveActionsEarlier(): Generator<void, void, void> {
    for (let i = 0; i < counterexampleLength(this.best); i++) {
      for (let by = MAX_TIME_SHIFT; by >= GRID; by = Math.floor(by / 2 / GRID) * GRID) {
        const { actions } = this.best.run;
        const isAfter = actions[i].at - by > (actions[i - 1]?.at ?? 0);
        if (isAfter) yield* this.trySooner({ ...this.best.run, actions: moved(actions, i, -by) });
      }
    }
  }

  /** Accepts the run if it violates the same property no later. */
  private *trySooner(run: Run): Generator<void, void, void> {
    const { violation } = this.best;
    const found = this.judge(run, violation.at);
    yield;
    if (found?.violation.property === violation.property) this.best = found;
  }

  /** Tries the same run with fewer servers and with default settings. */
  private *simplifyConfig(): Generator<void, void, void> {
    for (const run of fewerServers(this.best.run)) yield* this.try(run);
    const { seed, config } = this.best.run;
    const usual = this.defaultConfig(seed, config.servers);
    for (const [name, value] of Object.entries(usual.options)) {
      if (name !== 'off') yield* this.tryWith({ options: { ...this.best.run.config.options, [name]: value } });
    }
    for (const name of ['network', 'disk', 'clients'] as const) yield* this.tryWith({ [name]: usual[name] });
    for (const rule of config.options.off) {
      const { options } = this.best.run.config;
      yield* this.tryWith({ options: { ...options, off: options.off.filter((other) => other !== rule) } });
    }
  }

  private *tryWith(changed: Partial<RunConfig>): Generator<void, void, void> {
    const config = { ...this.best.run.config, ...changed };
    if (JSON.stringify(config) !== JSON.stringify(this.best.run.config)) yield* this.try({ ...this.best.run, config });
  }

  /** Accepts the run if it violates the same property. Returns whether it does. */
  private *try(run: Run, longer = false): Generator<void, boolean, void> {
    const { violation } = this.best;
    // With an action removed, the violation may come later. Twice the time is plenty, and keeps the search short.
    const found = this.judge(run, violation.at * 2 + (longer ? STEP : 0));
    yield;
    if (found === null || found.violation.property !== violation.property) return false;
    this.best = found;
    this.trim();
    return true;
  }

  /** Drops the actions after the violation. */
  private trim(): void {
    const { run, violation } = this.best;
    const actions = run.actions.filter(({ at }) => at <= violation.at);
    this.best = { run: { ...run, actions }, violation };
  }
}

/** Time between actions, long enough to see the effect of each. */
const STEP = 100 * MILLISECOND;

/** The most that an action is moved earlier at once. `GRID` is the least. */
const MAX_TIME_SHIFT = 320 * MILLISECOND;
const GRID = 5 * MILLISECOND;

/** Maximum number of actions for which all pairs are tried. */
const PAIRS_MOST = 24;

function moved(actions: readonly RecordedAction[], from: number, by: number): RecordedAction[] {
  return actions.map((recorded, i) => (i < from ? recorded : { ...recorded, at: recorded.at + by }));
}

/** Creates the default configuration of a cluster, which a shrunk run uses where it can. */
type DefaultConfigFactory = (seed: number, servers: number) => AnyRun['config'];

const usualFor =
  (run: Run): DefaultConfigFactory =>
  (seed, servers) => ({
    ...emptyRun(protocolIdOf(run as AnyRun), seed, servers).config,
    clients: run.config.clients,
  });

/**
 * The run without its last server. Empty if the run has three servers or fewer, an initial state, or an action that
 * adds a server or may use the last one.
 */
function fewerServers(run: Run): readonly Run[] {
  const { servers, voters } = run.config;
  if (
    servers <= 3 ||
    run.config.initial !== null ||
    run.actions.some(({ action }) => actionMentionsServer(action, servers))
  )
    return [];
  return [{ ...run, config: { ...run.config, servers: servers - 1, voters: voters >= servers - 1 ? 0 : voters } }];
}

function actionMentionsServer(action: Action, server: number): boolean {
  return (
    JSON.stringify(action, (key, value) => (key === 'message' ? null : value)).includes(String(server)) ||
    action.type === 'addServer'
  );
}
