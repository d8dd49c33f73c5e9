/** What a site can be called. The sandbox's table of sites uses these rules too, without loading the parser. */
import type { Site } from '../../sim';

export const ALL_SERVERS =
  /^(?:all(?: (?:the )?(?:servers|nodes))?|every(?:body|one| server| node)|(?:全部|所有)(?:节点|服务器)?都?)$/i;

const SITE_NAME = /^[\p{L}\p{N}](?:[\p{L}\p{M}\p{N} _.'’·()-]|\p{Join_Control})*$/u;
/** Matches a name that would be misread in other lines. */
const KEYWORD = /^(?:leader|client|to|and|领导者|客户端)$| (?:and|to|at|by|until) /i;

export const isSiteName = (name: string): boolean =>
  SITE_NAME.test(name) && !ALL_SERVERS.test(name) && !KEYWORD.test(name);

/** What the spellings of a site's name have in common. The line `site 1: S1` names a site “1”, but people say “site 1”. */
export const siteKey = (name: string): string =>
  name
    .normalize()
    .toLowerCase()
    .replaceAll('’', "'")
    .replace(/^(?:site |(?:机房|站点) ?)(?=.)/, '');

export const siteNamed = (sites: readonly Site[] | undefined, name: string): Site | undefined =>
  sites?.find((site) => siteKey(site.name) === siteKey(name));
