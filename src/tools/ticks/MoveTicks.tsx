import { useMemo } from 'react';
import { movesOf } from '../../engine/sim';
import { hasAvailability } from '../../engine/trace/service-record';
import { PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { MomentButtons } from '../../picture/timeline/TimelineParts';
import { useGrowing } from '../../picture/timeline/TimelineService';
import type { TimeAxis } from '../../picture/timeline/time-axis';
import { type TimelineLayout, timelineMarkersWithin } from '../../picture/timeline/timeline-lanes';
import { useAppState, useAppStore } from '../../store';
import { useFrameSource } from '../../store/playback/frame-source-hooks';
import { nameOfMove, placeTicks, shownMoves } from './ticks';

/** A tick for each move so far. A slider that has no colors for the terms also gets one for each new leader. */
export function MoveTicks({ axis, layout }: { readonly axis: TimeAxis; readonly layout: TimelineLayout }) {
  const store = useAppStore();
  const { common, tables } = useTexts();
  const { ticks } = useTexts(PLAYBACK_TOOL_TEXTS);
  const trace = useAppState(({ session }) => session.trace);
  const hasLeaders = !hasAvailability(trace);
  const known = useGrowing(useFrameSource(), () => {
    const latest = movesOf(trace.run).findLast(({ at }) => at <= trace.horizon);
    return Math.max(latest?.at ?? 0, hasLeaders ? (trace.marks.at(-1)?.at ?? 0) : 0);
  });
  const moments = useMemo(() => {
    const texts = { common, ticks };
    const [from, to] = [axis.from, Math.min(axis.to, known)];
    const moves = shownMoves(trace, from, to).map((move) => ({ at: move.at, name: nameOfMove(trace, move, texts) }));
    const leaders = (hasLeaders ? timelineMarkersWithin(trace, { from, to }) : [])
      .filter(({ kind }) => kind === 'leader')
      .map((mark) => ({ at: mark.at, name: tables.timeline.mark({ ...mark, others: 0 }) }));
    return placeTicks([...moves, ...leaders], axis, texts);
  }, [trace, axis, known, hasLeaders, common, tables, ticks]);
  return <MomentButtons moments={moments} layout={layout} onSeek={(time) => store.seek(time)} />;
}
