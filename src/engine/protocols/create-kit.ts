/** Builds a ProtocolKit from the definition of a non-Raft protocol. */

import type { MessageSymbol, Role } from '../cluster-model';
import { createProofStep, type ProofStep, type Violation } from '../invariants/safety-property';
import {
  copyCluster,
  createCluster,
  createRunningHost,
  hashCluster,
  type ServerHost,
  type SimulatedCluster,
  type Transition,
} from '../sim';
import type { AnySafetyMonitor, ProtocolKit } from '../trace/protocol-kit';
import type { TraceObserver } from '../trace/trace-observer';
import {
  decideEventsOf,
  type NonRaftTypes,
  type ProtocolDefinition,
  type ProtocolSafetyCheck,
  type ServerAppearance,
} from './protocol-definition';
import { displayLogView } from './state-as-display-log';

const ROLES: Readonly<Record<ServerAppearance['look'], Role>> = {
  leads: 'leader',
  asks: 'candidate',
  doubts: 'precandidate',
  plain: 'follower',
};

/** Whether a reply with this symbol means yes or no. */
const IS_POSITIVE_REPLY: { readonly [Mark in MessageSymbol]?: boolean } = {
  granted: true,
  denied: false,
  success: true,
  rejected: false,
  installed: true,
  pregranted: true,
  predenied: false,
  readable: true,
};

export function createProtocolKit<P extends NonRaftTypes>(definition: ProtocolDefinition<P>): ProtocolKit<P> {
  const { id, switches, modes, rounds, actions = [], needsLeader = true, numberOf } = definition;
  const marks = definition.marks as Readonly<
    Record<string, MessageSymbol | ((message: P['message']) => MessageSymbol)>
  >;
  const roles = definition.looks.map((look) => ROLES[look]);
  const roleOf = (host: ServerHost<P>, cluster: SimulatedCluster<P>) => ({
    role: ROLES[definition.factsOf(host, cluster).look],
    currentTerm: numberOf?.(host) ?? 0,
  });
  // Only deletions caused by a message count; a crash that loses entries is not a decision.
  const deletedIn = ({ before, after, flight }: Transition<P>) =>
    flight && before && after ? definition.deletedIn?.(before, after) : undefined;
  return {
    id,
    safetyPropertiesOf: ({ config }) => definition.createChecks(config.servers).map((check) => check.id),
    actions,
    idle: definition.idle,
    refuse: definition.refuse,
    refusal: definition.refusal,
    operations: ['put'],
    messages: Object.keys(marks),
    numbers: numberOf === undefined ? [] : ['term'],
    hueOf: definition.hueOf,
    needsLeader,
    roles,
    hasRoles: false,
    hasIndexes: false,
    switches,
    topics: definition.topics,
    modes,
    rounds,
    create: (world) => {
      const protocol = definition.create(world);
      const own = protocol.summary.bind(protocol);
      protocol.summary = (host) => ({ ...own(host), ...roleOf(host, world.cluster) });
      return protocol;
    },
    start: ({ config }) => {
      const { patience, repeat } = config.timing;
      const timing = { electionMin: patience.min, electionMax: patience.max, heartbeat: repeat };
      return createCluster<P>(config, timing, config.options, (server) => {
        const durable = definition.firstDurable(server, config);
        return createRunningHost<P>(server, definition.serverOf(server, durable, 0), durable, config.disk, null);
      });
    },
    copy: (cluster) =>
      copyCluster(
        cluster,
        (server) => ({ ...server }),
        () => null,
      ),
    digest: (cluster) => hashCluster(cluster, (host) => host),
    loadMonitor: () => Promise.resolve((start) => watch(definition.createChecks(start.hosts.length))),
    firstVoters: ({ config }) => everybody(config.servers),
    viewOf: (host, cluster) => {
      const { role, currentTerm: term } = roleOf(host, cluster);
      const { state, numbers, isBacking } = definition.factsOf(host, cluster);
      return {
        ...NON_RAFT_VIEW_DEFAULTS,
        ...electorate(cluster.hosts.length),
        ...displayLogView(definition.logOf(host)),
        role,
        term,
        stateLabel: { state, numbers },
        ...(isBacking && { isBacking }),
        promisedNumber: definition.promisedNumberOf?.(host) ?? null,
      };
    },
    exportedFieldsOf: definition.exportedFieldsOf,
    stateOf: (host) => definition.stateOf(host),
    fieldsOf: definition.fieldsOf,
    labelOf: definition.labelOf,
    appearanceOf: (message) => {
      const look = marks[message.type];
      const mark = typeof look === 'function' ? look(message) : look;
      // In `terms` below, a message that's drawn as AppendEntries gets one cell, which has no term.
      const candidate = definition.candidateIn?.(message);
      return { mark, positive: IS_POSITIVE_REPLY[mark] ?? null, terms: mark === 'append' ? ONE : NONE, candidate };
    },
    deletedIn,
    appendedIn: ({ before, after }) => {
      const [had, has] = [before, after].map((state) => (state && definition.lastIndexOf?.(state)) ?? 0);
      return has > had ? { from: had + 1, to: has } : undefined;
    },
    decisionOf: (transition, view) => {
      const deleted = deletedIn(transition) ?? [];
      const decision = definition.decisionOf?.(transition, view) ?? null;
      // Show the deletion as the decision, unless it only follows from a count or from accepting a higher ballot.
      if (deleted.length === 0 || decision?.evidence?.type === 'count' || decision?.question.type === 'accept')
        return decision;
      const question = { type: 'overwrite', from: deleted[0].index, to: deleted[deleted.length - 1].index } as const;
      return { question, answer: 'yes', evidence: { type: 'leaderLacks' } };
    },
    isMinor: definition.isMinor,
    awaits: definition.awaits,
  };
}

