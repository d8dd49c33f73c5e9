/** Opens the files that `raftarium open` offers. */

import type { AppStore } from '../../store';
import { replaceUrl, updateHistoryState } from '../../store/address/url-writer';
import { openFiles } from '../../tools/files/open-file';

/** Matches only a folder on the page's own host, because files from other hosts must never be read. */
const OFFER = /^#play&file=(opened\/[\w-]+)$/;

export async function openFilesFromCli(store: AppStore, hash: string): Promise<void> {
  const folder = OFFER.exec(hash)?.[1];
  if (folder === undefined) return;
  store.pause();
  updateHistoryState({ awaitsFile: true });
  const files = await fetchAll(folder).catch(() => null);
  if (files === null) store.notify({ type: 'notOpened', name: null, part: null, error: null });
  // Put the hash back, so that reloading opens the files again.
  else if (await openFiles(store, files)) replaceUrl(hash);
}

async function fetchAll(folder: string): Promise<File[]> {
  const fetched = async (path: string): Promise<Response> => {
    const response = await fetch(new URL(`${folder}/${path}`, window.location.href));
    if (!response.ok) throw new Error(response.statusText);
    return response;
  };
  const names: readonly string[] = await (await fetched('')).json();
  return Promise.all(names.map(async (name, i) => new File([await (await fetched(String(i))).blob()], name)));
}
