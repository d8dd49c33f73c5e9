/** Finds the wrong options of `turn` questions that leave the cluster in the same state as the right option. */
import type { Entry } from '../../cluster-model';
import type { Microseconds, Run } from '../../sim';
import { frameAt } from '../../trace/frame-at';
import { createTrace } from '../../trace/trace-operations';
import { excerpt } from '../scenario-errors';
import type { CompiledScenario, ReadingNote } from '../scenario-types';

const entriesOf = (last: Entry): unknown[] => {
  const entries = [];
  for (let entry: Entry | null = last; entry !== null; entry = entry.previous) entries.push(entry.term, entry.command);
  return entries;
};

/** A summary of the servers' and clients' visible state at a given time, without any timestamps. */
function endingOf(run: Run, at: Microseconds): string {
  const { servers, clients } = frameAt(createTrace(run), at);
  return JSON.stringify([
    servers.map(({ status, role, term, votedFor, commitIndex, log, values }) => [
      [status, role, term, votedFor, commitIndex],
      entriesOf(log),
      [...values],
    ]),
    clients.map(({ pending, recent }) => [pending.length, recent.map(({ status, value }) => [status, value])]),
  ]);
}

export const harmlessOptionsIn = ({ run, steps }: CompiledScenario): ReadingNote[] =>
  steps.flatMap(({ turn, prediction }, i) =>
    (turn?.detours ?? []).flatMap((detour): ReadingNote[] => {
      const { at, line } = detour.steps[i + 1];
      if (endingOf(detour.run, at) !== endingOf(run, steps[i + 1].at)) return [];
      return [{ type: 'harmless', line, text: excerpt(prediction?.options[detour.option].text ?? '') }];
    }),
  );
