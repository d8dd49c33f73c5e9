import { useEffect } from 'react';
import { breakpointAppliesTo } from '../../engine/trace/breakpoints';
import { NOTICE_TEXTS, PLAYBACK_TOOL_TEXTS, useTexts } from '../../i18n';
import { type AppState, useAppState, useAppStore } from '../../store';
import { LoadBoundary } from '../../store/loading/LoadBoundary';
import { restoreBreakpoints, setBreakpoints } from '../../store/saved-breakpoints';
import { Icon, IconButton, onSingleClick } from '../../ui';
import './time.css';

/** Whether playback has a loop, or any breakpoint other than the one for violations. */
export const hasBreakpointsOrLoop = ({ playback }: AppState): boolean =>
  playback.loop !== null || playback.breakpoints.some(({ type }) => type !== 'violation');

/** Shows the loop and the active breakpoints, except the one for violations. */
export function BreakpointBar() {
  const store = useAppStore();
  const isOn = useAppState(hasBreakpointsOrLoop);
  useEffect(() => restoreBreakpoints(store), [store]);
  return <LoadBoundary>{isOn ? <Chips /> : null}</LoadBoundary>;
}

function Chips() {
  const store = useAppStore();
  const texts = useTexts(PLAYBACK_TOOL_TEXTS).watch;
  const words = useTexts(NOTICE_TEXTS).stops;
  const { names } = words;
  const breakpoints = useAppState((state) => state.playback.breakpoints);
  const loop = useAppState((state) => state.playback.loop);
  const kit = useAppState((state) => state.session.trace.kit);
  const rules = breakpoints.filter((rule) => rule.type !== 'violation' && breakpointAppliesTo(rule, kit));
  if (rules.length === 0 && loop === null) return null;
  return (
    <fieldset className="watch" aria-label={texts.label}>
      {rules.length === 0 ? null : (
        <Chip
          text={texts.stops(rules.map((rule) => words.rule(rule, names)))}
          clear={texts.clearStops}
          onClear={() =>
            setBreakpoints(
              store,
              breakpoints.filter((rule) => !rules.includes(rule)),
            )
          }
        />
      )}
      {loop === null ? null : (
        <Chip text={texts.loop(loop.from, loop.to)} clear={texts.clearLoop} onClear={() => store.setLoop(null)} />
      )}
    </fieldset>
  );
}

interface ChipProps {
  readonly text: string;
  readonly clear: string;
  readonly onClear: () => void;
}

function Chip({ text, clear, onClear }: ChipProps) {
  const store = useAppStore();
  const { change } = useTexts(PLAYBACK_TOOL_TEXTS).watch;
  return (
    <span className="watch__chip">
      <button type="button" title={`${text}. ${change}`} onClick={() => store.showPanel('stops')}>
        {text}
      </button>
      <IconButton tip="above" label={clear} icon={<Icon name="close" />} onClick={onSingleClick(onClear)} />
    </span>
  );
}
