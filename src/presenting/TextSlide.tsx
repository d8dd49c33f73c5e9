import './text-slide.css';
import { SentenceText } from '../steps/SentenceText';
import type { SlideStep } from './plan/lecture-plan';

/** A slide without a cluster. Its font size comes from its container. */
export function TextSlide({ step: { heading, sentence, isList, isCode } }: { readonly step: SlideStep }) {
  const lines = sentence.text.split('\n');
  return (
    <div className={`text-slide${isCode ? ' text-slide--code' : ''}`}>
      {heading ? <h2>{heading}</h2> : null}
      {isList ? (
        <ul>
          {lines.map((line) => (
            <li key={line}>{line}</li>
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
