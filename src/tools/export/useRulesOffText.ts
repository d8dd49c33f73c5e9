import { rulesOffUntil } from '../../engine/trace/rules-off';
import type { Trace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import { caveatOf } from '../../steps/step-warning';
import { latestViolationAt } from '../../store';
import { useImpossibleStart } from '../../views/RunCaveat';

/**
 * Returns a function that names every rule that has been off, or else gives the run's caveat, so that no export is
 * mistaken for the real protocol.
 */
export function useRulesOffText(): (trace: Trace, time: number) => string {
  const { rulesOff, switches } = useTexts(DIALOG_TEXTS);
  const { stage } = useTexts();
  const hasImpossibleStart = useImpossibleStart();
  return (trace, time) => {
    const off = rulesOffUntil(trace.run, time).map((id) => switches[id]?.name ?? id);
    if (off.length > 0) return rulesOff(off);
    return caveatOf({ hasImpossibleStart }, stage, latestViolationAt(trace, time));
  };
}
