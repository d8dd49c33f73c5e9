import type { MessageSymbol, ServerId, Term } from '../engine/cluster-model';
import type { Action, HostStatus, Microseconds, RunConfig } from '../engine/sim';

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
  /** Null: the key is empty. */
  readonly value: string | null;
}

interface Deposing {
  /** The last leader, if it has just stepped down. */
  readonly deposed?: ServerId;
}

/** What is going on in a cluster, by its type. */
interface SituationFacts {
  /** `fallen`: the server that led last, if it is down. */
  leaderless: { readonly fallen: ServerId | null; readonly isPaused: boolean; readonly hadLeader: boolean };
  /** It reaches a majority, but they know of `term`. */
  outdatedLeader: { readonly leader: ServerId; readonly term: Term };
  preVote: { readonly candidates: readonly ServerId[] };
  /** `isAfterTie`: the vote in the term before was split. */
  election: { readonly candidates: readonly ServerId[]; readonly term: Term; readonly isAfterTie: boolean } & Deposing;
  /** The replies have had time to arrive. */
  awaitingVotes: { readonly candidates: readonly ServerId[]; readonly term: Term };
  elected: { readonly leader: Leader; readonly isAfterTie: boolean };
  deposed: { readonly server: ServerId; readonly term: Term };
  heartbeats: { readonly leader: ServerId };
  /** The only voter. */
  alone: { readonly leader: ServerId };
  /** Clients keep asking by themselves. */
  stream: { readonly leader: ServerId };
  /** Followers that are down or cut off, while the leader still has a majority. */
  away: {
    readonly servers: readonly ServerId[];
    readonly how: 'crashed' | 'paused' | 'unreachable';
    readonly leader: ServerId;
  };
  /** Followers that hold elections behind a cut. */
  termClimbs: { readonly servers: readonly ServerId[] };
  /** Such a follower is back, and the leader has not heard its term yet. */
  returning: { readonly server: ServerId; readonly term: Term; readonly leader: ServerId };
  disrupted: { readonly server: ServerId; readonly leader: ServerId };
  stopped: { readonly server: ServerId; readonly isPaused: boolean };
  back: { readonly servers: readonly ServerId[] };
  /** `servers`: the smallest side of the partition. */
  cutOff: { readonly servers: readonly ServerId[]; readonly sides: number };
  healed: unknown;
  snapshotSent: { readonly server: ServerId; readonly leader: ServerId };
  catchingUp: { readonly servers: readonly ServerId[]; readonly leader: ServerId };
  caughtUp: { readonly servers: readonly ServerId[]; readonly index: number };
  /** The follower has lost entries that the leader still counts, up to `index`. */
  matchTooHigh: { readonly server: ServerId; readonly leader: ServerId; readonly index: number };
  sending: OfWrite;
  copying: OfWrite;
  stuck: OfWrite;
  /** `isByRules`: no rule has been broken, and a majority has it. */
  committed: OfWrite & { readonly isByRules: boolean };
  /** `write` is null for a read. There is a `remedy` if the client won't try another server by itself. */
  unanswered: {
    readonly write: string | null;
    readonly server: ServerId;
    readonly status: HostStatus;
    readonly remedy?: Action;
  };
  /** It was sent before `after`, and comes after it in the log. */
  lateWrite: { readonly write: string; readonly after: string };
  /** An entry that a majority had, but that was not committed. */
  overwriting: { readonly write: string | null; readonly index: number; readonly leader: ServerId };
  reading: { readonly server: ServerId; readonly isChecked: boolean };
  readWaits: { readonly server: ServerId };
  read: OfRead & { readonly how: 'log' | 'confirmed' | 'lease' | 'unchecked' };
  staleRead: OfRead & { readonly newer: string };
  /** Only with a rule off, or after a disk was wiped. */
  lostCommit: { readonly write: string | null; readonly index: number; readonly leader: ServerId };
  sharedTerm: { readonly servers: readonly ServerId[]; readonly term: Term };
  /** Oldest first. `able`: the one that can commit. It takes a broken rule for several to be able. */
  twoLeaders: { readonly leaders: readonly Leader[]; readonly able: ServerId | 'several' | null };
  leaderCutOff: { readonly leader: ServerId };
  tooFewUp: { readonly down: number; readonly all: number; readonly isPaused: boolean };
  noMajority: unknown;
  /** It starts elections, because no leader has told it. */
  removed: { readonly server: ServerId; readonly remedy: Action } & Deposing;
  /**
   * A server that can send but receives nothing. `remedy` is set unless an option already keeps its elections from
   * disturbing the leader.
   */
  deaf: { readonly server: ServerId; readonly remedy?: Action };
  /** `unled`: the end that the leader cannot reach. */
  brokenLink: {
    readonly from: ServerId;
    readonly to: ServerId;
    readonly isOneWay: boolean;
    readonly unled: ServerId | null;
  };
  staleCandidate: { readonly server: ServerId; readonly term: Term } & Deposing;
  splitVote: { readonly term: Term };
  /** `author` accepted the writes, and `by`, the leader in `term`, overwrote them. */
  lostWrite: {
    readonly writes: readonly string[];
    /** The writes that are back in a log because their client sent them again. */
    readonly retried: readonly string[];
    readonly author: ServerId;
    readonly by: ServerId;
    readonly term: Term;
    /** A majority is known never to have stored them. */
    readonly isMinority: boolean;
    readonly remedy?: Action;
  };
  lostMessage: { readonly symbol: MessageSymbol; readonly from: ServerId; readonly to: ServerId };
  spare: { readonly server: ServerId };
  joining: { readonly server: ServerId };
  joined: { readonly server: ServerId; readonly members: number };
  left: { readonly server: ServerId; readonly members: number };
}

