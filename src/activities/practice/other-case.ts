/** Varies an exercise by renaming and reordering its servers and changing the words in its logs. */
import { positionAt, spellingOf } from '../../engine/board';
import {
  type CompiledScenario,
  compileLesson,
  type LogTable,
  parseLesson,
  withTable,
} from '../../engine/scenario-text';

/**
 * The letters for server names. A and I are left out because they're English words, and X is the key in every command.
 */
const NAMES = ['BCDEFGHJK', 'PQRSTUVWY', 'KLMNPQRST'];

/**
 * Returns a different variation for each successive number. The servers only change rows if that doesn't change the
 * outcome, which it can because simultaneous messages are delivered in row order.
 *
 * @param text a lesson with one scene, whose servers are S1, S2, and so on
 * @param number which variation, starting at 1
 */
export function otherCaseOf(text: string, number: number, language: string): string {
  const parsed = parseLesson(text);
  if (!parsed.ok) return text;
  const { table } = parsed.value.scenes[0];
  const count = table.rows.length;
  const reworded = withOtherWords(text, number, language);
  const [still, moved] = [0, 1 + ((number - 1) % Math.max(1, count - 1))].map((shift) => {
    const rowOf = (row: number) => (row < count ? (row + shift) % count : row);
    const recast = withRows(reworded, rowOf, NAMES[(number - 1) % NAMES.length]);
    const lesson = compileLesson(recast);
    return { recast, course: lesson.ok ? JSON.stringify(courseOf(lesson.value.scenes[0], rowOf)) : null };
  });
  return moved.course !== null && moved.course === still.course ? moved.recast : still.recast;
}

/**
 * Replaces the values that the scenario writes, such as "tea" in `x←tea`, with other words. The reader's own word
 * stays.
 */
function withOtherWords(text: string, number: number, language: string): string {
  const used = [...new Set(text.match(/(?<=←)\p{L}+/gu))];
  const unused = spellingOf(language).words.filter((word) => !text.includes(word));
  if (used.length === 0 || unused.length < used.length) return text;
  const anyUsed = new RegExp(`(?<![a-z])(${used.join('|')})(?![a-z])`, 'g');
  return text.replace(anyUsed, (word) => unused[(used.indexOf(word) + number) % unused.length]);
}

/** Reorders and renames the servers. `rowOf` maps a server's old row to its new one, counting from 0. */
function withRows(text: string, rowOf: (row: number) => number, names: string): string {
  const parsed = parseLesson(text);
  if (!parsed.ok) return text;
  const { table } = parsed.value.scenes[0];
  const rows: LogTable['rows'] = table.rows
    .map((row, i) => ({
      ...row,
      name: names[rowOf(i)],
      ...(row.votedFor && { votedFor: rowOf(row.votedFor - 1) + 1 }),
    }))
    .sort((a, b) => names.indexOf(a.name) - names.indexOf(b.name));
  return (withTable(text, { ...table, rows }) ?? text).replace(/\bS(\d)\b/g, (_, id) => names[rowOf(id - 1)]);
}

/** The state of each server at each step, and after each wrong option, in the order of the original rows. */
function courseOf({ run, steps }: CompiledScenario, rowOf: (row: number) => number): unknown[] {
  const stateAt = (scene: Pick<CompiledScenario, 'run'>, at: number) => {
    const { hosts } = positionAt(scene.run, at);
    return hosts.map((_, row) => {
      const { status, server } = hosts[rowOf(row)];
      return [status, server.role, server.currentTerm, server.log.index, server.log.term, server.commitIndex];
    });
  };
  return steps.map(({ at, turn }) => [
    stateAt({ run }, at),
    turn?.detours.map((detour) => stateAt(detour, detour.steps[detour.steps.length - 1].at)),
  ]);
}
