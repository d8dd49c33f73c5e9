/** Operations on the current run, such as acting, undoing, switching branches, and opening another run. */

import type { FoundMistake } from '../diagnose/causes';
import { withRulesDisabled } from '../engine/protocols/default-config';
import { actionsToTurnOff } from '../engine/protocols/raft/without-rule';
import type { RuleSwitch } from '../engine/raft';
import { fitsInLink } from '../engine/share/fits-in-link';
import { roundestTimeBetween } from '../engine/share/link-time-format';
import {
  type AnyAction,
  type AnyCluster,
  type AnyRun,
  type Bookmark,
  BY_HAND_ACTION_TYPES,
  lastActionTime,
  type Microseconds,
  type Move,
  moveAt,
  PREVIEW_EVENTS,
  plannedBy,
  readersLastMove,
  recordedTogether,
  runBefore,
  runOfRaftGroup,
  SECOND,
  withBookmarks,
  withMove,
} from '../engine/sim';
import { refusalInTrace } from '../engine/trace/action-refusal';
import type { ActionRefusalReason } from '../engine/trace/action-refusal-reasons';
import { protocolSupportsAction } from '../engine/trace/supported-actions';
import {
  clearTraceCache,
  clusterAt,
  createTrace,
  extendTrace,
  forkTrace,
  isImportedRecording,
  simulateRun,
  transitionAt,
  transitionsBetween,
} from '../engine/trace/trace-operations';
import type { RaftTrace, Trace } from '../engine/trace/trace-types';
import { errorResult, okResult, type Result } from '../engine/utils';
import { violationBetween } from '../steps/safety-status';
import { branchesOf, newlyOpened, type RunBranch, type RunSession, type ScenarioClimaxState } from './app-state';
import {
  branchesAfterChange,
  branchesAfterSwitch,
  branchesAfterUndo,
  branchLeftBehind,
  idForBookmarks,
  openRunOf,
  temporaryBranchWith,
} from './branch-list';
import { createNewClusterRun, type NewClusterOptions } from './new-cluster-run';
import { actionOutcomeDeadline, actionOutcomeTime } from './playback/action-outcome-time';
import { endOfExchange, finishExchange, frameToMove, playByHand } from './playback/play-by-hand';
import {
  hold,
  isClimaxTaskPending,
  isHeld,
  isInvited,
  isMotionReduced,
  pause,
  pauseAtScenarioClimax,
  play,
  scenarioClimaxTime,
  seek,
  setAutoSpeed,
} from './playback/playback';
import { MAX_PLAYHEAD_TIME, movePlayheadTo } from './playback/playhead';
import { areRelated, isSameRun, isStartOf, playsTheSame } from './run-relations';
import {
  patchAppState,
  replaceSession,
  type StoreInternals,
  showNotice,
  syncAddressBar,
  syncAfterSeek,
  syncStateWithPlayhead,
  type UndoRecord,
  undoableMove,
} from './store-internals';

/**
 * When the user acts in the past, a future with no actions or bookmarks is only saved as a branch if it's longer than
 * this, which is one second of watching at 1/20 speed.
 */
const MIN_KEPT_FUTURE: Microseconds = 50_000;

/** The virtual time that one animation frame covers when playback runs in real time. */
const FRAME: Microseconds = 16_667;
/** A time difference that's too small to notice, even at the slowest speed. */
const NEAR: Microseconds = 500;

/** The climax state for a suggested action that applies at any time, once the reader has taken it. */
const ALWAYS_ACTIVE_CLIMAX: ScenarioClimaxState = {
  from: 0,
  at: 0,
  until: Number.POSITIVE_INFINITY,
  hasTriedSuggestion: true,
  isAsked: true,
};

const UNDO_MAX = 100;

export interface MoveOptions {
  /** Actions that the move needs first, although the reader didn't ask for them. */
  readonly setUp?: readonly AnyAction[];
  /**
   * Set if the reader asked for this earlier, so that `undo` already has a step for it. It either `waited` to become a
   * move of its own, or `joins` the latest move.
   */
  readonly sequel?: 'waited' | 'joins';
}

