import './text-slide.css';
import { SentenceText, UnbrokenNumbers } from '../steps/SentenceText';
import { listItemsOf, type SlideStep } from './plan/lecture-plan';

/** A slide without a cluster. Its font size comes from its container. */
export function TextSlide({ step: { heading, sentence, isList, isCode } }: { readonly step: SlideStep }) {
  return (
    <div className={`text-slide${isCode ? ' text-slide--code' : ''}`}>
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
    </div>
  );
}
