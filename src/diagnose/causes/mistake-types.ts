/** Describes a server's mistake, or the reason that progress stopped. Servers are named as in the recording. */

import type { LogIndex, ServerId, Term } from '../../engine/cluster-model';
import type { Message, MessageType } from '../../engine/raft';
import { isServerToServerPacket, type Microseconds, type SimulatedCluster, type Transition } from '../../engine/sim';
import type { RecordingCaveatType } from '../../engine/trace/trace-types';
import type { Recording, RecordingCoverage } from '../recordings';

type MistakeOf<Type extends string, Facts> = { readonly type: Type; readonly server: string } & Readonly<Facts>;
type StallOf<Type extends string, Facts> = { readonly type: Type; readonly lasted: number } & Readonly<Facts>;

export type ImplementationMistake =
  | MistakeOf<'votedTwice', { first: string; second: string; term: Term; isRestarted: boolean }>
  /** The server voted for a candidate whose log is behind its own (§5.4.1). The fields describe both last entries. */
  | MistakeOf<
      'votedBehind',
      { candidate: string; term: Term; index: LogIndex; entryTerm: Term; ownIndex: LogIndex; ownTerm: Term }
    >
  /** The server granted a vote or accepted entries from an earlier term. `other` is the candidate or leader. */
  | MistakeOf<'votedLate' | 'acceptedLate', { other: string; term: Term; ownTerm: Term }>
  /** The server denied a vote because it hadn't cleared its vote from an earlier term. */
  | MistakeOf<'keptVote', { term: Term; candidate: string; votedFor: string }>
  /**
   * The server cleared its vote within a term. `message` is the type of the message that likely caused this, if any.
   */
  | MistakeOf<'clearedVote', { term: Term; candidate: string; message: MessageType | null }>
  /**
   * The server became the leader without a majority. `oldTerm` is set if votes from that earlier term are the likely
   * cause, and `refusals` is set if counting that many denials as votes is. Otherwise they're null and 0.
   */
  | MistakeOf<'tooFewVotes', { term: Term; votes: number; voters: number; oldTerm: Term | null; refusals: number }>
  /**
   * The server stayed the leader after adopting a newer term (`keptLeading`), or didn't adopt it at all
   * (`ignoredTerm`). `leader` is the leader of the newer term, if known.
   */
  | MistakeOf<'keptLeading' | 'ignoredTerm', { term: Term; newer: Term; leader: string | null }>
  /** The election timer of a leader ran out. */
  | MistakeOf<'stoodAgainstItself', { term: Term }>
  /**
   * The server's election timeout (`waited`) is shorter than the time between heartbeats (`interval`). Both are in
   * milliseconds. `interval` is null if it couldn't be measured, or if the measurement isn't longer than `waited`.
   */
  | MistakeOf<'impatient', { waited: number; interval: number | null }>
  | MistakeOf<'committedOldTerm', { index: LogIndex; entryTerm: Term; term: Term }>
  /** Only `copies` servers had the committed entry. `follower`, if known, had acknowledged only up to `confirmed`. */
  | MistakeOf<
      'committedTooEarly',
      { index: LogIndex; term: Term; copies: number; voters: number; follower: string | null; confirmed: LogIndex }
    >
  /** A follower committed an entry that differs from its leader's entry at that index. */
  | MistakeOf<'committedOther', { leader: string; index: LogIndex; entryTerm: Term; leaderTerm: Term }>
  /** A follower committed more than any leader had told it to. */
  | MistakeOf<'committedUntold', { index: LogIndex; told: LogIndex }>
  | MistakeOf<'cutAcknowledged', { leader: string; from: LogIndex; to: LogIndex }>
  /** The server deleted entries that others rely on, although no message conflicted with them. */
  | MistakeOf<'cutOwn', { from: LogIndex; to: LogIndex }>
  /**
   * The server accepted an AppendEntries although it's missing the preceding entry (`acceptedGap`), kept a conflicting
   * entry (`keptOther`), or didn't store the new entry (`neverStored`).
   */
  | MistakeOf<'acceptedGap', { leader: string; index: LogIndex; entryTerm: Term; isHeartbeat: boolean }>
  | MistakeOf<'keptOther' | 'neverStored', { leader: string; index: LogIndex; entryTerm: Term }>
  /** A message gives a different term for an entry than the sender's own log has. */
  | MistakeOf<
      'namedOther',
      { message: 'AppendEntries' | 'RequestVote'; index: LogIndex; entryTerm: Term; ownTerm: Term }
    >
  /** A candidate didn't step down when it received messages from the leader of its term. */
  | MistakeOf<'ignoredLeader', { leader: string; term: Term }>
  /** The server stored an entry that no leader had sent, although it wasn't a leader itself. */
  | MistakeOf<'appendedAlone', { index: LogIndex; entryTerm: Term }>
  /** The server stored the leader's entry with a different term. */
  | MistakeOf<'changedTerm', { leader: string; index: LogIndex; entryTerm: Term; ownTerm: Term }>
  /** The server's response acknowledges entries beyond the last one that the request covered. */
  | MistakeOf<'confirmedMore', { leader: string; index: LogIndex; checked: LogIndex }>
  | MistakeOf<'appliedOutOfOrder', { before: LogIndex; index: LogIndex }>
  /** A snapshot replaced entries that the server had not applied. */
  | MistakeOf<'snapshotAhead', { index: LogIndex; applied: LogIndex }>
  /** The server lost state that it must persist, either in a restart or while running. */
  | MistakeOf<'forgotTerm', { term: Term; now: Term; isRestarted: boolean }>
  | MistakeOf<'forgotVote', { term: Term; candidate: string }>
  | MistakeOf<'forgotEntries', { from: LogIndex; to: LogIndex }>
  | Stall;

