import { NOTICE_TEXTS, RECORDING_TEXTS, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { type RecordingFinding, recordingFindings } from './findings';

/** Shows what went wrong at this time in a recording, instead of the usual explanation. */
export function RecordingFindingPane({ at }: { readonly at: number }) {
  const texts = useTexts(NOTICE_TEXTS);
  const words = useTexts(RECORDING_TEXTS);
  const trace = useAppState((state) => state.session.trace);
  const wrong = recordingFindings(trace, words, texts).find((one) => one.at === at);
  return (
    <section className="why why--brief why--wrong" aria-label={words.mistakesTitle}>
      <div className="why__head">
        <h2>{words.mistakesTitle}</h2>
        {wrong === undefined ? null : <RecordingFindingLinks example={wrong.example} bug={wrong.bug} />}
      </div>
      <p className="why__sentence">{wrong?.text}</p>
    </section>
  );
}

/**
 * Links to the same mistake in a real library, to a scenario that illustrates it, or to the proof of a safety
 * violation.
 */
export function RecordingFindingLinks({ example, bug }: Pick<RecordingFinding, 'example' | 'bug'>) {
  const store = useAppStore();
  const { safety } = useTexts(NOTICE_TEXTS);
  const words = useTexts(RECORDING_TEXTS);
  return example === null ? (
    <button type="button" className="why__more" onClick={() => store.showPanel('safety')}>
      {safety.open}
    </button>
  ) : (
    <a className="why__more" href={bug ?? `#scenario=${example}`} target="_blank" rel="noreferrer">
      {bug ? words.realBug : words.example}
    </a>
  );
}
