/** Finds the implementation mistakes in a recording that explain safety violations and a lack of progress. */

import type { Microseconds } from '../../engine/sim';
import type { RecordingCaveatType } from '../../engine/trace/trace-types';
import { isMitLabRecording, type Recording, traceOfRecording } from '../recordings';
import { ApplyOrderMistakeDetector, FollowerCommitMistakeDetector } from './follower-mistake-detectors';
import { LeaderMistakeDetector } from './leader-mistake-detector';
import { LeaderNeverAppendsDetector } from './leader-never-appends-detector';
import { LostStateDetector } from './lost-state-detector';
import { type FoundMistake, type MistakeDetector, MistakeDetectorContext } from './mistake-types';
import { ShortTimeoutDetector } from './short-timeout-detector';
import { StallDetector } from './stall-detector';
import { WrongResponseDetector } from './wrong-response-detector';

export type { FoundMistake, ImplementationMistake } from './mistake-types';

/** A lack of progress counts as a stall after this time or this many election timeouts, whichever is longer. */
const MIN_STALL_TIME: Microseconds = 3_000_000;
const MIN_STALL_TIMEOUTS = 8;

/** Searches a recording in slices, for callers that must not block. */
interface Search {
  /** Searches the recording up to the given time. */
  advance(until: Microseconds): void;
  /** Finishes the search and returns the mistakes in chronological order, only the first of each kind per server. */
  end(): FoundMistake[];
}

export function findImplementationMistakes(recording: Recording): FoundMistake[] {
  return createMistakeSearch(recording).end();
}

/** @param names the server names to use in the result, if they differ from those in the recording */
export function createMistakeSearch(recording: Recording, names = recording.nodes): Search {
  const { steps, electionTimeout, remarks, isWhole, coverage } = recording;
  const notes = new MistakeDetectorContext((server) => names[server - 1] ?? `S${server}`, coverage);
  const patience = Math.max(MIN_STALL_TIME, MIN_STALL_TIMEOUTS * (electionTimeout?.max ?? 0));
  const appliedIn = (seq: number) =>
    steps[seq - 1].items.flatMap((item) => (item.type === 'apply' ? [item.entry.index] : []));
  const has = (remark: RecordingCaveatType) => remarks.some(({ type }) => type === remark);
  const watchers: readonly MistakeDetector[] = isWhole
    ? [
        new LostStateDetector(notes, !has('noDisk')),
        new WrongResponseDetector(notes),
        new LeaderMistakeDetector(notes),
        new FollowerCommitMistakeDetector(notes, !has('receivedUnsent')),
        new ApplyOrderMistakeDetector(notes, appliedIn),
        new ShortTimeoutDetector(notes),
        new StallDetector(notes, patience),
        new LeaderNeverAppendsDetector(notes, patience, isMitLabRecording(recording)),
      ]
    : [];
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
    end() {
      advance(source.end);
      for (const watcher of watchers) watcher.end?.(source.end, cluster);
      return notes.found.sort((a, b) => a.at - b.at);
    },
  };
}
