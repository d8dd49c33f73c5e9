import type { Entry, Log, LogIndex, Operation, Role, ServerId, Term } from '../../engine/cluster-model';
import type { Snapshot } from '../../engine/raft';
import type {
  Action,
  Flight,
  MessageLossReason,
  Microseconds,
  TransitionKind,
  TransitionNumber,
} from '../../engine/sim';

/** One step of a recording, which becomes one transition when it's replayed. */
export interface RecordedStep {
  readonly at: Microseconds;
  /** The line number of the step's first line. */
  readonly line: number;
  readonly kind: TransitionKind;
  readonly server: ServerId | null;
  readonly client: number | null;
  /** The step that caused this one, or 0 if that's unknown. */
  readonly cause: TransitionNumber;
  /** The copy of a message that is received or lost. */
  readonly flight: Flight | null;
  readonly action: Action | null;
  readonly items: readonly RecordedStepItem[];
}

export type RecordedStepItem =
  | { readonly type: 'state'; readonly patch: ServerStatePatch }
  | { readonly type: 'send'; readonly flight: Flight }
  | { readonly type: 'duplicate'; readonly flight: Flight }
  | { readonly type: 'lose'; readonly flight: Flight; readonly reason: MessageLossReason }
  | { readonly type: 'persist'; readonly durable: ServerStatePatch | null }
  | { readonly type: 'apply'; readonly entry: Entry; readonly value: string | null }
  | { readonly type: 'snapshot'; readonly patch: ServerStatePatch; readonly restores: boolean }
  | { readonly type: 'crash' }
  | { readonly type: 'restart'; readonly patch: ServerStatePatch }
  | { readonly type: 'added'; readonly patch: ServerStatePatch }
  | { readonly type: 'invoke'; readonly client: number; readonly serial: number; readonly operation: Operation }
  | {
      readonly type: 'return';
      readonly client: number;
      readonly serial: number;
      readonly operation: Operation;
      readonly status: 'ok' | 'fail' | 'unknown';
      readonly value: string | null;
    }
  | { readonly type: 'partition'; readonly groups: readonly (readonly ServerId[])[] }
  | { readonly type: 'link'; readonly from: ServerId; readonly to: ServerId; readonly cut: boolean }
  | { readonly type: 'heal' };

/** The fields of a server that a line sets. Others stay as they are. */
export interface ServerStatePatch {
  currentTerm?: Term;
  votedFor?: ServerId | null;
  log?: Log;
  snapshot?: Snapshot | null;
  role?: Role;
  commitIndex?: LogIndex;
  lastApplied?: LogIndex;
  votesGranted?: ServerId[];
  /** Indexed by `ServerId`. */
  nextIndex?: LogIndex[];
  matchIndex?: LogIndex[];
  electionAt?: Microseconds;
}
