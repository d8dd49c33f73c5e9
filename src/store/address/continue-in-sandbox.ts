import type { RunInstant } from '../../content/challenges/challenge-builders';
import { handOver } from '../../engine/sim';
import { importLinkCodec, type LinkCodec } from '..';
import { type SandboxOrigin, withSandboxOrigin } from '../route';
import { serializeAddress } from './serialize-address';
import { navigate } from './url-writer';

/** The URL hash that hands a run over to the sandbox at the given time. */
export function sandboxAddressAtInstant(
  taken: RunInstant,
  back: SandboxOrigin | null,
  links: Pick<LinkCodec, 'encodeRun'>,
): string {
  const { run, time } = handOver(taken.run, taken.time);
  return withSandboxOrigin(serializeAddress(run, time, links), back);
}

/** Opens the sandbox with a run that the reader takes over. */
export async function continueInSandbox(taken: RunInstant, back: SandboxOrigin | null): Promise<void> {
  navigate(sandboxAddressAtInstant(taken, back, await importLinkCodec()));
}
