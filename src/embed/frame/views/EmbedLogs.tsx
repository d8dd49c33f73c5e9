import { useCallback } from 'react';
import type { Frame } from '../../../engine/trace/frame-types';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { leaderWhoseIndexesAreShown } from '../../../picture/primitives/geometry';
import type { StagePart } from '../../../picture/stage/stage-view';
import { useAppState, useFrameSelector } from '../../../store';
import { LiveStage } from '../../../views/LiveStage';

const WITHOUT: readonly StagePart[] = ['messages', 'client', 'values', 'timers', 'tallies', 'verdicts', 'clock'];

/** The logs without the rest of the cluster. The triangles are the leader's nextIndex and matchIndex. */
export function EmbedLogs({ height }: { readonly height: number }) {
  const selected = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const tracked = useFrameSelector(
    useCallback(({ servers }: Frame) => leaderWhoseIndexesAreShown(servers, selected)?.id, [selected]),
  );
  return (
    <section className="embed__logs" style={{ height }} aria-label={useTexts(EMBED_TEXTS).logs}>
      <LiveStage view={{ arrangement: 'rows', without: WITHOUT, pointers: tracked, look: 'narrated' }} />
    </section>
  );
}