/** A reason why progress stopped. `lasted` is in milliseconds. */
type Stall =
  /** Servers that cannot win prevent others from starting elections. */
  | StallOf<'timerReset', { candidates: readonly string[]; server: string }>
  | StallOf<'splitVotes', { terms: number; candidates: readonly string[] }>
  /** Servers denied votes although no rule required them to. */
  | StallOf<'refusedVotes', { servers: readonly string[]; candidates: readonly string[] }>
  /** No log ever gets an entry. If `isAsked` is false, the recording doesn't show whether clients sent commands. */
  | StallOf<'neverAppends', { server: string; term: Term; isAsked: boolean }>
  | StallOf<'nobodyStands', object>
  | StallOf<'unawareOfVictory', { server: string; term: Term }>
  | StallOf<'silent', { servers: readonly string[] }>
  | StallOf<'neverCommits' | 'neverApplies', { server: string; index: LogIndex }>
  | StallOf<'neverGoesBack', { server: string; follower: string; index: LogIndex; times: number }>;

export type FoundMistake = ImplementationMistake & { readonly at: Microseconds };

/** Detects one family of mistakes. Receives the transitions of a recording in order. */
export abstract class MistakeDetector {
  protected readonly notes: MistakeDetectorContext;

  constructor(notes: MistakeDetectorContext) {
    this.notes = notes;
  }

  abstract see(transition: Transition, cluster: SimulatedCluster): void;

  end?(at: Microseconds, cluster: SimulatedCluster): void;
}

/** A lack of progress counts as a stall after this time or this many election timeouts, whichever is longer. */
const MIN_STALL_TIME: Microseconds = 3_000_000;
const MIN_STALL_TIMEOUTS = 8;

/** The message types that may make a server start an election. */
const ELECTION_TRIGGERS: ReadonlySet<string> = new Set(['PreVoteResponse', 'TimeoutNow']);

/** A server's state before and after a message arrived. */
type Receipt = Pick<Transition, 'before' | 'after'>;

