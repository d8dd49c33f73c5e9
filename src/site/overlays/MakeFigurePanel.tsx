import { useEffect, useMemo, useState } from 'react';
import { FigureRefusal, openFigure } from '../../activities/editor/figure-outcome';
import { DIALOG_TEXTS, DRAFT_TEXTS, useTexts } from '../../i18n';
import { scenarioOfRun } from '../../steps/drafts/run-scenario';
import { useAppState, useAppStore } from '../../store';
import { useIsViewingRecording } from '../../store/commands/command-hooks';

/** Opens the run up to the playhead in the editor. The panel stays open only to say why it can't. */
export function MakeFigurePanel() {
  const store = useAppStore();
  const texts = useTexts(DRAFT_TEXTS);
  const { recording } = useTexts(DIALOG_TEXTS).app.makeFigure;
  const isRecording = useIsViewingRecording();
  const run = useAppState(({ session }) => session.run);
  const made = useMemo(
    () => (isRecording ? null : scenarioOfRun(run, store.time(), texts)),
    [isRecording, run, store, texts],
  );
  const [link, setLink] = useState<string | null>(null);
  // Undo or another cluster can make the run convertible, and that mustn't take the reader to the editor.
  const [asked] = useState(run);
  useEffect(() => {
    const finish = (address: string | null) => {
      if (store.getState().view.panel !== 'makeFigure') return;
      if (!made?.ok) return setLink(address);
      store.showPanel(null);
      if (run === asked) openFigure(made);
    };
    // Waiting for the link lets the address bar catch up, so that Back finds this moment.
    store.link().then(finish, () => finish(null));
  }, [store, made, run, asked]);
  if (made?.ok) return null;
  const hasIframe = made !== null && link !== null && run.config.code === undefined;
  return <FigureRefusal message={made?.message ?? recording} fields={hasIframe ? link.slice(1) : null} />;
}
