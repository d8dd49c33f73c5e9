/** Loads the code that builds a report from a cluster's logs. */
export const loadLogReport = () => import('./open-logs');
