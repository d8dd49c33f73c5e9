import type { UiCommandId } from '../../../store';

/** An embed has no search, and may show the inspector without a stage. So its menu and its inspector have them all. */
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
