/** Any line that isn't something else is read as a server's row, so this recognizes one that was about sites or timing. */
import { excerpt, type ScenarioError } from '../scenario-errors';
import { inEnglish } from '../syntax/chinese-lines';
import { normalize } from '../syntax/typography';
import { suggestionFor } from '../syntax/unknown-lines';
import { SITE_LINE } from './parse-sites';

const OF_ROW =
  /^(?:bad(?:Name|Cell|Header)|hole|term(?:Zero|sFall)|notRow|unknown(?:Line|Column)|namedTwice|serverCount|lateSetup)$/;
const SITE =
  /^(?:\d ?个?)?(?:(?:site|dc|data ?center|region|zone)s?\b|机房|站点|数据中心)|^[^:]+: ?(?:S\d[ ,S\d]*|\d ?(?:nodes?|servers?|个节点))$/i;
const ROUND_TRIP = /\b(?:rtt|ping|latency|round.?trip)\b|往返/i;
const ENDS_IN_TIME = /\b\d+ ?(?:ms|毫秒)?[\s|]*$/;
/** Finds the name at the start of a row of numbers, of which at least one is too large to be a likely term. */
const LABEL = /^[|*\s]*(\p{L}.*?)[*\s|,:]+(?=[-–—\d])(?<=[\s|,]).*?\d\.?\d/u;

function siteMistakeIn(text: string) {
  if (/^\p{L}/u.test(SITE_LINE.exec(text)?.[2] ?? '')) return 'siteFirst';
  return /^[^:]+: ?S\d/i.test(text) && !SITE.test(text.split(':')[0]) ? 'siteWord' : 'siteLine';
}

/** The error to report instead of `error`, or null. */
export function layoutErrorIn(typed: readonly string[], error: ScenarioError): ScenarioError | null {
  const { type, line } = error;
  const isKnown = 'hint' in error && (error.hint || error.isSentence || error.cause);
  if (isKnown || !(OF_ROW.test(type) || ('limit' in error && error.limit === 'name'))) return null;
  const lines = typed.map((one) => (/^[>?#/]/.test(one) ? '' : normalize(one.slice(0, 100))));
  const text = lines[line - 1] ?? '';
  const hint = suggestionFor(text);
  if (hint) return { type: 'unknownLine', line, text: excerpt(text), hint };
  // A table of round trips has the same names across the top and down the side.
  const header = lines.findIndex((top, i) => {
    const below = i < line && line < i + 9 && !top.includes(':') ? lines.slice(i + 1, i + 7) : [];
    return new Set(below.flatMap((row) => LABEL.exec(row)?.[1] ?? []).filter((name) => top.includes(name))).size > 1;
  });
  const sites = lines.flatMap((one) => SITE_LINE.exec(inEnglish(one))?.[1] ?? []);
  if (header < 0 && SITE.test(text))
    return type === 'lateSetup' ? null : { type: siteMistakeIn(inEnglish(text)), line };
  const isTrip =
    ROUND_TRIP.test(text) || (ENDS_IN_TIME.test(text) && sites.some((name) => name.length > 1 && text.includes(name)));
  return header >= 0 || isTrip ? { type: 'roundTripLine', line: header + 1 || line } : null;
}
