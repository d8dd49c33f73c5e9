/** Opening, playing, and closing the comparison of two runs. */
import { RUN_LIMITS } from '../engine/share/run-limits';
import { type AnyRun, MILLISECOND, type Microseconds, type Run } from '../engine/sim';
import type { ContrastScene } from '../engine/trace/compare/contrast';
import { type AppState, branchesOf, type ComparedWith, comparedBranch, newlyOpened } from './app-state';
import { branchLeftBehind, nextBranchName } from './branch-list';
import type { LinkCodec } from './link-codec-type';
import { pause, pauseAt, playTo } from './playback/playback';
import { isSameRun } from './run-relations';
import { openBranch } from './session-actions';
import {
  keepInHistory,
  patchAppState,
  returnTime,
  type StoreInternals,
  showNotice,
  syncAddressBar,
} from './store-internals';

/** The speed around the decision and the outcome, as virtual time divided by real time. */
const SLOW = 1 / 60;
/** The most real milliseconds that the stretch between them takes. */
const BETWEEN_MS = 6000;
/** How long the two pictures stand still first, so that the reader can take them in, in real milliseconds. */
const LEAD_MS = 900;

const UNNAMED = { id: 0, name: '', title: null };

export function openComparison(core: StoreInternals, other: ComparedWith, leftAt: Microseconds | null, isNew = true) {
  const { session } = core.state.getState();
  if (isNew) pause(core);
  patchAppState(core, 'view', {
    comparison: { ...other, run: session.run, leftAt, isNew },
    sideView: null,
    panel: null,
    selection: null,
    notice: null,
  });
  syncAddressBar(core);
}

/** Opens a comparison without following a link. Back still closes it. */
export function compareWith(core: StoreInternals, other: ComparedWith): void {
  keepInHistory(core);
  openComparison(core, other, returnTime(core));
}

/** Adds the other run of a link as a branch, unless it's one already, and shows it beside the open run. */
export function compareWithLinkedBranch(core: StoreInternals, run: AnyRun | null): void {
  const { session } = core.state.getState();
  if (run === null || run.protocol !== session.run.protocol) {
    showNotice(core, { type: 'badLink', part: 'beside', error: null });
    return;
  }
  const known = branchesOf(session).find((branch) => isSameRun(branch.run, run));
  const branch = known ?? { ...newlyOpened(run), ...nextBranchName(core), leftAt: core.playhead.time, seen: 0 };
  if (known === undefined) patchAppState(core, 'session', { branches: [...session.branches, branch] });
  openComparison(core, { branch: branch.id }, null, false);
}

/** The link's field for the branch beside the run. It's empty if there's none, or if the link would be too long. */
export function linkedBranchField(core: StoreInternals, link: string, { encodeRun }: LinkCodec): string {
  const { run } = comparedBranch(core.state.getState()) ?? {};
  if (run === undefined) return '';
  // Bookmarks and a scenario's text can hold notes, and a comparison shows neither.
  const { bookmarks, text, ...bare } = run as Run;
  const field = `&beside=${encodeRun(bare)}`;
  return link.length + field.length <= RUN_LIMITS.link ? field : '';
}

/** Plays from just before the decision that differs to its outcome. With null, there's no difference to play. */
export function playDifference(core: StoreInternals, scene: ContrastScene | null): void {
  const { comparison } = core.state.getState().view;
  if (comparison === null) return;
  patchAppState(core, 'view', { comparison: { ...comparison, isNew: false } });
  pauseAt(core, scene?.start ?? comparison.leftAt ?? core.playhead.time);
  if (scene === null) return;
  const { start, decidedAt, end } = scene;
  const near = Math.max(decidedAt - start, 10 * MILLISECOND);
  const fast = Math.max(2 * SLOW, (end - decidedAt) / MILLISECOND / BETWEEN_MS);
  const pace = (elapsed: number) => {
    const { time } = core.playhead;
    return elapsed * MILLISECOND * (time < decidedAt + near || time > end - near ? SLOW : fast);
  };
  const { trace } = core.playhead;
  const cancel = playTo(core, { until: end, pace, passesViolations: true });
  if (core.state.getState().playback.playing) core.startDelayMs = LEAD_MS;
  // Pausing keeps the request, but acting, closing, or scrubbing past the outcome ends it.
  const unsubscribe = core.state.subscribe(({ session, view, playback }) => {
    if (session.trace === trace && view.comparison !== null && playback.time <= end && core.playRequest !== null)
      return;
    cancel();
    unsubscribe();
  });
}

/** Closes the comparison and keeps the reader's run. If they haven't acted in it, they're back where they were. */
export function closeComparison(core: StoreInternals): void {
  const leftAt = returnTime(core);
  patchAppState(core, 'view', { comparison: null });
  if (leftAt === null) {
    syncAddressBar(core);
    return;
  }
  // A notice from inside the comparison may name a time that the reader is about to leave.
  patchAppState(core, 'view', { notice: null });
  pauseAt(core, leftAt);
}

/** Closes the comparison and continues with the other run. The reader's run is saved as a branch. */
export function keepOtherRun(core: StoreInternals, run: AnyRun): void {
  const state = core.state.getState();
  const { session } = state;
  const compared = comparedBranch(state);
  // The other run is a variant of the compared branch or of the reader's run, and has the same scenario and queue.
  const branch = compared?.run === run ? compared : { ...(compared ?? session), ...UNNAMED, run, seen: 0 };
  openBranch(core, { ...branch, group: Math.min(session.group, run.config.groups ?? 1), leftAt: core.playhead.time });
  const left = branchLeftBehind(session, core.state.getState().session);
  if (left !== undefined) showNotice(core, { type: 'branchKept', branch: left.id, name: left.title ?? left.name });
  else if (branch !== compared) patchAppState(core, 'view', { notice: null });
}

/** Whether two branches are side by side, but only one of them fit in the link. */
export const leavesOutBranch = ({ view }: AppState, link: string): boolean =>
  view.comparison?.branch !== undefined && !link.includes('&beside=');
