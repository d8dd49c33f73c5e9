/** Limits for runs from links and files. Times are in microseconds of virtual time. */
export const RUN_LIMITS = {
  /** Characters in the encoded run or lecture that a link holds. */
  link: 200_000,
  /** Characters in a JSON text. */
  json: 8_000_000,
  actions: 20_000,
  /** Characters in compressed user code, and bytes in its source. */
  code: 40_000,
  /** Characters in a key, a value, or free text. */
  text: 64,
  /** UTF-8 bytes in a scenario's source. A link stores its compressed length in two bytes. */
  scenario: 60_000,
  /** Characters in the name of a server. */
  name: 16,
  siteName: 32,
  /** The highest version of the scenario compiler that a run can name. */
  compiler: 255,
  sites: 5,
  timerStops: 500,
  /** The smallest cluster that the UI offers. A run may have as few servers as `hostsLeast`. */
  serversLeast: 3,
  hostsLeast: 2,
  serversMost: 9,
  clients: 9,
  groups: 5,
  /** The upper limit of a range of durations, such as a link's latency, which is 10 minutes. */
  span: 600_000_000,
  /** The shortest timer, which is 1 ms. Shorter ones would only slow the page down. */
  timerLeast: 1000,
  /** The longest timer or client wait, which is one hour. */
  timerMost: 3_600_000_000,
  /** The latest time in a run and the largest clock offset, which is about eleven and a half days. */
  time: 1_000_000_000_000,
  million: 1_000_000,
  clockRateLeast: 10_000,
  clockRateMost: 100_000_000,
  batch: 64,
  /** Entries between snapshots. */
  snapshotEvery: 1_000_000,
  priority: 1000,
  term: 1_000_000_000,
  /** The index of an entry. */
  index: 1_000_000_000,
  /** Entries in an initial log. */
  initialLog: 1000,
  bookmarks: 200,
  /** Characters in a bookmark's name, caption and notes. */
  bookmarkName: 80,
  bookmarkCaption: 400,
  bookmarkNotes: 2000,
  /** The highest flight key. */
  message: 1_000_000_000_000,
} as const;

export function utf8Length(text: string): number {
  const bytesOf = (letter: string) => (letter.length > 1 ? 4 : letter < '\x80' ? 1 : letter < '\u0800' ? 2 : 3);
  return [...text].reduce((sum, letter) => sum + bytesOf(letter), 0);
}
