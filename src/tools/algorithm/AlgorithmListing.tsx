import { useLayoutEffect, useMemo, useRef, useState } from 'react';
import type { AnyLine } from '../../engine/listing/interpreter';
import type { ListingStep } from '../../engine/listing/listing-step';
import { ALGORITHM_TEXTS, LISTING_TEXTS, useTexts } from '../../i18n';
import { summaryAddress } from '../../store/route';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { AlgorithmLine } from './AlgorithmLine';
import { Notation } from './Listing';
import { type ListingRow, listingBlocks } from './listing-rows';
import { reveal } from './reveal';
import type { LineSelection } from './useSelectedLine';

/**
 * The handlers that stay open during playback, except on a phone. Following the run would make the lines jump around.
 */
const MAIN_HANDLERS = ['electionTimeout', 'requestVote', 'appendEntries'];

/** These blocks run for most events, so they don't open just because they ran (see `isEventful`). */
const COMMON_BLOCKS = ['anyMessage', 'afterEvent'];

interface AlgorithmListingProps {
  readonly listing: readonly AnyLine[];
  /** The step whose lines to highlight, or null for none. */
  readonly step: ListingStep | null;
  readonly isPlaying: boolean;
  readonly selection: LineSelection;
}

/** The pseudocode, with handlers that fold. While playback is paused, the handler that just ran is open. */
export function AlgorithmListing({ listing, step, isPlaying, selection }: AlgorithmListingProps) {
  const texts = useTexts(LISTING_TEXTS);
  const words = useTexts(ALGORITHM_TEXTS);
  const isNarrow = usePageLayout().form === 'narrow';
  const blocks = useMemo(() => listingBlocks(texts, listing), [texts, listing]);
  const paused = isPlaying ? null : step;
  const { id: selected, select } = selection;
  // Manual folding resets at the next step, so that there's room for that step's lines.
  const [folding, setFolding] = useState({ paused, open: {} as Record<string, boolean> });
  const opened = folding.paused === paused ? folding.open : {};
  const ran = listing.map(({ id }) => id).filter((id) => step?.lines.some((line) => line.id === id));
  const handler = ran.find((id) => id !== 'replicate' && !COMMON_BLOCKS.includes(id)) ?? ran[0];

  const isOpen = (rows: readonly ListingRow[]) => {
    const { id } = rows[0].line;
    if (id in opened) return opened[id];
    if (rows.some(({ line }) => line.id === selected)) return true;
    if (paused === null) return !isNarrow && MAIN_HANDLERS.includes(id);
    return id === handler || (ran.includes(id) && (!COMMON_BLOCKS.includes(id) || isEventful(rows, paused)));
  };

  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const lit = isNarrow ? ['[data-lit]', 'ol:has([aria-current])'] : ['[data-lit]'];
    const needed = 'li:has(.algorithm__needed)';
    const details = `[data-line="${selected}"]`;
    for (const selector of paused === null ? [details] : [...lit, needed, details]) reveal(box.current, selector);
  }, [paused, selected, isNarrow]);
  // A phone can't fit all the headings, so keep the highlighted one in view until the reader opens a handler.
  const followed = isNarrow && isPlaying && selected === null && Object.keys(opened).length === 0 ? handler : null;
  useLayoutEffect(() => reveal(box.current, `[data-line="${followed}"]`), [followed]);

  return (
    <div ref={box} className="algorithm__listing">
      {blocks.map((rows) => {
        const [heading, ...body] = rows;
        const { id } = heading.line;
        const fold = (open: boolean) => setFolding({ paused, open: { ...opened, [id]: open } });
        return (
          <ol key={id}>
            <AlgorithmLine
              row={heading}
              step={paused}
              isHandler={id === handler}
              isExpanded={isOpen(rows)}
              onExpand={fold}
              selection={selection}
            />
            {isOpen(rows) &&
              body.map((row) => (
                <AlgorithmLine
                  key={row.line.id}
                  row={row}
                  step={paused}
                  isExpanded={row.line.id === selected}
                  onExpand={(open) => select(open ? row.line.id : null)}
                  selection={selection}
                />
              ))}
          </ol>
        );
      })}
      <div className="algorithm__foot">
        <p>{words.hint}</p>
        <details>
          <summary>{texts.notation}</summary>
          <Notation texts={texts} />
        </details>
        <a href={summaryAddress('pseudocode')}>{words.print}</a>
      </div>
    </div>
  );
}

const isEventful = (rows: readonly ListingRow[], { lines }: ListingStep): boolean =>
  rows.some(({ line }) => line.changedBy || lines.some(({ id, check }) => id === line.id && check?.holds));
