import type { ComponentProps, ReactNode } from 'react';
import { layoutClassNames, PageLayoutProvider, useMeasuredPageLayout } from '../../views/layout/layout-hooks';
import { PageHeader } from './PageHeader';

interface PageShellProps extends ComponentProps<typeof PageHeader> {
  /** Which page's stylesheet applies. */
  readonly look?: 'learn' | 'home' | 'lab' | 'builder';
  readonly className?: string;
  readonly children: ReactNode;
}

/** Wraps a page with its header, using the layout that suits the window. */
export function PageShell({ look = 'learn', className = '', children, ...header }: PageShellProps) {
  const layout = useMeasuredPageLayout();
  return (
    <PageLayoutProvider value={layout}>
      <div className={`${layoutClassNames(layout, look)} ${className}`}>
        <PageHeader {...header} />
        {children}
      </div>
    </PageLayoutProvider>
  );
}
