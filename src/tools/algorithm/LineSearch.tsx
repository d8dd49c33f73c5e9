import type { ReactNode } from 'react';
import { type LineSearchResult, SEARCH_SECONDS } from '../../engine/listing/find-steps';
import type { AnyLine } from '../../engine/listing/interpreter';
import { ALGORITHM_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';
import type { LineSelection } from './useSelectedLine';

interface LineSearchProps {
  readonly line: AnyLine;
  readonly selection: LineSelection;
  /** Extra content for the row of buttons. */
  readonly children: ReactNode;
}

/** Buttons that play to the next time a line runs, or go back to the last time. */
export function LineSearch({ line, selection: { isArmed, result, search, select }, children }: LineSearchProps) {
  const words = useTexts(ALGORITHM_TEXTS);
  const status = ({ step, skipped }: LineSearchResult) => {
    if (step !== undefined) return isArmed && words.waiting;
    const isCondition = line.when !== undefined;
    return [
      isArmed ? words.notSoon(SEARCH_SECONDS.forward, isCondition) : words.notLately(SEARCH_SECONDS.back, isCondition),
      skipped ? words.skipped(words.extensions[skipped]) : words.recipes[line.id],
    ].join(' ');
  };
  return (
    <>
      <div className="algorithm__links">
        <Button disabled={line.isOff} aria-pressed={isArmed} onClick={() => (isArmed ? select(line.id) : search(1))}>
          {words.stopNext}
        </Button>
        <Button onClick={() => search(-1)}>{words.showLast}</Button>
        {children}
      </div>
      <p role="status">{result && status(result)}</p>
    </>
  );
}
