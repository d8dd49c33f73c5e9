/** A cache for what is loaded on first use: texts, lessons, code. */

export interface LazyCache<Value> {
  /** Returns the same promise each time. After a failure, the next call tries again. */
  load(...of: string[]): Promise<Value>;
  /** What was loaded; undefined until then. */
  peek(...of: string[]): Value | undefined;
  /** Like `load`, but for React's `use`. It repeats a recent failure, or a suspended component would retry forever. */
  wait(...of: string[]): Promise<Value>;
}

/** A promise with the fields that let React read it without suspending. */
type TrackedPromise<Value> = Promise<Value> & { readonly status?: 'fulfilled' | 'rejected'; readonly value?: Value };

/** How long a failure is remembered, in ms. */
const FAILED = 1000;

const failures = new WeakSet<object>();
/** Callbacks that each clear one failure that a cache still remembers. */
const remembered = new Set<() => void>();

const loadListeners = new Set<() => void>();

/** Calls the listener whenever any cache finishes loading something. Returns a function that unsubscribes. */
export function onLazyLoad(listener: () => void): () => void {
  loadListeners.add(listener);
  return () => loadListeners.delete(listener);
}

/** Whether this error came from a failed load. */
export const isLoadFailure = (error: unknown): boolean => error instanceof Object && failures.has(error);

/** Lets `wait` try again at once. */
export function forgetLoadFailures(): void {
  for (const forget of remembered) forget();
}

/** Caches what `fetch` has loaded. */
export function createLazyCache<Value>(fetch: (...of: string[]) => Promise<Value>): LazyCache<Value> {
  const all = new Map<string, TrackedPromise<Value>>();
  const keyOf = (of: string[]) => of.filter(Boolean).join(' ');
  const known = (of: string[]) => all.get(keyOf(of));
  const ask = (of: string[]): Promise<Value> => {
    const key = keyOf(of);
    const asked = fetch(...of);
    all.set(key, asked);
    asked.then(
      (value) => {
        Object.assign(asked, { status: 'fulfilled', value });
        for (const listener of loadListeners) listener();
      },
      (reason) => {
        Object.assign(asked, { status: 'rejected', reason });
        if (reason instanceof Object) failures.add(reason);
        const forget = () => {
          remembered.delete(forget);
          if (all.get(key) === asked) all.delete(key);
        };
        remembered.add(forget);
        setTimeout(forget, FAILED);
      },
    );
    return asked;
  };
  return {
    load: (...of) => {
      const asked = known(of);
      return asked === undefined || asked.status === 'rejected' ? ask(of) : asked;
    },
    peek: (...of) => known(of)?.value,
    wait: (...of) => known(of) ?? ask(of),
  };
}
