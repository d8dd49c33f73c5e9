/** Opens a sandbox link that's pasted into the editor as a new scenario. */
import { type ReactNode, useState } from 'react';
import { linkFragmentOf } from '../../engine/share/parse-run-text';
import { DRAFT_TEXTS, EDITOR_TEXTS, useTexts } from '../../i18n';
import { currentHash, navigate } from '../../store/address/url-writer';
import { LoadErrorFallback } from '../../store/loading/LoadBoundary';
import { editorAddress, parseRoute } from '../../store/route';
import { FigureRefusal, openFigure, warningOfFigure } from './figure-outcome';

const NAMES_A_RUN = /^(?:\S*&)?(?:run|scenario|protocol)=/;

/** `paste` returns whether it took the pasted text. `notice` says why a link was refused, or why its scenario stops. */
export function usePastedLink(source: string): { paste(pasted: string): boolean; readonly notice: ReactNode } {
  const { language } = useTexts();
  const { unreadable } = useTexts(EDITOR_TEXTS);
  const [failure, setFailure] = useState<{ readonly source: string; readonly notice: ReactNode } | null>(null);
  const fail = (notice: ReactNode) => setFailure({ source, notice });
  const open = async (fields: string) => {
    const [{ scenarioOfLink }, texts] = await Promise.all([import('./scenario-of-link'), DRAFT_TEXTS.load(language)]);
    const made = await scenarioOfLink(fields, texts);
    // The reader may have left while the converter was loading.
    if (parseRoute(currentHash())?.page !== 'example') return;
    if (made?.ok) return made.isAsWritten ? navigate(editorAddress(made.text)) : openFigure(made);
    const hasIframe = made !== null && !/(?:^|&)protocol=own\b/.test(fields);
    fail(<FigureRefusal message={made?.message ?? unreadable} fields={hasIframe ? fields : null} />);
  };
  const paste = (pasted: string) => {
    const fields = linkFragmentOf(pasted);
    if (fields === null || !NAMES_A_RUN.test(fields)) return false;
    open(fields).catch(() => fail(<LoadErrorFallback onRetry={() => paste(pasted)} />));
    return true;
  };
  const warning = warningOfFigure(source);
  const notice = failure?.source === source ? failure.notice : warning && <p role="status">{warning}</p>;
  return { paste, notice: notice && <div className="story-editor__error">{notice}</div> };
}
