import '../../views/log-pane.css';
import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { useFrameSelector } from '../../store';
import { type LazyPlaceholder, lazyComponent } from '../../store/loading/lazy-component';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { logPaneHeight } from '../../views/log-pane-height';

const Box: LazyPlaceholder<object> = ({ children }) => {
  const { form } = usePageLayout();
  const servers = useFrameSelector(useCallback((frame: Frame) => frame.servers.length, []));
  return (
    <div className="log-pane">
      <div className="log-pane__box" style={{ height: logPaneHeight(servers, form === 'narrow') }}>
        {children}
      </div>
    </div>
  );
};

/** The logs of all servers, loaded after the stage. */
export const LazyLogPane = lazyComponent<object>(async () => (await import('../../views/LogPane')).LogPane, Box);
