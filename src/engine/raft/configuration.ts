/** Cluster configurations and their majorities (§6, D§4). */

/** Servers are numbered from 1: S3 is 3. */
export type ServerId = number;

/** The servers whose majority decides. Clients and spare servers are not part of it. */
export interface Configuration {
  readonly voters: readonly ServerId[];
  /**
   * The voters of Cnew while the configuration is joint (Cold,new, §6), otherwise null. `voters` are then those of
   * Cold, and every decision needs a majority of both.
   */
  readonly next: readonly ServerId[] | null;
}

/** The configuration of a server that has not received one yet. */
export const EMPTY_CONFIGURATION: Configuration = { voters: [], next: null };

export function configurationOf(voters: readonly ServerId[]): Configuration {
  return { voters, next: null };
}

/** Votes or copies needed for a majority. Crashed servers count too (§5.2). */
export function majoritySize({ voters }: Configuration): number {
  return Math.floor(voters.length / 2) + 1;
}

/** All servers of a configuration, in ascending order. Covers both halves of a joint one. */
export function membersOf({ voters, next }: Configuration): readonly ServerId[] {
  if (next === null) return voters;
  return [...new Set([...voters, ...next])].sort((a, b) => a - b);
}

export function isMember({ voters, next }: Configuration, id: ServerId): boolean {
  return voters.includes(id) || next?.includes(id) === true;
}

export function isSameConfiguration(one: Configuration, other: Configuration): boolean {
  const sameServers = (a: readonly ServerId[] | null, b: readonly ServerId[] | null) => String(a) === String(b);
  return sameServers(one.voters, other.voters) && sameServers(one.next, other.next);
}

/**
 * Whether these servers form a majority, in both halves if the configuration is joint (§6).
 *
 * @param half accepts half of the voters as a majority; only for the broken rule
 */
export function isQuorum({ voters, next }: Configuration, servers: readonly ServerId[], half = false): boolean {
  return isMajority(voters, servers, half) && (next === null || isMajority(next, servers, half));
}

function isMajority(voters: readonly ServerId[], servers: readonly ServerId[], half: boolean): boolean {
  let count = 0;
  for (const voter of voters) if (servers.includes(voter)) count++;
  return count >= needed(voters, half) && voters.length > 0;
}

/**
 * The greatest value that a majority has reached. Given matchIndex, this is the highest index stored on a majority. A
 * joint configuration returns the smaller value of its two halves; no voters return 0.
 */
export function highestValueOnQuorum({ voters, next }: Configuration, values: readonly number[], half = false): number {
  const reached = reachedByMajority(voters, values, half);
  return next === null ? reached : Math.min(reached, reachedByMajority(next, values, half));
}

function reachedByMajority(voters: readonly ServerId[], values: readonly number[], half: boolean): number {
  const most = needed(voters, half);
  let best = 0;
  for (const candidate of voters) {
    const value = values[candidate];
    if (value <= best) continue;
    let reaching = 0;
    for (const voter of voters) if (values[voter] >= value) reaching++;
    if (reaching >= most) best = value;
  }
  return best;
}

const needed = (voters: readonly ServerId[], half: boolean): number =>
  half ? Math.ceil(voters.length / 2) : Math.floor(voters.length / 2) + 1;
