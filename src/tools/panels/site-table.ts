/** The sites of a new cluster, as the reader is typing them. */
import { range, sum } from 'd3';
import { faultInSiteName, siteNamed } from '../../engine/scenario-text/syntax/site-names';
import { RUN_LIMITS } from '../../engine/share/run-limits';
import { exactly, MILLISECOND, meanOf, pairsOf, roundTripBetween } from '../../engine/sim';
import type { Frame } from '../../engine/trace/frame-types';
import type { DialogTexts } from '../../i18n';
import { type NewClusterOptions, SERVER_COUNT_RANGE } from '../../store';
import { MILLISECONDS_INPUT_RANGE, parseNumberInput } from './number-input';

export interface SiteRow {
  readonly name: string;
  readonly size: number;
  /** The round trip to each earlier site, in milliseconds. */
  readonly trips: readonly string[];
}

/** How many servers each site has. */
export const SITE_PRESETS = ['3+2', '2+2+1', '1+1+1'];

/** Typical round trips between Amazon's regions in Virginia, Ohio, and Oregon. */
const PRESET_TRIPS = [[], ['12'], ['70', '50']];

/** A preset sets the sizes. The examples only fill in the names and round trips that `typed` doesn't have. */
export function rowsOfPreset(preset: string, examples: readonly string[], typed: readonly SiteRow[]): SiteRow[] {
  const sizes = preset.split('+').map(Number);
  const given = sizes.map((_, i) => typed[i]?.name.trim());
  const unused = examples.filter((name) => !given.includes(name));
  const names = given.map((name, i) => name || unused.splice(Math.max(0, unused.indexOf(examples[i])), 1)[0]);
  const typicalTrip = (one: number, other: number) => {
    const [a, b] = [one, other].map((i) => examples.indexOf(names[i]));
    return PRESET_TRIPS[Math.max(a, b)]?.[Math.min(a, b)] ?? PRESET_TRIPS[other][one];
  };
  return sizes.map((size, i) => ({
    name: names[i],
    size,
    trips: range(i).map((earlier) => typed[i]?.trips[earlier] || typicalTrip(earlier, i)),
  }));
}

export function rowsOfCluster({ network }: Frame): SiteRow[] {
  const { sites = [] } = network;
  return sites.map((site, i) => ({
    name: site.name,
    size: site.servers.length,
    trips: sites.slice(0, i).map((other) => String(meanOf(roundTripBetween(network, other, site)) / MILLISECOND)),
  }));
}

export const withoutRow = (rows: readonly SiteRow[], at: number): SiteRow[] =>
  rows.toSpliced(at, 1).map((row) => ({ ...row, trips: row.trips.toSpliced(at, 1) }));

export const serversIn = (rows: readonly SiteRow[]): number => sum(rows, ({ size }) => size);

/** The sites that the rows describe, and the first thing that's wrong with them, or null. */
export function readSiteRows(
  rows: readonly SiteRow[],
  { faults, newCluster: words, sliders }: DialogTexts['app'],
): Pick<NewClusterOptions, 'sites' | 'roundTrips'> & { readonly fault: string | null } {
  if (rows.length === 0) return { fault: null };
  const sites = rows.map(({ name, size }, i) => {
    const first = serversIn(rows.slice(0, i)) + 1;
    return { name: name.normalize().trim().replaceAll(/\s+/g, ' '), servers: range(first, first + size) };
  });
  // A slide turns the cluster into a scenario when its logs are edited, so a name has to work there too.
  const problems = sites.flatMap(({ name }, i) => {
    const isTaken = /^S[1-9]$/i.test(name) || siteNamed(sites.slice(0, i), name) !== undefined;
    if (name === '') return words.unnamed(i + 1);
    return faultInSiteName(name) === undefined && !isTaken && name.length <= RUN_LIMITS.siteName
      ? []
      : words.nameFault(name, RUN_LIMITS.siteName);
  });
  const { min, max } = SERVER_COUNT_RANGE;
  if (serversIn(rows) < min || serversIn(rows) > max) problems.push(words.sizeFault(min, max));
  const roundTrips = pairsOf(sites).map(({ one, other }) => {
    const { value, fault } = parseNumberInput(rows[other].trips[one], MILLISECONDS_INPUT_RANGE, faults);
    if (fault !== null) problems.push(words.inField(sliders.roundTrip(sites[one].name, sites[other].name), fault));
    return { one, other, time: exactly(value) };
  });
  return { sites, roundTrips, fault: problems[0] ?? null };
}
