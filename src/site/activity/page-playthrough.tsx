/** Gives a page's exercises their playthrough. */
import { type ReactNode, useEffect, useMemo, useState } from 'react';
import { openPlaythrough, type SavedPlaythrough } from '../../activities/progress/saved-playthroughs';
import { type Playthrough, PlaythroughContext, usePlaythrough, usePlaythroughValue } from '../../steps/playthrough';
import { isBackFromDetour } from '../../store/address/previous-page';
import { currentHistoryEntry } from '../shell/useScrollRestoration';

/** @param link the page's route, for a page that stays mounted when the reader opens another link to it */
export function usePagePlaythrough(name: string, link?: unknown): SavedPlaythrough {
  // biome-ignore lint/correctness/useExhaustiveDependencies: each link has its own history entry.
  return useMemo(() => openPlaythrough(name, currentHistoryEntry(), isBackFromDetour()), [name, link]);
}

/** Keeps one exercise's values apart from those of the others in the playthrough. */
export function PlaythroughPart({ name, children }: { readonly name: string; readonly children: ReactNode }) {
  const { get, set, subscribe } = usePlaythrough();
  const part = useMemo(
    (): Playthrough => ({
      get: (key) => get(`${name}/${key}`),
      set: (key, value) => set(`${name}/${key}`, value),
      subscribe,
    }),
    [name, get, set, subscribe],
  );
  return (
    <PlaythroughContext key={name} value={part}>
      {children}
    </PlaythroughContext>
  );
}

/** Like `usePlaythroughValue`, but saves the initial value too, since answering can change what `choose` returns. */
export function usePinnedValue<Value>(
  playthrough: Playthrough,
  key: string,
  isValid: (value: unknown) => value is Value,
  choose: () => Value,
) {
  const [saved, set] = usePlaythroughValue(playthrough, key, isValid);
  const [first] = useState(() => saved ?? choose());
  useEffect(() => {
    if (!isValid(playthrough.get(key))) set(first);
  });
  return [saved ?? first, set] as const;
}
