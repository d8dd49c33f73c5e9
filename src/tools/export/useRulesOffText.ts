import { rulesOffUntil } from '../../engine/trace/rules-off';
import type { Trace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';

/** Returns a function that names every rule that has been off, so that no export is mistaken for the real protocol. */
export function useRulesOffText(): (trace: Trace, time: number) => string {
  const { rulesOff, switches } = useTexts(DIALOG_TEXTS);
  return (trace, time) => {
    const off = rulesOffUntil(trace.run, time).map((id) => switches[id]?.name ?? id);
    return off.length === 0 ? '' : rulesOff(off);
  };
}
