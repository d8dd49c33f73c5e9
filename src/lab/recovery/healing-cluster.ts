/** A cluster whose faults have ended, with the actions that the check adds to its run. */
import { entriesBetween, isQuorum, type ServerId } from '../../engine/cluster-model';
import { protocolKitOf } from '../../engine/protocols/kit-registry';
import { type Configuration, configurationOf } from '../../engine/raft';
import {
  type AnyAction,
  type AnyCluster,
  type AnyRun,
  defaultRunConfig,
  type Microseconds,
  runOfRaftGroup,
  type SimulatedCluster,
  SimulatedWorld,
  toRaftGroupAction,
} from '../../engine/sim';
import { allMessagesInFlight } from '../../engine/sim/apply-action';
import type { ProtocolServerView } from '../../engine/trace/frame-types';
import type { ProtocolKit } from '../../engine/trace/protocol-kit';
import type { Pick } from '../raft/chaos-runs';
import type { FaultyRun } from './recovery-runs';

export type HealedServer = ProtocolServerView & { readonly id: ServerId };

export class HealingCluster {
  run: AnyRun;
  now: Microseconds = 0;
  /** The servers that are up and can all reach each other. */
  healed: readonly ServerId[] = [];
  /** The servers that are up, but can reach only one of the healed servers. */
  halfConnected: readonly ServerId[] = [];
  readonly kit: ProtocolKit;
  readonly cluster: AnyCluster;
  private readonly group: number;

  constructor({ run, group }: FaultyRun) {
    this.run = run;
    this.group = group;
    this.kit = protocolKitOf(run);
    this.cluster = this.kit.start(this.runOfGroup);
  }

  get runOfGroup(): AnyRun {
    return runOfRaftGroup(this.run, this.group);
  }

  /** The cluster with Raft's types, or null if it runs another protocol. */
  get raft(): SimulatedCluster | null {
    return this.kit.hasRoles ? (this.cluster as unknown as SimulatedCluster) : null;
  }

  get ids(): readonly ServerId[] {
    return this.cluster.hosts.map(({ id }) => id);
  }

  get servers(): readonly HealedServer[] {
    const { kit, cluster, now } = this;
    return this.healed.map((id) => ({ ...kit.viewOf(cluster.hosts[id - 1], cluster, now), id }));
  }

  /** The healed servers that believe they're the leader. */
  get leaders(): readonly HealedServer[] {
    return this.servers.filter(({ role }) => role === 'leader');
  }

  wait(length: Microseconds): void {
    this.now += length;
    new SimulatedWorld(this.kit.create, this.cluster, this.runOfGroup, null).advance(this.now, null);
  }

  act(...actions: readonly AnyAction[]): void {
    const first = Math.max(this.now, this.run.actions.at(-1)?.at ?? 0) + 1;
    const added = actions.map((action, i) => ({ at: first + i, action: toRaftGroupAction(action, this.group) }));
    this.run = { ...this.run, actions: [...this.run.actions, ...added] };
    this.wait(first + actions.length - this.now);
  }

  /** Ends every fault of these servers and of the network. */
  heal(servers: readonly ServerId[]): void {
    const { network, disk } = defaultRunConfig();
    this.healed = servers;
    this.halfConnected = [];
    this.act(
      { type: 'heal' },
      { type: 'setNetwork', quality: network },
      ...servers.flatMap((server): AnyAction[] => {
        const { status, disk: own } = this.cluster.hosts[server - 1];
        const wake = status === 'up' ? [] : [{ type: status === 'paused' ? 'resume' : 'restart', server } as const];
        return own.max > disk.max ? [{ type: 'setDisk', server, latency: disk }, ...wake] : wake;
      }),
    );
  }

  /** Heals a majority, and gives each of the other servers a fault that lasts. */
  healMajority(pick: Pick): void {
    const configurations = this.possibleConfigurations();
    const start = pick(0, this.ids.length - 1);
    let healed = this.ids;
    for (const id of [...this.ids.slice(start), ...this.ids.slice(0, start)]) {
      const rest = healed.filter((other) => other !== id);
      if (configurations.every((configuration) => isQuorum(configuration, rest))) healed = rest;
    }
    this.heal(healed);
    for (const server of this.ids.filter((id) => !healed.includes(id))) {
      const fault = (['crash', 'isolate', 'pause', 'cut'] as const)[pick(0, 3)];
      if (fault !== 'cut') {
        this.act({ type: fault, server });
        continue;
      }
      const reached = healed[pick(0, healed.length - 1)];
      const others = this.ids.filter((id) => id !== server && id !== reached);
      this.halfConnected = [...this.halfConnected, server];
      this.act(...others.map((to) => ({ type: 'cut', from: server, to }) as const));
    }
  }

  shutDown(servers: readonly ServerId[]): void {
    this.healed = this.healed.filter((id) => !servers.includes(id));
    this.halfConnected = this.halfConnected.filter((id) => !servers.includes(id));
    this.act(...servers.map((server) => ({ type: 'crash', server }) as const));
  }

  /** Has the first client send a request to this server, and follow its redirects. */
  request(operation: Extract<AnyAction, { type: 'clientRequest' }>['operation'], to: ServerId): void {
    this.act({ type: 'restartClient', client: 1 }, { type: 'clientRequest', client: 1, operation, to });
  }

  /** Every configuration that's in use or could still take effect. A majority has to be a majority of each. */
  private possibleConfigurations(): readonly Configuration[] {
    const { raft } = this;
    if (raft === null) return [configurationOf(this.ids)];
    const servers = raft.hosts.flatMap(({ server }) => server);
    const entries = [
      ...raft.hosts.flatMap(({ server, durable }) =>
        [server.log, durable.log].flatMap((log) => entriesBetween(log, server.commitIndex, log.index)),
      ),
      ...allMessagesInFlight(raft).flatMap(({ packet }) => (packet.type === 'AppendEntries' ? packet.entries : [])),
    ];
    return [
      ...servers.flatMap(({ configuration, catchUp }) => [
        configuration,
        ...(catchUp === null ? [] : [configurationOf(catchUp.voters)]),
      ]),
      ...entries.flatMap(({ command }) => (command.type === 'configuration' ? command.configuration : [])),
    ].filter(({ voters }) => voters.length > 0);
  }
}
