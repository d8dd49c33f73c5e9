/** Uses workers to measure what turning off a liveness rule costs. The result is deterministic. */
import { createStore } from 'zustand/vanilla';
import type { LivenessRule } from '../../engine/raft';
import type { RuleCostComparison } from '../../lab';
import type { WorkerPool } from '../../workers';

export type RuleCostState =
  | { readonly phase: 'idle' }
  | { readonly phase: 'measuring'; readonly done: number; readonly of: number }
  | { readonly phase: 'done'; readonly comparison: RuleCostComparison }
  | { readonly phase: 'failed'; readonly reason: string };

export interface RuleCostStore {
  state(rule: LivenessRule): RuleCostState;
  subscribe(listener: () => void): () => void;
  /** Starts measuring, unless it is running or done. */
  start(rule: LivenessRule): void;
  /** Stops the workers. An unfinished measurement can be restarted. */
  close(): void;
}

const IDLE: RuleCostState = { phase: 'idle' };

export function createRuleCostStore(loadPool: () => Promise<WorkerPool>): RuleCostStore {
  const store = createStore<Partial<Record<LivenessRule, RuleCostState>>>(() => ({}));
  let pool: Promise<WorkerPool> | null = null;

  const report = (rule: LivenessRule, state: RuleCostState): void => store.setState({ [rule]: state });
  const stateOf = (rule: LivenessRule): RuleCostState => store.getState()[rule] ?? IDLE;

  const close = (): void => {
    const closing = pool;
    pool = null;
    closing?.then((workers) => workers.close()).catch(() => undefined);
    const measuring = Object.entries(store.getState()).filter(([, { phase }]) => phase === 'measuring');
    store.setState(Object.fromEntries(measuring.map(([rule]) => [rule, IDLE])));
  };

  const measure = async (rule: LivenessRule): Promise<void> => {
    pool ??= loadPool();
    const own = pool;
    const isOurs = () => pool === own;
    try {
      const workers = await own;
      if (!isOurs()) return;
      const watch = ({ done, of }: { done: number; of: number }) => {
        if (isOurs()) report(rule, { phase: 'measuring', done, of });
      };
      const [comparison] = await workers.start('compare', [{ rule }], { watch }).result;
      if (isOurs()) report(rule, { phase: 'done', comparison });
    } catch (error) {
      if (!isOurs()) return;
      report(rule, { phase: 'failed', reason: error instanceof Error ? error.message : String(error) });
      close();
    }
  };

  return {
    state: stateOf,
    subscribe: store.subscribe,
    start(rule) {
      const { phase } = stateOf(rule);
      if (phase === 'measuring' || phase === 'done') return;
      report(rule, { phase: 'measuring', done: 0, of: 0 });
      void measure(rule);
    },
    close,
  };
}

/** One store is shared by the whole page, so that results last until the page is closed. */
export const ruleCostStore = createRuleCostStore(async () => (await import('../../workers')).createBrowserWorkerPool());
