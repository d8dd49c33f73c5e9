import './listing.css';
import { LineCode } from './Listing';
import type { ListingRow } from './listing-rows';

interface ListingExcerptProps {
  readonly rows: readonly ListingRow[];
  /** Whether to highlight the lines, because the caption is about them. */
  readonly isLit?: boolean;
  readonly link?: { readonly address: string; readonly label: string };
  readonly target?: '_blank';
}

/** A few lines of the pseudocode, shown beside the text that they implement. */
export function ListingExcerpt({ rows, isLit = false, link, target }: ListingExcerptProps) {
  return (
    <div className={isLit ? 'excerpt is-lit' : 'excerpt'}>
      <ol>
        {rows.map((row) => (
          <li key={row.line.id} data-depth={row.depth} data-off={row.line.changedBy ? '' : undefined}>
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
