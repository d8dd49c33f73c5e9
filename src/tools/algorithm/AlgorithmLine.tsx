import { flatten } from '../../engine/listing/interpreter';
import { type ListingStep, needsRule } from '../../engine/listing/listing-step';
import { ALGORITHM_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { Icon } from '../../ui';
import { LineDetails } from './LineDetails';
import { LineSwitch, rulesOffAt } from './LineSwitch';
import { LineCode } from './Listing';
import { lineValues } from './line-values';
import type { ListingRow } from './listing-rows';
import type { LineSelection } from './useSelectedLine';

interface AlgorithmLineProps {
  readonly row: ListingRow;
  /** The step whose values to show. Null during playback, or if no step is highlighted. */
  readonly step: ListingStep | null;
  /** Whether this is the heading of the handler that ran last. */
  readonly isHandler?: boolean;
  /** Whether the line is expanded. A heading expands to its lines, and any other line to its details. */
  readonly isExpanded: boolean;
  readonly onExpand: (isExpanded: boolean) => void;
  readonly selection: LineSelection;
}

export function AlgorithmLine({ row, step, isHandler, isExpanded, onExpand, selection }: AlgorithmLineProps) {
  const words = useTexts(ALGORITHM_TEXTS);
  const { line, depth, number } = row;
  const values = step && lineValues(step, line.id, words.values);
  const off = rulesOffAt(row);
  const isNeeded = step !== null && off.length > 0 && needsRule(step, ...off);
  const isSought = useAppState(({ view }) => view.line?.id === line.id && view.line.at === step?.transition.at);
  const lit = isHandler || isSought ? 'current' : values?.tookEffect ? 'ran' : values ? 'checked' : undefined;
  const hidesChange = depth === 0 && !isExpanded && flatten([line]).some((one) => one.line.changedBy?.length);
  return (
    <li
      data-line={line.id}
      data-depth={depth}
      data-choice={line.isChoice}
      data-lit={lit}
      aria-current={isHandler ? 'step' : undefined}
    >
      <button
        type="button"
        className="algorithm__line"
        aria-expanded={isExpanded}
        onClick={() => onExpand(!isExpanded)}
      >
        <span className="listing__number">{number}</span>
        {depth === 0 && <Icon name="chevron" size={12} />}
        <LineCode row={row} />
        {hidesChange && <span className="algorithm__values algorithm__changed">{words.changed}</span>}
        {line.isOff && !line.changedBy?.length && <span className="algorithm__values">{words.noopOff}</span>}
        {values && (
          <span className="algorithm__values">
            <span className="unseen">{words.ran} </span>
            {values.read}
            {values.did.map((change) => (
              <b key={change}> {change}</b>
            ))}
          </span>
        )}
      </button>
      <LineSwitch row={row} step={step} onSwitch={() => onExpand(true)} />
      {isNeeded && <p className="algorithm__needed">{words.needed}</p>}
      {isExpanded && depth > 0 && <LineDetails row={row} step={step} selection={selection} />}
    </li>
  );
}
