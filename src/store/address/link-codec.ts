/** The link codec, in its own module because it loads after the first picture. */
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { validateAnyAction } from '../../engine/protocols/validate-run';
import type { LinkCodec } from '../link-codec-type';

export const linkCodec: LinkCodec = {
  encodeRun: encodeAnyRun,
  decodeRun: decodeAnyRun,
  validateAction: validateAnyAction,
};
