import './protocol-comparison.css';
import { type ReactNode, useMemo } from 'react';
import type { SideBySideRun } from '../../../content/chapters';
import { lastClientRequestAt } from '../../../content/protocols/chapter-helpers';
import { protocolIdOf } from '../../../engine/protocols/kit-registry';
import type { Microseconds } from '../../../engine/sim';
import { frameAt } from '../../../engine/trace/frame-at';
import { createTrace } from '../../../engine/trace/trace-operations';
import { PROTOCOL_TEXTS, type ProtocolTexts, useTexts } from '../../../i18n';
import { type FrameSource, staticFrameSource } from '../../../picture/stage/stage-types';
import type { StageView } from '../../../picture/stage/stage-view';
import { useAppStore } from '../../../store';
import { frameSourceAtPlayhead, useThrottledFrame } from '../../../store/playback/synced-frame-source';
import { ProtocolTextsProvider } from '../../../store/texts/ProtocolTextsProvider';
import { RunStage } from '../../../views/RunStage';

export interface ProtocolComparisonProps {
  readonly runs: readonly SideBySideRun[];
  /** The time to show. Defaults to the play head. */
  readonly at?: Microseconds;
  /** Opens a run in the sandbox. Without it, the names are plain text. */
  readonly onOpen?: (run: SideBySideRun) => void;
}

/** Shows several protocols facing the same failure, each with the status of its client's request. */
export function ProtocolComparison({ runs, at, onOpen }: ProtocolComparisonProps) {
  const words = useTexts(PROTOCOL_TEXTS);
  return (
    <div className="together">
      {runs.map((run) => {
        const protocol = protocolIdOf(run.run);
        const name = words.names[protocol as keyof typeof words.names];
        return (
          <ProtocolTextsProvider key={protocol} protocol={protocol}>
            <ComparedRun run={run} at={at} words={words} name={name}>
              <ComparedProtocolName run={run} onOpen={onOpen} />
            </ComparedRun>
          </ProtocolTextsProvider>
        );
      })}
    </div>
  );
}

type RunNameProps = Pick<ProtocolComparisonProps, 'onOpen'> & { readonly run: SideBySideRun };

/** The name of a run's protocol; a button if `onOpen` is given. */
export function ComparedProtocolName({ run, onOpen }: RunNameProps) {
  const { names, openRun } = useTexts(PROTOCOL_TEXTS);
  const name = names[protocolIdOf(run.run) as keyof typeof names];
  if (onOpen === undefined) return name;
  return (
    <button type="button" className="together__open" title={openRun} onClick={() => onOpen(run)}>
      {name}
    </button>
  );
}

interface OneProps extends Pick<ProtocolComparisonProps, 'at'> {
  readonly run: SideBySideRun;
  readonly words: ProtocolTexts;
  readonly name: string;
  /** The heading of the run. */
  readonly children: ReactNode;
}

/**
 * Shows only what all the protocols have in common, so that their clusters look alike. Messages are hidden while
 * paused, because they would cover the small servers.
 */
export function comparedViewOf({ actions }: SideBySideRun['run']): StageView {
  const slow = actions.flatMap(({ action }) => (action.type === 'setDisk' ? action.server : []));
  return {
    arrangement: 'ring',
    without: ['logs', 'values', 'client', 'tallies', 'verdicts', 'terms', 'captions', 'timers'],
    keepsHues: true,
    subject: { since: 0, messages: false, ...(slow.length > 0 && { servers: slow, disk: true }) },
  };
}

function ComparedRun({ run: { run, shift }, at, words, name, children }: OneProps) {
  const store = useAppStore();
  const trace = useMemo(() => createTrace(run), [run]);
  const view = useMemo(() => comparedViewOf(run), [run]);
  const source = useMemo(
    () =>
      at === undefined ? frameSourceAtPlayhead(store, trace, shift) : staticFrameSource(frameAt(trace, at + shift)),
    [store, trace, shift, at],
  );
  return (
    <section className="together__one" aria-label={name}>
      <h2>{children}</h2>
      <Request source={source} words={words} />
      <div className="together__stage">
        <RunStage trace={trace} at={at} shift={shift} view={view} title={name} />
      </div>
    </section>
  );
}

/** Shows the status of the client's latest request. Its duration would only reflect this run's random timeouts. */
function Request({ source, words }: { readonly source: FrameSource; readonly words: ProtocolTexts }) {
  const { clients } = useThrottledFrame(source);
  const request = lastClientRequestAt(clients);
  if (request === null) return null;
  const { value, status } = request;
  return <p className={`together__request is-${status}`}>{words.requests[status](`x=${value}`)}</p>;
}
