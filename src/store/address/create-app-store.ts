import { DEFAULT_PROTOCOL } from '../../engine/protocols/default-protocol';
import { canSwitchRule } from '../../engine/protocols/rule-state';
import { parseScenarioName } from '../../engine/protocols/scenario-name';
import type { AnyRun, Microseconds } from '../../engine/sim';
import { isImportedRecording } from '../../engine/trace/trace-operations';
import { errorResult } from '../../engine/utils';
import { canShowAlgorithm } from '../app-state';
import { type AppStore, createAppStoreWithEnvironment } from '../app-store';
import { compareWithLinkedBranch, openComparison } from '../comparison-actions';
import type { ResolvedScenario, StoreEnvironment } from '../environment-types';
import { isMotionReduced, pause, pauseAt, pauseAtScenarioClimax, play, playIntoClimax } from '../playback/playback';
import { movePlayheadTo } from '../playback/playhead';
import { showRaftGroup } from '../raft-groups';
import { ALGORITHM_ADDRESS, SANDBOX_ADDRESS } from '../route';
import { playsTheSame } from '../run-relations';
import { openNewCluster, replaceRun } from '../session-actions';
import {
  patchAppState,
  returnTime,
  type StoreInternals,
  showNotice,
  syncAddressBar,
  syncAfterSeek,
} from '../store-internals';
import { parseAddress, protocolForNewCluster, shownViewsOf, sideViewOf } from './parse-address';

/** Creates a store that opens the current URL and follows hash changes. An empty hash starts a new cluster. */
export const createAppStore = (environment: StoreEnvironment): AppStore =>
  createAppStoreWithEnvironment(environment, openAddress);

/** Stands in for the link codec until it loads. Without the codec, a URL that contains a run can't be opened. */
const MISSING_LINK_CODEC = { decodeRun: () => errorResult('What reads links is not loaded.') };

/** Opens the run, scenario, or cluster in the URL hash. If there's none that can be opened, opens a new cluster. */
function openAddress(core: StoreInternals): void {
  const hash = core.environment.hash();
  if (hash !== '' && hash === core.address) return;
  core.address = '';
  const state = core.state.getState();
  const isPaneAsked = hash === ALGORITHM_ADDRESS && canShowAlgorithm(state);
  if (state.session.revision > 0 && (hash === SANDBOX_ADDRESS || isPaneAsked)) {
    // The reader's run stays open, and its link replaces the URL.
    if (isPaneAsked) {
      patchAppState(core, 'view', { sideView: 'algorithm' });
      pause(core);
    }
    syncAddressBar(core);
    return;
  }
  // If the Algorithm pane is open, keep it open unless the URL asks for another side view.
  const kept = state.view.sideView === 'algorithm' ? 'algorithm' : null;
  patchAppState(core, 'view', { sideView: sideViewOf(hash) ?? kept });
  const address = parseAddress(hash, core.links ?? MISSING_LINK_CODEC);
  const { compared, beside } = address;
  const isSameRun = address.type === 'run' && isOpen(core, address.run);
  const shown = shownViewsOf(hash) ?? (isSameRun ? {} : { drawers: null, arrangement: null });
  patchAppState(core, 'view', shown);
  const { scenario: startedAs, leftAt: storedTime } = core.environment.historyEntry?.() ?? {};
  const [left, leftAt, now] = [state.session.run, returnTime(core), core.playhead.time];
  switch (address.type) {
    case 'none':
      openNewCluster(core, 5, null, { protocol: DEFAULT_PROTOCOL });
      if (hash === ALGORITHM_ADDRESS) {
        pause(core);
        patchAppState(core, 'view', { notice: null });
      }
      return;
    case 'run': {
      const { run, time, group, scenario } = address;
      const line = /&line=(\w+)/.exec(hash)?.[1];
      patchAppState(core, 'view', { line: line === undefined ? null : { id: line, at: time } });
      const found = scenario === null ? null : core.environment.findScenario(scenario);
      const isScenario = found !== null && playsTheSame(found.run, run) && run.bookmarks === undefined;
      if (isSameRun && (!isScenario || state.session.scenario === (found.id ?? scenario))) {
        // A lecture's Exit link doesn't know which side view the reader left open.
        if (compared === undefined) patchAppState(core, 'view', { sideView: sideViewOf(hash) ?? state.view.sideView });
        returnTo(core, compared?.hasTime === false ? now : time);
      } else if (isScenario) openScenario(core, found, time, scenario);
      else replaceRun(core, run, time, startedAs);
      showRaftGroup(core, group);
      if (/&live\b/.test(hash) && !isMotionReduced(core)) play(core);
      break;
    }
    case 'fresh':
      openNewCluster(core, address.servers, address.seed, { protocol: address.protocol });
      if (address.time > 0) {
        pause(core);
        movePlayheadTo(core.playhead, address.time);
        syncAfterSeek(core);
      }
      break;
    case 'scenario': {
      const found = core.environment.findScenario(address.id);
      if (found === null) {
        openNewCluster(core, 5, null, { protocol: protocolForNewCluster(parseScenarioName(address.id).protocol) });
        showNotice(core, { type: 'badLink', part: 'scenario', error: null });
        return;
      }
      const isReturn = address.time !== null || compared !== undefined;
      if (isReturn && state.session.scenario !== null && isOpen(core, found.run)) returnTo(core, address.time ?? now);
      else openScenario(core, found, address.time, address.id);
      break;
    }
  }
  const { run } = core.state.getState().session;
  if (shown.panel) patchAppState(core, 'view', shown);
  if (address.fault !== null) showNotice(core, { type: 'badLink', ...address.fault });
  else if (beside !== undefined) compareWithLinkedBranch(core, beside);
  else if (compared === undefined) return;
  else if (!canSwitchRule(run, compared.rule)) showNotice(core, { type: 'badLink', part: 'compare', error: null });
  else {
    const { hasTime, ...other } = compared;
    openComparison(core, other, storedTime ?? (run === left ? leftAt : null), !hasTime);
  }
}

/** Whether a link's run is the one that's open. */
function isOpen({ links, state }: StoreInternals, run: AnyRun): boolean {
  const { session } = state.getState();
  if (links === null || session.revision === 0 || isImportedRecording(session.trace)) return false;
  return links.encodeRun(run) === links.encodeRun(session.run);
}

/** Goes to a time in the open run, which keeps its branches and its undo history. */
function returnTo(core: StoreInternals, time: Microseconds): void {
  core.playRequest = null;
  patchAppState(core, 'view', { comparison: null, notice: null });
  pauseAt(core, time);
}

/** @param time the time to open at, or null for the scenario's key moment */
function openScenario(
  core: StoreInternals,
  { id, run, climax, start }: ResolvedScenario,
  time: Microseconds | null,
  asked: string | null,
): void {
  replaceRun(core, run, time ?? 0, id ?? asked);
  if (climax === null) return;
  if (time === null) playIntoClimax(core, climax, start);
  else {
    pauseAtScenarioClimax(core, climax);
    syncAddressBar(core);
  }
}
