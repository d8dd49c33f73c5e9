/** The scenario lines for faults and repairs. */
import type { ServerId } from '../../cluster-model';
import type { LinkFacts } from '../../outline/cluster-facts';
import type { FaultOrRepair } from '../../outline/run-changes';
import { directedLinkIndex, type Site } from '../../sim';
import type { Spelling } from '../syntax/line-spelling';

/** What lines are written with. `names` has only the servers that the scenario shows. */
export interface Wording {
  readonly spelling: Spelling;
  readonly names: readonly string[];
  readonly sites?: readonly Site[] | undefined;
}

export const namesOf = ({ names }: Wording, ids: readonly ServerId[]): string[] =>
  ids.toSorted().flatMap((id) => names[id - 1] ?? []);

/** A list of servers, or the name of their site if they are all of it. */
function listOf(wording: Wording, ids: readonly ServerId[], allowsSite = true): string[] {
  const site = wording.sites?.find(({ servers }) => servers.length > 1 && `${servers}` === `${ids.toSorted()}`);
  return site && allowsSite ? [site.name] : namesOf(wording, ids);
}

/** One line for each group of actions that a line can say together, such as `crash S1 S2`. */
export function linesOfActions(actions: readonly FaultOrRepair[], wording: Wording): string[] {
  const { spelling, names } = wording;
  const [first] = actions;
  if (first === undefined) return [];
  const count = actions.findIndex(({ type }) => type !== first.type);
  if (count > 0)
    return [actions.slice(0, count), actions.slice(count)].flatMap((some) => linesOfActions(some, wording));
  if (first.type === 'heal') return [spelling.heal];
  if (first.type === 'partition') {
    const sides = first.groups.map((group) => listOf(wording, group)).filter((side) => side.length > 0);
    return [spelling.partition(sides.length > 0 ? sides : [names]), ...linesOfActions(actions.slice(1), wording)];
  }
  if ('server' in first) {
    const ids = [...new Set(actions.flatMap((one) => ('server' in one ? one.server : [])))];
    // Isolating a site would leave its own links alone.
    const who = listOf(wording, ids, first.type !== 'isolate' && first.type !== 'rejoin');
    return who.length > 0 ? [spelling.servers[first.type](who.join(' '))] : [];
  }
  const links = actions.flatMap((one) => ('from' in one && Math.max(one.from, one.to) <= names.length ? one : []));
  const ends = [
    [...new Set(links.flatMap(({ from, to }) => (to === first.to ? from : [])))],
    [...new Set(links.flatMap(({ from, to }) => (from === first.from ? to : [])))],
  ];
  const has = (from: ServerId, to: ServerId) => links.some((one) => one.from === from && one.to === to);
  const isBetween =
    links.length === 2 * ends[0].length * ends[1].length &&
    ends[0].every((one) => ends[1].every((other) => has(one, other) && has(other, one)));
  const [from, to] = ends.map((ids) => listOf(wording, ids).join(' '));
  if (isBetween && links.length > 0) return [spelling.link(first.type, from, to, true)];
  return links.map((one) => spelling.link(first.type, names[one.from - 1], names[one.to - 1]));
}

/** The actions that give a healthy network these links. */
export function actionsOfLinks({ groups, isolated, cuts, holds }: LinkFacts): FaultOrRepair[] {
  const ids = groups.map((_, i) => i + 1);
  const sides = [...new Set(groups)].map((group) => ids.filter((id) => groups[id - 1] === group));
  const links = (type: 'cut' | 'hold', flags: readonly boolean[]) =>
    ids.flatMap((from) => ids.flatMap((to) => (flags[directedLinkIndex(from, to)] ? { type, from, to } : [])));
  return [
    ...(sides.length > 1 ? [{ type: 'partition', groups: sides } as const] : []),
    ...ids.flatMap((server) => (isolated[server - 1] ? ({ type: 'isolate', server } as const) : [])),
    ...links('cut', cuts),
    ...links('hold', holds),
  ];
}
