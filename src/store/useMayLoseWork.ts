import { useEffect } from 'react';
import { useStoreSelector } from '../ui';
import { checkStorage, isStorageLasting } from './lasting-storage';

/** Whether the browser hasn't agreed to keep what the reader saves. */
export function useMayLoseWork(): boolean {
  useEffect(() => {
    if (isStorageLasting.getState() === null) void checkStorage('persisted');
  }, []);
  return useStoreSelector(isStorageLasting) === false;
}
