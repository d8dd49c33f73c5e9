import './focus.css';
import { type ReactNode, useLayoutEffect, useMemo, useRef } from 'react';
import type { AnyLine } from '../../engine/listing/interpreter';
import { LINE_SWITCHES } from '../../engine/listing/line-switches';
import type { ListingStep } from '../../engine/listing/listing-step';
import { ALGORITHM_TEXTS, EXPLANATION_TEXTS, LISTING_TEXTS, serverName, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { Icon } from '../../ui';
import { announceRef } from '../../ui/announcer';
import { FailureLink } from './FailureLink';
import { LineDetails } from './LineDetails';
import { LineSwitch, rulesOffAt } from './LineSwitch';
import { LineCode } from './Listing';
import { type ListingRow, listingBlocks } from './listing-rows';
import { revealFromLineStart } from './reveal';
import { MessageFields, ServerVariables } from './StepValues';
import { eventOf, litLineOf } from './step-reason';
import type { LineSelection } from './useSelectedLine';

interface FocusedStepProps {
  readonly listing: readonly AnyLine[];
  readonly step: ListingStep | null;
  /** What to show when there's no step. */
  readonly instead: ReactNode;
  readonly isPlaying: boolean;
  readonly selection: LineSelection;
}

/**
 * Shows one event, its handler, and one highlighted line. Each part has a fixed place, so that nothing moves between
 * steps.
 */
export function FocusedStep({ listing, step, instead, isPlaying, selection }: FocusedStepProps) {
  const texts = useTexts(LISTING_TEXTS);
  const words = useTexts(ALGORITHM_TEXTS);
  const explanations = useTexts(EXPLANATION_TEXTS);
  const trace = useAppState(({ session }) => session.trace);
  const sought = useAppState(({ view: { line } }) => (line?.at === step?.transition.at ? line?.id : undefined));
  const blocks = useMemo(() => listingBlocks(texts, listing), [texts, listing]);
  const lit = useMemo(
    () => step && litLineOf(trace, step, { words, explanations, listing: texts }, sought),
    [trace, step, words, explanations, texts, sought],
  );
  // A selected line keeps its handler on screen, even while playback is looking for it.
  const shown = selection.id ?? lit?.id;
  const [heading, ...rows] = blocks.find((block) => block.some(({ line }) => line.id === shown)) ?? [];
  const code = useRef<HTMLDivElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the same line may have a longer reason in the next step.
  useLayoutEffect(() => {
    revealFromLineStart(code.current, `[data-line="${shown}"]`);
  }, [shown, lit]);
  const paused = isPlaying ? null : step;
  return (
    <div className={`focus${selection.id === null ? '' : ' has-details'}`}>
      <div className="focus__event" ref={isPlaying ? undefined : announceRef}>
        {step && lit ? (
          <p>
            <b className="focus__server">{serverName(step.after.id)}</b> {eventOf(step, words)}
            <span className="unseen"> {lit.reason}</span>
          </p>
        ) : (
          <div className="focus__instead">{instead}</div>
        )}
      </div>
      {step && lit && <MessageFields step={step} code={rows.find(({ line }) => line.id === lit.id)?.text ?? ''} />}
      {heading && (
        <div className="focus__handler">
          <h2>
            <LineCode row={heading} />
          </h2>
          <div ref={code} className="focus__code">
            <ol>
              {rows.map((row) => (
                <FocusedLine
                  key={row.line.id}
                  row={row}
                  step={step}
                  paused={paused}
                  lit={row.line.id === lit?.id ? lit : null}
                  selection={selection}
                />
              ))}
            </ol>
          </div>
        </div>
      )}
      {step && lit && <ServerVariables step={step} />}
    </div>
  );
}

interface FocusedLineProps {
  readonly row: ListingRow;
  readonly step: ListingStep | null;
  /** The current step, or null while the run is playing. */
  readonly paused: ListingStep | null;
  readonly lit: ReturnType<typeof litLineOf>;
  readonly selection: LineSelection;
}

function FocusedLine({ row, step, paused, lit, selection }: FocusedLineProps) {
  const words = useTexts(ALGORITHM_TEXTS);
  const { line, depth, number } = row;
  const visits = step?.lines.filter(({ id }) => id === line.id) ?? [];
  const isFalse = visits.length > 0 && visits.every(({ check }) => check?.holds === false);
  const isSelected = selection.id === line.id;
  const rule = rulesOffAt(row)[0] ?? LINE_SWITCHES[line.id]?.[0];
  const isUnused = line.isOff && !line.changedBy?.length;
  return (
    <li
      data-line={line.id}
      data-depth={depth}
      data-choice={line.isChoice}
      data-ran={visits.length > 0}
      data-fault={lit?.isFault}
      aria-current={lit ? 'step' : undefined}
    >
      <div className="focus__line">
        <button type="button" aria-expanded={isSelected} onClick={() => selection.select(isSelected ? null : line.id)}>
          <span className="listing__number">{number}</span>
          <span className="focus__text">
            <LineCode row={row} />{' '}
            {(isUnused || isFalse) && <span className="focus__result">{isUnused ? words.noopOff : words.notMet}</span>}
          </span>
          {(lit || isSelected) && <Icon name="chevron" size={12} />}
        </button>
        <LineSwitch row={row} step={paused} />
      </div>
      {lit && !isSelected && (
        <p className="focus__reason">
          {lit.reason} {rule && <FailureLink rule={rule} />}
        </p>
      )}
      {isSelected && <LineDetails row={row} step={paused} selection={selection} />}
    </li>
  );
}
