import { isTour } from '../../content/tours/catalogue';
import type { SandboxOrigin } from '../../store/route';

/** Whether the sandbox dares the reader to lose a word. It does for clusters from the home page and the tours. */
export const isDared = (back: SandboxOrigin | null): boolean =>
  back !== null && ('home' in back || ('chapter' in back && isTour(back.chapter)));
