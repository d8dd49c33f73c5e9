/** The link codec has its own module so that it can load after the first render. */
import { decodeAnyRun, encodeAnyRun } from '../../engine/protocols/run-link';
import { validateAnyAction } from '../../engine/protocols/validate-run';
import type { LinkCodec } from '../link-codec-type';

export const linkCodec: LinkCodec = {
  encodeRun: encodeAnyRun,
  decodeRun: decodeAnyRun,
  validateAction: validateAnyAction,
};
