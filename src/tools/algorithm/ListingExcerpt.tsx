import './listing.css';
import { LineCode } from './Listing';
import type { ListingRow } from './listing-rows';

interface ListingExcerptProps {
  readonly rows: readonly ListingRow[];
  /** The IDs of the lines to highlight, because the caption is about them. */
  readonly lit?: readonly string[];
  readonly link?: { readonly address: string; readonly label: string };
  readonly target?: '_blank';
}

/** A few lines of the pseudocode, shown beside the text that they implement. */
export function ListingExcerpt({ rows, lit = [], link, target }: ListingExcerptProps) {
  return (
    <div className="excerpt">
      <ol>
        {rows.map((row) => (
          <li
            key={row.line.id}
            className={lit.includes(row.line.id) ? 'is-lit' : undefined}
            data-depth={row.depth}
            data-off={row.line.changedBy ? '' : undefined}
          >
            <span className="listing__number">{row.number}</span>
            <LineCode row={row} />
          </li>
        ))}
      </ol>
      {link && (
        <a className="excerpt__link" href={link.address} target={target}>
          {link.label}
        </a>
      )}
    </div>
  );
}
