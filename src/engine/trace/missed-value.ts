import type { LogIndex } from '../cluster-model';
import type { ServerView } from './frame-types';

export type AppliedState = Pick<ServerView, 'lastApplied' | 'values'>;

/** The newer value that a stale read missed, given the frame just before it was sent. Undefined for a fresh read. */
export function missedValue(
  { servers }: { readonly servers: readonly AppliedState[] },
  key: string,
  read: { readonly index: LogIndex; readonly value: string | null },
): string | undefined {
  const newest = servers.reduce((a, b) => (b.lastApplied > a.lastApplied ? b : a));
  const newer = newest.values.get(key);
  return newest.lastApplied > read.index && newer !== read.value ? newer : undefined;
}
