/** Remembers the page that the reader came from, so that they can go back to where they were. */
import { parseRoute, ruleOfOrigin } from '../route';

let previous = '';

/** @param hash the URL hash of the page that the reader is leaving */
export function rememberPreviousPage(hash: string): void {
  previous = hash;
}

/** The URL hash of the page that the reader came from, if it asks questions or belongs to a rule. */
export function previousExerciseAddress(): string | null {
  const route = parseRoute(previous);
  const asks = route?.page === 'challenge' || route?.page === 'quiz' || route?.page === 'round';
  return asks || (route && 'from' in route && ruleOfOrigin(route.from)) ? previous : null;
}

/** Whether the reader is coming back from a sandbox that another page opened. */
export function isBackFromSandbox(): boolean {
  const route = parseRoute(previous);
  return route?.page === 'play' && route.back !== null;
}
