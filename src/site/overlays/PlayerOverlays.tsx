/** The overlays of an interactive cluster: context menu, notices, panels, and screen reader announcements. */
import '../../views/notices/notices.css';
import { lazyComponent } from '../../store/loading/lazy-component';
import type { StageContextMenuState } from '../../views/StageContextMenu';
import { StageContextMenu } from '../../views/StageContextMenu';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { OpenPanel } from './OpenPanel';

interface OverlaysProps {
  readonly menu: StageContextMenuState | null;
  readonly onMenu: (menu: StageContextMenuState | null) => void;
  readonly onCutting: (cutting: boolean) => void;
}

export function PlayerOverlays({ menu, onMenu, onCutting }: OverlaysProps) {
  return (
    <>
      {menu === null ? null : <StageContextMenu state={menu} onClose={() => onMenu(null)} />}
      <Notices />
      <OpenPanel onDrawCut={() => onCutting(true)} />
      <ScreenReaderText announces />
      <StepAnnouncer />
    </>
  );
}

/** It needs the explanations, which are large. */
const StepAnnouncer = lazyComponent<object>(
  async () => (await import('../../views/StepAnnouncer')).StepAnnouncer,
  () => null,
);

/** The latest notice, and the progress of an export or import. */
const Notices = lazyComponent<object>(
  async () => (await import('../../views/notices/NoticeToast')).NoticeToast,
  ({ children }) => <div className="notices">{children}</div>,
);
