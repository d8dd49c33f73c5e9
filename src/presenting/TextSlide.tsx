import './text-slide.css';
import { SentenceText } from '../steps/SentenceText';
import type { SlideStep } from './plan/lecture-plan';

/** A slide without a cluster. It takes the size of its letters from its place. */
export function TextSlide({ step: { heading, sentence } }: { readonly step: SlideStep }) {
  return (
    <div className="text-slide">
      {heading ? <h2>{heading}</h2> : null}
      {sentence.text ? (
        <p>
          <SentenceText sentence={sentence} target="_blank" />
        </p>
      ) : null}
    </div>
  );
}
