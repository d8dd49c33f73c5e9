import './listing.css';
import type { ReactNode } from 'react';
import type { ListingTexts } from '../../i18n';
import { type ListingRow, listingBlocks } from './listing-rows';

interface ListingProps {
  readonly texts: ListingTexts;
  /**
   * Renders a link to a section of the article after each reason. Making the whole reason a link would invite stray
   * taps.
   */
  readonly linkTo?: (section: string) => ReactNode;
}

/** The whole pseudocode with its reasons and notation, for reading and printing. */
export function Listing({ texts, linkTo }: ListingProps) {
  return (
    <div className="listing">
      {listingBlocks(texts).map((rows) => (
        <ol key={rows[0].line.id}>
          {rows.map(({ line, number, depth, text, reason, section }) => (
            <li key={line.id} data-depth={depth} data-choice={line.isChoice}>
              <span className="listing__number">{number}</span>
              <span className="listing__code">
                <Keywords text={text} />
                {reason && (
                  <small>
                    {reason} {section && linkTo?.(section)}
                  </small>
                )}
              </span>
            </li>
          ))}
        </ol>
      ))}
      <Notation texts={texts} />
    </div>
  );
}

export function Notation({ texts }: Pick<ListingProps, 'texts'>) {
  return (
    <ul className="listing__notation" aria-label={texts.notation}>
      {[texts.choice, ...texts.conventions].map((text) => (
        <li key={text}>
          <Keywords text={text} />
        </li>
      ))}
    </ul>
  );
}

/** A line's text. If a rule switch has changed it, the correct text is struck out. */
export function LineCode({ row: { line, text, replaced } }: { readonly row: ListingRow }) {
  const code = <Keywords text={text} />;
  return (
    <span className="listing__code" translate="no">
      {replaced && (
        <del>
          <Keywords text={replaced} />
        </del>
      )}
      {!line.changedBy?.length ? code : line.isOff ? <del>{code}</del> : <ins>{code}</ins>}
    </span>
  );
}

/** Sets the parts between asterisks in bold. */
export function Keywords({ text }: { readonly text: string }) {
  return text.split('*').map((part, i) => (i % 2 === 0 ? part : <b key={part + String(i)}>{part}</b>));
}
