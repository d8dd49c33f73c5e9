import { useState } from 'react';
import { loadText, storeText } from '../../store/browser-storage';

const KEY = 'raftarium.embed-folder';

/** Where the author's site keeps Raftarium's files, as typed. This device remembers it. */
export function useTypedFolder() {
  const [typed, setTyped] = useState(() => loadText(KEY) ?? '');
  const type = (text: string) => {
    setTyped(text);
    storeText(KEY, text || null);
  };
  return [typed, type] as const;
}
