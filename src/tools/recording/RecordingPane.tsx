import type { RecordingOrigin } from '../../engine/trace/trace-types';
import { NOTICE_TEXTS, RECORDING_TEXTS, serverName, useTexts } from '../../i18n';
import { useAppState, useAppStore } from '../../store';
import { Button, Icon, useFocusableScroll } from '../../ui';
import { recordingFindings } from '../../views/why/findings';
import { RecordingFindingLinks } from '../../views/why/RecordingFindingPane';
import './recording.css';

const useOrigin = (): RecordingOrigin | null => useAppState((state) => state.session.trace.source.origin);

/** Shows that this is a recording, with its file name. */
export function RecordingSourceBadge() {
  const words = useTexts(RECORDING_TEXTS);
  const origin = useOrigin();
  if (origin === null) return null;
  return (
    <span className="head__run recording-badge" title={words.badge(origin.name)}>
      {words.badge(origin.name)}
    </span>
  );
}

/** Shows the recording's source, what it doesn't contain, and a way back to the previous run. */
export function RecordingPane() {
  const store = useAppStore();
  const texts = useTexts(NOTICE_TEXTS);
  const words = useTexts(RECORDING_TEXTS);
  const trace = useAppState((state) => state.session.trace);
  const { origin } = trace.source;
  const opened = useAppState((state) => state.view.report);
  const stop = useFocusableScroll<HTMLDivElement>(words.title);
  if (origin === null) return null;
  const { format, name, lines, nodes, remarks } = origin;
  const isOfReport = format === 'logs' && opened !== null;
  const wrongs = format === 'trace' ? recordingFindings(trace, words, texts) : [];
  const isLed = trace.spans.some((spans) => spans.some(({ role }) => role === 'leader'));
  const isRenamed = nodes.some((node, i) => node !== serverName(i + 1));
  return (
    <section className="recording" aria-label={words.title}>
      <div className="recording__head row apart">
        <h2>{words.title}</h2>
        {isOfReport ? (
          <Button onClick={() => store.showReport({ ...opened, isOpen: true })}>{words.report}</Button>
        ) : null}
        <Button icon={<Icon name="undo" />} onClick={() => store.leaveRecording()}>
          {words.back}
        </Button>
      </div>
      <div className="recording__facts" {...stop}>
        <p>{words.intro(format, name, lines)}</p>
        {isRenamed ? <p>{words.nodes(nodes)}</p> : null}
        {isLed || format !== 'trace' ? null : <p>{words.nobodyLed}</p>}
        {wrongs.length === 0 ? null : (
          <>
            <h3>{words.mistakesTitle}</h3>
            <ul>
              {wrongs.map(({ at, text, example, bug }) => (
                <li key={text}>
                  <button type="button" className="recording__mistake" onClick={() => store.seek(at)}>
                    {text}
                  </button>{' '}
                  <RecordingFindingLinks example={example} bug={bug} />
                </li>
              ))}
            </ul>
          </>
        )}
        {remarks.length === 0 ? null : (
          <>
            <h3>{words.remarksTitle}</h3>
            <ul>
              {remarks.map((remark) => (
                <li key={remark.type}>{words.remarks[remark.type](remark)}</li>
              ))}
            </ul>
          </>
        )}
      </div>
    </section>
  );
}
