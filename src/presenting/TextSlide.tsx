import './text-slide.css';
import { SentenceText, UnbrokenNumbers } from '../steps/SentenceText';
import { ListingExcerpt } from '../tools/algorithm/ListingExcerpt';
import { listItemsOf, type SlideStep } from './plan/lecture-plan';

/** A slide without a cluster. Its font size comes from its container. */
export function TextSlide({
  step: { heading, sentence, isList, isCode, ruleCode = [] },
}: {
  readonly step: SlideStep;
}) {
  return (
    <div className={`text-slide${isCode ? ' text-slide--code' : ''}`} data-excerpts={ruleCode.length || undefined}>
      {heading ? (
        <h2>
          <UnbrokenNumbers text={heading} />
        </h2>
      ) : null}
      {isList ? (
        <ul>
          {listItemsOf(sentence).map((line) => (
            <li key={line.text}>
              <SentenceText sentence={line} target="_blank" />
            </li>
          ))}
        </ul>
      ) : sentence.text ? (
        <p>
          <SentenceText sentence={sentence} target="_blank" />
        </p>
      ) : null}
      {ruleCode.map((code) => (
        <ListingExcerpt key={code.link.address} {...code} target="_blank" />
      ))}
    </div>
  );
}
