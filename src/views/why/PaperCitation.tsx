import { createContext, type MouseEvent, type ReactNode, use } from 'react';
import { useAppStore } from '../../store';
import { summaryAddress } from '../../store/route';

/** Where "Raft on one page" opens. Null where readers must not be led away, as in embeds and lectures. */
export const SummaryPlaceContext = createContext<'page' | 'panel' | null>(null);

interface PaperCitationProps {
  /** Such as "Figure 2, State; §5.2". */
  readonly section: string;
  /** The id of the rule that is cited, if it is known. */
  readonly rule?: string;
  /** The citation in words. */
  readonly children: ReactNode;
}

/** A citation. One of Figure 2 leads to its line of "Raft on one page". */
export function PaperCitation({ section, rule, children }: PaperCitationProps) {
  const place = use(SummaryPlaceContext);
  const store = useAppStore();
  const cited = /^Figure 2\b(?:, ([^;]+))?/.exec(section);
  if (place === null || cited === null) return children;
  const openPanel = (event: MouseEvent) => {
    event.preventDefault();
    store.showPanel('summary');
  };
  return (
    <a className="citation" href={summaryAddress(rule ?? cited[1])} onClick={place === 'panel' ? openPanel : undefined}>
      {children}
    </a>
  );
}
