import type { AppStore } from '..';

/**
 * Opens the run as a lecture, from this instant on, or its steps to print. Whoever stands at the last bookmark has just
 * made it, so the lecture begins with the first.
 */
export function openAsLectureOrHandout(page: 'lecture' | 'handout', store: AppStore): void {
  store.pause();
  const { run, scenario } = store.getState().session;
  const { bookmarks = [] } = run;
  const isToldHere = bookmarks.length > 0 && bookmarks.every(({ at }) => at <= store.time());
  store.link().then(
    (link) => {
      const whole = isToldHere ? link.replace(/&t=[^&]*/, '') : link;
      window.location.hash = `${page}=own&${whole.slice(1)}${scenario === null ? '' : `&of=${scenario}`}`;
    },
    () => undefined,
  );
}
