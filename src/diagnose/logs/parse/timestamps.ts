/** A log line's timestamp. The year, the whole date, or the time zone may be missing. */

export interface LogTimestamp {
  /**
   * Milliseconds since 1970, in UTC if the time zone is known. A timestamp with no year is placed in 2000, and one with
   * no date counts from midnight.
   */
  readonly ms: number;
  readonly lacks: 'nothing' | 'year' | 'date';
  /** The time zone's offset from UTC in milliseconds, or 0 if it's unknown. */
  readonly zone: number;
  readonly isCoarse: boolean;
}

export const DAY_MS = 86_400_000;

/** A leap year, so that February 29 exists. */
const PLACEHOLDER_YEAR = 2000;

const MONTHS = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

const CLOCK = String.raw`(\d\d):(\d\d):(\d\d)(?:[.,](\d{1,9}))?`;
const NUMERIC_DATE_TIME = new RegExp(
  String.raw`(\d{4})([-/.])(\d\d)\2(\d\d)[T ]${CLOCK}(?: ?(Z|UTC|GMT|[+-]\d\d:?\d\d))?`,
  'g',
);
/** Matches glog timestamps. CockroachDB includes a two-digit year, and Kubernetes has no year. */
const GLOG = /(?:^|\s)[IWEFD](\d\d)?(\d\d)(\d\d) (\d\d):(\d\d):(\d\d)\.(\d{6})/;
/** Kibana writes March 10th 2021, 16:10:34 or Mar 10, 2021 @ 16:10:34. */
const MONTH_NAME_DATE_TIME = new RegExp(
  String.raw`(?:^|[^A-Za-z])(${MONTHS.join('|')})[a-z]* {1,2}(\d{1,2})(?:[a-z]{2})?,? (?:(\d{4}),? (?:@ )?)?${CLOCK}`,
);
/** Redis writes the day first. */
const DAY_FIRST = new RegExp(String.raw`(?:^|\s)(\d{1,2}) (${MONTHS.join('|')}) (?:(\d{4}) )?${CLOCK}`);
const TIME_OF_DAY = new RegExp(`(?:^|[^\\d:])${CLOCK}`);
/** Seconds since 1970, with an optional fraction. */
const UNIX_TIME = /^(1\d{9})\.?(\d{0,9})(?![\d.:-])/;

/** Only this many characters are searched for a timestamp. Any time after that is part of the message. */
const MAX_TIMESTAMP_OFFSET = 400;

/**
 * Finds the most complete timestamp near the start of a line. There may be several, because log collectors prepend
 * their own.
 */
export function parseTimestamp(line: string): LogTimestamp | null {
  const text = line.length > MAX_TIMESTAMP_OFFSET ? line.slice(0, MAX_TIMESTAMP_OFFSET) : line;
  let best: LogTimestamp | null = null;
  NUMERIC_DATE_TIME.lastIndex = 0;
  for (let found = NUMERIC_DATE_TIME.exec(text); found !== null; found = NUMERIC_DATE_TIME.exec(text)) {
    const [, year, , month, day, hours, minutes, seconds, fraction, zone] = found;
    const ms = dateOf(+year, +month, +day) + clockOf(hours, minutes, seconds, fraction);
    const ahead = zoneOf(zone);
    const stamp: LogTimestamp = { ms: ms - ahead, lacks: 'nothing', zone: ahead, isCoarse: fraction === undefined };
    if (!stamp.isCoarse) return stamp;
    best ??= stamp;
  }
  return best ?? rareStamp(text);
}

const LEADING_TIMESTAMPS = new RegExp(String.raw`^(?:(?:${NUMERIC_DATE_TIME.source})(?:\s+|$))+`);

export const withoutLeadingTimestamps = (line: string): string => line.replace(LEADING_TIMESTAMPS, '');

function rareStamp(text: string): LogTimestamp | null {
  const counted = UNIX_TIME.exec(text);
  if (counted !== null) {
    const [, seconds, fraction] = counted;
    const ms = Number(seconds) * 1000 + Number(`0.${fraction}`) * 1000;
    return { ms, lacks: 'nothing', zone: 0, isCoarse: fraction === '' };
  }
  const glog = GLOG.exec(text);
  if (glog !== null) {
    const [, year, month, day, hours, minutes, seconds, fraction] = glog;
    const ms = dateOf(PLACEHOLDER_YEAR + Number(year ?? 0), +month, +day) + clockOf(hours, minutes, seconds, fraction);
    return { ms, lacks: year === undefined ? 'year' : 'nothing', zone: 0, isCoarse: false };
  }
  const [, first, ...others] = DAY_FIRST.exec(text) ?? [];
  const named = first === undefined ? MONTH_NAME_DATE_TIME.exec(text) : ['', others[0], first, ...others.slice(1)];
  if (named !== null) {
    const [, month, day, year, hours, minutes, seconds, fraction] = named;
    const date = dateOf(Number(year ?? PLACEHOLDER_YEAR), MONTHS.indexOf(month) + 1, +day);
    const ms = date + clockOf(hours, minutes, seconds, fraction);
    return { ms, lacks: year === undefined ? 'year' : 'nothing', zone: 0, isCoarse: fraction === undefined };
  }
  const daytime = TIME_OF_DAY.exec(text);
  if (daytime === null) return null;
  const [, hours, minutes, seconds, fraction] = daytime;
  return {
    ms: clockOf(hours, minutes, seconds, fraction),
    lacks: 'date',
    zone: 0,
    isCoarse: fraction === undefined,
  };
}

