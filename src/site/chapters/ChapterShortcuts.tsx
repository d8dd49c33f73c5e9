/** The shortcuts that don't move between steps. The S key presents the story, and the ? key lists all shortcuts. */
import { useState } from 'react';
import { navigate } from '../../store/address/url-writer';
import { lazyComponent } from '../../store/loading/lazy-component';
import { usePageShortcuts } from '../shell/usePageShortcuts';
import type { ShortcutListProps } from './ShortcutList';

const KeyList = lazyComponent<ShortcutListProps>(async () => (await import('./ShortcutList')).ShortcutList);

/** @param lecture the URL hash that opens this step in the lecture view */
export function ChapterShortcuts({ lecture }: { readonly lecture: string }) {
  const [isListed, setListed] = useState(false);
  usePageShortcuts({
    help: () => setListed(true),
    lecture: () => {
      navigate(lecture);
    },
  });
  return isListed ? <KeyList onClose={() => setListed(false)} /> : null;
}
