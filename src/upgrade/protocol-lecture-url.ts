/** Supports released links that present another protocol's run as `#protocol=paxos&scenario=duel&lecture`. */

import { resolveScenarioByName } from '../content/scenario-registry';
import { loadDetectedProtocol } from '../engine/protocols/load-detected-protocol';
import { encodeAnyRun } from '../engine/protocols/run-link';
import { formatLinkTime, parseLinkTime } from '../engine/share/link-time-format';

/**
 * Converts a legacy link to the current format. Returns it unchanged if it has no protocol or its scenario is unknown.
 */
export async function upgradeProtocolLectureUrl(address: string): Promise<string> {
  const fields = new URLSearchParams(address.replace(/^#/, ''));
  const protocol = fields.get('protocol');
  if (protocol === null) return address;
  await loadDetectedProtocol(address);
  const asked = fields.has('t') ? parseLinkTime(fields.get('t')) : null;
  const run = fields.get('run');
  if (run !== null) return addressOf(run, asked ?? 0);
  const found = resolveScenarioByName(`${protocol}/${fields.get('scenario') ?? ''}`);
  return found === null ? address : `${addressOf(encodeAnyRun(found.run), asked ?? found.start ?? 0)}&of=${found.id}`;
}

const addressOf = (run: string, time: number): string => `#lecture=own&run=${run}&t=${formatLinkTime(time)}`;