/** Runs an action on the cluster at the play head, or shows why it's refused. */
export function performAction(core: StoreInternals, action: AnyAction, options: MoveOptions = {}): Result<void> {
  finishExchange(core);
  const reason = action.type === 'inGroup' ? 'noChange' : refusalOfMove(core, action, options);
  if (reason === null) return recordMove(core, [action], options);
  const asked = 'server' in action ? frameToMove(core).servers[action.server - 1] : undefined;
  const newcomers = asked?.leaderActivity?.catchUp?.newcomers;
  showNotice(core, { type: 'refused', reason, action, ...(newcomers && { newcomers }) });
  return errorResult(reason);
}

/** Runs those of the actions that are possible, as one move. The first of them names it. */
export function performTogether(core: StoreInternals, actions: readonly AnyAction[], options: MoveOptions = {}): void {
  finishExchange(core);
  const possible = actions.filter((action) => refusalOfMove(core, action, options) === null);
  if (possible.length > 0) recordMove(core, possible, options);
}

/** Setting a value that the cluster already has is a change if its set-up removes the exceptions to that value. */
function refusalOfMove(core: StoreInternals, action: AnyAction, { setUp = [] }: MoveOptions) {
  const reason = refusalReasonAtPlayhead(core, action, setUp);
  const isSupported = protocolSupportsAction(core.playhead.trace.kit, action.type);
  return reason === 'noChange' && setUp.length > 0 && isSupported ? null : reason;
}

function recordMove(
  core: StoreInternals,
  actions: readonly AnyAction[],
  { setUp = [], sequel }: MoveOptions,
): Result<void> {
  const { playhead } = core;
  const [action] = actions;
  playhead.goal = null;
  const { session, playback } = core.state.getState();
  const { climax } = playback;
  const [wasInvited, wasHeld] = [isInvited(core), isHeld(core)];
  const isOnMessage = ['drop', 'deliver', 'duplicate'].includes(action.type);
  const resumes = isOnMessage && core.interruptedAt === playhead.time && !core.isHeld;
  core.interruptedAt = null;
  const { horizon } = playhead.trace;
  const from = timeToAct(core, session.run);
  const run = withMove(session.run, from, actions, { setUp, joins: sequel === 'joins', group: session.group });
  if (!survivesReload(core, run)) {
    showNotice(core, { type: 'runFull' });
    return errorResult('runFull');
  }
  const time = lastActionTime(run);
  const trace = forkTrace(playhead.trace, runOfRaftGroup(run, session.group));
  const limit = extendTrace(trace, time);
  if (limit !== null) {
    showNotice(core, { type: 'overBudget', limit });
    return errorResult('overBudget');
  }
  // Always keep a future that contains the scenario's climax, however short it is.
  const hasPoint = climax?.hasTriedSuggestion === false && from < climax.at && climax.at <= horizon;
  const isWorthKeeping = hasPoint || isFutureWorthSaving(session.run, horizon, from);
  const kept = isWorthKeeping ? branchesAfterChange(core, run, readersLastMove(run)?.from) : session;
  if (!sequel) core.past = undoStackWithCurrent(core);
  const waiting = session.waiting.filter(({ at }) => at <= playhead.time);
  replaceSession(core, { ...session, ...kept, run, trace, waiting }, time);
  if (core.hasRateOfPlayRequest) setAutoSpeed(core, true);
  // This action replaces the future that contained the climax.
  if (climax !== null && from < climax.from) patchAppState(core, 'playback', { climax: null });
  const branch = branchLeftBehind(session, kept);
  if (branch !== undefined)
    showNotice(core, { type: 'branchKept', branch: branch.id, name: branch.title ?? branch.name });
  else if (!sequel) patchAppState(core, 'view', { notice: null });
  if (playback.playing) {
    syncStateWithPlayhead(core);
    // Encoding the link is slow, so let the browser paint the action first.
    core.environment.afterFrame(() => syncAddressBar(core));
  } else syncAfterSeek(core);
  // Let the next frame only draw the action. Advancing time in that frame too would make the response 50% slower.
  if (playback.playing && core.publisher.isWatched()) core.startDelayMs ||= 1;
  // A run that was already paused stays paused after an action on a message, because the user may want to act on the
  // next one too.
  const waits =
    (wasHeld && !resumes) ||
    (!playback.playing && trace.head.byHand !== undefined) ||
    (!playback.playing && isOnMessage && !resumes);
  const hasTask = core.state.getState().view.task !== null;
  const isShown =
    core.showsOutcomes && !playback.playing && !resumes && !waits && (!hasTask || action.type === 'clientRequest');
  // A steady client load has no single outcome, and pausing would make it look stalled.
  const isSteady = action.type === 'setClients' && action.interval > 0;
  const isAnswered = wasInvited || isShown;
  if (BY_HAND_ACTION_TYPES.includes(action.type)) {
    patchAppState(core, 'playback', { climax: null });
    playByHand(core, action);
  } else if (isAnswered && !isSteady) playToAnswer(core, waits);
  else if (resumes) play(core);
  else if (!waits && (isAnswered || hasTask)) playUnlessStill(core);
  return okResult(undefined);
}

