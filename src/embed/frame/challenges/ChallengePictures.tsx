import type { ReactNode } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { useAppState } from '../../../store';
import { RecentOperations } from '../../../views/client/RecentOperations';
import { StackOrTabs } from '../views/StackOrTabs';
import { minViewHeight } from '../views/view-layout';

interface AskedPicturesProps {
  readonly stage: ReactNode;
  readonly client?: boolean;
}

/** What the reader sees beside a question: the cluster, and whatever else it is about. */
export function ChallengePictures({ stage, client = false }: AskedPicturesProps) {
  const texts = useTexts(EMBED_TEXTS);
  const servers = useAppState((state) => state.session.run.config.servers);
  const panes = [{ id: 'cluster', label: texts.cluster, height: minViewHeight('cluster', servers), node: stage }];
  if (client) panes.push({ id: 'clients', label: texts.clients, height: 66, node: <RecentOperations count={2} /> });
  return <StackOrTabs className="embed__pictures" panes={panes} />;
}
