import { type ReactNode, useCallback } from 'react';
import type { EmbedView } from '../../../engine/share/embed-options';
import { Timeline } from '../../../picture/timeline/Timeline';
import { rateForTimeWindowSpan } from '../../../picture/timeline/timeline-lanes';
import { type UiCommandId, useAppState, useAppStore } from '../../../store';
import { AllowedCommandsProvider } from '../../../store/commands/command-hooks';
import { lazyComponent } from '../../../store/loading/lazy-component';
import { RecentOperations } from '../../../views/client/RecentOperations';
import { Inspector } from '../../../views/inspector/Inspector';
import { LazyExplanationPane } from '../../../views/why/LazyExplanationPane';
import { useEmbedState } from '../embed-context';
import { isCommandPermitted } from '../permissions';
import { SERVER_COMMANDS } from './server-commands';

const SafetyPane = lazyComponent<object>(async () => (await import('../../../tools/panels/SafetyPanel')).SafetyPanel);

const VIEWS: Partial<Record<EmbedView, () => ReactNode>> = {
  spacetime: Spacetime,
  inspector: () => <Inspector commands={SERVER_COMMANDS} />,
  why: () => <LazyExplanationPane />,
  clients: () => <RecentOperations count={4} />,
  safety: () => <SafetyPane />,
};

interface LazyEmbedViewProps {
  readonly view: EmbedView;
  /** The height of the fallback while the view loads, in pixels. */
  readonly height: number;
}

/** A rarely used view, loaded lazily. */
export function LazyEmbedView({ view }: LazyEmbedViewProps) {
  const { allow } = useEmbedState(({ options }) => options);
  const isAllowed = useCallback((id: UiCommandId) => isCommandPermitted(id, allow), [allow]);
  const View = VIEWS[view];
  return <AllowedCommandsProvider value={isAllowed}>{View === undefined ? null : <View />}</AllowedCommandsProvider>;
}

const DIAGRAM = 200;

function Spacetime() {
  const store = useAppStore();
  const trace = useAppState((state) => state.session.trace);
  const rate = useAppState((state) => state.playback.rate);
  const isPlaying = useAppState((state) => state.playback.playing);
  const end = useEmbedState(({ content }) => content.until) ?? Number.POSITIVE_INFINITY;
  return (
    <Timeline
      trace={trace}
      source={store.frames}
      // Limits the rate, which sets the visible time span, so that a short run fills the diagram.
      rate={Math.min(rate, rateForTimeWindowSpan(end))}
      isPlaying={isPlaying}
      onSeek={(time) => store.seek(time)}
      height={DIAGRAM}
    />
  );
}