/** A reload reads the run from the URL. Until the link codec has loaded, only the actions can be counted. */
const survivesReload = ({ links }: StoreInternals, run: AnyRun) => fitsInLink(run, links?.encodeRun ?? (() => ''));

/**
 * Plays up to the outcome of the reader's action, or to the deadline if it has none.
 *
 * @param waits whether to stay paused until the reader presses Play
 */
function playToAnswer(core: StoreInternals, waits: boolean): void {
  const { trace, time } = core.playhead;
  const outcome = actionOutcomeTime(trace, time);
  const at = outcome < Number.POSITIVE_INFINITY ? outcome : actionOutcomeDeadline(trace, time);
  const before = core.state.getState().playback.climax;
  const isAsked = before !== null && isClimaxTaskPending(before, time);
  patchAppState(core, 'playback', { climax: { from: time, at, until: at, hasTriedSuggestion: true, isAsked } });
  if (waits) return;
  if (!isMotionReduced(core)) play(core);
  else if (outcome < Number.POSITIVE_INFINITY) seek(core, outcome);
}

/**
 * Why an action would be refused as the next move, or null.
 *
 * @param preparations the actions that would come just before it
 */
export function refusalReasonAtPlayhead(
  core: StoreInternals,
  action: AnyAction,
  preparations: readonly AnyAction[] = [],
): ActionRefusalReason | null {
  return refusalInTrace(
    core.playhead.trace,
    clusterAfter(core, preparations, endOfExchange(core) ?? undefined),
    action,
    core.links,
  );
}

/** What the cluster would be after these actions, by default at the play head. */
export function clusterAfter(
  { playhead }: StoreInternals,
  actions: readonly AnyAction[],
  time = playhead.time,
): AnyCluster {
  const { trace } = playhead;
  const cluster = clusterAt(trace, time);
  if (actions.length === 0) return cluster;
  const added = recordedTogether(time + 1, plannedBy(undefined, actions));
  const run = { ...trace.run, actions: [...trace.run.actions.slice(0, cluster.actionsDone), ...added] };
  return simulateRun(run, time + added.length, null, trace.kit.copy(cluster));
}

/** Undoes the reader's last change, including its effect on branches, or else the last move of an opened link. */
export function undo(core: StoreInternals): void {
  const last = core.past.at(-1);
  const move = undoableMove(core.state.getState().session);
  if (last?.onUndo) core.past.pop()?.onUndo?.();
  else if (last !== undefined) restore(core, last);
  else if (move !== undefined) takeOut(core, move);
  else showNotice(core, { type: 'nothingToUndo' });
}

