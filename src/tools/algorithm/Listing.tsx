import './listing.css';
import { Fragment, type ReactNode } from 'react';
import type { ListingTexts } from '../../i18n';
import { type LinePart, lineChanges } from './line-changes';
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

/** A line's text. If a rule switch has changed it, only the words that no longer apply are struck out. */
export function LineCode({ row: { line, text, replaced } }: { readonly row: ListingRow }) {
  const whole = !line.changedBy?.length ? 'kept' : line.isOff ? 'del' : 'ins';
  const parts: LinePart[] =
    replaced && !line.isOff ? lineChanges(replaced, text) : [{ change: whole, text: replaced ?? text }];
  return (
    <span className="listing__code" translate="no">
      {parts.map(({ change, text }, i) => {
        const Tag = change === 'kept' ? Fragment : change;
        return (
          <Tag key={text + String(i)}>
            <Keywords text={text} />
          </Tag>
        );
      })}
    </span>
  );
}

/** Sets the parts between asterisks in bold. */
export function Keywords({ text }: { readonly text: string }) {
  return text.split('*').map((part, i) => (i % 2 === 0 ? part : <b key={part + String(i)}>{part}</b>));
}
