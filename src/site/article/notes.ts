/**
 * Expands the article's collapsed notes when a link points into one, or for printing. Newer browsers do both without a
 * script.
 */
import { isReturning } from './deferred-layout';

function unfoldTarget(scrolls: boolean): void {
  const target = document.getElementById(location.hash.slice(1));
  const note = target?.closest('details');
  if (!note || note.open) return;
  note.open = true;
  if (scrolls) target?.scrollIntoView();
}

export function unfoldNotesWhenNeeded(): void {
  document.addEventListener('DOMContentLoaded', () => unfoldTarget(!isReturning()));
  addEventListener('hashchange', () => unfoldTarget(true));
  addEventListener('beforeprint', () => {
    for (const note of document.querySelectorAll<HTMLDetailsElement>('details:not([open])')) {
      note.open = true;
      addEventListener('afterprint', () => note.removeAttribute('open'), { once: true });
    }
  });
}