function restore(core: StoreInternals, last: UndoRecord): void {
  const { session, view } = core.state.getState();
  const { run } = session;
  const before = last.session.run;
  const isBookmarkEdit =
    core.opened === last.opened && run.actions === before.actions && run.bookmarks !== before.bookmarks;
  const kept = branchesAfterUndo(core, last);
  const branches = isBookmarkEdit ? { ...kept, savedAs: idForBookmarks({ ...session, ...kept }) } : kept;
  // A compared branch would mistake the actions of an older run for new ones, and repeat them.
  const isOlder = view.comparison?.run !== last.comparison?.run && run.actions !== before.actions;
  const endsComparison = before.config !== run.config || (isOlder && view.comparison?.branch !== undefined);
  if (before.config !== run.config) resetView(core);
  core.past.pop();
  core.opened = last.opened;
  // Playback that the action started stops when it is undone.
  if (core.state.getState().playback.climax?.hasTriedSuggestion) pause(core);
  replaceSession(core, { ...last.session, ...branches }, last.time, null, endsComparison);
  patchAppState(core, 'playback', { climax: last.climax });
  showNotice(core, isBookmarkEdit ? { type: 'bookmarkUndone' } : { type: 'undone', at: last.time });
  syncAfterSeek(core);
}

function takeOut(core: StoreInternals, { from }: Move): void {
  const { session } = core.state.getState();
  // Later bookmarks describe what the move led to, so they stay with the original run.
  const start = runBefore(session.run, from);
  const replaced = session.branches.findLast(
    (branch) => branch.replacedAt === from && playsTheSame(runBefore(branch.run, from), start),
  );
  const run = replaced?.run ?? start;
  // A run from a link cannot be reopened otherwise, so the original is saved as a branch.
  const losesNothing = branchesOf(session).some((branch) => isStartOf(session.run, branch.run));
  const kept = losesNothing ? { ...session, savedAs: null } : branchesAfterChange(core, run);
  const trace = forkTrace(core.playhead.trace, runOfRaftGroup(run, session.group));
  const time = Math.max(0, Math.min(core.playhead.time, from - 1));
  extendTrace(trace, time);
  const branches = kept.branches.filter((branch) => branch !== replaced);
  replaceSession(core, { ...session, ...kept, branches, run, trace, waiting: [] }, time);
  showNotice(core, { type: 'undone', at: time });
  syncAfterSeek(core);
}

/** Clears whatever referred to the previous cluster. */
function resetView(core: StoreInternals): void {
  patchAppState(core, 'playback', { loop: null, climax: null });
  patchAppState(core, 'view', { selection: null, notice: null, whatIf: null });
}

/** Pauses and switches to another session, which by default has no branches. */
function startSession(
  core: StoreInternals,
  session: Pick<RunSession, 'run' | 'trace' | 'scenario'> & Partial<RunSession>,
  past: UndoRecord[],
  goal: Microseconds | null = null,
): void {
  core.past = past;
  core.opened = {};
  core.playRequest = null;
  core.others.clear();
  pause(core);
  const alone = { ...newlyOpened(session.run), branches: [], current: null, savedAs: null, tree: {} };
  replaceSession(core, { ...alone, ...session }, 0, goal, true);
  resetView(core);
}

/**
 * Opens another run, paused at the given time. The previous run is lost unless it's in `past`.
 *
 * @param kept the parts of the session that carry over
 */
export function openRun(
  core: StoreInternals,
  run: AnyRun,
  time: Microseconds,
  scenario: string | null = null,
  past: UndoRecord[] = [],
  kept: Partial<RunSession> = {},
): void {
  if (kept.tree === undefined) core.branches = 0;
  core.isHeld = false;
  startSession(core, { run, trace: createTrace(runOfRaftGroup(run, 1)), scenario, ...kept }, past, time);
  syncAfterSeek(core);
}

