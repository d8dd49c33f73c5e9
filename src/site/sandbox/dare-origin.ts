import { isTour } from '../../content/tours/catalogue';
import type { SandboxOrigin } from '../../store/route';

/** The first page and the tours hand over a cluster that stores words, with the dare to lose one. */
export const isDared = (back: SandboxOrigin | null): boolean =>
  back !== null && ('home' in back || ('chapter' in back && isTour(back.chapter)));
