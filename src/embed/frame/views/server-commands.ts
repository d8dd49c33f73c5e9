import type { UiCommandId } from '../../../store';

/**
 * The commands for a server. An embed has no command palette and may show the inspector without a stage, so its menu
 * and its inspector each offer every one of these that's permitted.
 */
export const SERVER_COMMANDS: readonly UiCommandId[] = [
  'crash',
  'freeze',
  'expireTimer',
  'isolate',
  'refuse',
  'transfer',
  'membership',
  'compact',
  'wipe',
  'machine',
];
