import type { Violation } from '../../../engine/invariants/safety-property';
import { NOTICE_TEXTS, useTexts } from '../../../i18n';
import { violationSentence } from '../../../store/texts/violation-text';

/** Shows a violation. Embeds have no notices, and the caption alone may read like a success. */
export function EmbedViolationBanner({ violation }: { readonly violation: Violation<string> }) {
  return (
    <p className="embed__fault">
      <b>{violationSentence(violation, useTexts(NOTICE_TEXTS))}</b>
    </p>
  );
}
