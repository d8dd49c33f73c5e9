import { useEffect, useMemo, useState } from 'react';
import { FigureRefusal, openFigure } from '../../activities/editor/figure-outcome';
import { DRAFT_TEXTS, useTexts } from '../../i18n';
import { scenarioOfRun } from '../../steps/drafts/run-scenario';
import { canBecomeFigure } from '../../steps/drafts/why-no-steps';
import { useAppState, useAppStore } from '../../store';

/** Opens the run up to the playhead in the editor. The panel stays open only to say why it can't. */
export function MakeFigurePanel() {
  const store = useAppStore();
  const texts = useTexts(DRAFT_TEXTS);
  const isPossible = useAppState(({ session }) => canBecomeFigure(session.trace));
  const run = useAppState(({ session }) => session.run);
  const made = useMemo(
    () => (isPossible ? scenarioOfRun(run, store.time(), texts) : null),
    [isPossible, run, store, texts],
  );
  const [link, setLink] = useState<string | null>(null);
  // Undo or another cluster can make the run convertible, and that mustn't take the reader to the editor.
  const [asked] = useState(run);
  useEffect(() => {
    const finish = (address: string | null) => {
      if (store.getState().view.panel !== 'makeFigure') return;
      if (made?.ok === false) return setLink(address);
      store.showPanel(null);
      if (made !== null && run === asked) openFigure(made);
    };
    // Waiting for the link lets the address bar catch up, so that Back finds this moment.
    store.link().then(finish, () => finish(null));
  }, [store, made, run, asked]);
  if (made === null || made.ok) return null;
  return <FigureRefusal message={made.message} fields={link?.slice(1) ?? null} />;
}
