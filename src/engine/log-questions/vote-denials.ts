/** Finds out why a server denies a vote or a pre-vote. */
import type { LogIndex, ServerId, Term } from '../cluster-model';
import { isUpToDate } from '../raft/log';
import type { Transition } from '../sim';

export type DenialReason =
  | { readonly type: 'olderTerm'; readonly term: Term }
  | { readonly type: 'votedFor'; readonly server: string }
  /** `own` is the term of the voter's last entry, and `theirs` is that of the candidate's. */
  | { readonly type: 'lastTerm'; readonly own: Term; readonly theirs: Term }
  | { readonly type: 'shorterLog'; readonly own: LogIndex; readonly theirs: LogIndex }
  | { readonly type: 'isLeader' | 'hasLeader' | 'overridden' };

export interface Denial {
  readonly what: 'refuses' | 'refusesPreVote';
  readonly candidate: string;
  readonly because: DenialReason;
}

/** The denial that a transition decides on, if any. A slow disk may keep the reply from being sent until later. */
export function denialIn(transition: Transition, nameOf: (id: ServerId) => string): Denial | null {
  const { kind, flight, rules, events, before, after } = transition;
  const request = kind === 'deliver' ? flight?.packet : undefined;
  if (!before || !after || (request?.type !== 'RequestVote' && request?.type !== 'PreVote')) return null;
  const { from, term, lastLogTerm, lastLogIndex } = request;
  const isPreVote = request.type === 'PreVote';
  const [reply] = events.flatMap((event) =>
    event.type === 'send' && event.flight.packet.type === 'RequestVoteResponse' ? event.flight.packet : [],
  );
  const isGranted = reply?.voteGranted ?? (after.votedFor === from && after.currentTerm === term);
  if (isPreVote ? !rules.includes('refusePreVote') : isGranted || rules.includes('ignoreWhileLed')) return null;

  const { log, currentTerm, role } = before;
  const reason = (): DenialReason => {
    if (term < currentTerm) return { type: 'olderTerm', term };
    if (rules.includes('refuseSecondVote') && after.votedFor)
      return { type: 'votedFor', server: nameOf(after.votedFor) };
    if (isPreVote && isUpToDate(lastLogTerm, lastLogIndex, log))
      return { type: role === 'leader' ? 'isLeader' : 'hasLeader' };
    if (!isPreVote && !rules.includes('refuseStaleLog')) return { type: 'overridden' };
    // An empty log has no last term to compare.
    return lastLogIndex > 0 && log.term > lastLogTerm
      ? { type: 'lastTerm', own: log.term, theirs: lastLogTerm }
      : { type: 'shorterLog', own: log.index, theirs: lastLogIndex };
  };
  return { what: isPreVote ? 'refusesPreVote' : 'refuses', candidate: nameOf(from), because: reason() };
}
