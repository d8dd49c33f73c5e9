/** Parses CockroachDB logs. Each range is a Raft group, and its replica IDs are separate from the node IDs. */

import type { LogFactCollector } from '../parse/log-facts';
import { parseLogField } from '../parse/parse-line-fields';
import { ETCD_RAFT_LINE_PATTERNS } from './etcd-raft-library';
import type { ServerLogFormat } from './log-format';

/** Matches tags such as [n1,s1,r61/3:/Table/106]. JSON logs have {"n":"1","r":"61/3:…"} instead. */
const TAGS = /[[,]n(\d+)[,\]](?:[^\]]*,)?r(\d+)\/(\d+)/;

function tagsOf(text: string): readonly [node: string, range: string, replica: string] | null {
  const found = TAGS.exec(text);
  if (found !== null) return [found[1], found[2], found[3]];
  const range = /"?\br"?[=:]"?(\d+)\/(\d+)/.exec(text);
  const node = parseLogField(text, 'n');
  return range === null || node === null ? null : [node, range[1], range[2]];
}

/** Reads which node holds each replica, from text such as r61:/Table/106 [(n1,s1):1, (n2,s2):2, next=4]. */
function readPlaces(text: string, evidence: LogFactCollector): void {
  const range = /r(\d+):[^[]{0,10000}\[(\(n\d+,s\d+\):\d[^\]]*)\]/.exec(text);
  for (const [, node, replica] of (range?.[2] ?? '').matchAll(/\(n(\d+),s\d+\):(\d+)/g))
    evidence.isNamed(`r${range?.[1]}/${replica}`, `n${node}`);
}

export const cockroachLogFormat: ServerLogFormat = {
  program: 'cockroach',
  signs: ['):1,'],
  sentences: ETCD_RAFT_LINE_PATTERNS,
  context(text, evidence) {
    const tags = tagsOf(text);
    if (tags === null) return null;
    const [node, range, replica] = tags;
    readPlaces(text, evidence);
    evidence.isNamed(`r${range}/${replica}`, `n${node}`);
    return { group: `r${range}`, id: (id) => `r${range}/${Number.parseInt(id, 16)}` };
  },
};
