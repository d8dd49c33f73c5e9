import { useCallback } from 'react';
import type { Microseconds } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import { useFrameSelector } from '../../store';

/** Whether the reader has yet to reach a time. The replays run past the playhead, so what they find may be to come. */
export const useIsAhead = (at: Microseconds = 0): boolean =>
  useFrameSelector(useCallback(({ time }: Frame) => time < at, [at]));
