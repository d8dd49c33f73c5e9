/** A server's mistake, or the reason why progress stopped, as facts. Servers have the names of the recording. */
import type { LogIndex, ServerId, Term } from '../../engine/cluster-model';
import type { Message, MessageType } from '../../engine/raft';
import { isServerToServerPacket, type Microseconds, type SimulatedCluster, type Transition } from '../../engine/sim';
import type { RecordingCoverage } from '../recordings';

type MistakeOf<Type extends string, Facts> = { readonly type: Type; readonly server: string } & Readonly<Facts>;
type StallOf<Type extends string, Facts> = { readonly type: Type; readonly lasted: number } & Readonly<Facts>;

export type ImplementationMistake =
  | MistakeOf<'votedTwice', { first: string; second: string; term: Term; isRestarted: boolean }>
  /** It voted for a candidate whose log is behind its own (§5.4.1). The facts are the last entries of both logs. */
  | MistakeOf<
      'votedBehind',
      { candidate: string; term: Term; index: LogIndex; entryTerm: Term; ownIndex: LogIndex; ownTerm: Term }
    >
  /** `other` is the candidate or leader, whose term was already over for the server. */
  | MistakeOf<'votedLate' | 'acceptedLate', { other: string; term: Term; ownTerm: Term }>
  /** It refused a vote, because it had not forgotten that of an older term. */
  | MistakeOf<'keptVote', { term: Term; candidate: string; votedFor: string }>
  /** It took back its vote within a term, on a message of this type. */
  | MistakeOf<'clearedVote', { term: Term; candidate: string; message: MessageType | null }>
  /**
   * `oldTerm` is set if counting votes of that older term would explain it, `refusals` if counting that many refusals
   * as votes would. Null and 0: no explanation was found.
   */
  | MistakeOf<'tooFewVotes', { term: Term; votes: number; voters: number; oldTerm: Term | null; refusals: number }>
  /** It adopted a newer term but remained leader, or did not adopt it at all. `leader` leads the newer term, if known. */
  | MistakeOf<'keptLeading' | 'ignoredTerm', { term: Term; newer: Term; leader: string | null }>
  /** The election timer of a leader ran out. */
  | MistakeOf<'stoodAgainstItself', { term: Term }>
  /**
   * Its election timeout is shorter than the time between two heartbeats. Both in milliseconds; the latter is null if no
   * leader lasts that long.
   */
  | MistakeOf<'impatient', { waited: number; interval: number | null }>
  | MistakeOf<'committedOldTerm', { index: LogIndex; entryTerm: Term; term: Term }>
  /** `copies` servers had the entry. `follower`, if known, had confirmed only up to `confirmed`. */
  | MistakeOf<
      'committedTooEarly',
      { index: LogIndex; term: Term; copies: number; voters: number; follower: string | null; confirmed: LogIndex }
    >
  /** A follower committed its own entry, although its leader has a different one. */
  | MistakeOf<'committedOther', { leader: string; index: LogIndex; entryTerm: Term; leaderTerm: Term }>
  /** A follower committed more than any leader had told it to. */
  | MistakeOf<'committedUntold', { index: LogIndex; told: LogIndex }>
  | MistakeOf<'cutAcknowledged', { leader: string; from: LogIndex; to: LogIndex }>
  /** It lost entries that others count on, though no message gave a reason. */
  | MistakeOf<'cutOwn', { from: LogIndex; to: LogIndex }>
  /** It lacks the leader's entry before the new ones, has a different entry in place of a new one, or none. */
  | MistakeOf<'acceptedGap', { leader: string; index: LogIndex; entryTerm: Term; isHeartbeat: boolean }>
  | MistakeOf<'keptOther' | 'neverStored', { leader: string; index: LogIndex; entryTerm: Term }>
  /** A message names another term for an entry than the sender's own log has. */
  | MistakeOf<
      'namedOther',
      { message: 'AppendEntries' | 'RequestVote'; index: LogIndex; entryTerm: Term; ownTerm: Term }
    >
  /** A candidate went on while the leader of its term sent it messages. */
  | MistakeOf<'ignoredLeader', { leader: string; term: Term }>
  /** It stored an entry that no leader had sent, although it was not a leader itself. */
  | MistakeOf<'appendedAlone', { index: LogIndex; entryTerm: Term }>
  /** It stored an entry of the leader with another term. */
  | MistakeOf<'changedTerm', { leader: string; index: LogIndex; entryTerm: Term; ownTerm: Term }>
  /** Its answer confirms entries beyond the last one that the request checked. */
  | MistakeOf<'confirmedMore', { leader: string; index: LogIndex; checked: LogIndex }>
  | MistakeOf<'appliedOutOfOrder', { before: LogIndex; index: LogIndex }>
  /** A snapshot replaced entries that the server had not applied. */
  | MistakeOf<'snapshotAhead', { index: LogIndex; applied: LogIndex }>
  /** State that the server must keep was missing, after a restart or without one. */
  | MistakeOf<'forgotTerm', { term: Term; now: Term; isRestarted: boolean }>
  | MistakeOf<'forgotVote', { term: Term; candidate: string }>
  | MistakeOf<'forgotEntries', { from: LogIndex; to: LogIndex }>
  | Stall;

