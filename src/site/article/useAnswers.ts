import { useEffect, useMemo, useReducer } from 'react';
import { answerLogQuestions, type LogAnswers } from '../../engine/log-questions';
import type { LogTable } from '../../engine/scenario-text';

/** How many states to search synchronously. This is enough for most tables, including the prerendered one. */
const STATES_AT_ONCE = 10_000;

/** The article has no workers, so a long search runs in slices and returns null meanwhile. */
export function useAnswers(table: LogTable): LogAnswers | null {
  const [, redraw] = useReducer((count: number) => count + 1, 0);
  const job = useMemo(() => {
    const search = answerLogQuestions(table);
    let latest = search.next();
    while (!latest.done && latest.value.states < STATES_AT_ONCE) latest = search.next();
    return { search, latest };
  }, [table]);
  useEffect(() => {
    if (job.latest.done) return;
    const timer = setInterval(() => {
      job.latest = job.search.next();
      if (!job.latest.done) return;
      clearInterval(timer);
      redraw();
    });
    return () => clearInterval(timer);
  }, [job]);
  return job.latest.done ? job.latest.value : null;
}