export type Situation = {
  [Type in keyof SituationFacts]: { readonly type: Type } & SituationFacts[Type];
}[keyof SituationFacts] & {
  /** The instant of the event that brought it about, which "Why?" explains. */
  readonly decidedAt?: Microseconds | undefined;
};

export interface SituationText {
  /** It only describes what is visible, so it is also true with a rule off. */
  readonly says: string;
  /** The label of the button that fixes the situation. */
  readonly button?: string;
}

export interface SituationTexts {
  /** @param isOwn the reader has acted in this run, rather than just watching a scenario */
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

/** The causes of trouble that lasts. Figures have no sliders, so they don't load these. */
interface TroubleFacts {
  totalLoss: { readonly leader: ServerId | null };
  /** In millionths. */
  heavyLoss: { readonly loss: number };
  slowMessages: Timed & { readonly roundTrip: Microseconds; readonly remedy?: Action };
  rareHeartbeats: Timed;
  similarTimeouts: Timed;
  shakyLeader: { readonly leader: ServerId };
  deafLeader: { readonly leader: ServerId };
  muteFollowers: { readonly servers: readonly ServerId[]; readonly leader: ServerId };
  oneWayLinks: unknown;
}

export type Trouble = {
  [Cause in keyof TroubleFacts]: { readonly type: 'trouble'; readonly cause: Cause } & TroubleFacts[Cause];
}[keyof TroubleFacts];

export type TroubleTexts = { readonly [Cause in keyof TroubleFacts]: (facts: TroubleFacts[Cause]) => SituationText };

export const troubleText = (texts: TroubleTexts, trouble: Trouble): SituationText =>
  texts[trouble.cause](trouble as never);

/** "Why?" has no general reason for these. It explains the event that decided them, if there is one. */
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

/** They load with the panel that shows them. */
export type ReasonTexts = {
  readonly [Kind in Exclude<keyof Facts, (typeof WITHOUT_REASON)[number]>]: (facts: Facts[Kind]) => string;
};

/** @param situation any but those in `WITHOUT_REASON` */
export const reasonText = (texts: ReasonTexts, situation: Situation | Trouble): string =>
  texts[(situation.type === 'trouble' ? situation.cause : situation.type) as keyof ReasonTexts](situation as never);

export type ProposalId =
  | 'cutLeader'
  | 'fallBehind'
  | 'readOld'
  | 'slowDown'
  | 'cutLink'
  | 'crashMajority'
  | 'cutFollower'
  | 'crashAll';

export type ProposalTexts = Readonly<
  Record<ProposalId, readonly [line: string, finding: (server: string) => string]>
> & {
  readonly puzzles: string;
};
