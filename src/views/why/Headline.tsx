import { EXPLANATION_TEXTS, useTexts } from '../../i18n';
import { useSelectedMessage } from '../useSelectedMessage';
import { ExplanationPane, useMessageNarration } from './ExplanationPane';
import { useSituation } from './useSituation';
import { useUntilRead } from './useUntilRead';

/** Shows one sentence about what's happening on the stage. */
export function Headline() {
  const { regions } = useTexts().app;
  const { pane } = useTexts(EXPLANATION_TEXTS);
  const message = useMessageNarration();
  const isLost = useSelectedMessage()?.lostIn != null;
  const [told] = useUntilRead(useSituation());
  if (told === null) return <ExplanationPane brief />;
  const says = (message && ((isLost ? '' : pane.before(message.question)) + message.why).trim()) || told.says;
  return (
    <section className="why why--brief" aria-label={regions.why}>
      <p className="why__sentence">
        <span key={says}>{says}</span>
      </p>
    </section>
  );
}
