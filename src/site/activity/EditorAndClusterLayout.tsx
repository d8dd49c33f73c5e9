import '../../views/layout/panes.css';
import '../../activities/code-editor/code-editor.css';
import { type ReactNode, useEffect } from 'react';
import type { StageView } from '../../picture/stage/stage-view';
import { useAppStore } from '../../store';
import { TimelinePane } from '../../tools/TimelinePane';
import { useFooterHeightCssVariable, usePageLayout } from '../../views/layout/layout-hooks';
import { PlayButton } from '../../views/PlaybackControls';
import { QuickActions } from '../../views/QuickActions';
import { StagePane } from '../../views/StagePane';
import { LazyExplanationPane } from '../../views/why/LazyExplanationPane';
import { PlayerOverlays } from '../overlays/PlayerOverlays';
import { PageHeader } from '../shell/PageHeader';

interface EditorAndClusterLayoutProps {
  readonly className: string;
  readonly title: string;
  /** A class page gets the sandbox's action buttons and timeline. A coding page gets only a play button. */
  readonly page?: 'write' | 'class';
  /** Replaces the site's header. */
  readonly header?: ReactNode;
  readonly view?: Partial<StageView>;
  /**
   * Whether the reader has a question to answer. If so, the explanation is hidden, since it could reveal the answer.
   */
  readonly isAsking?: boolean;
  /** The editor or the task. */
  readonly children: ReactNode;
}

/** A two-pane layout: the editor or task on one side, the cluster that runs it on the other. */
export function EditorAndClusterLayout(props: EditorAndClusterLayoutProps) {
  const { className, page = 'write', title, header, view, isAsking = false, children } = props;
  const store = useAppStore();
  // Close any open panel on unmount, or it would cover the next editor.
  useEffect(() => () => store.showPanel(null), [store]);
  const narrow = usePageLayout().form === 'narrow';
  const foot = useFooterHeightCssVariable();
  const isClass = page === 'class';
  return (
    <div className={`${className} write${isClass ? '' : ' write--quiet'}`}>
      {header ?? <PageHeader page={page} content="question" title={title} sandbox />}
      <main className="story">
        <section id="question" className="narration column write__column" aria-label={title} tabIndex={-1}>
          {children}
        </section>
        <div className="story__pictures column">
          <StagePane
            // In a class, the students make the servers' decisions, so the picture must not give them away.
            view={{ ...view, isQuestion: isClass }}
          />
          {isAsking ? <div className="why" /> : <LazyExplanationPane brief />}
          {isClass ? <QuickActions /> : <PlayButton tip="above-end" />}
        </div>
      </main>
      {isClass && (
        <footer ref={foot} className="story__foot">
          <TimelinePane low={!narrow} />
        </footer>
      )}
      <PlayerOverlays />
    </div>
  );
}
