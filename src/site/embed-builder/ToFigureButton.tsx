import { useState } from 'react';
import { openFigure } from '../../activities/editor/figure-outcome';
import { DRAFT_TEXTS, EMBED_BUILDER_TEXTS, useTexts } from '../../i18n';
import { Button } from '../../ui';

interface ToFigureButtonProps {
  readonly label: string;
  /** The part of a run's link after the `#`. */
  readonly fields: string;
}

/** Opens a run in the editor as a scenario, or says why it can't become one. */
export function ToFigureButton({ label, fields }: ToFigureButtonProps) {
  const texts = useTexts(EMBED_BUILDER_TEXTS);
  const { language } = useTexts();
  const [refusal, setRefusal] = useState('');
  const open = async () => {
    const { scenarioOfLink } = await import('../../activities/editor/scenario-of-link');
    const made = await scenarioOfLink(fields, await DRAFT_TEXTS.load(language));
    if (made?.ok) openFigure(made);
    else setRefusal(made?.message ?? texts.linkFault);
  };
  return (
    <div className="wrap">
      <Button onClick={() => open().catch(() => setRefusal(texts.files.failed))}>{label}</Button>
      <p role="status">{refusal}</p>
    </div>
  );
}