/** History shared by all detectors, and the mistakes that they have found. */
export class MistakeDetectorContext {
  readonly found: FoundMistake[] = [];
  /** Messages that were sent or received, by id. */
  readonly messages = new Map<number, Message>();
  /** The messages that the current transition sends to other servers. */
  sent: readonly Message[] = [];
  readonly sentAt = new Map<number, Microseconds>();
  /** The receiver's state around the latest delivery of each RequestVote and AppendEntries, by message ID. */
  readonly receipts = new Map<number, Receipt>();
  readonly stood = new Map<Term, Set<ServerId>>();
  readonly name: (server: ServerId) => string;
  readonly coverage: RecordingCoverage;
  readonly recording: Recording;
  /** How long a lack of progress may last before it's a stall. */
  readonly patience: Microseconds;
  private readonly leaders = new Map<Term, ServerId>();
  private readonly known = new Set<string>();

  constructor(name: (server: ServerId) => string, recording: Recording) {
    this.name = name;
    this.recording = recording;
    this.coverage = recording.coverage;
    this.patience = Math.max(MIN_STALL_TIME, MIN_STALL_TIMEOUTS * (recording.electionTimeout?.max ?? 0));
  }

  hasCaveat(type: RecordingCaveatType): boolean {
    return this.recording.remarks.some((remark) => remark.type === type);
  }

  /** Records a mistake, but only the first of its kind for each server. */
  reportMistake(at: Microseconds, mistake: ImplementationMistake): void {
    const key = `${mistake.type} ${'server' in mistake ? mistake.server : ''}`;
    if (this.known.has(key)) return;
    this.known.add(key);
    this.found.push({ ...mistake, at });
  }

  see({ server, events, flight, kind, before, after, at }: Transition): void {
    this.sent = events.flatMap((event) =>
      event.type === 'send' && isServerToServerPacket(event.flight.packet) ? [event.flight.packet] : [],
    );
    for (const packet of this.sent) {
      this.messages.set(packet.id, packet);
      this.sentAt.set(packet.id, at);
      if (packet.type === 'RequestVote') this.stands(packet.from, packet.term);
      if (packet.type === 'AppendEntries') this.leaders.set(packet.term, packet.from);
    }
    if (server !== null && after?.role === 'leader' && after.currentTerm > 0)
      this.leaders.set(after.currentTerm, server);
    const packet = kind === 'deliver' ? flight?.packet : undefined;
    // A server that enters a term with a vote for itself is a candidate, even if it sends no request.
    const isOwn = after?.votedFor === server && after?.currentTerm === (before?.currentTerm ?? 0) + 1;
    if (server !== null && isOwn && (packet === undefined || ELECTION_TRIGGERS.has(packet.type)))
      this.stands(server, after.currentTerm);
    if (packet === undefined || !isServerToServerPacket(packet)) return;
    this.messages.set(packet.id, packet);
    if (packet.type === 'RequestVote' || packet.type === 'AppendEntries')
      this.receipts.set(packet.id, { before, after });
  }

  private stands(server: ServerId, term: Term): void {
    this.stood.set(term, (this.stood.get(term) ?? new Set()).add(server));
  }

  hasStood(server: ServerId, term: Term): boolean {
    return this.stood.get(term)?.has(server) ?? false;
  }

  mayHaveLed(server: ServerId, term: Term): boolean {
    return this.hasStood(server, term) || this.leaders.get(term) === server;
  }

  /** Whether a server is known not to have been a candidate in a term, because the recording would show it. */
  hasNotStood(server: ServerId, term: Term): boolean {
    const wouldBeRecorded = this.coverage.sends(server, 'RequestVote') || this.coverage.has(server, 'votedFor');
    return wouldBeRecorded && !this.hasStood(server, term);
  }

  /** Whether the recording has all messages of a kind that a leader may have sent to a server in a term. */
  recordsMessagesTo(
    server: ServerId,
    term: Term,
    kind: Parameters<RecordingCoverage['sends']>[1],
    { hosts }: SimulatedCluster,
  ): boolean {
    const leader = this.leaders.get(term);
    const senders = leader === undefined ? hosts.map(({ id }) => id) : [leader];
    return this.coverage.addresses(server) && senders.every((one) => one === server || this.coverage.sends(one, kind));
  }
}
