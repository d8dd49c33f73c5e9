/** Fuzzes a user's function with random failures, and looks for a short run that the function causes to fail. */
import { createSafetyMonitor } from '../../engine/invariants/safety-monitor';
import type { Violation } from '../../engine/invariants/safety-property';
import type { RuleId, RuleSwitch } from '../../engine/raft';
import {
  createRaftCluster,
  MILLISECOND,
  type Microseconds,
  type Run,
  SECOND,
  type TransitionObserver,
  withRecordedAction,
} from '../../engine/sim';
import { findFirstViolation, type ViolatingRun } from '../../lab/fuzz';
import { exploreSearchSpace } from '../../lab/guided-search';
import { faultFreeRun } from '../../lab/raft/chaos-runs';
import { raftCornerCaseSpace } from '../../lab/raft/corner-case-space';
import { runNestedGeneratorTask } from '../../lab/run-generator-task';
import { shrinkCounterexamples } from '../../lab/shrink-counterexample';
import type { UserFunctionCallReport } from './call-report';
import { FUZZ_RUN_DURATION, nthFuzzRun, raftOptionsForExercise } from './demo-and-fuzz-runs';
import { catchUserCodeException, type UserCodeFailedResult } from './errors';
import { inspectUserFunctionCall, type RecordedUserFunctionCall } from './inspect-call';
import {
  type DeviationFromRaft,
  simulateUserFunction,
  type UserFunctionSimulation,
  userFunctionDecisionOverride,
} from './run-user-function';
import type { UserFunctionId, UserFunctionSource } from './user-functions';

export interface FunctionFuzzInput extends UserFunctionSource {
  readonly seed: number;
  /** The maximum number of random clusters to try. Fuzzing stops early once it has enough findings. */
  readonly runs: number;
  /** The maximum number of guided search rounds for a function that differs from Raft. */
  readonly corners?: number;
}

/** A run in which the function deviates from Raft. `because` is the deviation to blame. */
type Finding = { readonly run: Run; readonly because: DeviationFromRaft } & (
  | { readonly type: 'broken'; readonly violation: Violation }
  /** The cluster makes no progress, even though a majority is available. */
  | { readonly type: 'stuck'; readonly what: 'leader' | 'commit' }
  /** The function differs from Raft, but nothing broke. */
  | { readonly type: 'differs'; readonly clusters: number }
);

interface PassedVerdict {
  readonly type: 'right';
  readonly clusters: number;
  readonly decisions: number;
}

export type FunctionFuzzResult =
  (Finding & { readonly call: UserFunctionCallReport }) | PassedVerdict | UserCodeFailedResult;

/** Fuzzing continues after the first finding, because a later one may be shorter. */
const MAX_FINDINGS = 4;

/** Whether a run's cluster is small. A larger one is shown only if no small one goes wrong. */
const isSmall = ({ run }: Pick<ViolatingRun, 'run'>): boolean => run.config.servers <= 5;

/** Fuzzes a function, reporting the number of clusters tried as progress. */
export const fuzzUserFunction = (hunt: FunctionFuzzInput): Generator<number, FunctionFuzzResult, void> =>
  catchUserCodeException(searchAndInspect(hunt));

function* searchAndInspect(hunt: FunctionFuzzInput): Generator<number, FunctionFuzzResult, void> {
  const samples = new Map<RuleId, RecordedUserFunctionCall>();
  const found = yield* search(hunt, samples);
  return found.type === 'right'
    ? found
    : { ...found, call: inspectUserFunctionCall(hunt, found.because.call, samples.values()) };
}

