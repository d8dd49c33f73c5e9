/** Builds a page in short tasks while a drawing covers it, so that the browser can answer in between. */
import { type ReactNode, useLayoutEffect, useState } from 'react';
import { afterDrawing, isCovered, nextTask } from './turns';

/** Turns true in a task of its own once it is wanted; at once if nothing covers the page. */
export function useTurn(isWanted: boolean): boolean {
  const [isHere, setHere] = useState(() => !isCovered());
  useLayoutEffect(() => {
    if (isHere || !isWanted) return;
    if (isCovered()) void nextTask().then(() => setHere(true));
    else setHere(true);
  }, [isHere, isWanted]);
  return isHere && isWanted;
}

/** Renders its children in their own turn. */
export function InTurn({ children }: { readonly children: ReactNode }) {
  return useTurn(true) ? children : <span hidden aria-busy="true" />;
}

/** Renders its children once no drawing covers the page. */
export function AfterDrawing({ children }: { readonly children: ReactNode }) {
  const [isDue, setDue] = useState(() => !isCovered());
  useLayoutEffect(() => void afterDrawing().then(() => setDue(true)), []);
  return isDue ? children : null;
}
