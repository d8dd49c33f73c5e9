import { useCallback, useEffect, useMemo, useRef } from 'react';
import { type Action, movesOf, type Run } from '../../engine/sim';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { OUTCOME_COUNT, type OutageRepeats } from '../../lab/raft/repeat-outage';
import { OutcomeDots } from '../../picture/timeline/OutcomeDots';
import { useAppState, useAppStore, useFrameSelector } from '../../store';
import { selectedOutage } from '../../store/app-state';
import { applyWhatIf } from '../../store/setting-moves';
import { Button, useSize } from '../../ui';
import { usePageLayout } from '../../views/layout/layout-hooks';
import type { WorkerPool } from '../../workers';
import { useOutcomes } from './useOutcomes';

/** The summary's space is reserved, so that the slider below it doesn't move away from the reader's finger. */
const LINE_PX = 19;

/** "The same crash, 200 times": how else the selected outage could have gone, with the settings that the controls show. */
export function OutageOutcomes() {
  const store = useAppStore();
  const texts = useTexts(DIALOG_TEXTS).outages;
  const run = useAppState(({ session }) => session.trace.run) as Run;
  const changes = useAppState(({ view }) => view.whatIf?.actions) as Action[] | undefined;
  const outage = useFrameSelector(
    () => selectedOutage(store.getState()),
    (a, b) => a?.from === b?.from && a?.to === b?.to,
  );
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const [height, lines] = usePageLayout().form === 'narrow' ? [76, 3] : [110, 4];
  const asItWas = useMemo(() => outage && { run, outage, changes: [] }, [run, outage]);
  const changed = useMemo(() => (asItWas && changes?.length ? { ...asItWas, changes } : null), [asItWas, changes]);
  const simulate = useWorker();
  const [original, other] = [useOutcomes(asItWas, simulate), useOutcomes(changed, simulate)];
  const found = changed && other?.request.outage === outage ? other : original;
  if (outage === null) return null;
  const repeatsMoves = movesOf(run).some(({ at }) => outage.from < at && at <= (outage.to ?? at));
  const own = outage.to === null ? null : outage.to - outage.from;
  return (
    <section ref={box} className="sliders__outcomes" aria-busy={found?.request !== (changed ?? asItWas)}>
      <h3>{texts.title(outage.failure ?? 'cut', OUTCOME_COUNT)}</h3>
      <div role="status" style={{ minHeight: height + lines * LINE_PX }}>
        {found !== null && width > 0 && (
          <OutcomeDots
            {...{ own, width, height, texts }}
            outcomes={found.outcomes}
            original={found === original ? undefined : original?.outcomes}
            ownLabel={texts.yours(own ?? 0)}
          />
        )}
      </div>
      <p className="wrap">
        <Button variant="primary" disabled={changed === null} onClick={() => applyWhatIf(store)}>
          {texts.apply}
        </Button>
        <Button onClick={() => store.setWhatIf(null)}>{texts.stop}</Button>
      </p>
      <p className="quiet">
        {texts.onlyDots} {repeatsMoves && texts.laterActions}
      </p>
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
