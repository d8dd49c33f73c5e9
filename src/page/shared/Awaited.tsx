import type { ReactNode } from 'react';
import { useTexts } from '../../i18n';
import { TypeAhead } from './TypeAhead';

/** Stands in for what the reader has opened over the page: says that it loads, and keeps the keys for it. */
export function Awaited({ children }: { readonly children: ReactNode }) {
  const { loading } = useTexts().app.missing;
  return (
    <div className="awaited">
      {children ?? (
        <p role="status">
          {loading}
          <TypeAhead />
        </p>
      )}
    </div>
  );
}
