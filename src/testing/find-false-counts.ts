/** Checks each tally of copies in a still against the logs that are drawn there. */
import { grantedVotersIn } from '../engine/trace/decision-evidence';
import type { Mark } from '../picture/stage/marks';

/** One sentence for each fault. A tally is read as that of its server's last entry, unless its words name another. */
export function findFalseCounts(marks: readonly Mark[]): string[] {
  const cells = marks.flatMap((mark) => {
    const [, server, index, term] = /^cell (\d+) (\d+) (\d+)$/.exec(mark.key)?.map(Number) ?? [];
    return mark.type === 'entry' && server !== undefined ? { server, index, term } : [];
  });
  const cellAt = (id: number, at: number) => cells.find(({ server, index }) => server === id && index === at);
  const faults = marks.flatMap((mark) => {
    if (mark.type !== 'tally' || mark.of !== 'copies' || mark.opacity < 0.3) return [];
    const [key, leader, index] = /^tally (\d+) copies (\d+)/.exec(mark.key) ?? [];
    const counted = cellAt(Number(leader), Number(index));
    if (counted === undefined) return [];
    const last = Math.max(...cells.filter(({ server }) => server === counted.server).map((cell) => cell.index));
    const words = marks.find((other) => other.key === `${key} words`);
    const names = new RegExp(`^(entry|条目) ${index}\\b`);
    if (counted.index !== last && !(words?.type === 'text' && names.test(words.text)))
      return `S${leader} counts entry ${index} beside entry ${last}, and does not say so`;
    // A leader may not know yet that a server has lost its copy, which the picture then shows struck out.
    const lacks = (id: number) =>
      cellAt(id, counted.index)?.term !== counted.term &&
      !marks.some(
        ({ key }) => key === `cell ${id} ${index} ${counted.term} deleted` || key.startsWith(`snapshot ${id} `),
      );
    const voters = mark.rows.flatMap(grantedVotersIn).filter(lacks);
    return voters.map((id) => `S${leader} counts S${id} for entry ${index}, which it lacks`);
  });
  return [...new Set(faults)];
}
