/** Handles messages of slide decks: the embed's slide is shown or hidden. */

import type { HostPageBridge } from '../frame/api/host-page-bridge';
import type { EmbedModel } from '../frame/embed-state-types';
import type { HostMessageQueue } from '../protocol/host-message-queue';

const START = 'slide:start';
const STOP = 'slide:stop';

/**
 * How long the deck may take to reply, in milliseconds. Each reply goes to every embed on the slide, so repeats within
 * this time are dropped.
 */
const REPLY_WINDOW_MS = 5000;

/**
 * reveal.js reports a shown slide once, which a frame that is still loading misses. So the embed asks the deck to
 * repeat it when it first becomes visible.
 *
 * Call it before anything else guards messages. Returns a function that starts asking.
 */
export function listenToSlideVisibility(inbox: HostMessageQueue): (embed: EmbedModel, bridge: HostPageBridge) => void {
  let isHeard = false;
  let startedAt = Number.NEGATIVE_INFINITY;
  /** Whether the chapter has finished. Returning to its slide then shows the end instead of restarting playback. */
  let isOver = () => false;
  inbox.guard(({ data, timeStamp }) => {
    if (data !== START && data !== STOP) return false;
    isHeard = true;
    const isRepeated = data === START && (timeStamp - startedAt < REPLY_WINDOW_MS || isOver());
    startedAt = data === START ? timeStamp : Number.NEGATIVE_INFINITY;
    return isRepeated;
  });
  return ({ visibility, state }, { post }) => {
    isOver = () => {
      const { player, content } = state();
      return player !== null && player.position().index + 1 === content.story?.steps.length;
    };
    const ask = () => {
      if (isHeard || !visibility.isMostlyVisible()) return;
      isHeard = true;
      if (state().options.role !== 'preview') post(JSON.stringify({ method: 'startEmbeddedContent' }));
    };
    visibility.onChange(ask);
    ask();
  };
}
