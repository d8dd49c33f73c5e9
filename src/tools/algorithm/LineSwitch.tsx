import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import type { ListingStep } from '../../engine/listing/listing-step';
import type { RuleSwitch } from '../../engine/raft';
import { ALGORITHM_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { switchRules } from './algorithm-actions';
import type { ListingRow } from './listing-rows';

/** The rules that a line's switch has turned off. */
export const rulesOffAt = ({ line }: ListingRow): RuleSwitch[] =>
  LINE_SWITCHES[line.id]?.filter((rule) => line.changedBy?.includes(rule)) ?? [];

interface LineSwitchProps {
  readonly row: ListingRow;
  /** The paused step, if any. It runs again with the new rules, unless the reader has acted since. */
  readonly step: ListingStep | null;
  readonly onSwitch?: () => void;
}

/** The switch that turns a line off or on. Renders nothing for a line that has no switch. */
export function LineSwitch({ row, step, onSwitch }: LineSwitchProps) {
  const store = useAppStore();
  const words = useTexts(ALGORITHM_TEXTS);
  const switches = LINE_SWITCHES[row.line.id];
  if (switches === undefined) return null;
  const off = rulesOffAt(row);
  const flip = () => {
    switchRules(store, off.length > 0 ? off : [switches[0]], off.length > 0, step, row.line.id);
    onSwitch?.();
  };
  const label = words.lineSwitch(row.number);
  return <button type="button" role="switch" aria-checked={off.length === 0} aria-label={label} onClick={flip} />;
}
