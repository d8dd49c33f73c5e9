/** A recording: the events of another Raft implementation, as steps that can be replayed. */

import type { PropertyId } from '../../engine/invariants/safety-property';
import type { Microseconds } from '../../engine/sim';
import type { RecordingCaveat } from '../../engine/trace/trace-types';
import type { RecordedStep, ServerStatePatch } from './recorded-step';
import type { RecordingCoverage } from './recording-coverage';

export interface Recording {
  /** The names of the servers; index 0 is S1. Servers that were added later are last. */
  readonly nodes: readonly string[];
  /** How many servers exist at the start. The first `voters` of them are voting members. */
  readonly atFirst: number;
  readonly voters: number;
  /** The initial state of each server, or null if it starts empty. Index 0 is S1. */
  readonly initial: readonly (ServerStatePatch | null)[];
  readonly features: RecordingFeatures;
  readonly electionTimeout: { readonly min: Microseconds; readonly max: Microseconds } | null;
  /** The file's own time at the start of the recording, in milliseconds. */
  readonly zero: number;
  /** The steps in chronological order. Their sequence numbers start at 1. */
  readonly steps: readonly RecordedStep[];
  readonly lines: number;
  readonly remarks: readonly RecordingCaveat[];
  /** Whether no line seems to be missing. Only then does the absence of a line prove anything. */
  readonly isWhole: boolean;
  readonly coverage: RecordingCoverage;
  /** The properties that the recording has too little data to check. */
  readonly unproven: readonly PropertyId[];
}

export interface RecordingFeatures {
  /** Whether every state change is written to disk immediately. */
  readonly autoPersist: boolean;
  readonly preVote: boolean;
  readonly stickyLeader: boolean;
}

/** Guesses whether the recording comes from the tracer for MIT's Raft lab, which names its first server S0. */
export const isMitLabRecording = ({ nodes }: Recording): boolean => nodes[0] === 'S0';

export const MAX_RECORDING_MEGABYTES = 64;
export const MAX_RECORDING_BYTES = MAX_RECORDING_MEGABYTES * 1024 * 1024;
