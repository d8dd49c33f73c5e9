/** The protocol of runs, links, and scenarios that don't specify one. */
export const DEFAULT_PROTOCOL = 'raft';
