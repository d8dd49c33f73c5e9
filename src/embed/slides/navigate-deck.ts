import type { HostPageBridge } from '../frame/api/host-page-bridge';

export type SlideDeckBridge = Pick<HostPageBridge, 'emit' | 'post'>;

/** Goes to the next or previous slide of the surrounding deck. */
export function navigateSlideDeck(bridge: SlideDeckBridge, direction: -1 | 1, code: string): void {
  const turn = { method: direction > 0 ? 'next' : 'prev' };
  bridge.post(turn);
  // reveal.js accepts text only.
  bridge.post(JSON.stringify(turn));
  bridge.emit('key', { code });
}
