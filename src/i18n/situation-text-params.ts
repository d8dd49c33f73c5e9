import type { MessageSymbol, ServerId, Term } from '../engine/cluster-model';
import type { Action, HostStatus, Microseconds, RunConfig } from '../engine/sim';
import type { JointHalf } from '../engine/trace/reach';

interface Leader {
  readonly id: ServerId;
  readonly term: Term;
}

interface OfWrite {
  readonly write: string;
  readonly server: ServerId;
}

interface OfRead {
  readonly server: ServerId;
  readonly key: string;
  /** The value that was read, or null if the key has no value. */
  readonly value: string | null;
}

interface Deposing {
  /** The last leader, if it has just stepped down. */
  readonly deposed?: ServerId;
}

interface Preventable {
  /** The rule to replay the run with, unless an option already keeps elections from disturbing the leader. */
  readonly replayWith?: 'noPreVote' | 'stickyLeader';
}

/** The facts for each type of situation that a cluster can be in. */
interface SituationFacts {
  /** `fallen` is the last leader, if it has crashed or is paused. */
  leaderless: {
    readonly fallen: ServerId | null;
    readonly isPaused: boolean;
    readonly hadLeader: boolean;
    readonly site?: string;
  };
  /**
   * The leader can reach a majority, but only by counting servers that are already in a later term. `term` is the
   * highest term of any server.
   */
  outdatedLeader: { readonly leader: ServerId; readonly term: Term };
  preVote: { readonly candidates: readonly ServerId[] };
  /** `isAfterTie` is true if the vote in the previous term was split. */
  election: { readonly candidates: readonly ServerId[]; readonly term: Term; readonly isAfterTie: boolean } & Deposing;
  /** The candidates are still waiting, although the replies have had time to arrive. */
  awaitingVotes: { readonly candidates: readonly ServerId[]; readonly term: Term };
  elected: { readonly leader: Leader; readonly isAfterTie: boolean };
  /** An outage of this `length` has just ended. The leader `isNew` if it's in a later term than the one before. */
  recovered: {
    readonly leader: ServerId;
    readonly isNew: boolean;
    readonly length: Microseconds;
    readonly withTransfer?: Microseconds;
    readonly isAfterTie: boolean;
  };
  deposed: { readonly server: ServerId; readonly term: Term };
  heartbeats: { readonly leader: ServerId };
  /** The leader is the only voter. */
  alone: { readonly leader: ServerId };
  /** Clients keep sending requests automatically. */
  stream: { readonly leader: ServerId };
  /** Followers that are down or cut off, while the leader still has a majority. */
  away: {
    readonly servers: readonly ServerId[];
    readonly how: 'crashed' | 'paused' | 'unreachable';
    readonly site?: string;
    readonly leader: ServerId;
  };
  /** Followers that keep starting elections on the far side of a partition. */
  termClimbs: { readonly servers: readonly ServerId[] };
  /** Followers on the far side of a partition that only ask for pre-votes. */
  termStays: { readonly servers: readonly ServerId[] };
  /** Removed servers whose elections don't disturb the leader, because Sticky leader is on. */
  ignored: { readonly servers: readonly ServerId[]; readonly leader: ServerId };
  /** A follower is back from a partition with a higher term, which the leader hasn't heard about yet. */
  returning: { readonly server: ServerId; readonly term: Term; readonly leader: ServerId };
  disrupted: { readonly server: ServerId; readonly leader: ServerId } & Preventable;
  stopped: { readonly server: ServerId; readonly isPaused: boolean; readonly site?: string };
  /** A crash erased `count` entries that weren't on disk. `write` is the last of them, if it's a write. */
  unsaved: { readonly server: ServerId; readonly write: string | null; readonly count: number; readonly site?: string };
  back: { readonly servers: readonly ServerId[]; readonly site?: string };
  /** `servers` is the site that was isolated, or else the smallest side of the partition. */
  cutOff: { readonly servers: readonly ServerId[]; readonly sides: number; readonly site?: string };
  healed: unknown;
  snapshotSent: { readonly server: ServerId; readonly leader: ServerId };
  catchingUp: { readonly servers: readonly ServerId[]; readonly leader: ServerId };
  caughtUp: { readonly servers: readonly ServerId[]; readonly index: number };
  /** The follower has lost entries that the leader still counts, up to `index`. */
  matchTooHigh: { readonly server: ServerId; readonly leader: ServerId; readonly index: number };
  sending: OfWrite;
  copying: OfWrite;
  stuck: OfWrite;
  /**
   * `isByRules` is true if a majority stores the write and Raft's guarantees still hold (see `followsRules`). `took` is
   * the time since a leader appended it, and `by` is the server whose acknowledgment made the majority.
   */
  committed: OfWrite & {
    readonly isByRules: boolean;
    readonly took?: Microseconds;
    readonly by?: ServerId | null;
    /** Set if the entry is a retry. It's the time from the client's first attempt to the commit. */
    readonly waited?: Microseconds;
    readonly slowDisks?: readonly ServerId[];
    /** Whether the leader held the entry back because `by` hadn't answered an earlier request. */
    readonly isQueued?: boolean;
    readonly sites?: CommitAcrossSites;
  };
  /**
   * `write` is null for a read. `remedy` resends the request to the leader, for a client that won't try another server
   * by itself.
   */
  unanswered: {
    readonly write: string | null;
    readonly server: ServerId;
    readonly status: HostStatus;
    /** Whether the write is committed, although its client doesn't know that. */
    readonly isCommitted: boolean;
    readonly metTransfer?: boolean;
    readonly remedy?: Action;
  };
  /** `write` was sent before `after`, but comes after it in the log. */
  lateWrite: { readonly write: string; readonly after: string };
  /** The leader is overwriting an entry that a majority stored but that was never committed. */
  overwriting: { readonly write: string | null; readonly index: number; readonly leader: ServerId };
  /** A majority has acknowledged an entry from `term`, which is before the leader's. */
  heldBack: {
    readonly write: string | null;
    readonly index: number;
    readonly term: Term;
    readonly leader: Leader;
    readonly copies: number;
    readonly all: number;
  };
  reading: { readonly server: ServerId; readonly isChecked: boolean };
  readWaits: { readonly server: ServerId };
  read: OfRead & { readonly how: 'log' | 'confirmed' | 'lease' | 'unchecked' };
  staleRead: OfRead & { readonly newer: string };
  /** A committed entry was lost, which can't happen while Raft's rules and assumptions hold. */
  lostCommit: { readonly write: string | null; readonly index: number; readonly leader: ServerId };
  sharedTerm: { readonly servers: readonly ServerId[]; readonly term: Term };
  /**
   * `leaders` is oldest first. `able` is the one that can still get a majority, `several` if more than one can, or null
   * if none can.
   */
  twoLeaders: { readonly leaders: readonly Leader[]; readonly able: ServerId | 'several' | null };
  leaderCutOff: { readonly leader: ServerId; readonly site?: string };
  tooFewUp: { readonly down: number; readonly all: number; readonly isPaused: boolean };
  noMajority: unknown;
  /**
   * A removed server keeps starting elections, because no leader has told it that it was removed. If it `hasEntry`, it
   * has the configuration that removes it, but doesn't know that it's committed.
   */
  removed: { readonly server: ServerId; readonly hasEntry: boolean } & Deposing & Preventable;
  /** A server that can send but receives nothing. */
  deaf: { readonly server: ServerId } & Preventable;
  /** `unled` is the running server that the broken link cuts off from the leader, or null if there's none. */
  brokenLink: {
    readonly from: ServerId;
    readonly to: ServerId;
    readonly isOneWay: boolean;
    readonly unled: ServerId | null;
    readonly sites?: readonly [string, string];
  };
  staleCandidate: { readonly server: ServerId; readonly term: Term } & Deposing;
  /** Before the server ran for `term`, too many voters had `voted` in it or `passed` it. */
  staleTerm: {
    readonly server: ServerId;
    readonly term: Term;
    readonly voted: readonly ServerId[];
    readonly passed: readonly ServerId[];
  };
  splitVote: { readonly term: Term };
  /** `author` accepted the writes, and `by`, the leader in `term`, overwrote them. */
  lostWrite: {
    readonly writes: readonly string[];
    /** The writes that are back in a log because their client sent them again. */
    readonly retried: readonly string[];
    readonly author: ServerId;
    readonly by: ServerId;
    readonly term: Term;
    /** Whether it's known that a majority never stored the writes. */
    readonly isMinority: boolean;
    readonly remedy?: Action;
  };
  lostMessage: { readonly symbol: MessageSymbol; readonly from: ServerId; readonly to: ServerId };
  spare: { readonly server: ServerId };
  joining: { readonly server: ServerId };
  /** A new server can't catch up, so its change blocks every other one. */
  stalledJoin: { readonly server: ServerId; readonly how: 'crashed' | 'paused' | 'unreachable' };
  /** The leader dropped the change that would have added `servers`. */
  canceledJoin: { readonly leader: ServerId; readonly servers: readonly ServerId[] };
  /**
   * A message from `server`, which was catching up, deposed the leader that was adding it. `isRemoved` is true if its
   * term rose because it kept timing out after a change had removed it. `outlook` compares its term with the working
   * leader's, and is null while its term may keep rising. `remedy` turns on PreVote.
   */
  changeDropped: {
    readonly server: ServerId;
    readonly leader: ServerId;
    readonly isRemoved: boolean;
    readonly outlook: 'stillAhead' | 'ready' | null;
    readonly remedy?: Action;
  };
  /** The leader is replicating a single-server change, a joint entry, or the entry that follows a joint one. */
  changing: { readonly leader: ServerId; readonly phase: 'single' | 'joint' | 'afterJoint' };
  /** A change by joint consensus is complete. `resigned` is its leader, if the change removed it. */
  changed: { readonly members: number; readonly resigned: ServerId | null };
  joined: { readonly server: ServerId; readonly members: number };
  left: { readonly server: ServerId; readonly members: number };
}

