/** A level of "Be a server" as data: a run in which the reader makes some decisions of one server. */
import type { ServerId } from '../../engine/cluster-model';
import type { Microseconds, Run } from '../../engine/sim';
import type { LevelId } from './level-ids';

export type LevelDecisionKind =
  'grantVote' | 'standForElection' | 'countVotes' | 'acceptEntries' | 'keepEntries' | 'commitEntries';

export interface BeAServerLevel {
  /** Identifies the level in links, texts and saved progress. */
  readonly id: LevelId;
  readonly run: Run;
  /** `from` is when the reader takes over, and `until` is when the level is passed. */
  readonly from: Microseconds;
  readonly until: Microseconds;
  /** What the reader decides. Raft decides everything else. */
  readonly decides: readonly LevelDecisionKind[];
}

/** The reader is this server in every level. */
export const USER_PLAYED_SERVER_ID: ServerId = 3;
