import { type Chapter, type CuePosition, sideBySideRunsOfAct } from '../../lessons/chapters';
import { LoadBoundary } from '../loading/LoadBoundary';
import { StepProgress } from '../steps/StepProgress';
import { ClientWaitLanes } from './side-by-side/ClientWaitLanes';

interface ChapterTimelineProps {
  readonly chapter: Chapter;
  readonly positions: readonly CuePosition[];
  readonly index: number;
  /** The titles of the chapter's parts. */
  readonly parts: Readonly<Record<string, string>>;
  /** On phones: only the progress bar. */
  readonly compact: boolean;
  readonly onGo: (index: number) => void;
}

/** The chapter's progress. Where protocols are compared, each has a lane above it. */
export function ChapterTimeline({ chapter, positions, index, parts, compact, onGo }: ChapterTimelineProps) {
  const act = chapter.acts[positions[index].act];
  const times = positions.filter((position) => position.act === positions[index].act).map(({ time }) => time);
  return (
    <>
      {act.sideBySide === undefined || compact ? null : (
        <LoadBoundary>
          <ClientWaitLanes
            runs={sideBySideRunsOfAct(act)}
            // Clients may be waiting before the first cue.
            from={Math.min(act.scenario.from ?? times[0], times[0])}
            to={times[times.length - 1]}
          />
        </LoadBoundary>
      )}
      <StepProgress titles={positions.map(({ cue }) => cue.part && parts[cue.part])} index={index} onGo={onGo} />
    </>
  );
}
