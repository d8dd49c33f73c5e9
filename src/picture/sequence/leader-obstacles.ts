import { type Configuration, entryAt, highestValueOnQuorum, isQuorum } from '../../engine/cluster-model';
import { type AnyCluster, type AnyTransition, isLinkCut } from '../../engine/sim';
import type { CommitHistory } from './commit-history';
import { entriesLabel, lastIndexIn } from './message-labels';
import type { SequenceWording } from './sequence-types';

export interface NoteContext extends SequenceWording {
  /** The cluster right after the transition. */
  readonly cluster: AnyCluster;
  readonly history: CommitHistory;
}

const reachableVoters = ({ hosts, network }: AnyCluster, server: number, { voters }: Configuration) =>
  voters.filter(
    (id) =>
      id === server ||
      (hosts[id - 1]?.status === 'up' && !isLinkCut(network, server, id) && !isLinkCut(network, id, server)),
  );

/** Null until the leader has heard from a majority or from every server that it can reach. */
export function commitObstacle(transition: AnyTransition, context: NoteContext): string | null {
  const { server, after, rules, kind } = transition;
  const { cluster, history, kit, texts } = context;
  if (server === null || transition.recorded || after?.role !== 'leader') return null;
  const { log, configuration, commitIndex } = after;
  if (log === undefined || configuration === undefined || commitIndex === log.index) return null;
  const matches = () => kit.viewOf(cluster.hosts[server - 1], cluster, transition.at).matchIndex ?? [];
  if (kind === 'deliver' && rules.includes('holdBackOldTerm')) {
    const entry = entryAt(log, highestValueOnQuorum(configuration, matches()));
    const isOld = entry !== null && entry.index > (commitIndex ?? 0) && entry.term < after.currentTerm;
    return isOld && !history.isCommitted(entry)
      ? texts.note.heldBack(entriesLabel([entry], context), entry.term)
      : null;
  }
  const { voters, next } = configuration;
  const reachable = reachableVoters(cluster, server, configuration);
  if (next !== null || log.term !== after.currentTerm || isQuorum(configuration, reachable)) return null;
  const matchIndex = matches();
  const acks = voters.filter((id) => id === server || matchIndex[id] >= log.index);
  if (isQuorum(configuration, acks) || reachable.some((id) => !acks.includes(id)) || history.isCommitted(log))
    return null;
  // A leader that's alone gets no replies, so its note follows the request instead.
  const isDue = acks.some((id) => id !== server)
    ? kind === 'deliver'
    : transition.events.some(
        (event) => event.type === 'send' && lastIndexIn(event.flight.packet, context) === log.index,
      );
  return isDue ? texts.note.stuck(entriesLabel([log], context), acks.length, voters.length) : null;
}

/** Null unless a read that has just arrived has to wait for more than a round of heartbeats. */
export function readObstacle(
  { server, after, rules, flight }: AnyTransition,
  { cluster, texts }: NoteContext,
): string | null {
  const isRead = rules.includes('beginRead') || rules.includes('noteReadIndex');
  if (!isRead || server === null || after?.configuration === undefined) return null;
  const { configuration, currentTerm } = after;
  const reachable = reachableVoters(cluster, server, configuration);
  if (configuration.next !== null || isQuorum(configuration, reachable) || cluster.options.off.includes('quorumHalf'))
    return rules.includes('readAwaitsOwnTerm') ? texts.note.readAwaitsTerm(currentTerm) : null;
  const operation =
    flight?.packet.type === 'ClientRequest' && 'command' in flight.packet ? flight.packet.command.operation : null;
  const wantsLease = operation?.type === 'read' && operation.mode === 'lease';
  return texts.note.readAwaitsMajority(wantsLease, reachable.length, configuration.voters.length);
}
