/** The height of a row and of the column header in a compact log table, which has no title, in pixels. */
const COMPACT = { row: 30, head: 26 };

/** The smallest readable sizes. */
const MIN_HEIGHTS = { row: 20, head: 52 };

/** The height at which every server's log is just readable, in pixels. */
export const minReadableLogHeight = (servers: number): number => MIN_HEIGHTS.head + MIN_HEIGHTS.row * servers;

/** The minimum height at which a compact table shows every server's log, in pixels. */
export const minMobileLogHeight = (servers: number): number => COMPACT.head + MIN_HEIGHTS.row * servers;

/** The usual height of a compact log table, in pixels. */
export const mobileLogHeight = (servers: number): number => COMPACT.head + COMPACT.row * servers;
