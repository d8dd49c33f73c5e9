import { useEffect, useMemo, useRef, useState } from 'react';
import { MILLISECOND, SECOND } from '../../engine/sim';
import {
  PHONE_UPDATE_INTERVAL_MS,
  type ProjectedRunState,
  parseProjectedRunState,
} from '../../presenting/phone-mirroring';
import { SentenceText } from '../../steps/SentenceText';
import { longestLogUntil } from '../../steps/step-stage';
import { useAppStore } from '../../store';
import { DisabledRulesNote } from '../../views/DisabledRulesNote';
import { LiveStage } from '../../views/LiveStage';

interface DisplayedRun extends ProjectedRunState {
  readonly address: string;
}

/** A phone that lags behind the projector by more than this seeks instead of playing. */
const MAX_LAG = 5 * SECOND;

/** Mirrors the run on the projector. Returns the latest state that has loaded, or null. */
export function useProjectedRunState(address: string | null): DisplayedRun | null {
  const store = useAppStore();
  const [shown, setShown] = useState<DisplayedRun | null>(null);
  const latest = useRef<DisplayedRun | null>(null);
  useEffect(() => {
    if (address === null) return;
    let isWanted = true;
    const show = async () => {
      const found = await parseProjectedRunState(address);
      if (!isWanted || found === null) return;
      const before = latest.current;
      const isSame = before !== null && runIn(before.address) === runIn(address);
      const { time } = found;
      const run = isSame ? before.run : found.run;
      const behind = time - store.time();
      if (isSame && behind > 0 && behind <= MAX_LAG) {
        store.playTo({
          until: time,
          rate: behind / MILLISECOND / PHONE_UPDATE_INTERVAL_MS,
          passesViolations: true,
          endsOnPause: true,
        });
      } else store.show(run, time);
      latest.current = { ...found, address, run };
      setShown(latest.current);
    };
    show().catch(() => undefined);
    return () => {
      isWanted = false;
    };
  }, [address, store]);
  return shown;
}

const runIn = (address: string): string => address.slice(0, address.lastIndexOf('&t='));

/** The projector's picture and caption. The caption is left out if it repeats the question above it. */
export function PhoneStep({ run, time, step, asked }: ProjectedRunState & { readonly asked?: string }) {
  const view = useMemo(() => step?.view ?? { entries: longestLogUntil(run, time) }, [run, time, step]);
  return (
    <div className="class__step" lang={step?.voice?.language}>
      <DisabledRulesNote className="narration__modified" step={step} />
      {!step?.hasNoCluster && (
        <div className="class__stage">
          <LiveStage view={view} />
        </div>
      )}
      {step !== undefined && step.sentence.text !== asked && (
        <p className="class__sentence" aria-live="polite">
          <SentenceText sentence={step.sentence} target="_blank" />
        </p>
      )}
    </div>
  );
}

/** The class may be asked about this picture, so `isQuestion` hides the marks that would give the answer away. */
export function PhoneStage({ you }: { readonly you?: number }) {
  return (
    <div className="class__stage">
      <LiveStage view={{ isQuestion: true, you }} />
    </div>
  );
}
