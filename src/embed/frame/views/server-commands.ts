import type { UiCommandId } from '../../../store';

/**
 * The commands for a server. An embed has no command palette and may show the inspector without a stage, so both its
 * menu and its inspector offer all of them.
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
