/** Gives a page's exercises their sitting. */
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { openSitting, type SavedSitting } from '../../activities/progress/saved-sittings';
import { type Sitting, SittingContext, useSitting, useSittingValue } from '../../steps/sitting';
import { isBackFromSandbox } from '../../store/address/previous-page';
import { currentHistoryEntry } from '../shell/useScrollRestoration';

/** @param link the page's route, for a page that stays mounted when the reader opens another link to it */
export function usePageSitting(name: string, link?: unknown): SavedSitting {
  // biome-ignore lint/correctness/useExhaustiveDependencies: each link has its own history entry.
  return useMemo(() => openSitting(name, currentHistoryEntry(), isBackFromSandbox()), [name, link]);
}

/** Keeps one exercise's values apart from those of the others in the sitting. */
export function SittingPart({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  const { get, set, subscribe } = useSitting();
  const part = useMemo(
    (): Sitting => ({
      get: (key) => get(`${name}/${key}`),
      set: (key, value) => set(`${name}/${key}`, value),
      subscribe,
    }),
    [name, get, set, subscribe],
  );
  return (
    <SittingContext key={name} value={part}>
      {children}
    </SittingContext>
  );
}

/** Like `useSittingValue`, but saves the initial value too, for when answering would change what `choose` returns. */
export function usePinnedValue<Value>(
  sitting: Sitting,
  key: string,
  isValid: (value: unknown) => value is Value,
  choose: () => Value,
) {
  const [saved, set] = useSittingValue(sitting, key, isValid);
  const [first] = useState(() => saved ?? choose());
  useEffect(() => {
    if (!isValid(sitting.get(key))) set(first);
  });
  return [saved ?? first, set] as const;
}
