import { useEffect } from 'react';
import { useStoreSelector } from '../ui';
import { checkStorage, persistence } from './lasting-storage';

/** Whether the browser hasn't agreed to keep what the reader saves. */
export function useMayLoseWork(): boolean {
  useEffect(() => {
    if (persistence.getState().isLasting === null) void checkStorage('persisted');
  }, []);
  return useStoreSelector(persistence).isLasting === false;
}
