/** Finds the implementation mistakes in a recording that explain safety violations and a lack of progress. */

import type { Microseconds } from '../../engine/sim';
import { type Recording, traceOfRecording } from '../recordings';
import { ApplyOrderMistakeDetector, FollowerCommitMistakeDetector } from './follower-mistake-detectors';
import { LeaderMistakeDetector } from './leader-mistake-detector';
import { LeaderNeverAppendsDetector } from './leader-never-appends-detector';
import { LostStateDetector } from './lost-state-detector';
import { type FoundMistake, type MistakeDetector, MistakeDetectorContext } from './mistake-types';
import { ShortTimeoutDetector } from './short-timeout-detector';
import { StallDetector } from './stall-detector';
import { WrongResponseDetector } from './wrong-response-detector';

export type { FoundMistake, ImplementationMistake } from './mistake-types';

const DETECTORS = [
  LostStateDetector,
  WrongResponseDetector,
  LeaderMistakeDetector,
  FollowerCommitMistakeDetector,
  ApplyOrderMistakeDetector,
  ShortTimeoutDetector,
  StallDetector,
  LeaderNeverAppendsDetector,
];

export function findImplementationMistakes(recording: Recording): FoundMistake[] {
  return createMistakeSearch(recording).end();
}

/**
 * Searches a recording in slices, for callers that must not block.
 *
 * @param names the server names to use in the result, if they differ from those in the recording
 */
export function createMistakeSearch(recording: Recording, names = recording.nodes) {
  const notes = new MistakeDetectorContext((server) => names[server - 1] ?? `S${server}`, recording);
  const watchers = recording.isWhole ? DETECTORS.map((Detector): MistakeDetector => new Detector(notes)) : [];
  const { source } = traceOfRecording(recording, 'trace', null);
  const cluster = source.start();
  const advance = (until: Microseconds): void =>
    source.advance(cluster, until, (transition) => {
      notes.see(transition);
      for (const watcher of watchers) watcher.see(transition, cluster);
      return true;
    });
  return {
    advance,
    /** Finishes the search and returns the mistakes in chronological order, only the first of each kind per server. */
    end(): FoundMistake[] {
      advance(source.end);
      for (const watcher of watchers) watcher.end?.(source.end, cluster);
      return notes.found.sort((a, b) => a.at - b.at);
    },
  };
}
