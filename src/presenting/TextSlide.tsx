import './text-slide.css';
import { SentenceText, UnbrokenNumbers } from '../steps/SentenceText';
import { ListingExcerpt } from '../tools/algorithm/ListingExcerpt';
import type { SlideStep } from './plan/lecture-plan';
import { SlideList } from './SlideList';

/** A slide without a cluster. Its font size comes from its container. */
export function TextSlide({ step }: { readonly step: SlideStep }) {
  const { heading, sentence, isList, isCode, ruleCode = [] } = step;
  return (
    <div className={`text-slide${isCode ? ' text-slide--code' : ''}`} data-excerpts={ruleCode.length || undefined}>
      {heading ? (
        <h2>
          <UnbrokenNumbers text={heading} />
        </h2>
      ) : null}
      {isList ? (
        <SlideList step={step} />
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