/** No rule is broken, but progress stopped. `lasted` is in milliseconds. */
type Stall =
  /** Servers that cannot win prevent others from starting elections. */
  | StallOf<'timerReset', { candidates: readonly string[]; server: string }>
  | StallOf<'splitVotes', { terms: number; candidates: readonly string[] }>
  /** Votes were refused that no rule forbids. */
  | StallOf<'refusedVotes', { servers: readonly string[]; candidates: readonly string[] }>
  /** No log ever gets an entry. Unless `isAsked`, the recording does not tell whether clients sent commands. */
  | StallOf<'neverAppends', { server: string; term: Term; isAsked: boolean }>
  | StallOf<'nobodyStands', object>
  | StallOf<'unawareOfVictory', { server: string; term: Term }>
  | StallOf<'silent', { servers: readonly string[] }>
  | StallOf<'neverCommits' | 'neverApplies', { server: string; index: LogIndex }>
  | StallOf<'neverGoesBack', { server: string; follower: string; index: LogIndex; times: number }>;

export type FoundMistake = ImplementationMistake & { readonly at: Microseconds };

/** Detects one family of mistakes. Receives the transitions of a recording in order. */
export interface MistakeDetector {
  see(transition: Transition, cluster: SimulatedCluster): void;
  /** Called at the end of the recording. */
  end?(at: Microseconds, cluster: SimulatedCluster): void;
}

/** The message types that may make a server start an election. */
const ELECTION_TRIGGERS: ReadonlySet<string> = new Set(['PreVoteResponse', 'TimeoutNow']);

/** A server's state before and after a message arrived. */
type Receipt = Pick<Transition, 'before' | 'after'>;

/** History shared by all detectors, and the mistakes that they have found. */
export class MistakeDetectorContext {
  readonly found: FoundMistake[] = [];
  /** Messages that were sent or received, by id. */
  readonly messages = new Map<number, Message>();
  /** What the current transition sends to other servers. */
  sent: readonly Message[] = [];
  /** When each message was sent. */
  readonly sentAt = new Map<number, Microseconds>();
  /** The latest arrival of each request. */
  readonly receipts = new Map<number, Receipt>();
  /** The servers that asked for votes in each term. */
  readonly stood = new Map<Term, Set<ServerId>>();
  readonly name: (server: ServerId) => string;
  /** Which kinds of events the recording includes. */
  readonly coverage: RecordingCoverage;
  private readonly leaders = new Map<Term, ServerId>();
  private readonly known = new Set<string>();

  constructor(name: (server: ServerId) => string, coverage: RecordingCoverage) {
    this.name = name;
    this.coverage = coverage;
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

  /** Whether a server was a candidate of a term. */
  hasStood(server: ServerId, term: Term): boolean {
    return this.stood.get(term)?.has(server) ?? false;
  }

  /** Whether a server led a term, or may have. */
  mayHaveLed(server: ServerId, term: Term): boolean {
    return this.hasStood(server, term) || this.leaders.get(term) === server;
  }

  /** Whether a server was certainly no candidate in a term: the recording would show it. */
  hasNotStood(server: ServerId, term: Term): boolean {
    const isTold = this.coverage.sends(server, 'RequestVote') || this.coverage.has(server, 'votedFor');
    return isTold && !this.hasStood(server, term);
  }

  /** Whether the recording has all messages of a kind that a leader may have sent to a server in a term. */
  tellsHeard(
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
