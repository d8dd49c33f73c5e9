import { type AnyRun, type Move, movesOf } from '../sim';

export const FAULTS: readonly string[] = ['crash', 'pause', 'partition', 'isolate', 'cut'];

/** The first move that stops a server or breaks the network. */
export const firstFaultOf = (run: AnyRun): Move | undefined =>
  movesOf(run).find(({ actions }) => actions.some(({ action }) => FAULTS.includes(action.type)));
