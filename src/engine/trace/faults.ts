import type { AnyRun } from '../sim';

export const FAULTS: readonly string[] = ['crash', 'pause', 'partition', 'isolate', 'cut'];

/** Whether an action stops a server or breaks the network. */
export const isFault = ({ action }: AnyRun['actions'][number]): boolean => FAULTS.includes(action.type);
