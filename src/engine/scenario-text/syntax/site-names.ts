/** What a site can be called. The sandbox's table of sites uses these rules too, without loading the parser. */
import type { Site } from '../../sim';

export const ALL_SERVERS =
  /^(?:all(?: (?:the )?(?:servers|nodes))?|every(?:body|one| server| node)|(?:全部|所有)(?:节点|服务器)?都?)$/i;

const STRAY_CHARACTER = /^[^\p{L}\p{N}]|[^\p{L}\p{M}\p{N} _.,'’·()\p{Join_Control}-]/u;
/** Matches a word that would be misread in other lines. */
const KEYWORD =
  /^(?:leader|client|to|and|from|between|the|off|nobody|no one|领导者|客户端)$|(?<= )(?:and|to|at|by|until)(?= )/i;

/** The character or word that keeps this from being a site's name, if there is one. */
export const faultInSiteName = (name: string): string | undefined =>
  (STRAY_CHARACTER.exec(name) ?? ALL_SERVERS.exec(name) ?? KEYWORD.exec(name))?.[0];

/**
 * What the spellings of a site's name have in common. The line `site 1: S1` names a site “1”, but people say “site 1”.
 * Other lines lose a name's commas, its article, and its final period when they're parsed.
 */
export const siteKey = (name: string): string =>
  name
    .normalize()
    .toLowerCase()
    .replaceAll('’', "'")
    .replace(/[ ,]+/g, ' ')
    .replace(/^(?:site |the |(?:机房|站点) ?)(?=.)|[ .]+$/g, '');

export const siteNamed = (sites: readonly Site[] | undefined, name: string): Site | undefined =>
  sites?.find((site) => siteKey(site.name) === siteKey(name));