/** What carries over to a run that a link or a file opens. If the run is related, that's like switching branches. */
export function keptFor(core: StoreInternals, run: AnyRun, scenario: string | null): Partial<RunSession> {
  const { session } = core.state.getState();
  const { tree, branches, current, savedAs } = session;
  const isRelated = [session, ...branches].some((one) => areRelated(one, { run, scenario }));
  if (!isRelated || isImportedRecording(session.trace)) return {};
  if (isSameRun(run, session.run)) return { tree, branches, current, savedAs };
  const opened = temporaryBranchWith(branches, run);
  return { tree, ...branchesAfterSwitch(core, run, opened), waiting: opened?.waiting ?? [] };
}

/** Pauses at the given time in a run, opening the run first if it isn't the current one. */
export function showRun(core: StoreInternals, run: AnyRun, time: Microseconds): void {
  core.playRequest = null;
  pause(core);
  if (core.state.getState().session.run === run) seek(core, time);
  else openRun(core, run, time);
}

/** The mistakes found in each recording, stored for as long as `undo` can return to it. */
const mistakesIn = new WeakMap<Trace['source'], readonly FoundMistake[]>();

export const recordingMistakes = ({ source }: Trace): readonly FoundMistake[] => mistakesIn.get(source) ?? [];

/**
 * Opens a recording at its first mistake. If it has none, it opens at the first violation, or else at `time`. `undo`
 * returns to the previous run.
 */
export function openRecording(
  core: StoreInternals,
  trace: Trace,
  mistakes: readonly FoundMistake[] = [],
  time = 0,
): void {
  mistakesIn.set(trace.source, mistakes);
  startSession(core, { run: trace.run, trace, scenario: null }, undoStackWithCurrent(core));
  const violation = violationBetween(trace, 0, trace.source.end);
  movePlayheadTo(core.playhead, mistakes[0]?.at ?? violation?.at ?? time);
  const { name = null, format } = trace.source.origin ?? {};
  if (violation !== null && mistakes.length === 0) showNotice(core, { type: 'broken', violation });
  // The reader asked to see this moment of the logs, and a notice would cover it on a phone.
  else if (format === 'logs') patchAppState(core, 'view', { notice: null });
  else showNotice(core, { type: 'opened', name });
  syncAfterSeek(core);
}

/** Closes the recording and returns to the previous run. */
export function leaveRecording(core: StoreInternals): void {
  pause(core);
  while (core.past.length > 1 && isImportedRecording(core.past[core.past.length - 1].session.trace)) core.past.pop();
  undo(core);
}

/** Swaps in a run with the same past, without interrupting playback. */
export function replaceRunKeepingPast(core: StoreInternals, run: AnyRun): void {
  const { session } = core.state.getState();
  const { time, goal } = core.playhead;
  const trace = forkTrace(core.playhead.trace, runOfRaftGroup(run, session.group));
  extendTrace(trace, time);
  replaceSession(core, { ...session, run, trace }, time, goal);
  syncAfterSeek(core);
}

/**
 * Opens another run. If the user changed the previous one, `undo` returns to it. A scenario's scripted actions, as in a
 * chapter or lecture, don't count as changes.
 */
export function replaceRun(
  core: StoreInternals,
  run: AnyRun,
  time: Microseconds,
  scenario: string | null = null,
): void {
  const { run: left, branches } = core.state.getState().session;
  const isOwn =
    core.past.length + branches.length > 0 || left.bookmarks !== undefined || readersLastMove(left) !== undefined;
  openRun(core, run, time, scenario, isOwn ? undoStackWithCurrent(core) : [], keptFor(core, run, scenario));
  // A run that opens at a violation shows a notice that names it.
  const violation = violationBetween(core.playhead.trace, time - 1, time);
  if (violation !== null) showNotice(core, { type: 'broken', violation });
  else if (isOwn) showNotice(core, { type: 'opened', name: null });
}

