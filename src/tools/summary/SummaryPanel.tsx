import { useEffect } from 'react';
import { findSummaryLine } from '../../content/summary/summary-lines';
import { SUMMARY_TEXTS, useTexts } from '../../i18n';
import { useAppState } from '../../store';
import { summaryAddress } from '../../store/route';
import { useExplanation } from '../../views/explain/useExplanation';
import { SummaryLines } from './SummaryLines';

/** Raft on one page beside the cluster. The rule that has just fired is lit. */
export function SummaryPanel() {
  const words = useTexts(SUMMARY_TEXTS);
  const { protocolOverrides } = useTexts();
  const server = useAppState(({ view }) => (view.selection?.type === 'server' ? view.selection.id : null));
  const rule = useExplanation(server)?.rule;
  const lit = rule === undefined ? undefined : findSummaryLine(rule);
  useEffect(() => {
    document.getElementById(`line-${lit?.id}`)?.scrollIntoView({ block: 'nearest' });
  }, [lit]);
  return (
    <div>
      {protocolOverrides === undefined ? null : <p>{words.onlyRaft}</p>}
      <SummaryLines lit={lit} />
      <a href={summaryAddress(lit?.id)}>{words.whole}</a>
    </div>
  );
}
