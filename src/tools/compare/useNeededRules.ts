import { useEffect, useState } from 'react';
import type { Run } from '../../engine/sim';
import type { NeededRules } from '../../lab';
import { canShowAlgorithm, useAppState, useAppStore } from '../../store';
import type { WorkerPool } from '../../workers';

export type NeededRulesState =
  | { readonly phase: 'none' | 'checking' }
  | ({ readonly phase: 'done' } & NeededRules)
  | { readonly phase: 'failed'; readonly reason: string };

/**
 * Replays the run in a worker without each rule, and again whenever the run changes. The phase is `none` for runs that
 * can't be replayed that way.
 *
 * @param rules the rules to try, separated by commas. By default, it tries them all.
 */
export function useNeededRules(rules?: string): NeededRulesState {
  const store = useAppStore();
  const run = useAppState(({ session }) => session.run);
  const group = useAppState(({ session }) => session.group);
  const applies = useAppState(canShowAlgorithm) && rules !== '';
  const [found, setFound] = useState<{ readonly key: unknown[]; readonly state: NeededRulesState } | null>(null);
  useEffect(() => {
    if (!applies) return;
    let pool: WorkerPool | undefined;
    let isWanted = true;
    const report = (state: NeededRulesState) => isWanted && setFound({ key: [run, group, rules], state });
    const input = { run: run as Run, group, seen: store.getState().session.trace.horizon, rules: rules?.split(',') };
    import('../../workers')
      .then(async ({ createBrowserWorkerPool }) => {
        if (!isWanted) return;
        pool = createBrowserWorkerPool();
        const [needed] = await pool.start('findNeededRules', [input]).result;
        report({ phase: 'done', ...needed });
      })
      .catch((error) => report({ phase: 'failed', reason: error instanceof Error ? error.message : String(error) }))
      .finally(() => pool?.close());
    return () => {
      isWanted = false;
      pool?.close();
    };
  }, [store, applies, run, group, rules]);
  if (!applies) return { phase: 'none' };
  return found?.key.every((part, i) => part === [run, group, rules][i]) ? found.state : { phase: 'checking' };
}
