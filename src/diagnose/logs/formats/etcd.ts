/** Parses logs from etcd 2 and later, and from other programs that use its raft library. */

import type { LogFactCollector } from '../parse/log-facts';
import { parseGoDuration, parseLogField } from '../parse/parse-line-fields';
import { ETCD_RAFT_LINE_PATTERNS } from './etcd-raft-library';
import { compileLinePatterns, type ServerLogFormat } from './log-format';

/** Records the logging server's name, except for "default", which etcd uses for every unnamed member. */
function nameSelf(name: string | null | undefined, evidence: LogFactCollector): void {
  if (name && name !== 'default') evidence.isCalled(name);
}

/** etcd warns about delays of 100 ms or more, which are routine. By default, its election timeout is a full second. */
const MIN_NOTABLE_DELAY_MS = 500;

export const etcdLogFormat: ServerLogFormat = {
  program: 'etcd',
  sentences: [
    ...ETCD_RAFT_LINE_PATTERNS,
    ...compileLinePatterns('[0-9a-f]{6,16}', [
      [
        'lateHeartbeat',
        'heartbeat on time…exceeded-duration=$took',
        'heartbeat on time…timeout for $took',
        'heartbeat on time',
      ],
      ['slowApply', 'took too long…took=$took', 'took too long ($took)'],
      ['slowDisk', 'slow fdatasync…took=$took', 'sync duration of $took,'],
      // Match these before `lostPeer`, because they also appear as the reason for a lost connection.
      [
        'removed',
        'the member has been permanently removed from the cluster',
        'this node has been removed from the cluster',
      ],
      ['otherCluster', 'luster {ID|id} mismatch'],
      ['lostPeer', 'peer $other became inactive', 'peer became inactive…peer-id=$other'],
      ['lostPeer', 'lost the TCP streaming connection with peer $other', 'lost TCP streaming…peer-id=$other'],
      [
        'cannotReach',
        'prober detected unhealthy status…remote-peer-id=$other',
        'health check for peer $other could not connect',
        'failed to reach the peer URL…remote-member-id=$other',
        'failed to reach the peerURL(…) of member $other',
      ],
      [
        'transferBegan',
        'leadership transfer starting…local-member-id=$me…leader-member-id=$self…transferee-member-id=$other',
        '$me starts leadership transfer from $self to $other',
      ],
      // In PD, a follower can ask for a transfer too.
      ['names', 'leadership transfer starting…local-member-id=$me…leader-member-id=$leader'],
      [
        'heard',
        'leadership transfer finished…local-member-id=$me…new-leader-member-id=$other',
        '$me finished leadership transfer from $id to $other',
      ],
      [
        'began',
        'starting an etcd server',
        'etcdmain: etcd Version: ',
        'starting member $me in cluster',
        'starting local member…member-id=$me',
      ],
      ['names', 'published …member-id=$me'],
      ['stopped', 'closing etcd server', ' signal; shutting down', ' signal, shutting down'],
      ['removed', 'removed member $other from cluster', 'removed member…removed-remote-peer-id=$other'],
      ['lostData', 'member $me has already been bootstrapped'],
    ]),
  ],
  signs: [
    'embed: name = ',
    'initial cluster = ',
    'added member',
    'published ',
    'high clock drift',
    'clock difference against',
  ],
  ignores: (raw) => {
    const took = raw.includes('apply request took too long') ? /took\W+(\d+)(?:\.\d+)?(ms|µs)/.exec(raw) : null;
    return took !== null && (took[2] === 'µs' || Number(took[1]) < MIN_NOTABLE_DELAY_MS);
  },
  context(text, evidence) {
    nameSelf(/embed: name = (\S+)|\{Name:([^\s}]+)/.exec(text)?.slice(1).join(''), evidence);
    if (text.includes('starting an etcd server')) nameSelf(parseLogField(text, 'name'), evidence);
    const cluster = /initial cluster = (\S+)/.exec(text)?.[1] ?? parseLogField(text, 'initial-cluster') ?? '';
    for (const [, name, address] of cluster.matchAll(/(?<![^=,])([^=,]+)=([^,]+)/g)) evidence.isNamed(address, name);
    const added = parseLogField(text, 'added-peer-id') ?? /added member ([0-9a-f]+)/.exec(text)?.[1];
    const address = added && /https?:\/\/[^\s"\]\\,]+/.exec(parseLogField(text, 'added-peer-peer-urls') ?? text)?.[0];
    if (added && address) evidence.isAt(added, address);
    const peer = parseLogField(text, 'remote-peer-id') ?? /against peer ([0-9a-f]+)/.exec(text)?.[1] ?? null;
    // Use the larger of the two durations, because some versions swap them.
    const apart = ['clock-drift', 'rtt'].map((name) => parseGoDuration(parseLogField(text, name)) ?? 0);
    if (text.includes('high clock drift')) evidence.drift(peer, Math.max(...apart));
    if (text.includes('clock difference against'))
      evidence.drift(peer, parseGoDuration(/too high \[(\S+)/.exec(text)?.[1] ?? null));
    return {};
  },
};
