/** Configurations, which list the voters (§6, D§4). */
import { isObject } from './trace-line-fields';

export interface TracedConfig {
  readonly voters: readonly string[];
  /** The new half of a joint configuration. In that case `voters` is the old half, and both need a majority. */
  readonly next: readonly string[] | null;
}

/** Reads a configuration: ["S1", …] or {"old": […], "new": […]}. Returns null for anything else. */
export function parseTracedConfig(value: unknown): TracedConfig | null {
  if (Array.isArray(value)) return { voters: value.map(String).sort(), next: null };
  if (!isObject(value) || !Array.isArray(value.old) || !Array.isArray(value.new)) return null;
  return { voters: value.old.map(String).sort(), next: value.new.map(String).sort() };
}

/** The configuration in a command, which is given as canonical JSON, or null if there's none. */
export function tracedConfigInCommand(cmd: string): TracedConfig | null {
  return cmd.startsWith('{"cfg":') ? parseTracedConfig(JSON.parse(cmd).cfg) : null;
}

export function isMember({ voters, next }: TracedConfig, id: string): boolean {
  return voters.includes(id) || next?.includes(id) === true;
}

/** Whether the servers accepted by `has` form a majority, in both halves if the configuration is joint. */
export function isQuorum({ voters, next }: TracedConfig, has: (id: string) => boolean): boolean {
  return isMajority(voters, has) && (next === null || isMajority(next, has));
}

/** The greatest value that a quorum has reached, or -Infinity if nothing is known. */
export function highestTracedValueOnQuorum(config: TracedConfig, read: (id: string) => number): number {
  const values = [...config.voters, ...(config.next ?? [])].map(read).sort((a, b) => b - a);
  return values.find((value) => isQuorum(config, (id) => read(id) >= value)) ?? Number.NEGATIVE_INFINITY;
}

export function isSameServerList(one: readonly string[], other: readonly string[]): boolean {
  return one.join() === other.join();
}

export function isSameTracedConfig(one: TracedConfig, other: TracedConfig): boolean {
  return isSameServerList(one.voters, other.voters) && (one.next ?? []).join() === (other.next ?? []).join();
}

export function formatTracedConfig({ voters, next }: TracedConfig): string {
  return next === null ? `{${voters.join(' ')}}` : `{${voters.join(' ')}} and {${next.join(' ')}}`;
}

const isMajority = (voters: readonly string[], has: (id: string) => boolean): boolean =>
  2 * voters.filter(has).length > voters.length;
