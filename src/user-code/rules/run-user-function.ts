/**
 * Simulates runs in which servers use a reader's function to decide. Whenever its answer differs from Raft's, that
 * answer becomes an action, so the run can be replayed without the function.
 */
import type { ServerId, Term } from '../../engine/cluster-model';
import type { DecisionAnswer, DecisionAnswerOf, DecisionId, DecisionOverride, RuleId } from '../../engine/raft';
import {
  advanceCluster,
  createRaftCluster,
  type Microseconds,
  type RecordedAction,
  type Run,
  type SimulatedCluster,
  type TransitionObserver,
} from '../../engine/sim';
import { createUserFunctionCaller, recordUserFunctionCall, type UserFunctionCaller } from './call-user-function';
import { type ConsoleLine, formatConsoleValue } from './console';
import type { RecordedUserFunctionCall } from './inspect-call';
import type { UserFunctionSource } from './user-functions';

/** An answer that Raft would not have given. */
export interface DeviationFromRaft {
  readonly at: Microseconds;
  readonly server: ServerId;
  /** The sender of the message being decided on, or null if there's no message. */
  readonly about: ServerId | null;
  /** The server's term. `voted` is who it had voted for. */
  readonly term: Term;
  readonly voted: ServerId | null;
  readonly decision: DecisionAnswer;
  /** The Raft rule that calls for a different answer. */
  readonly rule: RuleId;
  readonly call: RecordedUserFunctionCall;
}

export interface UserFunctionSimulation {
  /** The same run, with each answer that differs from Raft's as an action. */
  readonly run: Run;
  readonly differences: readonly DeviationFromRaft[];
  /**
   * One sample call to the user's function for each rule that Raft itself would have applied. Together, they cover most
   * of the function's lines.
   */
  readonly samples: ReadonlyMap<RuleId, RecordedUserFunctionCall>;
  /** How many decisions the function made, not counting those that it left to Raft. */
  readonly decisions: number;
}

let last: { readonly key: string; readonly ask: UserFunctionCaller } | null = null;

/** Compiles a function. The last result is cached, because fuzzing simulates thousands of runs with the same source. */
function cachedCaller(written: UserFunctionSource): UserFunctionCaller {
  const key = `${written.id} ${written.source}`;
  if (last?.key !== key) last = { key, ask: createUserFunctionCaller(written) };
  return last.ask;
}

/** A decision override that calls the function, without recording anything. */
export function userFunctionDecisionOverride(written: UserFunctionSource): DecisionOverride {
  const ask = cachedCaller(written);
  return (decision, own, server, message) => (ask(decision, server, message) ?? own).answer;
}

/**
 * Calls the user's function and reports what it prints. If one step needs several decisions, only the first one prints.
 */
function askAloud(
  written: UserFunctionSource,
  cluster: SimulatedCluster,
  print: (line: ConsoleLine) => void,
): UserFunctionCaller {
  let caller = { server: 0, decision: '' };
  let first = { ...caller, at: -1 };
  const ask = createUserFunctionCaller(written, (text) => {
    if (first.at !== cluster.time) first = { ...caller, at: cluster.time };
    if (first.decision === caller.decision) print({ at: cluster.time, server: caller.server, text });
  });
  return (decision, server, message) => {
    caller = { server: server.id, decision };
    return ask(decision, server, message);
  };
}

interface Watchers {
  readonly observe?: TransitionObserver;
  readonly print?: (line: ConsoleLine) => void;
}

/** Plays a run up to a time. Throws a `UserCodeException` if the function fails. */
export function simulateUserFunction(
  run: Run,
  until: Microseconds,
  written: UserFunctionSource,
  { observe, print }: Watchers = {},
): UserFunctionSimulation {
  const cluster = createRaftCluster(run);
  const ask = print === undefined ? cachedCaller(written) : askAloud(written, cluster, print);
  const differences: DeviationFromRaft[] = [];
  /** `taken` holds the times that already have an event, and `since` the earliest time for each deviation's action. */
  const taken: Microseconds[] = [];
  const since: Microseconds[] = [];
  const asked = new Map<string, Microseconds>();
  const samples = new Map<RuleId, RecordedUserFunctionCall>();
  let decisions = 0;
  const decide: DecisionOverride = (decision, own, server, message) => {
    const reply = ask(decision, server, message);
    if (reply === undefined) return own.answer;
    const { answer, returned } = reply;
    const call = () => recordUserFunctionCall(written, server, message, formatConsoleValue(returned));
    decisions++;
    if (!samples.has(own.rule)) samples.set(own.rule, call());
    const kind = `${server.id} ${decision}`;
    if (answer !== own.answer) {
      differences.push({
        at: cluster.time,
        server: server.id,
        about: message?.from ?? null,
        term: server.currentTerm,
        voted: server.votedFor,
        decision: toDecisionAnswer(decision, answer),
        rule: own.rule,
        call: call(),
      });
      since.push(asked.get(kind) ?? 0);
    }
    asked.set(kind, cluster.time);
    return answer;
  };
  const look = (transition: Parameters<TransitionObserver>[0], now: SimulatedCluster) => {
    taken.push(transition.at);
    return observe?.(transition, now);
  };
  advanceCluster(cluster, run, until, look, decide);
  if (differences.length === 0) return { run, differences, samples, decisions };
  const actions = actionsFor(differences, since, new Set(taken));
  const all = [...run.actions, ...actions].sort((a, b) => a.at - b.at);
  return { run: { ...run, actions: all }, differences, samples, decisions };
}

const toDecisionAnswer = <D extends DecisionId>(type: D, answer: DecisionAnswerOf<D>) =>
  ({ type, answer }) as unknown as DecisionAnswer;

/** Schedules each deviation as an action at the last free microsecond before it, so that no other event moves. */
function actionsFor(
  differences: readonly DeviationFromRaft[],
  since: readonly Microseconds[],
  taken: Set<Microseconds>,
): RecordedAction[] {
  return differences.flatMap(({ at, server, decision }, i) => {
    let free = at - 1;
    while (taken.has(free)) free--;
    // There's no free microsecond between the two decisions. That's so rare that the replay can leave the second one to
    // Raft.
    if (free <= since[i]) return [];
    taken.add(free);
    return [{ at: free, action: { type: 'decide', server, decision } }];
  });
}
