import { useEffect, useState } from 'react';
import { storedJson } from '../../store/browser-storage';

/** State that survives a reload, and leaving the page and coming back, for as long as the tab is open. */
export function useDraft<Draft extends object>(name: string, create: () => Draft) {
  const [stored] = useState(() => storedJson(`raftarium.embed-draft.${name}`, (saved) => saved as Partial<Draft>));
  const [draft, setDraft] = useState<Draft>(() => ({ ...create(), ...stored.load('sessionStorage') }));
  useEffect(() => void stored.update(() => draft, 'sessionStorage'), [stored, draft]);
  return [draft, setDraft] as const;
}
