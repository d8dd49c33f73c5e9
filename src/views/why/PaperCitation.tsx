import { createContext, type MouseEvent, type ReactNode, use } from 'react';
import { canShowAlgorithm, useAppStore } from '../../store';
import { summaryAddress } from '../../store/route';

/**
 * Whether a citation of Figure 2 opens "Raft on one page" or the Algorithm pane. Null disables the link, as in embeds
 * and lectures, where readers shouldn't be sent elsewhere.
 */
export const SummaryPlaceContext = createContext<'page' | 'pane' | null>(null);

interface PaperCitationProps {
  /** The part of the paper that's cited, such as "Figure 2, State; §5.2". */
  readonly section: string;
  /** The ID of the cited rule, if it's known. */
  readonly rule?: string;
  /** When the rule ran, so that the pane can show that step. */
  readonly at?: number;
  /** The citation's visible text. */
  readonly children: ReactNode;
}

/** A citation. If it cites Figure 2 and `SummaryPlaceContext` allows it, it links to that rule. */
export function PaperCitation({ section, rule, at, children }: PaperCitationProps) {
  const place = use(SummaryPlaceContext);
  const store = useAppStore();
  const cited = /^Figure 2\b(?:, ([^;]+))?/.exec(section);
  if (place === null || cited === null) return children;
  const openPane = (event: MouseEvent) => {
    if (!canShowAlgorithm(store.getState())) return;
    event.preventDefault();
    store.pause();
    if (at !== undefined) store.seek(at);
    store.showPanel(null);
    store.showSideView('algorithm');
  };
  return (
    <a className="citation" href={summaryAddress(rule ?? cited[1])} onClick={place === 'pane' ? openPane : undefined}>
      {children}
    </a>
  );
}
