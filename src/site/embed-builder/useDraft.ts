import { useEffect, useState } from 'react';
import { browserStorage, saveToStorage } from '../../store/browser-storage';

/** State that survives a reload, and leaving the page and coming back, for as long as the tab is open. */
export function useDraft<Draft extends object>(name: string, create: () => Draft) {
  const [key] = useState(`raftarium.embed-draft.${name}`);
  const [draft, setDraft] = useState<Draft>(() => ({ ...create(), ...savedFields(key) }));
  useEffect(() => void saveToStorage('sessionStorage', key, JSON.stringify(draft)), [key, draft]);
  return [draft, setDraft] as const;
}

function savedFields(key: string): object {
  try {
    return JSON.parse(browserStorage('sessionStorage')?.getItem(key) ?? '{}');
  } catch {
    return {};
  }
}
