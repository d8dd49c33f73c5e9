/**
 * The IDs of the random streams. Servers, clients, and links have their own streams, so that changing one action
 * changes few draws.
 */
import { DIRECTED_LINK_INDEX_STRIDE } from './cluster-state';

const LINKS = DIRECTED_LINK_INDEX_STRIDE * DIRECTED_LINK_INDEX_STRIDE;

export const electionRandomStream = (server: number): number => 100 + server;
export const diskRandomStream = (server: number): number => 200 + server;
export const clientRandomStream = (client: number): number => 300 + client;

/** Streams of a directed link, one for each random property of a message. */
export const latencyRandomStream = (at: number): number => 1000 + at;
export const latencyShapeRandomStream = (at: number): number => 1000 + LINKS + at;
export const lossRandomStream = (at: number): number => 1000 + 2 * LINKS + at;
export const duplicationRandomStream = (at: number): number => 1000 + 3 * LINKS + at;
/** Latency of a duplicate. */
export const duplicateLatencyRandomStream = (at: number): number => 1000 + 4 * LINKS + at;
