import type { RunInstant } from '../../content/challenges/challenge-builders';
import { importLinkCodec, type LinkCodec } from '..';
import { type SandboxOrigin, withSandboxOrigin } from '../route';
import { serializeAddress } from './serialize-address';
import { navigate } from './url-writer';

/**
 * The URL hash that opens a run in the sandbox at the given time. Scripted actions after that time are left out,
 * because the reader takes over from there.
 */
export function sandboxAddressAtInstant(
  { run, time }: RunInstant,
  back: SandboxOrigin | null,
  links: Pick<LinkCodec, 'encodeRun'>,
): string {
  const actions = run.actions.filter(({ at }) => at <= time);
  return withSandboxOrigin(serializeAddress({ ...run, actions }, time, links), back);
}

/** Opens the sandbox with a run that the reader takes over. */
export async function continueInSandbox(taken: RunInstant, back: SandboxOrigin | null): Promise<void> {
  navigate(sandboxAddressAtInstant(taken, back, await importLinkCodec()));
}
