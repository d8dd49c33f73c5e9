import { LECTURE_TEXTS, useTexts } from '../../i18n';
import { useExplanation } from '../../views/explain/useExplanation';
import { ExplanationPane, useMessageNarration } from '../../views/why/ExplanationPane';

/** Tells the presenter why the last thing happened. A slide that only sets up an example has nothing to explain. */
export function LatestEvent() {
  const words = useTexts(LECTURE_TEXTS).presenter;
  const event = useExplanation(null);
  const message = useMessageNarration();
  if (event === null && message === null) return null;
  return (
    <div className="presenter__why">
      <h2>{words.why}</h2>
      <ExplanationPane brief />
    </div>
  );
}
