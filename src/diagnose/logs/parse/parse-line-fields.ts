/** Caches the regular expression for each field name. */

const FIELDS = new Map<string, RegExp>();

/**
 * Reads a field from a line in any of these notations: name=value, name="value", [name=value], "name":"value", or name:
 * value.
 */
export function parseLogField(text: string, name: string): string | null {
  let field = FIELDS.get(name);
  if (field === undefined) {
    field = new RegExp(
      String.raw`(?:^|[\s[,{"])${name}(?:"?=(?:"((?:[^"\\]|\\.)*)"|([^\s\]}]*))|"?: ?(?:"((?:[^"\\]|\\.)*)"|([^\s\],}]*)))`,
    );
    FIELDS.set(name, field);
  }
  const found = field.exec(text);
  const first = found?.slice(1).find((value) => value !== undefined) ?? '';
  return first === '' ? null : first;
}

/** Converts a duration in Go's notation, such as 1m2.5s or 213.35ms, to milliseconds. */
export function parseGoDuration(text: string | null): number | null {
  if (text === null) return null;
  let sum: number | null = null;
  for (const [, count, unit] of text.matchAll(/(?<!\d)(\d+(?:\.\d+)?) ?(h|ms|m|s|µs|us|ns)/g))
    sum = (sum ?? 0) + Number(count) * UNITS[unit];
  return sum;
}

const UNITS: Readonly<Record<string, number>> = {
  h: 3_600_000,
  m: 60_000,
  s: 1000,
  ms: 1,
  µs: 0.001,
  us: 0.001,
  ns: 0.000001,
};

const NETWORK_ERROR =
  /connection (?:refused|reset by peer|timed out)|i\/o timeout|no route to host|no such host|network is unreachable|host is down|broken pipe|deadline exceeded|\bEOF\b|\b(?:x509|tls): [\w ,.:*-]{0,150}\w/i;

/** The words in which a line says why a connection failed, or null if it doesn't. */
export const parseNetworkError = (text: string): string | null => NETWORK_ERROR.exec(text)?.[0] ?? null;

export const isHostAndPort = (text: string | null): text is string => /^[\w.[\]:-]*:\d+$/.test(text ?? '');
