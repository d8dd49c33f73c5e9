import '../../views/layout/panes.css';
import '../../activities/code-editor/code-editor.css';
import { type ComponentProps, type ReactNode, useEffect, useState } from 'react';
import { useAppStore } from '../../store';
import { TimelinePane } from '../../tools/TimelinePane';
import { usePageLayout } from '../../views/layout/layout-hooks';
import { QuickActions } from '../../views/QuickActions';
import type { StageContextMenuState } from '../../views/StageContextMenu';
import { StagePane } from '../../views/StagePane';
import { LazyExplanationPane } from '../../views/why/LazyExplanationPane';
import { PlayerOverlays } from '../overlays/PlayerOverlays';
import { ActivityLayout } from './ActivityLayout';

interface EditorAndClusterLayoutProps extends Pick<ComponentProps<typeof ActivityLayout>, 'className' | 'title'> {
  readonly page?: 'write' | 'class';
  /** The reader has a question to answer, which the explanation of the last event could give away. */
  readonly isAsking?: boolean;
  /** What to read and to do. */
  readonly children: ReactNode;
}

/** A two-pane layout: the editor or task on one side, the cluster that runs it on the other. */
export function EditorAndClusterLayout({
  className,
  page = 'write',
  title,
  isAsking = false,
  children,
}: EditorAndClusterLayoutProps) {
  const [cutting, setCutting] = useState(false);
  const [menu, setMenu] = useState<StageContextMenuState | null>(null);
  const store = useAppStore();
  // A panel would stay open over the next editor.
  useEffect(() => () => store.showPanel(null), [store]);
  const narrow = usePageLayout().form === 'narrow';
  // A class makes the servers' decisions itself, so the picture must not show them.
  const isQuestion = page === 'class';
  return (
    <ActivityLayout
      className={`${className} learn--logs write`}
      page={page}
      title={title}
      sandbox
      question={
        <section id="question" className="narration write__column" aria-label={title} tabIndex={-1}>
          {children}
        </section>
      }
      pictures={
        <>
          <StagePane cutting={cutting} onCutting={setCutting} onMenu={setMenu} view={{ isQuestion }} />
          {isAsking ? <div className="why" /> : <LazyExplanationPane brief />}
          <QuickActions cutting={cutting} onCutting={setCutting} />
        </>
      }
      line={<TimelinePane low={!narrow} />}
    >
      <PlayerOverlays menu={menu} onMenu={setMenu} onCutting={setCutting} />
    </ActivityLayout>
  );
}
