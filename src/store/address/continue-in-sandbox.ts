import type { RunInstant } from '../../content/challenges/challenge-builders';
import { importLinkCodec, type LinkCodec } from '..';
import { type SandboxOrigin, withSandboxOrigin } from '../route';
import { serializeAddress } from './serialize-address';

/** The run as it is at its instant. From there on only the reader acts, so what its script does later is left out. */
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
  window.location.hash = sandboxAddressAtInstant(taken, back, await importLinkCodec());
}