export type Situation = {
  [Type in keyof SituationFacts]: { readonly type: Type } & SituationFacts[Type];
}[keyof SituationFacts] & {
  /** The time of the event that caused the situation, which "Why?" explains. */
  readonly decidedAt?: Microseconds | undefined;
};

export type SituationOf<Type extends Situation['type']> = Extract<Situation, { type: Type }>;

export interface SituationText {
  /** The caption. It only describes what's visible, so it stays true with a rule off. */
  readonly says: string;
  /** The label of the button that fixes the situation, or of the link that replays the run without it. */
  readonly button?: string;
  /** The words of the caption that open the other outcomes of an outage. */
  readonly link?: string;
}

export interface SituationTexts {
  /** @param isOwn whether the run is the reader's own, rather than a scenario that they're only watching */
  readonly sentences: {
    readonly [Type in keyof SituationFacts]: (facts: SituationFacts[Type], isOwn: boolean) => string;
  };
  readonly details: {
    readonly [Type in keyof SituationFacts]?: (facts: SituationFacts[Type]) => Omit<SituationText, 'says'>;
  };
}

export const situationSentence = (
  sentences: SituationTexts['sentences'],
  situation: Situation,
  isOwn: boolean,
): string => sentences[situation.type](situation as never, isOwn);

export const situationText = (
  { sentences, details }: SituationTexts,
  situation: Situation,
  isOwn: boolean,
): SituationText => ({
  says: situationSentence(sentences, situation, isOwn),
  ...details[situation.type]?.(situation as never),
});

