import { Suspense } from 'react';
import type { BudgetLimit } from '../engine/sim';
import { NOTICE_TEXTS, useTexts } from '../i18n';
import { useAppState } from '../store';

const Reason = ({ limit }: { readonly limit: BudgetLimit }) => useTexts(NOTICE_TEXTS).notices.overBudget({ limit });

/** Says why playback stopped short of its target, in embeds and on slides, which have no notices. */
export function BudgetNote({ className }: { readonly className: string }) {
  const limit = useAppState(({ view }) => (view.notice?.type === 'overBudget' ? view.notice.limit : null));
  return (
    limit && (
      <p className={className}>
        <Suspense fallback={null}>
          <Reason limit={limit} />
        </Suspense>
      </p>
    )
  );
}
