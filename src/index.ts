/**
 * The package's public API. Everything exported here must stay backward compatible, so internal code imports from the
 * other folders instead. All times are simulated microseconds since the start of the run.
 */

import { decodeRecording, traceOfRecording } from './diagnose/recordings';
import { formatRecordingParseError } from './diagnose/recordings/parse-error';
import { createSafetyMonitor, type SafetyMonitor } from './engine/invariants/safety-monitor';
import type { Violation } from './engine/invariants/safety-property';
import { detectProtocol } from './engine/protocols/detect-protocol';
import {
  type Entry,
  entriesBetween,
  type LogIndex,
  type Role,
  type ServerId,
  snapshotLastIndex,
  type Term,
} from './engine/raft';
import { isScenarioText, runFromAnyText } from './engine/scenario-text';
import { fitsInLink } from './engine/share/fits-in-link';
import { forAudience } from './engine/share/for-audience';
import { formatLinkTime } from './engine/share/link-time-format';
import { runFromJson, runToJson } from './engine/share/run-json';
import { encodeRun as linkText } from './engine/share/run-link';
import { validateAction } from './engine/share/validate-run';
import {
  actionsOfRequest,
  allMessagesInFlight,
  type FinishedOperation,
  type Flight,
  type HostStatus,
  keyValueContents,
  type SimulatedCluster as LiveCluster,
  lastActionTime,
  type Microseconds,
  type PendingOperation,
  type Run,
  type RunConfig,
  runOfRaftGroup,
  SECOND,
  type Transition,
  type UngroupedAction,
  withMove,
} from './engine/sim';
import { exportTrace } from './engine/trace/export/export-trace';
import {
  attachTraceObserver,
  clusterAt,
  createTrace,
  forkTrace,
  isImportedRecording,
  traceObserverAt,
  transitionAfter,
  transitionBefore,
  transitionsBetween,
} from './engine/trace/trace-operations';
import type { RaftTrace } from './engine/trace/trace-types';
import { checkBudget, extendOrThrow } from './engine/trace/within-budget';
import type { Result } from './engine/utils';
import { scenarioErrorTexts } from './i18n/en/scenario-text/scenario-errors';

export { type AskOptions, type AskReport, ask } from './ask';
export { type DrawOptions, draw, drawSequenceDiagram, drawSteps, type SequenceOptions } from './draw';
export type { ProofStep, PropertyId, Violation } from './engine/invariants';
export type {
  Command,
  Entry,
  Message,
  Operation,
  RaftOptions as Options,
  Role,
  RuleId,
  RuleSwitch,
  ServerId,
} from './engine/raft';
export type {
  Action,
  Bookmark,
  FinishedOperation,
  Flight,
  LinkQuality,
  Microseconds,
  PendingOperation,
  Run,
  RunConfig,
  ServerSummary,
  Transition,
  TransitionEvent,
  UngroupedAction as PlainAction,
} from './engine/sim';
export { MILLISECOND, SECOND } from './engine/sim';

type Part<T> = T extends readonly unknown[] ? T : T extends object ? { readonly [K in keyof T]?: Part<T[K]> } : T;

/** The settings of a new run. Omitted ones get the site's defaults, which are five servers with the paper's timing. */
export type Setup = Part<RunConfig> & {
  /** From 0 to 2^32 - 1. The same setup, seed and actions always give the same run. */
  readonly seed?: number;
};

/** A snapshot of a cluster at one time. It doesn't change when the simulation continues. */
export interface Cluster {
  readonly time: Microseconds;
  /** Index 0 is S1. */
  readonly servers: readonly ServerState[];
  /** The leader with the newest term among the running servers, or null. */
  readonly leader: ServerState | null;
  readonly clients: readonly ClientState[];
  /** Messages that haven't been delivered or lost yet, including held ones. Actions refer to them by `key`. */
  readonly messages: readonly Flight[];
}

/** A server's state at one time, using the names from the paper's Figure 2. */
export interface ServerState {
  readonly id: ServerId;
  readonly status: HostStatus;
  readonly role: Role;
  readonly currentTerm: Term;
  readonly votedFor: ServerId | null;
  readonly commitIndex: LogIndex;
  readonly lastApplied: LogIndex;
  /** The entries that no snapshot has replaced. */
  readonly log: readonly Entry[];
  /** The key-value store after the applied entries. */
  readonly values: ReadonlyMap<string, string>;
}

export interface ClientState {
  /** Clients are numbered from 1. */
  readonly id: number;
  /** Operations without an answer, oldest first. */
  readonly pending: readonly PendingOperation[];
  /** The latest finished operations, oldest first. */
  readonly finished: readonly FinishedOperation[];
}

