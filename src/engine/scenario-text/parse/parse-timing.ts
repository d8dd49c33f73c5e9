/** Parses a line that sets a duration or another numeric setting of a link or server. */
import { RUN_LIMITS } from '../../share/run-limits';
import { type DurationRange, MILLISECOND, type Microseconds, SECOND } from '../../sim';
import { refuse, withinLimit } from '../scenario-errors';
import type { Links, TimingInstruction } from '../scenario-types';
import { serverRefs } from '../syntax/words';
import { roundTripOf } from './parse-sites';

/** Whether an English line is meant as a timing line, well-formed or not. */
export const isTimingLine = (text: string): boolean =>
  /^(?:(?:delay|timeout|heartbeat|slow disk) (?!:|times? ?out|sends? )|priority [^\d:][^:]*$)/i.test(text) ||
  /^round[ -]trip [^:]+$/i.test(text) ||
  /^(?:loss|duplication|clock) [^:]*(?:%|ahead|behind)\.?$/i.test(text);

const NUMBER = String.raw`\d+(?:\.\d+)?`;
export const DURATION = `(${NUMBER}) ?(ms|毫秒|s|秒)`;

export function durationOf(number: string, unit: string): Microseconds {
  const duration = Math.round(Number(number) * (unit.length === 1 ? SECOND : MILLISECOND));
  withinLimit('wait', duration / SECOND);
  return duration;
}

const millionthsOf = (percent: number) => Math.round((percent * RUN_LIMITS.million) / 100);

export function timingOf(text: string, names: readonly string[]): TimingInstruction | null {
  const trip = new RegExp(`^round[ -]trip (.+?) ${DURATION}$`, 'i').exec(text);
  if (trip) return roundTripOf(trip[1], durationOf(trip[2], trip[3]), names);
  return rateOf(text, names) ?? numberOfServer(text, names) ?? durationLineOf(text, names);
}

/**
 * Parses a phrase such as `S1 to S2`. Returns null, meaning all links, if there's no phrase, and undefined if it names
 * no link.
 */
function linksOf(who: string | undefined, names: readonly string[]): Links | undefined {
  if (who === undefined) return null;
  const [from, to, more] = who
    .replace(/^(?:from|between) /i, '')
    .split(/ to /i)
    .map((list) => serverRefs(names, list));
  const links = from.flatMap((a) => (to ?? from).flatMap((b) => (a === b ? [] : [[a, b] as const])));
  return links.length === 0 || more ? undefined : links;
}

function rateOf(text: string, names: readonly string[]): TimingInstruction | null {
  const found = new RegExp(`^(loss|duplication) (?:(.+) )?(${NUMBER}) ?%$`, 'i').exec(text);
  const links = found ? linksOf(found[2], names) : undefined;
  if (found === null || links === undefined) return null;
  const rate = millionthsOf(withinLimit('percent', Number(found[3])));
  return { type: found[1].toLowerCase() as 'loss', links, rate };
}

function numberOfServer(text: string, names: readonly string[]): TimingInstruction | null {
  const priority = /^priority (.+) (\d+)$/i.exec(text);
  if (priority) {
    const value = withinLimit('priority', Number(priority[2]));
    return { type: 'priority', servers: serverRefs(names, priority[1]), value };
  }
  const clock = new RegExp(`^clock (.+) (?:(${NUMBER}) ?%|${DURATION} (ahead|behind))$`, 'i').exec(text);
  if (clock === null) return null;
  const [, who, percent, number, unit, side] = clock;
  const servers = serverRefs(names, who);
  if (percent === undefined) {
    const offset = durationOf(number, unit);
    return { type: 'clockOffset', servers, value: /^a/i.test(side) ? offset : 0 - offset };
  }
  const value = millionthsOf(Number(percent));
  if (value < RUN_LIMITS.clockRateLeast || value > RUN_LIMITS.clockRateMost) refuse({ type: 'clockRate' });
  return { type: 'clockRate', servers, value };
}

const DURATION_LINE = new RegExp(
  `^(delay|timeout|heartbeat|slow disk) (?:(.+?) )??(?:(${NUMBER}) ?(?:to|[-–~到至]) ?)?${DURATION}$`,
  'i',
);

function durationLineOf(text: string, names: readonly string[]): TimingInstruction | null {
  const found = DURATION_LINE.exec(text);
  if (found === null) return null;
  const [, verb, who, least, most, unit] = found;
  const duration: DurationRange = { min: durationOf(least ?? most, unit), max: durationOf(most, unit) };
  if (duration.min > duration.max) return null;
  if (/^d/i.test(verb)) {
    const links = linksOf(who, names);
    return links === undefined ? null : { type: 'delay', links, duration };
  }
  const isDisk = /^s/i.test(verb);
  if (!isDisk && duration.min < RUN_LIMITS.timerLeast) refuse({ type: 'shortTimer' });
  if (/^h/i.test(verb)) return who || least ? null : { type: 'heartbeatInterval', duration: duration.min };
  return { type: isDisk ? 'disk' : 'electionTimeout', servers: who ? serverRefs(names, who) : null, duration };
}
