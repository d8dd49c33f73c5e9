/** How to start each program, ask it who the leader is, and change its members. */
import type { RealClusterOperation } from './ground-truth';

export interface RealClusterMember {
  readonly name: string;
  /** Each member has a loopback address of its own, as on separate hosts. */
  readonly host: string;
  readonly ports: { readonly client: number; readonly peer: number; readonly gossip: number };
}

/** Sends JSON to one member's HTTP API. Resolves to null if the member doesn't answer. */
export type JsonRequester = <T>(method: string, path: string, body?: object) => Promise<T | null>;

export interface RealMemberStatus {
  readonly id: string;
  readonly term: number;
  readonly isLeader: boolean;
}

export interface RealClusterProgram {
  /** The extra flags for each variant that's recorded. */
  readonly variants: Readonly<Record<string, readonly string[]>>;
  /** The scenarios that the program doesn't support. */
  readonly lacks: readonly string[];
  /** The program's arguments, and the content of NAME.json if they refer to that file. */
  launch(
    member: RealClusterMember,
    all: readonly RealClusterMember[],
    isNew: boolean,
  ): { args: string[]; config?: object };
  status(request: JsonRequester): Promise<RealMemberStatus | null>;
  /** @param id empty for a member that has not started yet */
  order(request: JsonRequester, type: RealClusterAdminCommand, member: RealClusterMember, id: string): Promise<unknown>;
}

export type RealClusterAdminCommand = Extract<RealClusterOperation, 'transferTo' | 'remove' | 'addLearner'>;

const urlOf = ({ host, ports }: RealClusterMember, port: keyof RealClusterMember['ports']): string =>
  `http://${host}:${ports[port]}`;

const etcd: RealClusterProgram = {
  // The defaults of etcd 3.4, and those of later versions.
  variants: { text: [], json: ['--logger=zap', '--pre-vote'] },
  lacks: [],
  launch: (member, all, isNew) => ({
    args: [
      `--name=${member.name}`,
      `--data-dir=${member.name}`,
      `--listen-client-urls=${urlOf(member, 'client')}`,
      `--advertise-client-urls=${urlOf(member, 'client')}`,
      `--listen-peer-urls=${urlOf(member, 'peer')}`,
      `--initial-advertise-peer-urls=${urlOf(member, 'peer')}`,
      `--initial-cluster=${all.map((one) => `${one.name}=${urlOf(one, 'peer')}`).join(',')}`,
      `--initial-cluster-state=${isNew ? 'new' : 'existing'}`,
    ],
  }),
  async status(request) {
    type Status = { header?: { member_id: string }; leader?: string; raftTerm?: string };
    const { header, leader, raftTerm } = (await request<Status>('POST', '/v3/maintenance/status', {})) ?? {};
    if (header === undefined) return null;
    return { id: BigInt(header.member_id).toString(16), term: Number(raftTerm), isLeader: header.member_id === leader };
  },
  order(request, type, member, id) {
    if (type === 'addLearner')
      return request('POST', '/v3/cluster/member/add', { peerURLs: [urlOf(member, 'peer')], isLearner: true });
    const decimal = BigInt(`0x${id}`).toString();
    return type === 'remove'
      ? request('POST', '/v3/cluster/member/remove', { ID: decimal })
      : request('POST', '/v3/maintenance/transfer-leadership', { targetID: decimal });
  },
};

/** Configuration shared by Consul and Nomad. Update checks are off, so that they contact no outside host. */
const agentConfig = ({ name, host }: RealClusterMember) => ({
  disable_update_check: true,
  bind_addr: host,
  data_dir: name,
});
const gossipAddresses = (all: readonly RealClusterMember[]) => all.map(({ host, ports }) => `${host}:${ports.gossip}`);
const raftStatus = (
  id: string | undefined,
  raft: { state: string; term: string } | undefined,
): RealMemberStatus | null =>
  id === undefined || raft === undefined ? null : { id, term: Number(raft.term), isLeader: raft.state === 'Leader' };
const orderAgent: RealClusterProgram['order'] = (request, type, _, id) =>
  type === 'remove'
    ? request('DELETE', `/v1/operator/raft/peer?id=${id}`)
    : request('PUT', `/v1/operator/raft/transfer-leadership?id=${id}`);

const consul: RealClusterProgram = {
  variants: { text: [], json: ['-log-json', '-log-level=debug'] },
  lacks: ['transfer', 'failed-transfer', 'learner', 'wiped'],
  launch: (member, all) => ({
    args: ['agent', `-config-file=${member.name}.json`],
    config: {
      ...agentConfig(member),
      node_name: member.name,
      client_addr: member.host,
      server: true,
      bootstrap_expect: 3,
      retry_join: gossipAddresses(all),
      retry_interval: '1s',
      performance: { raft_multiplier: 1 },
      ports: {
        http: member.ports.client,
        server: member.ports.peer,
        serf_lan: member.ports.gossip,
        serf_wan: -1,
        dns: -1,
      },
    },
  }),
  async status(request) {
    type Self = { Config: { NodeID: string }; Stats: { raft?: { state: string; term: string } } };
    const self = await request<Self>('GET', '/v1/agent/self');
    return raftStatus(self?.Config.NodeID, self?.Stats.raft);
  },
  order: orderAgent,
};

const nomad: RealClusterProgram = {
  variants: { text: [], json: ['-log-json', '-log-level=debug'] },
  lacks: ['learner', 'wiped'],
  launch: (member, all) => ({
    args: ['agent', `-config=${member.name}.json`],
    config: {
      ...agentConfig(member),
      // Nomad takes only an absolute path.
      data_dir: `/proc/self/cwd/${member.name}`,
      name: member.name,
      advertise: { http: member.host, rpc: member.host, serf: member.host },
      ports: { http: member.ports.client, rpc: member.ports.peer, serf: member.ports.gossip },
      // Otherwise Nomad would look for a Consul agent on this computer.
      consul: {
        address: `${member.host}:${member.ports.client}`,
        auto_advertise: false,
        server_auto_join: false,
        client_auto_join: false,
      },
      server: {
        enabled: true,
        bootstrap_expect: 3,
        server_join: { retry_join: gossipAddresses(all), retry_interval: '1s' },
      },
    },
  }),
  async status(request) {
    type Self = { member: { Tags: { id: string } }; stats: { raft?: { state: string; term: string } } };
    const self = await request<Self>('GET', '/v1/agent/self');
    return raftStatus(self?.member.Tags.id, self?.stats.raft);
  },
  order: orderAgent,
};

export const REAL_CLUSTER_PROGRAMS: Readonly<Record<string, RealClusterProgram>> = { etcd, consul, nomad };
