/** Shorthand for actions on a cluster. Each has its exact type, so it fits every protocol that supports it. */
import type { Operation, ReadMode, ServerId } from '../../engine/cluster-model';
import { defaultRunConfig, type SingleGroupAction } from '../../engine/sim';
import { ms } from './ms';

// Servers.

export const crash = (server: ServerId) => ({ type: 'crash', server }) as const;
export const restart = (server: ServerId) => ({ type: 'restart', server }) as const;
export const wipe = (server: ServerId) => ({ type: 'wipe', server }) as const;
export const expireTimer = (server: ServerId) => ({ type: 'expireTimer', server }) as const;
export const compactLog = (server: ServerId) => ({ type: 'compact', server }) as const;
export const transferLeadership = (server: ServerId, to: ServerId) => ({ type: 'transfer', server, to }) as const;

/** Adds a host whose server waits to join the configuration. */
export const addServer = () => ({ type: 'addServer' }) as const;

/** Requests a membership change, by single-server changes or joint consensus. */
export const changeMembers = (server: ServerId, voters: readonly ServerId[], joint = false) =>
  ({ type: 'changeMembers', server, voters, joint }) as const;

/** Makes a participant in two-phase commit vote no from now on, or yes again. */
export const voteNo = (server: ServerId, refuses = true) => ({ type: 'refuse', server, refuses }) as const;

/** An action on one of the other groups on the same servers. */
export const inGroup = (group: number, action: SingleGroupAction) => ({ type: 'inGroup', group, action }) as const;

// Network and disks.

export const isolate = (server: ServerId) => ({ type: 'isolate', server }) as const;
export const rejoin = (server: ServerId) => ({ type: 'rejoin', server }) as const;
export const partition = (...groups: ServerId[][]) => ({ type: 'partition', groups }) as const;
export const heal = () => ({ type: 'heal' }) as const;

/** Cuts one direction of a link. */
export const cut = (from: ServerId, to: ServerId) => ({ type: 'cut', from, to }) as const;
export const repair = (from: ServerId, to: ServerId) => ({ type: 'repair', from, to }) as const;

const exactly = (milliseconds: number) => ({ min: ms(milliseconds), max: ms(milliseconds) });

/** Gives one direction of a link a constant latency. */
export const linkLatency = (from: ServerId, to: ServerId, milliseconds: number) =>
  ({ type: 'setLink', from, to, quality: { ...defaultRunConfig().network, latency: exactly(milliseconds) } }) as const;

/** Gives a disk a constant latency. */
export const diskLatency = (server: ServerId, milliseconds: number) =>
  ({ type: 'setDisk', server, latency: exactly(milliseconds) }) as const;

// Clients.

interface Route {
  /** The client that sends the request. Defaults to the first. */
  readonly client?: number;
  /** The server to send the request to, and to retry at unless it redirects. By default, the client chooses. */
  readonly to?: ServerId | null;
}

export const request = (operation: Operation, { client = 1, to = null }: Route = {}) =>
  ({ type: 'clientRequest', client, operation, to }) as const;

export const put = (key: string, value: string, route?: Route) => request({ type: 'put', key, value }, route);
export const append = (key: string, value: string, route?: Route) => request({ type: 'append', key, value }, route);
export const increment = (key: string, route?: Route) => request({ type: 'inc', key }, route);

/** A read that goes through the log. */
export const get = (key: string, route?: Route) => request({ type: 'get', key }, route);
export const read = (key: string, mode: ReadMode, route?: Route) => request({ type: 'read', key, mode }, route);

export const crashClient = (client = 1) => ({ type: 'crashClient', client }) as const;
export const restartClient = (client = 1) => ({ type: 'restartClient', client }) as const;
