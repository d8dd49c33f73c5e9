import type { Trace } from '../../engine/trace/trace-types';

/** The ID of the server that's configured to start as the leader, or 0 if there's none. */
export const leaderAtStart = ({ run: { config } }: Trace): number =>
  'initial' in config && Array.isArray(config.initial) ? config.initial.findIndex(({ leader }) => leader) + 1 : 0;
