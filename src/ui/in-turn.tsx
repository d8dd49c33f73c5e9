/** Builds a page in short tasks while a drawing covers it, so that the browser can answer in between. */
import { type ReactNode, useLayoutEffect, useState } from 'react';

/** Whether a drawing hides the page. */
export const isCovered = () => globalThis.document?.getElementById('drawn') != null;

/** Turns true in a task of its own once it is wanted; at once if nothing covers the page. */
export function useTurn(isWanted: boolean): boolean {
  const [isHere, setHere] = useState(() => !isCovered());
  useLayoutEffect(() => {
    if (isHere || !isWanted) return;
    if (!isCovered()) {
      setHere(true);
      return;
    }
    const timer = setTimeout(() => setHere(true));
    return () => clearTimeout(timer);
  }, [isHere, isWanted]);
  return isHere && isWanted;
}

/** Renders its children in their own turn. */
export function InTurn({ children }: { readonly children: ReactNode }) {
  return useTurn(true) ? children : <span hidden aria-busy="true" />;
}
