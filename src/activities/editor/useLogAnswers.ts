/** Uses a worker to find out whether a table of logs is possible and which entries are safe. */
import { useEffect, useMemo, useState } from 'react';
import { type LogAnswers, possibilityOfStory, SEARCH_EFFORT } from '../../engine/log-questions';
import type { LogTable } from '../../engine/scenario-text';
import type { Microseconds, Run } from '../../engine/sim';
import type { RunningJob, WorkerPool } from '../../workers';

export type AnswerSearch =
  /** `share` is the search's progress from 0 to 1. It's null until the search turns out to be a long one. */
  | { readonly phase: 'searching'; readonly share: number | null; stop(): void }
  | { readonly phase: 'done'; readonly answers: LogAnswers }
  | { readonly phase: 'stopped' | 'failed'; again(): void };

type Outcome = LogAnswers | number | 'stopped' | 'failed';

let pool: WorkerPool | undefined;

/** The delay before a search starts, because every keystroke makes a new table. */
const WAIT_MS = 120;

/** Searches for the answers, and cancels the search if the table changes. Returns null if there's no table. */
export function useLogAnswers(table: LogTable | null): AnswerSearch | null {
  const asked = table === null ? null : JSON.stringify(table);
  const [latest, setLatest] = useState<{ readonly asked: string; readonly outcome: Outcome } | null>(null);
  const outcome = latest?.asked === asked ? latest.outcome : null;
  const isWanted = outcome === null || typeof outcome === 'number';
  useEffect(() => {
    if (asked === null || !isWanted) return;
    let job: RunningJob<LogAnswers> | undefined;
    let isOver = false;
    const report = (outcome: Outcome) => {
      if (!isOver) setLatest({ asked, outcome });
    };
    const search = async () => {
      const { createBrowserWorkerPool } = await import('../../workers');
      if (isOver) return;
      pool ??= createBrowserWorkerPool();
      job = pool.start('answerLogQuestions', [JSON.parse(asked)], {
        watch: ({ question, states }) => report((states / SEARCH_EFFORT + (question === 'entries' ? 1 : 0)) / 2),
      });
      report((await job.result)[0]);
    };
    const timer = setTimeout(() => search().catch(() => report('failed')), WAIT_MS);
    return () => {
      isOver = true;
      clearTimeout(timer);
      job?.cancel();
    };
  }, [asked, isWanted]);
  if (asked === null) return null;
  if (isWanted) return { phase: 'searching', share: outcome, stop: () => setLatest({ asked, outcome: 'stopped' }) };
  return typeof outcome === 'string'
    ? { phase: outcome, again: () => setLatest(null) }
    : { phase: 'done', answers: outcome };
}

/** Why the table is impossible, or null unless the search has shown that it is. */
export function impossibilityIn(search: AnswerSearch | null) {
  return search?.phase === 'done' && search.answers.possible.answer === 'no' ? search.answers.possible : null;
}

/**
 * The answers about a run's logs at a given time, where "Can this happen?" covers the whole story. They wait for the
 * answer about the start, which may replace theirs.
 */
export function useStoryAnswers(table: LogTable | null, run: Run, time: Microseconds, ofStart: AnswerSearch | null) {
  const search = useLogAnswers(table);
  const [start, own] = [ofStart, search].map((one) => (one?.phase === 'done' ? one.answers.possible : null));
  const possible = useMemo(() => own && (possibilityOfStory(run, time, start, own) ?? own), [run, time, start, own]);
  if (ofStart?.phase === 'searching') return ofStart;
  return search?.phase === 'done' && possible ? { ...search, answers: { ...search.answers, possible } } : search;
}
