import { flushSync } from 'react-dom';
import { useEventListener } from '../../ui/useEventListener';

/** Saves a field that's still being typed in. It gets no `blur` event when the page is reloaded, hidden, or left. */
export function useBeforeLeaving(save: () => void): void {
  const saveNow = () => flushSync(save);
  useEventListener('window', 'pagehide', saveNow);
  useEventListener('window', 'beforeunload', saveNow);
  useEventListener('window', 'popstate', saveNow);
  useEventListener('document', 'visibilitychange', saveNow);
}
