/** Loads the scenarios, protocols, and link codec that are needed to open a URL. */
import { importLinkCodec, type LinkCodec, type ResolvedScenario } from '..';
import { loadNoteFilter } from '../address/url-writer';

let usual: readonly ResolvedScenario[] = [];
let find = (id: string): ResolvedScenario | null => usual.find((one) => one.id === id) ?? null;
let links: LinkCodec | null = null;

/** A loaded scenario, or null. */
export function loadedScenario(id: string): ResolvedScenario | null {
  return find(id);
}

/** The scenario that the run in the page's URL started as, if the reader changed it in this tab. */
export function scenarioOfHistoryEntry(): string | null {
  const scenario = globalThis.history?.state?.scenario;
  return typeof scenario === 'string' ? scenario : null;
}

/** The link codec, or null until it has loaded. */
export function loadedLinkCodec(): LinkCodec | null {
  return links;
}

/** Loads the link codec, along with the code that keeps notes out of the page's URLs. Rejects if the download fails. */
export async function loadPageLinks(): Promise<LinkCodec> {
  const [codec] = await Promise.all([importLinkCodec(), loadNoteFilter()]);
  return codec;
}

/**
 * Loads everything that's needed to open a URL hash. Returns false if that fails, in which case opening it anyway would
 * lose the link.
 */
export async function preloadForAddress(hash: string): Promise<boolean> {
  try {
    const scenario = /[#&]run=/.test(hash) ? scenarioOfHistoryEntry() : null;
    await Promise.all([loadNamedScenarios(scenario ? `${hash}&scenario=${scenario}` : hash), loadNamedProtocol(hash)]);
    if (/[#&](run=|steps=|example|lecture=saved)/.test(hash))
      [links] = await Promise.all([links ?? loadPageLinks(), loadNoteFilter(hash)]);
    return true;
  } catch {
    return false;
  }
}

/** Loads the scenarios of all protocols. */
export async function loadAllScenarios(): Promise<void> {
  find = (await import('../../content/scenario-registry')).resolveScenarioByName;
}

/** Loads the scenarios if the text names a scenario or a protocol. A link to a Raft scenario needs only Raft's. */
async function loadNamedScenarios(text: string): Promise<void> {
  if (!/[#&](scenario|protocol)=/.test(text)) return;
  if (NON_RAFT_ADDRESS_PATTERN.test(text)) await loadAllScenarios();
  else usual = (await import('../../content/scenarios/linkable-scenarios')).LINKABLE_RAFT_SCENARIOS;
}

/** Matches URLs that may need a protocol other than Raft, whose encoded runs begin with `BA`, `BQ`, or `CA`. */
export const NON_RAFT_ADDRESS_PATTERN = /protocol=|scenario=[\w-]+(?:\/|%2F)|run=(?:B[AQ]|CA)/i;

/** Loads the protocol that a text names. */
async function loadNamedProtocol(text: string): Promise<void> {
  if (!NON_RAFT_ADDRESS_PATTERN.test(text)) return;
  const { loadDetectedProtocol } = await import('../../engine/protocols/load-detected-protocol');
  await loadDetectedProtocol(text);
}
