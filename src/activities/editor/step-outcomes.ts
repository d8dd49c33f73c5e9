/** What each step of a scene does, in a form that can be compared with what it did before an edit. */
import { type Entry, entriesBetween, entryAt, type LogIndex } from '../../engine/cluster-model';
import { type ClusterFacts, clusterFactsOf, type ServerFacts } from '../../engine/outline/cluster-facts';
import { responseSuccessOrNull } from '../../engine/raft';
import type { CompiledScenario, ScenarioStep } from '../../engine/scenario-text';
import { operationOf } from '../../engine/scenario-text/from-run/compare-facts';
import { advanceCluster, createRaftCluster, isServerToServerPacket, type Transition } from '../../engine/sim';
import { deletedEntries } from '../../engine/trace/harm';
import type { PointTarget } from '../../engine/trace/step-subject';
import { memoize } from '../../engine/utils';

export interface StepOutcome {
  readonly scene: CompiledScenario;
  readonly step: ScenarioStep;
  readonly before: ClusterFacts;
  readonly after: ClusterFacts;
  /** What it does to each server and what becomes of its messages, whichever indexes its entries land at. */
  readonly effect: unknown;
  /** The operations that the clients are still waiting for at its end. */
  readonly pending: unknown;
}

const commandsOf = (entries: readonly Entry[]) => entries.map(operationOf);

/** Leaves out the servers with nothing to say, so that a line that adds a server doesn't change the earlier steps. */
const byServer = ({ servers }: ClusterFacts, factsOf: (server: ServerFacts, i: number) => readonly unknown[]) =>
  servers.flatMap((server, i) => {
    const facts = factsOf(server, i);
    return facts.some((one) => (Array.isArray(one) ? one.length > 0 : one)) ? [[i, facts]] : [];
  });

const setIn = (flags: readonly unknown[]) => flags.flatMap((flag, i) => (flag ? [[i, flag]] : []));
const linksOf = ({ links: { groups, isolated, cuts, holds } }: ClusterFacts) =>
  [groups, isolated, cuts, holds].map(setIn);

function changesOf(before: ClusterFacts, after: ClusterFacts): unknown {
  const servers = byServer(after, (server, i) => {
    const { status, role, term, vote, log, commit } = server;
    const old = before.servers[i] ?? server;
    const isMoved = old.status !== status || old.role !== role || old.term !== term || old.vote !== vote;
    return [
      isMoved && [old.role, status, role, status === 'up' && old.status === 'up' && [term, vote]],
      commandsOf(deletedEntries(log, old.log)),
      commandsOf(deletedEntries(old.log, log)),
      role === 'leader' && commit > old.commit && commandsOf(entriesBetween(log, old.commit + 1, commit)),
    ];
  });
  const [was, is] = [before, after].map((facts) => JSON.stringify(linksOf(facts)));
  return [servers, was !== is && is];
}

function outcomesIn({ kind, flight, events }: Transition, untold: readonly number[]): string[] {
  const answers = events.flatMap((event) => (event.type === 'return' ? `${event.status} ${event.value}` : []));
  // Whether a leader tries an unreachable server again in this step depends on earlier ones, and changes nothing.
  const lost = events.flatMap((event) => (event.type === 'lose' && event.reason === 'dropped' ? event.flight : []));
  return [...(flight === null || kind === 'lose' ? [] : [flight]), ...lost]
    .filter(({ key }) => !untold.includes(key))
    .map(({ packet }) => {
      const verdict = isServerToServerPacket(packet)
        ? responseSuccessOrNull(packet)
        : packet.type === 'ClientResponse' && packet.answer.type;
      return `${kind} ${packet.type} ${packet.from} ${packet.to} ${verdict}`;
    })
    .concat(answers);
}

export const stepOutcomesOf = memoize((scene: CompiledScenario): readonly StepOutcome[] => {
  const { run, steps, start, unaskedLosses } = scene;
  const cluster = createRaftCluster(run);
  advanceCluster(cluster, run, steps[0]?.from ?? start);
  return steps.map((step) => {
    const before = clusterFactsOf(cluster);
    const outcomes = new Set<string>();
    advanceCluster(cluster, run, step.at, (transition) => {
      for (const outcome of outcomesIn(transition, unaskedLosses)) outcomes.add(outcome);
    });
    const after = clusterFactsOf(cluster);
    const pending = cluster.clients.flatMap((client) => client.pending.map(({ operation }) => operation));
    // A step in which nothing happens is about how things stand.
    const effect = step.from === step.at ? standingOf(after) : [changesOf(before, after), [...outcomes].sort()];
    return { scene, step, before, after, effect, pending };
  });
});

const commitOf = ({ servers }: ClusterFacts): LogIndex => Math.max(...servers.map(({ commit }) => commit));

/** How the cluster stands, or one of its servers does, apart from the committed entries that a server has. */
function standingOf(facts: ClusterFacts, only?: number): unknown {
  const commit = commitOf(facts);
  const servers = byServer(facts, ({ status, role, term, vote, log }, i) =>
    only !== undefined && i !== only - 1
      ? []
      : [
          status !== 'up' && status,
          term > 0 && [role, term, vote, log.index < commit],
          commandsOf(entriesBetween(log, commit + 1, log.index)),
        ],
  );
  return [servers, linksOf(facts)];
}

/** The entries at these indexes on each server, and whether they're committed. */
export const entriesAt = (facts: ClusterFacts, from: LogIndex, to: LogIndex): unknown =>
  byServer(facts, ({ log }) => [
    entriesBetween(log, from, Math.min(to, log.index)).map((one) => [
      one.term,
      operationOf(one),
      facts.servers.some(
        ({ log: other, commit }) => one.index <= commit && entryAt(other, one.index)?.term === one.term,
      ),
    ]),
  ]);

/** How the target of a label stands at the end of its step. An arrow's messages are part of the step's effect. */
export function standingOfTarget({ after, pending }: StepOutcome, target: PointTarget): unknown {
  if (target.type === 'entry') return entriesAt(after, target.index, target.index);
  if (target.type === 'server') return standingOf(after, target.id);
  return target.type === 'client' ? pending : null;
}
