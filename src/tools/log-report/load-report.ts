/** The report on the logs of a cluster. */
export const loadLogReport = () => import('./open-logs');
