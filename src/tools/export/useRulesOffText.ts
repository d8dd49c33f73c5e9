import { clusterAt } from '../../engine/trace/trace-operations';
import type { Trace } from '../../engine/trace/trace-types';
import { DIALOG_TEXTS, useTexts } from '../../i18n';

/** Returns a function that names the rules that are off, so that an export isn't mistaken for the real protocol. */
export function useRulesOffText(): (trace: Trace, time: number) => string {
  const { rulesOff, switches } = useTexts(DIALOG_TEXTS);
  return (trace, time) => {
    const off = clusterAt(trace, time).options.off.map((id) => switches[id]?.name ?? id);
    return off.length === 0 ? '' : rulesOff(off);
  };
}