/**
 * Opens a new cluster of 3 to 9 servers. It plays at once unless motion is reduced. Without a seed,
 * `createNewClusterRun` chooses one, and by default no client writes until the reader does. With a seed, a client
 * writes by itself if the protocol has `clientsWrite`, as released links expect.
 */
export function openNewCluster(
  core: StoreInternals,
  servers: number,
  seed: number | null = null,
  setup: NewClusterOptions = {},
): void {
  const { run, trace } = core.state.getState().session;
  const same = setup.protocol === undefined ? { protocol: trace.kit.id, code: run.config.code } : {};
  replaceRun(
    core,
    createNewClusterRun(servers, seed, core.environment.randomSeed, { isQuiet: seed === null, ...same, ...setup }),
    0,
  );
  playUnlessStill(core);
}

/** Like `openNewCluster`, but a reader who has paused stays paused, and can direct the first election. */
export function startOver(
  core: StoreInternals,
  servers: number,
  seed?: number | null,
  setup?: NewClusterOptions,
): void {
  const wasHeld = isHeld(core);
  openNewCluster(core, servers, seed, setup);
  if (wasHeld) hold(core);
}

/**
 * Disables exactly these rules from the play head on. If the protocol can't change its rules while running, the run
 * restarts from the beginning instead. Other branches keep their rules.
 *
 * @param isSuggested whether the scenario suggested this change, in which case its task stays visible during the replay
 */
export function setDisabledRules(core: StoreInternals, off: readonly string[], isSuggested = false): void {
  const { session } = core.state.getState();
  if (protocolSupportsAction(session.trace.kit, 'setOptions')) {
    const [options, ...setUp] = actionsToTurnOff(
      clusterAt(session.trace as RaftTrace, core.playhead.time),
      off as RuleSwitch[],
    );
    performAction(core, options, { setUp });
    return;
  }
  openRun(
    core,
    withRulesDisabled(session.run, off),
    0,
    isSuggested ? session.scenario : null,
    undoStackWithCurrent(core),
    { branches: session.branches, current: session.current, tree: session.tree },
  );
  if (isSuggested) patchAppState(core, 'playback', { climax: ALWAYS_ACTIVE_CLIMAX });
  playUnlessStill(core);
}

function playUnlessStill(core: StoreInternals): void {
  if (isMotionReduced(core)) showNotice(core, { type: 'offerPlay' });
  else play(core);
}

/**
 * Makes a branch the open run, and adds the previous run as the newest branch. A saved branch opens as a copy without a
 * name, but editing bookmarks still updates one that was saved for them.
 */
export function openBranch(core: StoreInternals, branch: RunBranch): void {
  const { session } = core.state.getState();
  const saved = session.saved.find(({ id }) => id === branch.id);
  const opened = saved ? undefined : session.branches.find(({ id }) => id === branch.id);
  const kept = branchesAfterSwitch(core, branch.run, opened, true);
  pause(core);
  core.past = undoStackWithCurrent(core);
  core.opened = {};
  const trace = forkTrace(core.playhead.trace, runOfRaftGroup(branch.run, branch.group));
  replaceSession(core, { ...session, ...openRunOf(branch), trace, ...kept }, 0, branch.leftAt, true);
  restoreFuture(core, Math.max(branch.seen, lastActionTime(branch.run)));
  const climax = scenarioClimaxTime(core);
  if (climax === null) patchAppState(core, 'playback', { climax });
  else pauseAtScenarioClimax(core, climax);
  syncAfterSeek(core);
  showNotice(core, { type: opened || saved?.isAutomatic ? 'branchOpened' : 'branchCopied', branch });
}

/** How far ahead a restored run is simulated, which blocks the page. */
const RESTORED_FUTURE_MAX = 60 * SECOND;

/** Simulates up to `until`. The scrubber shows only what has been simulated, so later actions would look lost. */
export function restoreFuture(core: StoreInternals, until: Microseconds): void {
  const { trace, time, goal } = core.playhead;
  if (goal !== null || trace.horizon >= until) return;
  extendTrace(trace, Math.min(until, time + RESTORED_FUTURE_MAX), PREVIEW_EVENTS);
  syncAfterSeek(core);
}

