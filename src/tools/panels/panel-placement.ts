import type { PanelId } from '../../store';

const DIALOGS: readonly PanelId[] = ['help', 'traceFormat', 'palette'];

/** Whether a panel covers the page. Other panels appear beside the cluster, which stays usable. */
export const isModalPanel = (panel: PanelId): boolean => DIALOGS.includes(panel);

const DOCKED: readonly PanelId[] = [
  'timing',
  'rules',
  'write',
  'members',
  'machine',
  'partition',
  'inspector',
  'safety',
  'stops',
  'branches',
  'bookmarks',
  'legend',
];

/** Whether a panel changes or follows the picture, and so has to share a phone's screen with it. */
export const isDockedPanel = (panel: PanelId | null): boolean => panel !== null && DOCKED.includes(panel);
