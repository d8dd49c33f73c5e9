/**
 * Separates clusters that use the same server IDs. For example, Dgraph's zero1 and alpha1 are both server 1. If two
 * containers log as the same server at the same time, containers are grouped by their name without its number, provided
 * that this tells them apart.
 */
import { groupBy } from '../../../engine/utils';
import type { LogFactCollector, LogFileSection } from '../parse/log-facts';
import { logFileStem } from '../parse/unwrap-log-lines';

/** The name of a container or file without its trailing number, so `dgraph-zero-0` becomes `dgraph-zero`. */
const kindOf = (name: string): string => logFileStem(name).replace(/[-_.]?\d+$/, '');

const overlap = (a: LogFileSection, b: LogFileSection): boolean =>
  a.first !== null && b.first !== null && a.first < (b.last ?? 0) && b.first < (a.last ?? 0);

/** @param files the file names */
export function separateDuplicateServerIds(
  { sections, facts, members }: LogFactCollector,
  files: readonly string[],
): void {
  const nameOf = ({ from, file }: LogFileSection): string => from ?? files[file] ?? '';
  for (const program of new Set(facts.flatMap(({ group, program: one }) => (group === null ? [one] : [])))) {
    const key = `${program} `;
    const claims = sections.flatMap((section) => [...(section.writers.get(key) ?? [])].map((id) => ({ id, section })));
    const doubles = [...groupBy(claims, ({ id }) => id)].flatMap(([id, all]) =>
      /^\d+$/.test(id)
        ? all.flatMap(({ section: a }, i) =>
            all.slice(i + 1).flatMap(({ section: b }) => (overlap(a, b) && nameOf(a) !== nameOf(b) ? [[a, b]] : [])),
          )
        : [],
    );
    const isClear = doubles.every(([a, b]) => kindOf(nameOf(a)) !== kindOf(nameOf(b)));
    if (doubles.length === 0 || !isClear) continue;
    const idIn = (section: LogFileSection, id: string | null) =>
      id === null ? null : `${kindOf(nameOf(section))}/${id}`;
    for (const [i, fact] of facts.entries()) {
      if (fact.program !== program || fact.group !== null) continue;
      const { section, server, other } = fact;
      const group = kindOf(nameOf(section));
      facts[i] = { ...fact, group, server: idIn(section, server), other: idIn(section, other) };
    }
    for (const section of sections) {
      const group = `${program} ${kindOf(nameOf(section))}`;
      const own = section.writers.get(key);
      if (own === undefined) continue;
      section.writers.delete(key);
      section.writers.set(group, new Set([...own].map((id) => idIn(section, id) ?? id)));
      const mentioned = [...section.mentioned].map((id) => idIn(section, id) ?? id);
      members.set(group, new Set([...(members.get(group) ?? []), ...mentioned]));
    }
    members.delete(key);
  }
}
