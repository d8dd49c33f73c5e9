import { NOTICE_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { type RecordingFinding, recordingFindings } from './findings';

/** The finding at this instant of a recording, in the place of the explanation. */
export function RecordingFindingPane({ at }: { readonly at: number }) {
  const texts = useTexts(NOTICE_TEXTS);
  const trace = useAppState((state) => state.session.trace);
  const wrong = recordingFindings(trace, texts).find((one) => one.at === at);
  return (
    <section className="why why--brief why--wrong" aria-label={texts.imports.mistakesTitle}>
      <div className="why__head">
        <h2>{texts.imports.mistakesTitle}</h2>
        {wrong === undefined ? null : <RecordingFindingLinks example={wrong.example} bug={wrong.bug} />}
      </div>
      <p className="why__sentence">{wrong?.text}</p>
    </section>
  );
}

/** Leads to the same mistake in a real library or a simulated cluster, or to the proof that a property is broken. */
export function RecordingFindingLinks({ example, bug }: Pick<RecordingFinding, 'example' | 'bug'>) {
  const store = useAppStore();
  const { imports, safety } = useTexts(NOTICE_TEXTS);
  return example === null ? (
    <button type="button" className="why__more" onClick={() => store.showPanel('safety')}>
      {safety.open}
    </button>
  ) : (
    <a className="why__more" href={bug ?? `#scenario=${example}`} target="_blank" rel="noreferrer">
      {bug ? imports.realBug : imports.example}
    </a>
  );
}
