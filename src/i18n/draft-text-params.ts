/** The facts that a draft caption can state about a whole step, besides the sandbox's situations. */
import type { LogIndex, ServerId, Term } from '../engine/cluster-model';
import type { SituationOf } from './situation-text-params';

interface LateMessages {
  readonly from: readonly ServerId[];
  readonly to: readonly ServerId[];
  readonly isSingle: boolean;
}

interface StepFacts {
  statusChange: {
    readonly change: 'crash' | 'pause' | 'wipe' | 'restart' | 'resume';
    readonly servers: readonly ServerId[];
    /** Set if the servers are all of a site. */
    readonly site?: string | undefined;
    readonly wasLeader: boolean;
  };
  /** `servers` is null if every link works again. */
  reconnected: { readonly servers: readonly ServerId[] | null };
  /** A partition ends, but some links are still broken or held. */
  merged: Record<never, never>;
  linkChange: {
    readonly change: 'repair' | 'hold' | 'release';
    readonly from: ServerId;
    readonly to: ServerId;
    readonly isBothWays: boolean;
    /** Set if the change applies to every link between the two servers' sites. */
    readonly sites?: readonly [string, string] | undefined;
  };
  transferring: { readonly server: ServerId; readonly to: ServerId };
  /** The client sends a request that the server doesn't take up right away. `write` is null for a read. */
  requested: { readonly server: ServerId; readonly write: string | null; readonly key: string };
  /** A server that isn't the leader rejects the client's request. `write` is null for a read. */
  rejected: { readonly server: ServerId; readonly write: string | null };
  /** The client first sent this request in an earlier step, which doesn't show it. `write` is null for a read. */
  retrying: { readonly write: string | null; readonly key: string };
  /** The client sent this request before something that the story has already told. */
  sentEarlier: { readonly write: string | null; readonly key: string };
  /** The reader sent this request to a server that didn't take it, and the client then found the leader. */
  triedFirst: { readonly server: ServerId; readonly write: string | null; readonly key: string };
  /** The reader made this server time out. */
  timedOut: { readonly server: ServerId };
  /** A server answers a read without asking the others. `newer` is a value that it missed. */
  localRead: {
    readonly server: ServerId;
    readonly key: string;
    readonly value: string | null;
    readonly newer: string | null;
    readonly isByLease: boolean;
  };
  /**
   * These writes become committed. They're `isEarlier` if the sentence before says that a later entry did, and `isAlso`
   * if one decision committed them all.
   */
  writesCommitted: { readonly writes: readonly string[]; readonly isEarlier: boolean; readonly isAlso: boolean };
  /** These servers also got a write in this step, after the sentence that told of its replication. */
  alsoStored: { readonly write: string; readonly servers: readonly ServerId[] };
  /** An entry reaches these servers after the leader that sent it has crashed. */
  arrived: {
    readonly write: string | null;
    readonly index: LogIndex;
    readonly term: Term;
    readonly servers: readonly ServerId[];
  };
  /** These followers learn that an entry is committed. */
  commitSpread: {
    readonly leader: ServerId;
    readonly write: string | null;
    readonly index: LogIndex;
    readonly servers: readonly ServerId[];
  };
  /** `voters` is empty if naming them would add nothing, or if the picture no longer shows their votes. */
  won: {
    readonly server: ServerId;
    readonly term: Term;
    readonly voters: readonly ServerId[];
    /** A voter that has an entry that the winner lacks, but whose last entry is from an earlier term. */
    readonly outdone: ServerId | null;
  };
  /** Leaders from earlier terms that haven't heard of the new one. */
  stillLeads: { readonly servers: readonly ServerId[] };
  /** A candidate that has received `votes` votes, including its own. */
  running: { readonly server: ServerId; readonly term: Term; readonly votes: number | null; readonly all: number };
  /** These servers have voted for a candidate, and their replies are in flight. */
  votesInFlight: { readonly server: ServerId; readonly voters: readonly ServerId[] };
  /** The script drops the replies to this server, or its answer to the client. Or a request finds it crashed. */
  lost: { readonly server: ServerId; readonly what: 'replies' | 'answer' | 'request' };
  /** Messages from these servers wait on a held link, or were waiting until the step released them. */
  late: LateMessages & { readonly isReleased: boolean };
  /** A later message arrives on each link on which these still wait. */
  overtaken: LateMessages;
  /** What the receivers do with them. They're `isOld` if their term is over, and `isAll` if no others were released. */
  lateReceived: LateMessages & {
    readonly outcome: 'ignored' | 'rejected' | 'known' | 'granted';
    readonly isOld: boolean;
    readonly isAll: boolean;
  };
  retried: { readonly server: ServerId };
  /** After a retry, this leader's log has the same request twice. */
  repeated: { readonly server: ServerId; readonly write: string };
  unelected: { readonly server: ServerId };
  /** A leader steps down without learning of a new term. */
  resigned: { readonly server: ServerId };
  leads: { readonly server: ServerId; readonly term: Term };
  /** In the step, the leader has appended `appended` writes, the last of which is this entry, and copied it to others. */
  replicated: {
    readonly leader: ServerId;
    readonly write: string | null;
    readonly index: LogIndex;
    readonly term: Term;
    readonly appended: number;
    /** If the leader appended two entries, the first one's write. */
    readonly previousWrite: string | null;
    readonly copiedTo: readonly ServerId[];
    readonly copies: number;
    readonly all: number;
    readonly outcome: 'onMajority' | 'commits' | 'unconfirmed' | 'tooFew' | 'noMajority' | null;
  };
  /** `writes` has null for an entry without a command. They're `isSafe` to lose if they were never committed. */
  overwritten: {
    readonly leader: ServerId;
    readonly servers: readonly ServerId[];
    readonly writes: readonly (string | null)[];
    readonly isSafe: boolean;
  };
}

export type StepFact = { [Type in keyof StepFacts]: { readonly type: Type } & StepFacts[Type] }[keyof StepFacts];

export type StepFactTexts = { readonly [Type in keyof StepFacts]: (facts: StepFacts[Type]) => string };

/** The facts that a draft title can state about a whole story. */
export type TitleFact =
  | SituationOf<'lostCommit' | 'sharedTerm' | 'staleRead' | 'splitVote' | 'cutOff' | 'brokenLink'>
  | Extract<StepFact, { type: 'overwritten' | 'won' | 'running' }>
  | {
      readonly type: 'stopped';
      readonly change: 'crash' | 'pause' | 'wipe';
      readonly servers: readonly ServerId[];
      readonly site?: string | undefined;
      /** Whether one of them is a leader that hasn't committed its latest write. */
      readonly isDuringWrite: boolean;
    }
  | { readonly type: 'restarted'; readonly servers: readonly ServerId[] }
  | { readonly type: 'committed'; readonly leader: ServerId; readonly write: string }
  | { readonly type: 'appended'; readonly leader: ServerId; readonly write: string };

/** A subject and what it does. They're separate, so that a title doesn't have to name the same subject twice. */
export type Clause = readonly [subject: string, deed: string];

export interface TitleTexts {
  readonly clauses: { readonly [Fact in TitleFact as Fact['type']]: (fact: Fact) => Clause };
  /** @param isComeback whether a server that the first clause stops or cuts off acts in the second, some steps later */
  join(first: Clause, second: Clause | undefined, isComeback: boolean): string;
  idle(servers: number): string;
}
