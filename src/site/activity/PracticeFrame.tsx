import './practice.css';
import type { ReactNode } from 'react';
import { practiceAddress } from '../../store/route';
import type { MenuItem } from '../../ui';
import { usePageTitle } from '../../views/layout/document-hooks';
import { layoutClassNames, PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { ReaderHeader } from '../shell/ReaderHeader';

interface PracticeFrameProps {
  readonly page: 'round' | 'explain' | 'quiz';
  readonly title: string;
  /** Shown beside the title. */
  readonly place?: string;
  /** Where the title leads. */
  readonly back?: string | undefined;
  /** Shown at the end of the header. */
  readonly action?: ReactNode;
  /** Items to list first in the menu. */
  readonly items?: readonly MenuItem[];
  /** A `main`, and a `footer` with the controls. */
  readonly children: ReactNode;
}

/** The same layout as a tour, with a header whose title links back, by default to the Practice page. */
export function PracticeFrame({
  page,
  title,
  place,
  back = practiceAddress(),
  action,
  items = [],
  children,
}: PracticeFrameProps) {
  const layout = useMeasuredPageLayout();

  usePageTitle(`${title} · Raftarium`);
  return (
    <PageLayoutProvider value={layout}>
      <div className={`${layoutClassNames(layout, 'learn')} ${layoutClassNames(layout, 'reader')} tour ${page}`}>
        <ReaderHeader page={page} items={() => items}>
          <a className="button button--plain reader__place" href={back}>
            {place && <span className="reader__title">{`${title} / `}</span>}
            <span>{place ?? title}</span>
          </a>
          <div className="head__space" />
          {action}
        </ReaderHeader>
        {children}
      </div>
    </PageLayoutProvider>
  );
}

/** The row of controls on a screen that has no steps. */
export const Buttons = ({ children }: { readonly children: ReactNode }) => (
  <footer className="controls practice-buttons">
    <div className="controls__start" />
    <div className="controls__main">{children}</div>
    <div className="controls__end" />
  </footer>
);
