/** The oldest supported browsers. Edge has the version numbers of Chrome, and iOS those of Safari. */
export const OLDEST_SUPPORTED_BROWSERS = { chrome: 123, firefox: 126, safari: 16.4 } as const;
