/** The inputs and effects of a server: its only connection to the outside world. */
import type { ClientCommand } from './command';
import type { ServerId } from './configuration';
import type { AnswerWithRule, DecisionAnswerOf, DecisionId, DecisionMessage } from './decision-functions';
import type { Entry } from './log';
import type { Message } from './message';
import type { RuleId } from './rule-catalog';
import type { RaftServer } from './server';
import type { Snapshot } from './snapshot-types';

export type ServerInput =
  | { readonly type: 'electionTimeout' }
  | { readonly type: 'heartbeatTimeout' }
  | { readonly type: 'receive'; readonly message: Message }
  /** Tells a leader to append its no-op if it skipped that, and to send heartbeats. */
  | { readonly type: 'lead' }
  /** Tells a candidate or pre-candidate to resend its request to this server. */
  | { readonly type: 'askVote'; readonly to: ServerId }
  | { readonly type: 'clientRequest'; readonly command: ClientCommand }
  | ConfigurationRequest
  /** An operator asks the leader to transfer leadership (D§3.10). */
  | { readonly type: 'transferLeadership'; readonly to: ServerId }
  /** An operator asks for a snapshot (§7). */
  | { readonly type: 'compact' };

/** An operator asks the leader for a membership change (§6, D§4). */
export interface ConfigurationRequest {
  readonly type: 'changeConfiguration';
  /** The new voters. */
  readonly voters: readonly ServerId[];
  /** Uses joint consensus, which allows any change (§6). Otherwise one server is added or removed (D§4.1). */
  readonly joint: boolean;
}

/** `election` waits for a random time in [min, max), `heartbeat` for the fixed interval. */
export type RaftTimer = 'election' | 'heartbeat';

export type ClientReply =
  /** The entry was applied: send its client the result. */
  | { readonly type: 'applied'; readonly entry: Entry }
  /** Answer the read from the current state of the state machine. */
  | { readonly type: 'read'; readonly command: ClientCommand }
  /** This server isn't the leader. `leader` names the one it knows of, if any. */
  | { readonly type: 'redirect'; readonly command: ClientCommand; readonly leader: ServerId | null };

/** @param own Raft's answer, which is returned unless it is overridden */
export type DecisionOverride = <D extends DecisionId>(
  decision: D,
  own: AnswerWithRule<DecisionAnswerOf<D>>,
  server: Readonly<RaftServer>,
  message: DecisionMessage<D>,
) => DecisionAnswerOf<D>;

/** A step calls these methods; the caller must carry them out in that order. */
export interface EffectSink {
  /** Writes the fields of `PersistentState` to disk, before anything that is sent afterwards. */
  persist(): void;
  send(message: Message): void;
  /** Starts the timer, or restarts it if it is running. */
  setTimer(timer: RaftTimer): void;
  clearTimer(timer: RaftTimer): void;
  /** Applies one entry to the state machine, in log order. */
  apply(entry: Entry): void;
  /** Stores the current state of the state machine in the snapshot. */
  takeSnapshot(snapshot: Snapshot): void;
  /** Replaces the state machine by the snapshot's. */
  restore(snapshot: Snapshot): void;
  respond(reply: ClientReply): void;
  /** Reports that a rule fired. */
  rule(id: RuleId): void;
  /** Overrides a decision of the server, or returns Raft's answer. */
  decide?: DecisionOverride;
}

/** The same effects as data, in order. */
export type ServerEffect =
  | { readonly type: 'persist' }
  | { readonly type: 'send'; readonly message: Message }
  | { readonly type: 'setTimer'; readonly timer: RaftTimer }
  | { readonly type: 'clearTimer'; readonly timer: RaftTimer }
  | { readonly type: 'apply'; readonly entry: Entry }
  | { readonly type: 'takeSnapshot'; readonly snapshot: Snapshot }
  | { readonly type: 'restore'; readonly snapshot: Snapshot }
  | { readonly type: 'respond'; readonly reply: ClientReply };