/** Checks a protocol's safety properties. Its state cannot be cloned, so a branch is checked from its start. */
function watch<P extends NonRaftTypes>(
  checks: readonly ProtocolSafetyCheck<P>[],
): TraceObserver<P> & Pick<AnySafetyMonitor, 'violations'> {
  const broken: Violation<string>[] = [];
  /** For each decision ID, the first server that decided each value. */
  const decided = new Map<string, ProofStep[]>();
  let kept = checks;
  return {
    observe: (transition, cluster) => {
      const proof = decideEventsOf(transition).flatMap(({ id, value }) => {
        const first = decided.get(id) ?? [];
        const step = createProofStep('decided', transition, { server: transition.server, value });
        const others = first.filter((one) => one.value !== value);
        if (others.length === first.length) decided.set(id, [...first, step]);
        return [...others, step];
      });
      kept = kept.filter(({ id: property, check }) => {
        const found = check(transition, cluster);
        if (found === null) return true;
        const { at, seq, server } = transition;
        const { text, decision = '', step, role } = typeof found === 'string' ? { text: found } : found;
        const earlier = step ? [step] : (decided.get(decision) ?? []).slice(0, 1).filter((one) => !proof.includes(one));
        const servers = server === null ? [] : [server];
        const now = role === undefined ? proof : [createProofStep(role, transition, { server })];
        broken.push({ property, at, seq, servers, text, proof: [...earlier, ...now] });
        return false;
      });
    },
    violations: () => broken,
    clone: () => null,
  };
}

const ONE = [0];
const NONE: number[] = [];

const everybody = (servers: number): readonly number[] => Array.from({ length: servers }, (_, i) => i + 1);

const electorate = (servers: number) => ({
  configuration: { voters: everybody(servers), next: null },
  majority: Math.floor(servers / 2) + 1,
});

const NON_RAFT_VIEW_DEFAULTS = {
  votedFor: null,
  leader: null,
  lastApplied: 0,
  base: 0,
  votes: null,
  configurationIndex: 0,
  membership: 'voter',
  leaderActivity: null,
  nextIndex: null,
  matchIndex: null,
  values: new Map<string, string>(),
} as const;
