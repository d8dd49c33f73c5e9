import { useCallback, useEffect, useMemo, useRef } from 'react';
import { movesOf, type Run } from '../../engine/sim';
import type { Outage } from '../../engine/trace/service-record';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import {
  NOT_REPEATED,
  OUTCOME_COUNT,
  type OutageRepeats,
  type OutageSettings,
  outcomeLimit,
} from '../../lab/raft/repeat-outage';
import { OutcomeDots } from '../../picture/timeline/OutcomeDots';
import { useAppState } from '../../store';
import { useSize } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import type { WorkerPool } from '../../workers';
import { useOutcomes } from './useOutcomes';

export interface OutageOutcomesProps {
  readonly outage: Outage;
  readonly settings: OutageSettings;
}

/** The summary's space is reserved, so that the slider below it doesn't move away from the reader's finger. */
const LINE_PX = 21;

/** "The same crash, 200 times": how else an outage could have gone, with the settings that the sliders show. */
export function OutageOutcomes({ outage, settings }: OutageOutcomesProps) {
  const texts = useTexts(DIALOG_TEXTS).outages;
  const run = useAppState(({ session }) => session.trace.run) as Run;
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const [height, lines] = usePageLayout().form === 'narrow' ? [76, 2] : [130, 3];
  const request = useMemo(() => ({ run, outage, settings }), [run, outage, settings]);
  const found = useOutcomes(request, useWorker());
  const later = movesOf(run).filter(({ at }) => outage.from < at && at <= (outage.to ?? at));
  const repeatsMoves = later.some(({ actions }) => !NOT_REPEATED.some((type) => type === actions[0].action.type));
  const own = outage.to === null ? null : outage.to - outage.from;
  const isStale = found === null || JSON.stringify(found.request.settings) !== JSON.stringify(settings);
  return (
    <section ref={box} className="sliders__outcomes" aria-busy={isStale}>
      <h3>{texts.title(outage.failure ?? 'cut', OUTCOME_COUNT)}</h3>
      <div role="status" style={{ minHeight: height + lines * LINE_PX }}>
        {found !== null && width > 0 && (
          <OutcomeDots
            {...{ own, width, height, texts }}
            outcomes={found.outcomes}
            ownLabel={texts.yours(own ?? 0)}
            limit={outcomeLimit(found.request.settings.timing)}
          />
        )}
      </div>
      {repeatsMoves && <p className="quiet">{texts.laterActions}</p>}
    </section>
  );
}

/** Keeps a worker while the plot is open, because starting one takes longer than simulating all the outcomes. */
function useWorker() {
  const pool = useRef<Promise<WorkerPool> | null>(null);
  useEffect(
    () => () => {
      void pool.current?.then((workers) => workers.close());
      pool.current = null;
    },
    [],
  );
  return useCallback(async (batch: OutageRepeats) => {
    pool.current ??= import('../../workers').then(({ createBrowserWorkerPool }) => createBrowserWorkerPool());
    const [outcomes] = await (await pool.current).start('repeatOutage', [batch]).result;
    return outcomes;
  }, []);
}
