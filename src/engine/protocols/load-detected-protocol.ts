import { DEFAULT_PROTOCOL } from './default-protocol';
import { detectProtocol } from './detect-protocol';
import { loadProtocol } from './kit-registry';

/** Loads the protocol that a URL, link, or file specifies. */
export async function loadDetectedProtocol(text: string): Promise<void> {
  await loadProtocol(detectProtocol(text) ?? DEFAULT_PROTOCOL);
}
