/**
 * When the host loads content into one synced embed, this sends the content's options so that the others load it too.
 */
import { parseEmbedOptions } from '../../../engine/share/embed-options';
import { RUN_LIMITS } from '../../../engine/share/run-limits';
import { serializeEmbedOptions } from '../../../engine/share/serialize-embed-options';
import type { SyncValueParser, WindowSync } from '../../../presenting/sync';
import type { EmbedContent } from '../content/embed-content-types';
import { fetchEmbedContent } from '../content/load-content';
import type { EmbedModel } from '../embed-model';

const optionsIn = (query: string) => parseEmbedOptions(new URLSearchParams(query)).options;

/** Validates the options of the most recently loaded content, given as a query string. Challenges are never shared. */
export const parseSyncedContent: SyncValueParser = (value) =>
  typeof value === 'string' && value.length <= 2 * RUN_LIMITS.link && optionsIn(value).challenge === null
    ? value
    : undefined;

/** @param show opens content without broadcasting it */
export function syncEmbedContent(
  embed: EmbedModel,
  sync: WindowSync,
  show: (content: EmbedContent) => void,
): () => void {
  /** The content options last sent or received. */
  let named: string | null = null;
  let followed: EmbedContent | null = null;
  const stopSending = embed.subscribe(({ content }, before) => {
    if (content === before.content || content === followed) return;
    named = new URLSearchParams(serializeEmbedOptions(content.what).map((field) => [...field])).toString();
    sync.set({ content: named });
  });
  const stopHearing = sync.subscribe((changed) => {
    const wanted = sync.value('content') as string;
    if (!changed.includes('content') || wanted === named) return;
    named = wanted;
    fetchEmbedContent(optionsIn(wanted))
      .then((content) => {
        if (named !== wanted) return;
        followed = content;
        show(content);
      })
      .catch(embed.fail);
  });
  return () => {
    named = null;
    stopSending();
    stopHearing();
  };
}
