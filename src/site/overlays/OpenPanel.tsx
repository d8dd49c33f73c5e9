import { useAppState, useAppStore } from '../../store';
import { lazyComponent } from '../../store/loading/lazy-component';
import { OverlayFallback } from '../../store/loading/OverlayFallback';
import type { ActivePanelProps } from './ActivePanel';

/** Dialogs and sheets, loaded when first opened. */
const Panels = lazyComponent<ActivePanelProps>(
  async () => (await import('./ActivePanel')).ActivePanel,
  OverlayFallback,
);

/** The dialog or sheet that a command has opened. */
export function OpenPanel() {
  const store = useAppStore();
  // The header renders the command palette.
  const hasPanel = useAppState(({ view: { panel } }) => panel !== null && panel !== 'palette');
  return hasPanel ? <Panels onClose={() => store.showPanel(null)} /> : null;
}