/** @param samples is filled with one sample call for each rule */
function* search(
  hunt: FunctionFuzzInput,
  samples: Map<RuleId, RecordedUserFunctionCall>,
): Generator<number, Finding | PassedVerdict, void> {
  const { seed, runs, corners = 9 } = hunt;
  const calm = faultFreeRun(seed, 5, raftOptionsForExercise(hunt.id));
  const stuck = stuckIn(calm, hunt);
  if (stuck !== null) return stuck;
  let findings: ViolatingRun[] = [];
  let differs: { readonly played: UserFunctionSimulation; readonly because: DeviationFromRaft } | null = null;
  let decisions = 0;
  for (let i = 0; i < runs && findings.filter(isSmall).length < MAX_FINDINGS; i++) {
    const run = nthFuzzRun(hunt.id, seed, i);
    if (findings.length > 0 && !isSmall({ run })) continue;
    const { broken, played } = judgeWritten(run, FUZZ_RUN_DURATION, hunt);
    decisions += played.decisions;
    for (const [rule, call] of played.samples) if (!samples.has(rule)) samples.set(rule, call);
    if (broken !== null) findings.push(broken);
    const [because] = played.differences;
    const isBetter =
      differs === null || (isSmall({ run }) && (!isSmall(differs.played) || because?.at < differs.because.at));
    if (because !== undefined && isBetter) differs = { played, because };
    yield i + 1;
  }
  if (differs === null) return { type: 'right', clusters: runs, decisions };
  if (findings.length === 0) {
    const late = stuckIn(splitVoteRun(calm), hunt) ?? stuckIn(bareMajorityRun(calm), hunt);
    if (late !== null) return late;
  }
  const judge = (run: Run, until: Microseconds) => judgeWritten(run, until, hunt).broken;
  // Random runs rarely reach corner cases, so the guided search looks for one where the deviation causes a violation.
  for (let round = 0; round < corners && !findings.some(isSmall); round++) {
    const corners = { seed: GUIDED_SEARCH_SEED, off: [], like: SEARCH_RULES[hunt.id], round };
    const steps = exploreSearchSpace(
      raftCornerCaseSpace(corners, { decide: userFunctionDecisionOverride(hunt), judge }),
      {
        ...corners,
        moves: 20_000,
      },
    );
    findings.push(...(yield* runNestedGeneratorTask(steps, runs)).findings);
  }
  if (findings.some(isSmall)) findings = findings.filter(isSmall);
  if (findings.length === 0)
    return { type: 'differs', run: differs.played.run, because: differs.because, clusters: runs };
  return explainViolation((yield* runNestedGeneratorTask(shrinkCounterexamples(findings, judge), runs)).best, hunt);
}

/** A seed with which the guided search finds violations quickly. */
const GUIDED_SEARCH_SEED = 4;

/** For each function, the rule switches whose guided search is likely to expose its mistakes. */
const SEARCH_RULES: Readonly<Record<UserFunctionId, readonly RuleSwitch[]>> = {
  grantVote: ['noElectionRestriction'],
  countVotes: ['quorumHalf'],
  acceptEntries: ['noConsistencyCheck'],
  keepEntries: ['noTruncate'],
  commitEntries: ['commitOldTerm'],
  standForElection: ['noPersistVote'],
  persist: ['noPersistVote', 'noPersistTerm'],
  takeSnapshot: ['snapshotRules'],
};

/** The first violation in a run whose servers use the function to decide. */
function judgeWritten(run: Run, until: Microseconds, written: UserFunctionSource) {
  const monitor = createSafetyMonitor(createRaftCluster(run));
  const observe: TransitionObserver = (transition, cluster) => {
    monitor.observe(transition, cluster);
    return monitor.violations().length === 0;
  };
  const played = simulateUserFunction(run, until, written, { observe });
  const [violation] = monitor.violations();
  return { played, broken: violation === undefined ? null : { run, violation } };
}

/** The run with the function's answers as actions, and the last answer that the violation depends on. */
function explainViolation({ run, violation }: ViolatingRun, written: UserFunctionSource): Finding {
  const played = simulateUserFunction(run, violation.at, written);
  const because = played.differences.findLast(({ decision, server }) => {
    const actions = played.run.actions.filter(
      ({ action }) => action.type !== 'decide' || action.server !== server || action.decision !== decision,
    );
    return findFirstViolation({ ...played.run, actions }, violation.at)?.violation.property !== violation.property;
  });
  // If the violation depends on no single answer, blame the first deviation.
  return { type: 'broken', run: played.run, violation, because: because ?? played.differences[0] };
}

/** A run in which all the servers start an election at once. */
const splitVoteRun = (calm: Run): Run => withRecordedAction(calm, 20 * MILLISECOND, { type: 'alignTimers' });

/** A run in which the first leader and one follower crash, leaving three of five servers. */
const bareMajorityRun = (calm: Run): Run =>
  (
    [
      [20 * MILLISECOND, { type: 'expireTimer', server: 1 }],
      [SECOND, { type: 'crash', server: 1 }],
      [SECOND + 1, { type: 'crash', server: 2 }],
    ] as const
  ).reduce((run, [at, action]) => withRecordedAction(run, at, action), calm);

/** How long a majority may take to elect a leader and store a value. */
const PROGRESS_TIMEOUT = 4 * SECOND;

function stuckIn(run: Run, written: UserFunctionSource): Finding | null {
  const since = run.actions.at(-1)?.at ?? 0;
  let hasLeader = false;
  let hasAnswer = false;
  const observe: TransitionObserver = ({ at, after, events }) => {
    if (at <= since) return true;
    hasLeader ||= after?.role === 'leader';
    hasAnswer ||= events.some((event) => event.type === 'return' && event.status === 'ok');
    return !hasAnswer;
  };
  const played = simulateUserFunction(run, since + PROGRESS_TIMEOUT, written, { observe });
  const because = played.differences.find(({ at }) => at > since);
  if (hasAnswer || because === undefined) return null;
  return { type: 'stuck', what: hasLeader ? 'commit' : 'leader', run: played.run, because };
}
