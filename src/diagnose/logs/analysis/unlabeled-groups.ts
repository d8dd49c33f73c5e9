/** Detects several Raft groups in one log. etcd's library doesn't name the group, and many programs don't add it. */
import type { LogFactKind } from '../parse/log-facts';
import type { LoggedEvent } from './logged-event';

const ROLE_CHANGES: ReadonlySet<LogFactKind> = new Set(['follows', 'probed', 'stood', 'led']);
/** A server can't restart or hold several elections within this time. */
const MOMENT_MS = 1000;
/** Swapped or missing lines can explain a difference of this many terms. */
const MAX_TERM_SLIP = 2;

/** The first server whose terms change in a way that's impossible within one group, or null if there's none. */
export function serverInSeveralGroups(run: readonly LoggedEvent[]): string | null {
  const roles = new Map<string, LoggedEvent>();
  for (const event of run) {
    const { program, group, kind, isOwn, server, section, term } = event;
    if (program !== 'etcd' || group !== null || !isOwn) continue;
    const key = `${section?.index} ${server}`;
    if (kind === 'began' || term === 0) roles.delete(key);
    if (!ROLE_CHANGES.has(kind) || !term) continue;
    const previous = roles.get(key);
    if (previous !== undefined && cannotFollow(previous, event)) return server;
    roles.set(key, event);
  }
  return null;
}

function cannotFollow(previous: LoggedEvent, next: LoggedEvent): boolean {
  if (previous.at === null || next.at === null || Math.abs(next.at - previous.at) > MOMENT_MS) return false;
  const rise = (next.term ?? 0) - (previous.term ?? 0);
  if (rise === 0) return previous.kind === 'stood' && next.kind === 'stood';
  // Only a follower can skip terms.
  return rise < -MAX_TERM_SLIP || (rise > MAX_TERM_SLIP && next.kind !== 'follows');
}
