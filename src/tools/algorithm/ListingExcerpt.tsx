import './listing.css';
import type { ReactNode } from 'react';
import type { AnyLine } from '../../engine/listing/interpreter';
import type { ListingTexts } from '../../i18n';
import { LineCode } from './Listing';
import { excerptRows } from './listing-rows';

interface ListingExcerptProps {
  readonly texts: ListingTexts;
  /** The IDs of the lines. Each is shown under the heading of its handler. */
  readonly lines: readonly string[];
  /** By default, the listing with every rule on. */
  readonly listing?: readonly AnyLine[];
  /** The lines are what the caption is about. */
  readonly isLit?: boolean;
  /** A link that follows the lines. */
  readonly children?: ReactNode;
}

/** A few lines of the pseudocode, beside the words that they implement. */
export function ListingExcerpt({ texts, lines, listing, isLit = false, children }: ListingExcerptProps) {
  return (
    <div className={isLit ? 'excerpt is-lit' : 'excerpt'}>
      <ol>
        {excerptRows(texts, lines, listing).map((row) => (
          <li key={row.line.id} data-depth={row.depth} data-off={row.line.changedBy ? '' : undefined}>
            <span className="listing__number">{row.number}</span>
            <LineCode row={row} />
          </li>
        ))}
      </ol>
      {children}
    </div>
  );
}
