import './text-slide.css';
import { SentenceText } from '../steps/SentenceText';
import { listItemsOf, type SlideStep } from './plan/lecture-plan';

/** The lines of a list slide, for the projector, exported slides, and handouts. */
export function SlideList({ step: { sentence, isNumbered, listLength = Infinity } }: { readonly step: SlideStep }) {
  const List = isNumbered ? 'ol' : 'ul';
  const lines = listItemsOf(sentence);
  return (
    <>
      <List className="slide-list">
        {lines.slice(0, listLength).map((line) => (
          <li key={line.text}>
            <SentenceText sentence={line} target="_blank" />
          </li>
        ))}
      </List>
      {lines.slice(listLength).map((line) => (
        <p key={line.text} className="slide-list__speech">
          <SentenceText sentence={line} target="_blank" />
        </p>
      ))}
    </>
  );
}