const clockOf = (hours: string, minutes: string, seconds: string, fraction: string | undefined): number =>
  (Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds)) * 1000 +
  (fraction === undefined ? 0 : Number(`0.${fraction}`) * 1000);

function zoneOf(zone: string | undefined): number {
  const found = /^([+-])(\d\d):?(\d\d)$/.exec(zone ?? '');
  if (found === null) return 0;
  return (found[1] === '-' ? -1 : 1) * (Number(found[2]) * 60 + Number(found[3])) * 60_000;
}

/**
 * Converts a Gregorian date to milliseconds since 1970. The calculation starts years in March, so that the leap day
 * comes last.
 */
function dateOf(year: number, month: number, day: number): number {
  const y = month > 2 ? year : year - 1;
  const days = Math.floor((153 * (month > 2 ? month - 3 : month + 9) + 2) / 5) + day - 1;
  return (365 * y + Math.floor(y / 4) - Math.floor(y / 100) + Math.floor(y / 400) + days - 719_468) * DAY_MS;
}

/** The same day and time in another year. */
export function withYear(ms: number, year: number): number {
  const { month, day } = calendarDateOf(ms);
  return dateOf(year, month, day) + (((ms % DAY_MS) + DAY_MS) % DAY_MS);
}

export function calendarDateOf(ms: number): { readonly year: number; readonly month: number; readonly day: number } {
  const days = Math.floor(ms / DAY_MS) + 719_468;
  const era = Math.floor(days / 146_097);
  const ofEra = days - era * 146_097;
  const y = Math.floor(
    (ofEra - Math.floor(ofEra / 1460) + Math.floor(ofEra / 36_524) - Math.floor(ofEra / 146_096)) / 365,
  );
  const ofYear = ofEra - (365 * y + Math.floor(y / 4) - Math.floor(y / 100));
  const shifted = Math.floor((5 * ofYear + 2) / 153);
  const month = shifted < 10 ? shifted + 3 : shifted - 9;
  return {
    year: y + era * 400 + (month <= 2 ? 1 : 0),
    month,
    day: ofYear - Math.floor((153 * shifted + 2) / 5) + 1,
  };
}

/** Fills in a missing year or date, choosing the one that puts a timestamp closest to the previous one. */
export class TimestampCompleter {
  private last: number | null = null;

  timeOf({ ms, lacks }: LogTimestamp): number {
    const { last } = this;
    let time = ms;
    if (lacks === 'date' && last !== null) time += Math.round((last - ms) / DAY_MS) * DAY_MS;
    if (lacks === 'year' && last !== null) {
      const { year } = calendarDateOf(last);
      const near = [year - 1, year, year + 1].map((one) => withYear(ms, one));
      time = near.reduce((best, one) => (Math.abs(one - last) < Math.abs(best - last) ? one : best));
    }
    this.last = time;
    return time;
  }
}

const SYSLOG_TIME = /^\w{3} +\d{1,2} [\d:]{8}/;
/** Every time zone's offset is a multiple of this. */
const QUARTER_HOUR_MS = 900_000;
const MAX_SYSLOG_DELAY_MS = 5000;

/**
 * Syslog and journald start each line with the host's time, without its zone. Lines that also have the program's own
 * timestamp reveal the offset for those that don't, such as panics.
 */
export class SyslogClock {
  private offset = 0;
  private zone = 0;

  correct(line: string, stamp: LogTimestamp): LogTimestamp {
    const prefix = SYSLOG_TIME.exec(line);
    const local = prefix && parseTimestamp(prefix[0]);
    if (local === null) return stamp;
    const difference = withYear(stamp.ms, PLACEHOLDER_YEAR) - local.ms;
    const offset = Math.round(difference / QUARTER_HOUR_MS) * QUARTER_HOUR_MS;
    if (stamp.lacks === 'year' && offset === 0) return { ...stamp, ms: stamp.ms + this.offset, zone: this.zone };
    if (stamp.lacks === 'nothing' && Math.abs(offset) < DAY_MS && Math.abs(difference - offset) < MAX_SYSLOG_DELAY_MS) {
      this.offset = offset;
      this.zone = stamp.zone;
    }
    return stamp;
  }
}
