/** What really happened to a recorded cluster. Times are milliseconds since 1970. */

export type RealClusterOperation =
  'start' | 'kill' | 'terminate' | 'pause' | 'resume' | 'transferTo' | 'remove' | 'addLearner' | 'wipe';

export interface RealClusterGroundTruth {
  /** The id of each member, by its name. */
  readonly ids: Record<string, string>;
  /** The address at which the others reach each member, by its name. */
  addresses?: Record<string, string>;
  readonly operations: { readonly at: number; readonly type: RealClusterOperation; readonly member: string }[];
  /** When a member first and last reported that it was the leader. */
  readonly leaderships: { readonly member: string; readonly term: number; readonly from: number; to: number }[];
}
