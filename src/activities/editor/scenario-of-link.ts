/** Turns a link to the sandbox into a scenario. */

import { loadScenario } from '../../content/load-scenario';
import { detectProtocol } from '../../engine/protocols/detect-protocol';
import { upgradedTextOf } from '../../engine/scenario-text/tables/print-table';
import { parseLinkTime } from '../../engine/share/link-time-format';
import { runFromText } from '../../engine/share/parse-run-text';
import { SECOND } from '../../engine/sim';
import type { DraftTexts } from '../../i18n';
import { type ScenarioOfRun, scenarioOfRun } from '../../steps/drafts/run-scenario';
import { parseRoute } from '../../store/route';

/**
 * Returns null if the link is damaged. A link to somebody's scenario gives the text that they wrote.
 *
 * @param fields the part of the link after the `#`
 */
export async function scenarioOfLink(
  fields: string,
  texts: DraftTexts,
): Promise<(ScenarioOfRun & { readonly isAsWritten?: true }) | null> {
  if (detectProtocol(`#${fields}`) !== null) return { ok: false, reason: 'protocol', message: texts.refusals.protocol };
  const link = new URLSearchParams(fields);
  if (!link.has('run')) {
    const [named, time] = [await loadScenario(link.get('scenario') ?? ''), parseLinkTime(link.get('t'))];
    return named === null || time === null ? null : scenarioOfRun(named.run, time || named.until, texts);
  }
  const read = runFromText(`#${fields}`);
  if (!read.ok) return null;
  const { run, time } = read.value;
  const text = upgradedTextOf(run);
  if (text !== undefined && parseRoute(fields)?.page !== 'play')
    return { ok: true, text, warning: null, drafts: [], isAsWritten: true };
  return scenarioOfRun(run, time || (run.actions.at(-1)?.at ?? 0) + SECOND, texts);
}
