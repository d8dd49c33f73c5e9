/** Starts figures one task at a time, so that a post with many of them stays responsive. */
import { letProseDrive } from '../../figure/prose';
import { slideOf } from '../../figure/slides';

/** For each waiting figure, the function that takes its next step. */
const waiting = new Set<() => void>();

/**
 * Starts a figure now if it can't wait, and otherwise soon. Returns a function that cancels that.
 *
 * @param prepare does part of the work ahead of `start`, in a task of its own
 */
export function startInTurn(host: HTMLElement, prepare: () => void, start: () => void): () => void {
  const { top, bottom, width } = host.getBoundingClientRect();
  const isInView = width > 0 && bottom >= 0 && top <= innerHeight;
  // A deck counts a slide's steps when it loads. A figure without reserved room would move the text as it appears.
  if (slideOf(host) !== null || (isInView && !host.hasAttribute('data-raft-reserved'))) {
    start();
    return () => {};
  }
  const cancel = () => {
    waiting.delete(advance);
    removeEventListener('beforeprint', startNow, true);
    leaveProse();
  };
  const startNow = () => {
    cancel();
    start();
  };
  const steps = [prepare, startNow];
  const advance = () => waiting.has(advance) && steps.shift()?.();
  // Without this stand-in, the text after a waiting figure would drive the figure before it.
  const leaveProse = letProseDrive({ host, title: null, start: startNow });
  // Capturing runs this first, in time for the figure to add its own listener for the same event.
  addEventListener('beforeprint', startNow, true);
  waiting.add(advance);
  if (waiting.size === 1) setTimeout(drain);
  if (isInView) for (const _ of steps) setTimeout(advance);
  return cancel;
}

function drain(): void {
  const [advance] = waiting;
  if (advance === undefined) return;
  setTimeout(drain);
  advance();
}