/** A run that can be inspected and changed at any point in time. It's simulated on demand. */
export interface Simulation {
  /** The run so far as plain JSON, including all actions. */
  readonly run: Run;
  /** The servers' names, where index 0 is S1. Recordings and scenarios may have custom names. */
  readonly names: readonly string[];
  /** The current time. */
  readonly time: Microseconds;
  /** The cluster at the current time. */
  readonly now: Cluster;
  /** Jumps forward or backward to a point in time. */
  seek(time: Microseconds): Cluster;
  /**
   * Advances to the next time at which something happens, and returns its transitions. Empty if nothing more happens.
   */
  step(): readonly Transition[];
  /** Goes back to the previous time at which something happened, or to the start. */
  stepBack(): readonly Transition[];
  /**
   * Steps until `look` returns a truthy value, as in `({ leader }) => leader`, and returns that value. Throws if
   * nothing is found within the given virtual time, which defaults to ten seconds.
   */
  waitFor<Found>(look: (cluster: Cluster) => Found, within?: Microseconds): NonNullable<Found>;
  /**
   * Applies an action one microsecond from now and advances to it, discarding any later actions. Throws if the action
   * is invalid. Taking over from a scenario can add set-up actions, which take a microsecond each.
   */
  act(action: UngroupedAction): Cluster;
  /** The transitions between two times, inclusive. By default, it returns all of them up to now. */
  transitions(from?: Microseconds, to?: Microseconds): readonly Transition[];
  /** The first violation of each safety property until now. Correct Raft has none. */
  violations(): readonly Violation[];
}

/** A new run without actions. Throws a RangeError that names the field if the setup is invalid. */
export function createRun({ seed = 0, ...config }: Setup = {}): Run {
  return orThrow(runFromJson(JSON.stringify({ version: 1, seed, config, actions: [] })));
}

/**
 * Opens a run at its start.
 *
 * @param group selects one of several Raft groups on the same servers
 */
export function simulate(run: Run, group = 1): Simulation {
  // The reader of run files would fill in an empty object with defaults, which hides the caller's mistake.
  if (!run?.config) throw new TypeError('simulate needs a run, such as one from createRun or readRun');
  const whole = orThrow(runFromJson(runToJson(run)));
  if (!Number.isInteger(group) || group < 1 || group > whole.config.groups) {
    throw new RangeError(`group must be between 1 and ${whole.config.groups}`);
  }
  return new Player(createTrace(runOfRaftGroup(whole, group)), whole, group);
}

/**
 * Reads a run from a link, from JSON, or from a scenario's source. `time` is the time in the link or the end of the
 * scenario's last line, or else 0. Throws a RangeError if the text is invalid.
 */
export function readRun(text: string): { readonly run: Run; readonly time: Microseconds } {
  const protocol = isScenarioText(text) ? null : detectProtocol(text);
  if (protocol !== null) throw new RangeError(`This is a run of ${protocol}, and this plays runs of Raft.`);
  const { run, time } = orThrow(runFromAnyText(text, scenarioErrorTexts.error));
  return { run: run as Run, time: time ?? 0 };
}

/**
 * A link that opens a run at a given time. Throws a RangeError if the run is too large for a link.
 *
 * @param page the URL of a Raftarium site. If it's omitted, the link starts with `#`.
 * @param options `withNotes` includes the speaker notes and marking guides
 */
export function linkTo(
  run: Run,
  time: Microseconds = 0,
  page = '',
  options: { readonly withNotes?: boolean } = {},
): string {
  const shared = options.withNotes ? run : forAudience(run);
  if (!fitsInLink(shared, linkText)) throw new RangeError('This run is too large for a link.');
  return `${page}#run=${linkText(shared)}${time > 0 ? `&t=${formatLinkTime(time)}` : ''}`;
}

/**
 * Writes a run up to `until` as raft-trace/1, using its first Raft group if it has several. `write` receives each line
 * without a line break.
 */
export function writeTrace(run: Run, until: Microseconds, write: (line: string) => void): void {
  const first = runOfRaftGroup(run, 1);
  checkBudget(first, until);
  exportTrace(first, until, write);
}

/**
 * Opens a raft-trace/1 recording of another Raft implementation at its end. It can be inspected and checked, but not
 * changed. Throws a RangeError that names the line and the field if the text is invalid.
 */
export function readTrace(text: string): Simulation {
  const decoded = decodeRecording(text);
  if (!decoded.ok) throw new RangeError(formatRecordingParseError(decoded.problem));
  const trace = traceOfRecording(decoded.recording, 'trace', null);
  const player = new Player(trace, trace.run, 1);
  player.seek(trace.source.end);
  return player;
}

