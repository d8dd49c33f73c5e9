import type { Trace } from '../../engine/trace/trace-types';

/** The server that a run is set up to begin with as its leader; 0 if there is none. */
export const leaderAtStart = ({ run: { config } }: Trace): number =>
  'initial' in config && Array.isArray(config.initial) ? config.initial.findIndex(({ leader }) => leader) + 1 : 0;
