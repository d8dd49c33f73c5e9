/** The height of a row and of the column header on phones, in pixels. */
const COMPACT = { row: 30, head: 26 };

/** The smallest readable sizes. */
const MIN_HEIGHTS = { row: 20, head: 52 };

/** The height at which every server's log is just readable, in pixels. */
export const minReadableLogHeight = (servers: number): number => MIN_HEIGHTS.head + MIN_HEIGHTS.row * servers;

/** The minimum height at which every server's log is visible on a phone, in pixels. */
export const minMobileLogHeight = (servers: number): number => COMPACT.head + MIN_HEIGHTS.row * servers;

/** The usual height of the logs on phones, in pixels. */
export const mobileLogHeight = (servers: number): number => COMPACT.head + COMPACT.row * servers;