function orThrow<T>(result: Result<T>): T {
  if (!result.ok) throw new RangeError(result.error);
  return result.value;
}

class Player implements Simulation {
  run: Run;
  time: Microseconds = 0;
  private seen: Cluster | null = null;
  private trace: RaftTrace;
  private readonly group: number;

  constructor(trace: RaftTrace, run: Run, group: number) {
    this.trace = trace;
    this.run = run;
    this.group = group;
  }

  get names(): readonly string[] {
    return (
      this.trace.source.origin?.nodes ?? this.now.servers.map(({ id }) => this.run.config.names?.[id - 1] ?? `S${id}`)
    );
  }

  get now(): Cluster {
    this.seen ??= stateOf(clusterAt(this.trace, this.time), this.time);
    return this.seen;
  }

  seek(time: Microseconds): Cluster {
    if (!Number.isInteger(time) || time < 0) throw new RangeError(`${time} is not a time in whole microseconds`);
    extendOrThrow(this.trace, time);
    this.time = Math.min(time, this.trace.source.end);
    this.seen = null;
    return this.now;
  }

  step(): readonly Transition[] {
    return this.goTo(this.next());
  }

  stepBack(): readonly Transition[] {
    const before = transitionBefore(this.trace, this.time);
    if (before === null) this.seek(0);
    return this.goTo(before);
  }

  private next(): Transition | null {
    const next = transitionAfter(this.trace, this.time);
    // A run that has used up its budget must not look like one that has come to rest.
    if (next === null) extendOrThrow(this.trace, this.time + 1);
    return next;
  }

  private goTo(transition: Transition | null): readonly Transition[] {
    if (transition === null) return [];
    this.time = transition.at;
    this.seen = null;
    return this.transitions(this.time);
  }

  waitFor<Found>(look: (cluster: Cluster) => Found, within: Microseconds = 10 * SECOND): NonNullable<Found> {
    const latest = this.time + within;
    for (;;) {
      const found = look(this.now);
      if (found) return found;
      const next = this.next();
      if (next === null || next.at > latest) {
        throw new Error(`Nothing was found up to ${formatLinkTime(latest)} ms of virtual time.`);
      }
      this.goTo(next);
    }
  }

  act(action: UngroupedAction): Cluster {
    if (isImportedRecording(this.trace)) throw new Error('A recording can be looked at, but not acted on.');
    const checked = orThrow(validateAction(action, this.now.servers.length)) as UngroupedAction;
    const from = this.time + 1;
    const run = withMove(this.run, from, actionsOfRequest(this.run, from, checked), { group: this.group });
    const at = lastActionTime(run);
    const trace = forkTrace(this.trace, runOfRaftGroup(run, this.group));
    extendOrThrow(trace, at);
    this.trace = trace;
    this.run = run;
    return this.seek(at);
  }

  transitions(from: Microseconds = 0, to: Microseconds = this.time): readonly Transition[] {
    extendOrThrow(this.trace, to);
    return transitionsBetween(this.trace, from - 1, to);
  }

  violations(): readonly Violation[] {
    if (this.trace.companion === null) attachTraceObserver(this.trace, createSafetyMonitor);
    const named = (text: string) => text.replace(/\bS(\d)\b/g, (usual, id) => this.run.config.names?.[id - 1] ?? usual);
    const found = (traceObserverAt(this.trace, this.time) as SafetyMonitor).violations();
    return found.map((violation) => ({ ...violation, text: named(violation.text) }));
  }
}

/** Copies the parts of the cluster that the simulation changes in place. */
function stateOf(cluster: LiveCluster, time: Microseconds): Cluster {
  const servers = cluster.hosts.map(({ server, status, store }): ServerState => {
    const { id, role, currentTerm, votedFor, commitIndex, lastApplied, log } = server;
    const first = snapshotLastIndex(server) + 1;
    return {
      id,
      status,
      role,
      currentTerm,
      votedFor,
      commitIndex,
      lastApplied,
      // Computed on demand, because a log may be long and most callers do not need it.
      get log() {
        return entriesBetween(log, first, log.index);
      },
      values: keyValueContents(store),
    };
  });
  const leaders = servers.filter(({ role, status }) => role === 'leader' && status === 'up');
  return {
    time,
    servers,
    leader: leaders.toSorted((a, b) => b.currentTerm - a.currentTerm)[0] ?? null,
    clients: cluster.clients.map(({ id, pending, recent }) => ({ id, pending: [...pending], finished: [...recent] })),
    messages: allMessagesInFlight(cluster),
  };
}
