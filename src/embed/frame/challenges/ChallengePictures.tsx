import type { ReactNode } from 'react';
import { EMBED_TEXTS, useTexts } from '../../../i18n';
import { useAppState } from '../../../store';
import { StackOrTabs } from '../views/StackOrTabs';
import { minViewHeight } from '../views/view-layout';

interface AskedPicturesProps {
  readonly stage: ReactNode;
}

/** The cluster that's shown beside the code editor. */
export function ChallengePictures({ stage }: AskedPicturesProps) {
  const texts = useTexts(EMBED_TEXTS);
  const servers = useAppState((state) => state.session.run.config.servers);
  const panes = [{ id: 'cluster', label: texts.cluster, height: minViewHeight('cluster', servers), node: stage }];
  return <StackOrTabs className="embed__pictures" panes={panes} />;
}
