import type { PanelId } from '../../store';

const DIALOGS: readonly PanelId[] = ['help', 'legend', 'traceFormat', 'palette'];

/** Whether a panel covers the page. Other panels appear beside the cluster, which stays usable. */
export const isModalPanel = (panel: PanelId): boolean => DIALOGS.includes(panel);
