/** Links that contain the source of a reader's function. */
import { compressUserCode } from '../../engine/share/compress-text';
import type { UserFunctionId } from '../../user-code/rules';

export { decompressUserCode as sourceIn } from '../../engine/share/compress-text';

export const userFunctionAddress = (id: UserFunctionId, source?: string): string =>
  source === undefined ? `#write=${id}` : `#write=${id}&code=${compressUserCode(source)}`;
