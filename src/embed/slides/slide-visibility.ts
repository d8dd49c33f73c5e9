/** Handles messages of slide decks: the embed's slide is shown or hidden. */

import type { HostPageBridge } from '../frame/api/host-page-bridge';
import type { EmbedModel } from '../frame/embed-model';
import type { HostMessageQueue } from '../protocol/host-message-queue';
import { isSlideMessage, SLIDE_START } from '../protocol/slide-messages';

/**
 * How long the deck may take to reply, in milliseconds. Each reply goes to every embed on the slide, so repeats within
 * this time are dropped.
 */
const REPLY_WINDOW_MS = 5000;

/**
 * reveal.js sends `slide:start` once, so an iframe that's still loading misses it. When the embed first becomes
 * visible, it asks the deck to send the message again.
 *
 * Call this before any other `inbox.guard` call. Returns a function that starts watching the embed's visibility.
 */
export function listenToSlideVisibility(inbox: HostMessageQueue): (embed: EmbedModel, bridge: HostPageBridge) => void {
  let isHeard = false;
  let startedAt = Number.NEGATIVE_INFINITY;
  inbox.guard(({ data, timeStamp }) => {
    if (!isSlideMessage(data)) return false;
    isHeard = true;
    const isRepeated = data === SLIDE_START && timeStamp - startedAt < REPLY_WINDOW_MS;
    startedAt = data === SLIDE_START ? timeStamp : Number.NEGATIVE_INFINITY;
    return isRepeated;
  });
  return ({ visibility, state }, { post }) => {
    const ask = () => {
      if (isHeard || !visibility.isMostlyVisible()) return;
      isHeard = true;
      if (state().options.role !== 'preview') post(JSON.stringify({ method: 'startEmbeddedContent' }));
    };
    visibility.onChange(ask);
    ask();
  };
}
