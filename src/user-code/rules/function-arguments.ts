/** What a reader's function is given: copies of a server's state and of a message, as plain values. */

import {
  type Entry,
  type Log,
  type LogIndex,
  membersOf,
  type Role,
  type ServerId,
  type Term,
} from '../../engine/cluster-model';
import type { DecisionId, DecisionMessage, RaftServer } from '../../engine/raft';
import { memoize } from '../../engine/utils';

/** What a server knows, using the paper's names. */
export interface UserFunctionServer {
  readonly id: ServerId;
  readonly role: Role;
  readonly currentTerm: Term;
  readonly votedFor: ServerId | null;
  /** The term of each entry. The first entry has index 1, and log[0] is 0. */
  readonly log: readonly Term[];
  readonly lastLogIndex: LogIndex;
  readonly lastLogTerm: Term;
  readonly commitIndex: LogIndex;
  /** The voters in this server's configuration, including both halves of a joint one. */
  readonly servers: readonly ServerId[];
  /** The servers whose votes this one has collected as a candidate. It's empty on a follower. */
  readonly votes: readonly ServerId[];
  /** On a leader, how far each server's log is known to match. `matchIndex[2]` is S2's, and slot 0 is always 0. */
  readonly matchIndex: readonly LogIndex[];
}

export interface UserFunctionArguments {
  readonly me: UserFunctionServer;
  /** The message being decided on, or undefined if the decision doesn't involve one. */
  readonly request: Readonly<Record<string, unknown>> | undefined;
  /** The seed for `Math.random`. */
  readonly seed: number;
  /** The server's clock, in milliseconds. */
  readonly now: number;
}

export const userFunctionArguments = (
  server: Readonly<RaftServer>,
  message: DecisionMessage<DecisionId>,
): UserFunctionArguments => ({
  me: meOf(server),
  request: requestOf(message),
  seed: server.id,
  now: server.clock / 1000,
});

/**
 * The terms of a log's entries, starting at index 0. Equal logs are the same object, so the result is cached by log.
 */
const termsIn = memoize((log: Log): readonly Term[] => {
  const terms: Term[] = [];
  for (let entry: Entry | null = log; entry !== null; entry = entry.previous) terms[entry.index] = entry.term;
  return Object.freeze(terms);
});

function meOf(server: Readonly<RaftServer>): UserFunctionServer {
  const { id, role, currentTerm, votedFor, log, commitIndex, configuration, votesGranted, matchIndex } = server;
  return {
    id,
    role,
    currentTerm,
    votedFor,
    log: termsIn(log),
    lastLogIndex: log.index,
    lastLogTerm: log.term,
    commitIndex,
    servers: membersOf(configuration).slice(),
    votes: votesGranted.slice(),
    matchIndex: matchIndex.slice(),
  };
}

/** What the reader's function sees of a message. */
function requestOf(message: DecisionMessage<DecisionId>): UserFunctionArguments['request'] {
  if (message === null) return undefined;
  if (message.type === 'RequestVote') {
    const { from, term, lastLogIndex, lastLogTerm } = message;
    return { from, term, lastLogIndex, lastLogTerm };
  }
  const { from, term, prevLogIndex, prevLogTerm, leaderCommit } = message;
  const entries = message.entries.map(({ index, term: created }) => ({ index, term: created }));
  return { from, term, prevLogIndex, prevLogTerm, entries, leaderCommit };
}
