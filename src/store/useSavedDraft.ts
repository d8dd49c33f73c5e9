import { useEffect, useRef, useState } from 'react';
import { useLatest } from '../ui/useLatest';
import { onStorageChange } from './browser-storage';

export interface DraftStorage<Draft> {
  readonly key: string;
  readonly load: () => Draft;
  readonly save: (draft: Draft) => void;
}

/**
 * Something the reader types, saved on every change. It picks up what other tabs save, because the next keystroke in
 * this tab would otherwise overwrite their work.
 */
export function useSavedDraft<Draft>(storage: DraftStorage<Draft>) {
  const [draft, setDraft] = useState(storage.load);
  const lastSaved = useRef(draft);
  const follow = useLatest(() => {
    const saved = storage.load();
    if (JSON.stringify(saved) !== JSON.stringify(lastSaved.current)) setDraft(saved);
    lastSaved.current = saved;
  });
  useEffect(() => onStorageChange(storage.key, () => follow.current()), [storage.key]);
  const change = (next: Draft) => {
    setDraft(next);
    storage.save(next);
    lastSaved.current = storage.load();
  };
  return [draft, change] as const;
}
