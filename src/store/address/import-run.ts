/** Opens a dropped file or pasted text. If that fails, the current run stays open. */

import { loadDetectedProtocol } from '../../engine/protocols/load-detected-protocol';
import { decodeAnyRun } from '../../engine/protocols/run-link';
import { parseRunLinkError, type RunLinkError } from '../../engine/share/link-errors';
import { timeInName } from '../../engine/share/link-time-format';
import { linkFragmentOf, runFromText } from '../../engine/share/parse-run-text';
import type { AnyRun, Microseconds } from '../../engine/sim';
import type { InvalidLinkPart } from '../app-state';
import { createNewClusterRun } from '../new-cluster-run';
import { lastActionOutcomeTime } from '../playback/last-action-outcome-time';
import { playIntoClimax, seek } from '../playback/playback';
import { showRaftGroup } from '../raft-groups';
import { keptFor, openRun, undoStackWithCurrent } from '../session-actions';
import { keepInHistory, type StoreInternals, showNotice } from '../store-internals';
import { parseAddress } from './parse-address';

interface ImportedRun {
  readonly run: AnyRun;
  /** The time to open the run at. If the link or file has none, it's 0 for a named scenario and null otherwise. */
  readonly time: Microseconds | null;
  readonly scenario: string | null;
  /** The scenario's key moment to play up to, or null to open the run paused at `time`. */
  readonly climax?: Microseconds | null;
}

interface ImportError {
  readonly part: InvalidLinkPart | null;
  readonly error: RunLinkError | null;
}

/**
 * Opens a run from JSON or any kind of link. `undo` returns to the previous run.
 *
 * @param text the input, or null if it couldn't be read
 * @param name the file name, or null
 * @returns whether the run was opened. If it wasn't, a notice says why.
 */
export async function importRun(core: StoreInternals, text: string | null, name: string | null): Promise<boolean> {
  if (text !== null) await loadDetectedProtocol(text);
  const found = text === null ? { part: null, error: null } : find(core, text);
  if (!('run' in found)) {
    showNotice(core, { type: 'notOpened', name, ...found });
    return false;
  }
  const time = found.time ?? timeInName(name);
  const { run, scenario } = found;
  keepInHistory(core);
  openRun(core, run, time ?? 0, scenario, undoStackWithCurrent(core), keptFor(core, run, scenario));
  showRaftGroup(core, Number(/&g=(\d)/.exec(linkFragmentOf(text ?? '') ?? '')?.[1] ?? 1));
  if (time === null) seekLastOutcome(core, run);
  if (found.climax != null) playIntoClimax(core, found.climax);
  showNotice(core, { type: 'opened', name });
  return true;
}

function find(core: StoreInternals, text: string): ImportedRun | ImportError {
  const fields = linkFragmentOf(text);
  const isOther = fields !== null && !/(^|&)run=/.test(fields);
  if (isOther) return findFields(core, fields);
  const found = runFromText(text);
  if (!found.ok) return { part: null, error: parseRunLinkError(found.error) };
  return { run: found.value.run, time: found.value.time, scenario: null };
}

/** Seeks to the outcome of the last action. A run with no actions is simulated ahead but opens at its start. */
function seekLastOutcome(core: StoreInternals, { actions }: AnyRun): void {
  const last = actions.at(-1)?.at ?? 0;
  seek(core, last);
  // A distant seek continues over the next frames.
  if (core.playhead.goal !== null) return;
  seek(core, lastActionOutcomeTime(core.playhead.trace));
  if (actions.length === 0) seek(core, 0);
}

/** Resolves a link to a scenario or a new cluster. */
function findFields(core: StoreInternals, fields: string): ImportedRun | ImportError {
  const address = parseAddress(fields, { decodeRun: decodeAnyRun });
  if (address.type === 'none' || address.type === 'run') return { part: 'link', error: null };
  if (address.fault !== null) return address.fault;
  if (address.type === 'scenario') {
    const found = core.environment.findScenario(address.id);
    if (found === null) return { part: 'scenario', error: null };
    const { run, climax } = found;
    return { run, time: address.time ?? 0, scenario: address.id, climax: address.time === null ? climax : null };
  }
  const { servers, seed, time } = address;
  const run = createNewClusterRun(servers, seed, core.environment.randomSeed, { protocol: address.protocol });
  return { run, time, scenario: null };
}
