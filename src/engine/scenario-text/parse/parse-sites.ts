/** Parses the lines that put servers in sites and give the round trips between them. */
import { RUN_LIMITS } from '../../share/run-limits';
import { exactly, halfOf, linksBetween, type Site, siteOf } from '../../sim';
import { atLine, excerpt, refuse, withinLimit } from '../scenario-errors';
import type { TimingInstruction } from '../scenario-types';
import { faultInSiteName, siteKey, siteNamed } from '../syntax/site-names';
import { findServer, namesIn, type ServerNames, serverNamed } from '../syntax/words';
import type { SourceLine } from '../tables/table-layout';

export const SITE_LINE = /^site ([^:]+?) ?: ?(.*)$/i;

export function parseSites(lines: readonly SourceLine[], names: readonly string[]): readonly Site[] | undefined {
  if (lines.length === 0) return undefined;
  const sites: Site[] = [];
  for (const { line, text } of lines) {
    atLine(line, () => {
      const [, typed, list] = SITE_LINE.exec(text) ?? [];
      const name = typed.normalize();
      withinLimit('siteName', name.length);
      const part = faultInSiteName(name);
      if (part !== undefined) refuse({ type: 'siteName', site: excerpt(name), part: excerpt(part) });
      if (findServer(names, name) !== null) refuse({ type: 'siteIsServer', site: name });
      if (siteNamed(sites, name)) refuse({ type: 'siteTwice', site: name });
      if (list === '') refuse({ type: 'emptySite', site: name });
      const servers = [...new Set(namesIn(names, list).map((server) => serverNamed(names, server)))];
      for (const id of servers) {
        const other = siteOf(sites, id);
        if (other) refuse({ type: 'twoSites', server: names[id - 1], site: other.name, other: name });
      }
      if (sites.push({ name, servers: servers.sort((a, b) => a - b) }) > RUN_LIMITS.sites)
        refuse({ type: 'siteCount', count: RUN_LIMITS.sites });
    });
  }
  const server = names.find((_, i) => !siteOf(sites, i + 1));
  if (server !== undefined) atLine(lines[lines.length - 1].line, () => refuse({ type: 'noSite', server }));
  return sites;
}

const JOINERS = ['', 'to', 'and', '-', '–', '↔', '<->', '到', '和', '与'];

/** @param who one site's name or two, which in Chinese may have no space between them */
export function roundTripOf(who: string, roundTrip: number, { sites = [] }: ServerNames): TimingInstruction {
  const squeezed = (text: string) => siteKey(text).replace(/[\s,]|\bsite |机房|站点/g, '');
  const typed = [who, who.replace(/^(?:between |from |从)|之间$/gi, '')].map(squeezed);
  for (const one of sites) {
    for (const other of sites) {
      const ways = JOINERS.map((word) => `${one.name} ${word} ${other.name}`).concat(one === other ? one.name : []);
      if (!ways.some((way) => typed.includes(squeezed(way)))) continue;
      const pair = one !== other && { sites: { one: sites.indexOf(one), other: sites.indexOf(other) } };
      return { type: 'delay', links: linksBetween(one, other), duration: halfOf(exactly(roundTrip)), ...pair };
    }
  }
  return refuse({ type: 'unknownSites', text: excerpt(who), names: sites.map(({ name }) => name) });
}
