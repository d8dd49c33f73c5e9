/** Tracks what the browser has failed to save, so that the site can warn about all of it in one place. */
import { createStore } from 'zustand/vanilla';

/** Keys that the site writes on its own, to remember a place or a result. Losing them doesn't cost the reader any work. */
const BOOKKEEPING =
  /^raftarium\.(places|sittings|latest-example|reloaded|phone|reading|lab|class|tour-word|missed-turns)$/;

interface FailedSaves {
  /** The keys whose latest change wasn't saved. */
  readonly failed: readonly string[];
  /** The keys that the reader has already been warned about. */
  readonly dismissed: readonly string[];
}

export const failedSaves = createStore<FailedSaves>(() => ({ failed: [], dismissed: [] }));

/** Records the outcome of a save, and returns it. */
export function reportSave(storageKey: string, isSaved: boolean): boolean {
  // Each scenario has a numbered key, and one warning covers them all.
  const key = storageKey.replace(/\.\d+$/, '');
  const { failed, dismissed } = failedSaves.getState();
  if (isSaved && failed.includes(key))
    failedSaves.setState({
      failed: failed.filter((one) => one !== key),
      dismissed: dismissed.filter((one) => one !== key),
    });
  else if (!isSaved && !failed.includes(key) && !BOOKKEEPING.test(key))
    failedSaves.setState({ failed: [...failed, key] });
  return isSaved;
}

/** Saves part of some work. The warning is about all of it, so it stays as it is, dismissed or not. */
export function saveInPart<Result>(save: () => Result): Result {
  const warnings = failedSaves.getState();
  const result = save();
  failedSaves.setState(warnings);
  return result;
}

export const needsSaveWarning = ({ failed, dismissed }: FailedSaves): boolean =>
  failed.some((key) => !dismissed.includes(key));

/** Shows a dismissed warning again, for a save that the reader asked for. */
export const repeatSaveWarning = (): void => failedSaves.setState({ dismissed: [] });

export const dismissSaveWarning = (): void => failedSaves.setState(({ failed }) => ({ dismissed: failed }));
