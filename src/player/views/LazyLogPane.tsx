import './log-pane.css';
import { useCallback } from 'react';
import type { Frame } from '../../engine/trace/frame-types';
import { usePageLayout } from '../layout/layout-hooks';
import { type LazyPlaceholder, lazyComponent } from '../loading/lazy-component';
import { useFrameSelector } from '../store';
import { logPaneHeight } from './log-pane-height';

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
export const LazyLogPane = lazyComponent<object>(async () => (await import('./LogPane')).LogPane, Box);
