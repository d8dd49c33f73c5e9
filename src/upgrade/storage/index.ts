/**
 * Converts what earlier releases stored in the browser. Each record's owner calls its function when it reads the record.
 * They're in separate files, so that a page only downloads the ones that it needs.
 */
export { upgradeBackup } from './backup';
export { practiceFromEarlierKeys, upgradeReadingPlaces } from './progress';
export { upgradeSelfTest } from './self-tests';
export { upgradeSettings } from './settings';
