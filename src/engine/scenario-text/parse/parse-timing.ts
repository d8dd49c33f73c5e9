/** Parses a line that sets a duration or another numeric setting of a link or server. */
import { RUN_LIMITS } from '../../share/run-limits';
import { type DurationRange, linksFrom, MILLISECOND, type Microseconds, SECOND } from '../../sim';
import { refuse, withinLimit } from '../scenario-errors';
import type { NamedLinks, TimingInstruction } from '../scenario-types';
import { meansAll, namesIn, serverRefs } from '../syntax/words';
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

/** Parses a phrase such as `S1 to S2`, or returns null if it names no link. Without a phrase, a line means all links. */
function linksOf(who: string | undefined, names: readonly string[]): NamedLinks | null {
  if (who === undefined) return { links: null };
  const list = who.replace(/^(?:from|between) /i, '');
  const [from, to, more] = list.split(/ to /i);
  // Without “between”, “S1, S2 and S3” is an ordinary list, in which each name is a side.
  const halves = /^(?:between |(?!.*,.* and \S+$))(.+) and (.+)$/i.exec(who)?.slice(1);
  const parts = to || meansAll(names, list) ? [from] : (halves ?? namesIn(names, list));
  const sides = parts.map((side) => serverRefs(names, side));
  const senders = [...new Set(sides.flat())];
  const links = linksFrom(senders, to ? serverRefs(names, to) : senders);
  if (links.length === 0 || more) return null;
  const across = sides.flatMap((one) => linksFrom(one, sides.filter((other) => other !== one).flat()));
  return sides.length === 1 ? { links } : { links, across, ...(halves && { sides }) };
}

function rateOf(text: string, names: readonly string[]): TimingInstruction | null {
  const found = new RegExp(`^(loss|duplication) (?:(.+) )?(${NUMBER}) ?%$`, 'i').exec(text);
  const links = found && linksOf(found[2], names);
  if (found === null || links === null) return null;
  const rate = millionthsOf(withinLimit('percent', Number(found[3])));
  return { type: found[1].toLowerCase() as 'loss', ...links, rate };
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
    return links && { type: 'delay', ...links, duration };
  }
  const isDisk = /^s/i.test(verb);
  if (!isDisk && duration.min < RUN_LIMITS.timerLeast) refuse({ type: 'shortTimer' });
  if (/^h/i.test(verb)) return who || least ? null : { type: 'heartbeatInterval', duration: duration.min };
  return { type: isDisk ? 'disk' : 'electionTimeout', servers: who ? serverRefs(names, who) : null, duration };
}
