import type { AppStore } from '..';
import { navigate } from './url-writer';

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
      navigate(`#${page}=own&${whole.slice(1)}${scenario === null ? '' : `&of=${scenario}`}`);
    },
    () => undefined,
  );
}
