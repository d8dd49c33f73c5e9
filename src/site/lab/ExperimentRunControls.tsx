import { type FocusEvent, useLayoutEffect, useRef, useState } from 'react';
import { LAB_TEXTS, type LabTexts, type Texts, useTexts } from '../../i18n';
import type { SeriesResult } from '../../lab';
import { currentUrl } from '../../store/address/url-writer';
import { Button, Icon, MenuButton, type MenuItem, onSingleClick } from '../../ui';
import { CopyText } from '../../views/CopyLink';
import type { ExperimentRunner, ExperimentRunnerState } from './experiment-runner';
import { downloadPlots, downloadResultsCsv } from './export-results';

interface RunBarProps {
  readonly runner: ExperimentRunner;
  readonly state: ExperimentRunnerState;
  /** The series in the chart on the screen. */
  readonly plotted: readonly SeriesResult[];
  /** Whether a typed value is invalid, which prevents a run. */
  readonly disabled: boolean;
}

/** The progress of the experiment, with its controls. */
export function ExperimentRunControls({ runner, state, plotted, disabled }: RunBarProps) {
  const texts = useTexts(LAB_TEXTS);
  const { common } = useTexts();
  const { status, done, total } = state;
  const part = total === 0 ? 0 : done / total;
  const { box, ...focus } = useFocusWithin();
  return (
    // biome-ignore lint/a11y/useSemanticElements: a fieldset has its own layout rules.
    <div ref={box} id="run" className="run-bar flow apart" role="group" aria-label={texts.run} tabIndex={-1} {...focus}>
      <div className="run-bar__progress stack">
        <p className="run-bar__status">{statusText(state, texts, common)}</p>
        <RunStatus state={state} />
        <div
          className="run-bar__track"
          role="progressbar"
          aria-label={texts.progress}
          aria-valuemin={0}
          aria-valuemax={100}
          aria-valuenow={Math.round(part * 100)}
          aria-valuetext={texts.done(done, total)}
        >
          <div className="run-bar__done" style={{ width: `${part * 100}%` }} />
        </div>
      </div>
      <div className="wrap">
        {status === 'running' ? (
          <Button icon={<Icon name="pause" />} onClick={runner.pause}>
            {texts.pause}
          </Button>
        ) : done < total ? (
          <Button variant="primary" icon={<Icon name="play" />} disabled={disabled} onClick={runner.run}>
            {done > 0 ? texts.goOn : texts.run}
          </Button>
        ) : null}
        {status === 'running' || status === 'paused' ? <Button onClick={runner.cancel}>{texts.cancel}</Button> : null}
        {status !== 'running' && status !== 'paused' && done > 0 ? (
          <Button onClick={onSingleClick(runner.clear)}>{texts.startAnew}</Button>
        ) : null}
        <ExportButton state={state} plotted={plotted} />
        <CopyText icon="share" text={texts.copyLink} copied={texts.copied} content={currentUrl} />
      </div>
    </div>
  );
}

/** Tells screen readers when a run starts, pauses, or ends. A running count would be announced constantly. */
function RunStatus({ state }: Pick<RunBarProps, 'state'>) {
  const texts = useTexts(LAB_TEXTS);
  const { common } = useTexts();
  const { status } = state;
  const [said, setSaid] = useState({ status, text: '' });
  if (said.status !== status)
    setSaid({ status, text: status === 'running' ? texts.begun(state.total) : statusText(state, texts, common) });
  return (
    <p className="unseen" role="status">
      {said.text}
    </p>
  );
}

/** When the focused button disappears, for example after a run, the box takes the focus. */
function useFocusWithin() {
  const box = useRef<HTMLDivElement>(null);
  const last = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    if (last.current?.isConnected === false) box.current?.focus({ preventScroll: true });
  });
  const onFocus = ({ target }: FocusEvent<HTMLElement>) => {
    last.current = target;
  };
  // A button also blurs when it's removed, so only forget it if it's still in the document.
  const onBlur = ({ target }: FocusEvent<HTMLElement>) =>
    queueMicrotask(() => {
      if (target.isConnected && last.current === target) last.current = null;
    });
  return { box, onFocus, onBlur };
}

function statusText(state: ExperimentRunnerState, texts: LabTexts, common: Texts['common']): string {
  const { status, done, total, remaining, wasKept, error } = state;
  const count = texts.done(done, total);
  switch (status) {
    case 'running':
      return remaining === null ? count : common.parts([count, texts.remaining(remaining)]);
    case 'paused':
      return texts.paused(count);
    case 'done':
      return texts.finished(count);
    case 'broken':
      return texts.broke(error ?? '');
    case 'idle':
      if (done === 0) return texts.idle;
      return wasKept ? texts.kept(done, total) : count;
  }
}

function ExportButton({ state: { experiment, results, done }, plotted }: Pick<RunBarProps, 'state' | 'plotted'>) {
  const texts = useTexts(LAB_TEXTS);
  const items = (): MenuItem[] => [
    { type: 'item', id: 'csv', label: 'CSV', onSelect: () => downloadResultsCsv(experiment, results) },
    {
      type: 'item',
      id: 'svg',
      label: 'SVG',
      onSelect: () => void downloadPlots(experiment, results, plotted, texts, 'svg'),
    },
    {
      type: 'item',
      id: 'png',
      label: 'PNG',
      onSelect: () => void downloadPlots(experiment, results, plotted, texts, 'png'),
    },
  ];
  if (done === 0) return null;
  return (
    <MenuButton label={texts.export} items={items}>
      {texts.export}
    </MenuButton>
  );
}