type Timed = Pick<RunConfig, 'timing'>;

/** The causes of lasting trouble. To stay small, figures load only the texts for `slowMessages` and `sameTimeouts`. */
export interface TroubleFacts {
  totalLoss: { readonly leader: ServerId | null };
  /** `loss` is in millionths. */
  heavyLoss: { readonly loss: number };
  /** With sites, `roundTrip` is between the two that are farthest apart. */
  slowMessages: Timed & { readonly roundTrip: Microseconds; readonly hasSites: boolean; readonly remedy?: Action };
  rareHeartbeats: Timed;
  similarTimeouts: Timed;
  sameTimeouts: { readonly servers: readonly ServerId[]; readonly timeout: Microseconds };
  shakyLeader: { readonly leader: ServerId };
  silentLinks: { readonly leader: ServerId };
  hungDisks: { readonly servers: readonly ServerId[]; readonly leader: ServerId };
  deafLeader: { readonly leader: ServerId };
  muteFollowers: { readonly servers: readonly ServerId[]; readonly leader: ServerId };
  oneWayLinks: unknown;
  oneMajority: { readonly server: ServerId; readonly missing: JointHalf };
}

export type Trouble = {
  [Cause in keyof TroubleFacts]: { readonly type: 'trouble'; readonly cause: Cause } & TroubleFacts[Cause];
}[keyof TroubleFacts];

export type TroubleTexts = { readonly [Cause in keyof TroubleFacts]: (facts: TroubleFacts[Cause]) => SituationText };

export const troubleText = (texts: TroubleTexts, trouble: Trouble): SituationText =>
  texts[trouble.cause](trouble as never);

/**
 * The situations for which "Why?" has no general reason. It explains the event that caused them instead, if there is
 * one.
 */
export const WITHOUT_REASON = [
  'event',
  'preVote',
  'election',
  'staleCandidate',
  'elected',
  'deposed',
  'alone',
  'stopped',
  'back',
  'cutOff',
  'healed',
  'snapshotSent',
  'committed',
  'read',
  'staleRead',
  'lostCommit',
  'sharedTerm',
] as const;

type Facts = SituationFacts & TroubleFacts;

/** The reasons that "Why?" gives, which load along with its panel. */
export type ReasonTexts = {
  readonly [Kind in Exclude<keyof Facts, (typeof WITHOUT_REASON)[number]>]: (facts: Facts[Kind]) => string;
};

/** @param situation any but those in `WITHOUT_REASON` */
export const reasonText = (texts: ReasonTexts, situation: Situation | Trouble): string =>
  texts[(situation.type === 'trouble' ? situation.cause : situation.type) as keyof ReasonTexts](situation as never);

export type ProposalId =
  'cutLeader' | 'fallBehind' | 'readOld' | 'slowDown' | 'cutLink' | 'crashMajority' | 'cutFollower' | 'crashAll';

export type ProposalTexts = Readonly<
  Record<ProposalId, readonly [line: string, finding: (server: string) => string]>
> & {
  readonly rules: string;
};

/** Why a commit took as long as it did. */
export interface CommitAcrossSites {
  /** The leader's site, and the site of the copy that made a majority. */
  readonly home: string;
  readonly last: string;
  readonly majority: number;
  /** How many of the majority's copies are outside the leader's site. */
  readonly outside: number;
  /** Whether `last` is the nearest site to `home`. */
  readonly isNearest: boolean;
  /** The nearer sites that the leader had lost entirely. */
  readonly lost: readonly string[];
  readonly areLostDown: boolean;
}
