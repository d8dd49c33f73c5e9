/** The oldest supported browsers (spring 2024). Edge has the version numbers of Chrome. */
export const OLDEST_SUPPORTED_BROWSERS = { chrome: 123, firefox: 126, safari: 17.5 } as const;
