import { isTour } from '../../content/tours/catalog';
import type { SandboxOrigin } from '../../store/route';

/**
 * Whether the sandbox invites the reader to make the cluster lose a write, as it does for clusters from the home page
 * and the tours.
 */
export const invitesLostWrite = (back: SandboxOrigin | null): boolean =>
  back !== null && ('home' in back || ('chapter' in back && isTour(back.chapter)));
