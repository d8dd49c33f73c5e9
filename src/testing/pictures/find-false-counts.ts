/** Checks that when a picture shows a count of an entry's replicas, it agrees with the logs in that picture. */
import type { Mark } from '../../picture/marks/mark-types';

/** Returns one sentence for each problem. */
export function findFalseCounts(marks: readonly Mark[]): string[] {
  const cells = marks.flatMap((mark) => {
    const [, server, index, term] = /^cell (\d+) (\d+) (\d+)$/.exec(mark.key)?.map(Number) ?? [];
    return mark.type === 'entry' && server !== undefined ? { server, index, term, label: mark.label } : [];
  });
  const cellAt = (id: number, at: number) => cells.find(({ server, index }) => server === id && index === at);
  const faults = marks.flatMap((mark) => {
    const [key, leader, index] = /^tally (\d+) copies (\d+)/.exec(mark.key) ?? [];
    const counted = cellAt(Number(leader), Number(index));
    if (mark.type !== 'strip' || mark.opacity < 0.3 || counted === undefined) return [];
    const words = marks
      .flatMap((other) => (other.type === 'text' && other.key.startsWith(`${key}`) ? other.text : []))
      .join(' ');
    const names = [`entry ${index}`, `条目 ${index}`, counted.label].some(
      (name) => name !== '' && words.includes(name),
    );
    const isLast = !cells.some((cell) => cell.server === counted.server && cell.index > counted.index);
    if (!isLast && !names) return `S${leader} counts entry ${index}, which is not its last, and does not say so`;
    // A leader may not know yet that a server has lost its copy, which the picture then shows struck out.
    const lacks = (id: number) =>
      cellAt(id, counted.index)?.term !== counted.term &&
      !marks.some(
        ({ key }) => key === `cell ${id} ${index} ${counted.term} deleted` || key.startsWith(`snapshot ${id} `),
      );
    const voters = mark.seats.filter(({ id, vote }) => vote === 'yes' && lacks(id));
    return voters.map(({ id }) => `S${leader} counts S${id} for entry ${index}, which it lacks`);
  });
  return [...new Set(faults)];
}
