import { useEffect, useLayoutEffect, useState } from 'react';
import { HOME_TEXTS, useTexts } from '../../i18n';
import { useAppStore } from '../../store';
import { openAsLectureOrHandout } from '../../store/address/open-as-lecture';
import { ScreenReaderText } from '../../views/screen-reader/ScreenReaderText';
import { PageShell } from '../shell/PageShell';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import { Hero } from './Hero';
import { HomeCards } from './HomeCards';
import { openHomePageRun, translateHomePageRun } from './useHomeNarration';
import './home.css';

/**
 * The home page, with a live cluster and links to the rest of the site.
 *
 * @param sent the encoded run from a shared link, or null for the reader's own cluster
 */
export function HomePage({ sent }: { readonly sent: string | null }) {
  const isLost = useHomeRun(sent);
  const store = useAppStore();
  usePageShortcuts({ lecture: () => openAsLectureOrHandout('lecture', store) });
  if (isLost === null) return null;
  return (
    <PageShell look="home" page="home" content="stage">
      <main>
        <Hero isLost={isLost} isShared={sent !== null && !isLost} />
        <HomeCards />
      </main>
      <ScreenReaderText announces={false} />
    </PageShell>
  );
}

/**
 * Opens the cluster on the first visit and for each new link. Returns whether the link was damaged, or null until the
 * cluster is open.
 */
function useHomeRun(sent: string | null): boolean | null {
  const store = useAppStore();
  const { words } = useTexts(HOME_TEXTS);
  const [isLost, setLost] = useState<boolean | null>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other words do not open the run again.
  useLayoutEffect(() => setLost(!openHomePageRun(store, words, sent)), [store, sent]);
  useEffect(() => translateHomePageRun(store, words), [store, words]);
  return isLost;
}
