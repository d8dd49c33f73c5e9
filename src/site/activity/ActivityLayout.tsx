import type { ComponentProps, ReactNode } from 'react';
import { useFooterHeightCssVariable } from '../../views/layout/layout-hooks';
import { PageHeader } from '../shell/PageHeader';

interface FrameProps extends Pick<ComponentProps<typeof PageHeader>, 'page' | 'sandbox'> {
  readonly className: string;
  /** On phones, in the header. */
  readonly title: string;
  /** Beside the pictures. */
  readonly question: ReactNode;
  readonly pictures: ReactNode;
  /** The timeline at the bottom. */
  readonly line: ReactNode;
  /** Overlays and screen reader announcements. */
  readonly children: ReactNode;
}

/** The layout of an activity about a run: the question, the pictures and the timeline. */
export function ActivityLayout({ className, title, question, pictures, line, children, ...header }: FrameProps) {
  const clearFoot = useFooterHeightCssVariable();
  return (
    <div className={`${className} learn--story`}>
      <PageHeader {...header} content="question" title={title} />
      <main className="story">
        {question}
        <div className="story__pictures">{pictures}</div>
      </main>
      <footer ref={clearFoot} className="story__foot">
        {line}
      </footer>
      {children}
    </div>
  );
}
