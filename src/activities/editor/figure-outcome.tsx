/** What Make a figure leads to: the editor, or the reason why not. */
import { DIALOG_TEXTS, useTexts } from '../../i18n';
import type { ScenarioOfRun } from '../../steps/drafts/run-scenario';
import { historyState, navigate } from '../../store/address/url-writer';
import { savedScenarioAddress } from '../../store/route';
import { availablePages } from '../../views/layout/site-sections';
import { PrivateLink } from '../../views/PrivateLink';
import { idOfKey, saveFigure } from './saved-texts';
import type { WordsRecord } from './words-record';

/** Saves a new scenario, and opens it in its own history entry, so that Back returns to this page. */
export function openFigure({ text, warning, drafts }: Extract<ScenarioOfRun, { ok: true }>): void {
  const { key } = saveFigure(text, { version: 1, words: [], converted: drafts } satisfies WordsRecord);
  navigate(savedScenarioAddress(idOfKey(key)), { state: { figureWarning: warning } });
}

/** Why the scenario that was opened stops early, for as long as its text has the comment that says so. */
export function warningOfFigure(text: string): string | null {
  const { figureWarning } = historyState();
  return typeof figureWarning === 'string' && text.includes(figureWarning) ? figureWarning : null;
}

export interface FigureRefusalProps {
  readonly message: string;
  /** The fields of the run's link, or null if an iframe can't show the run either. */
  readonly fields: string | null;
}

export function FigureRefusal({ message, fields }: FigureRefusalProps) {
  const { iframe } = useTexts(DIALOG_TEXTS).app.makeFigure;
  const canEmbed = fields !== null && availablePages().some(({ id }) => id === 'embed');
  return (
    <p role="alert">
      {message} {canEmbed && <PrivateLink href={`#embed&${fields}`}>{iframe}</PrivateLink>}
    </p>
  );
}
