import type { AppStore } from '../../store';
import type { EmbedContent } from './embed-content-types';

/** The address of the full page, which is in the folder of the embed. */
export function fullPageUrl(hash: string): string {
  return new URL(`./${hash}`, window.location.href.replace(/[?#].*$/, '')).href;
}

/** The address of the same challenge, or the same run and instant, on the full page. Null until it is known. */
export function fullPageUrlForEmbed(store: AppStore, { challenge }: EmbedContent): string | null {
  return challenge === null ? store.address() : challenge.address;
}
