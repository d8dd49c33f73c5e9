import type { AppStore } from '..';
import { parseRoute } from '../route';
import { currentHash, historyState, navigate } from './url-writer';

/**
 * Opens the run as a lecture or a printable handout, starting at the play head. A user who is at or past the last
 * bookmark has probably just added it, so in that case the lecture starts from the beginning.
 */
export function openAsLectureOrHandout(page: 'lecture' | 'handout', store: AppStore): void {
  store.pause();
  const { run, scenario } = store.getState().session;
  const { bookmarks = [] } = run;
  const hasReachedAllBookmarks = bookmarks.length > 0 && bookmarks.every(({ at }) => at <= store.time());
  store.link().then(
    (link) => {
      const whole = hasReachedAllBookmarks ? link.replace(/&t=[^&]*/, '') : link;
      const left = currentHash();
      const state = parseRoute(left)?.page === 'play' ? { sandbox: left } : undefined;
      navigate(`#${page}=own&${whole.slice(1)}${scenario === null ? '' : `&of=${scenario}`}`, { state });
    },
    () => undefined,
  );
}

/** The URL hash of the sandbox that this lecture was opened from, or null. */
export function sandboxBeforeLecture(): string | null {
  const { sandbox } = historyState();
  return typeof sandbox === 'string' ? sandbox : null;
}
