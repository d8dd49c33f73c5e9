import type { HostPageBridge } from '../frame/api/host-page-bridge';

export type SlideDeckBridge = Pick<HostPageBridge, 'emit' | 'post'>;

/** Goes to the next or previous slide of the surrounding deck. */
export function navigateSlideDeck(bridge: SlideDeckBridge, direction: -1 | 1, code: string): void {
  const turn = { method: direction > 0 ? 'next' : 'prev' };
  bridge.post(turn);
  // Also send the command as JSON text, which is the only form that reveal.js accepts.
  bridge.post(JSON.stringify(turn));
  bridge.emit('key', { code });
}
