/** The home page's cluster. It has a leader and stores two words, and it commits a third as the reader arrives. */
import {
  type Action,
  type AnyAction,
  createRaftRun,
  defaultRunConfig,
  MILLISECOND,
  type Microseconds,
  type Run,
} from '../../engine/sim';
import type { StageView } from '../../picture/stage/stage-view';

/** A minimal view, in which a server is just a circle that stores words. */
export const HOME_VIEW: StageView = {
  arrangement: 'ring',
  entries: 3,
  look: 'home',
  without: ['client', 'values', 'verdicts', 'indexes', 'keys'],
};

/** The time at which the reader arrives, when S4 is already the leader. */
export const HOME_PAGE_RUN_START_TIME: Microseconds = 700 * MILLISECOND;

/** With this seed, a crash in the first minute leads to one candidate at a time. */
const SEED = 146;
const TOLD_AT = [300, 360, 420];

/** The action that writes a word. A later word with the same key replaces it. */
export function storeWordAction(word: string, key: number | string): WordAction {
  return { type: 'clientRequest', client: 1, operation: { type: 'put', key: String(key), value: word }, to: null };
}

type WordAction = Extract<Action, { type: 'clientRequest' }>;

/** The same run with each write changed. */
export function withWrites(run: Run, change: (word: string, key: string) => readonly [word: string, key: string]): Run {
  const actions = run.actions.map(({ action, ...recorded }) => {
    if (action.type !== 'clientRequest' || action.operation.type !== 'put') return { ...recorded, action };
    const [value, key] = change(action.operation.value, action.operation.key);
    return { ...recorded, action: { ...action, operation: { ...action.operation, key, value } } };
  });
  return { ...run, actions };
}

/** The word that an action writes, or null. */
export function wordWrittenByAction(action: AnyAction): string | null {
  return action.type === 'clientRequest' && action.operation.type === 'put' ? action.operation.value : null;
}

/** The same run with all words written to one key, for the sandbox, where each server shows the latest word. */
export const withOneKey = (run: Run): Run => withWrites(run, (word) => [word, 'x']);

/** @param isStill whether the picture doesn't autoplay, in which case every word is stored before the reader arrives */
export function createHomePageRun(words: readonly string[], isStill = true): Run {
  const config = defaultRunConfig();
  // The client retries until a leader accepts the word. Its timeout allows for a reply, which takes four messages.
  const clients = { ...config.clients, timeout: 100 * MILLISECOND, patience: 600_000 * MILLISECOND };
  const timing = { ...config.timing, electionMax: 600 * MILLISECOND };
  const run = createRaftRun(SEED, { ...config, clients, timing });
  return {
    ...run,
    actions: TOLD_AT.map((at, i) => ({
      at: isStill || i < TOLD_AT.length - 1 ? at * MILLISECOND : HOME_PAGE_RUN_START_TIME,
      action: storeWordAction(words[i], i + 1),
      by: 'script',
    })),
  };
}