/**
 * Chooses the time at which an action is recorded. A time must identify an exact state, so an action never shares its
 * time with an earlier event. All times before the next transition are equivalent, so this picks the roundest one
 * within the next frame, which makes the shortest link.
 */
function timeToAct({ playhead, state }: StoreInternals, { actions, bookmarks = [], config }: AnyRun): Microseconds {
  const { trace, time } = playhead;
  // A move's tick on the slider leads to its first instant, where a move by hand has done nothing yet.
  const begun = moveAt({ actions }, time);
  const isReplaced = begun?.to === time && BY_HAND_ACTION_TYPES.includes(begun.actions[0].action.type);
  if (isReplaced && bookmarks.every(({ at }) => at !== time)) return begun.from;
  let free = time === 0 || transitionAt(trace, time)?.at === time ? time + 1 : time;
  // Skip any times at which other Raft groups have an action, so that this action doesn't replace theirs.
  if (trace.run.actions.length < actions.length) while (actions.some(({ at }) => at === free)) free++;
  // The state at a bookmark must stay as it was when the bookmark was set.
  while (bookmarks.some(({ at }) => at === free)) free++;
  // Rounding would keep an action that's due now, which belongs to the future that's being replaced.
  if (actions.some(({ at }) => at === free)) return free;
  // No rounding if other groups may have events before the rounder time, or if the last action is very recent.
  if ((config.groups ?? 1) > 1 || free - (actions.findLast(({ at }) => at < free)?.at ?? -NEAR) < NEAR) return free;
  const last = Math.min(MAX_PLAYHEAD_TIME, free + Math.max(NEAR, state.getState().playback.rate * FRAME));
  const ends = [...transitionsBetween(trace, free, last).slice(0, 1), ...bookmarks].filter(({ at }) => at > free);
  return roundestTimeBetween(free, Math.min(last, ...ends.map(({ at }) => at - 1)));
}

function isFutureWorthSaving({ actions, bookmarks = [] }: AnyRun, horizon: Microseconds, time: Microseconds): boolean {
  return horizon - time > MIN_KEPT_FUTURE || [...actions, ...bookmarks].some(({ at }) => at >= time);
}

/** The undo stack with the current session on top. Sessions share keyframes, so this is cheap. */
export function undoStackWithCurrent(core: StoreInternals, onUndo?: () => void): UndoRecord[] {
  const { session, playback, view } = core.state.getState();
  clearTraceCache(session.trace);
  const now = { opened: core.opened, session, time: core.playhead.time, climax: playback.climax, onUndo };
  return [...core.past, { ...now, comparison: view.comparison }].slice(-UNDO_MAX);
}

/**
 * Makes a change that can be undone but doesn't affect the trace.
 *
 * @param continued whether this is part of the previous change, as in typing, so that `undo` reverts both together
 */
export function changeSession(core: StoreInternals, changed: Partial<RunSession>, continued = false): void {
  if (!continued || core.past.length === 0) core.past = undoStackWithCurrent(core);
  patchAppState(core, 'session', { ...changed, undoable: true });
  syncAddressBar(core);
}

export function setBookmarks(core: StoreInternals, bookmarks: readonly Bookmark[], continued = false): void {
  const { session, view } = core.state.getState();
  const run = withBookmarks(session.run, bookmarks);
  // A file can hold more than a link, so its bookmarks may have to shrink in several steps.
  const isShrinking = () =>
    JSON.stringify(run).length <= JSON.stringify(session.run).length && !survivesReload(core, session.run);
  if (!survivesReload(core, run) && !isShrinking()) return void showNotice(core, { type: 'runFull' });
  if (view.notice?.type === 'runFull') patchAppState(core, 'view', { notice: null });
  changeSession(core, { run, savedAs: idForBookmarks(session) }, continued);
}
