export type { SyncValueParser } from './last-write-wins-registers';
export {
  hashStoreState,
  STORE_SYNC_PARSERS,
  type StoreSync,
  type SyncedPlayhead,
  syncStoreAcrossWindows,
} from './store-sync';
export type { SyncRole } from './sync-message';
export { openWindowChannel } from './window-channel';
export { randomWindowId } from './window-id';
export { createWindowSync, type WindowSync } from './window-sync';
