/** The notes on the servers' lifelines. */
import { entriesBetween, entryAt, highestValueOnQuorum, isQuorum } from '../../engine/cluster-model';
import { type AnyCluster, type AnyTransition, isLinkCut } from '../../engine/sim';
import * as change from '../../engine/trace/explain/detect-server-changes';
import { entriesLabel, indexRangeLabel, lastIndexIn, valuesLabel } from './message-labels';
import type { Lifeline, SequenceNote, SequenceWording } from './sequence-types';

const isCampaigning = ({ role }: Lifeline) => role === 'candidate' || role === 'precandidate';

/**
 * Returns a function that says what a transition did to its server. Call it for each transition of `cluster`.
 *
 * @param knowsLogs false if the entries were guessed from text logs, in which case the notes don't mention them
 */
export function createNoteTaker(cluster: AnyCluster, wording: SequenceWording, knowsLogs: boolean) {
  const { kit } = wording;
  const texts = wording.texts.note;
  /** Each candidate's share of the votes so far. The transition that ends an election also erases its votes. */
  const defeats = new Map<number, readonly string[]>();
  const obstacles = new Map<number, string>();

  return (transition: AnyTransition): SequenceNote[] => {
    const { server, before, after, action } = transition;
    if (server === null || before === null || after === null) return [];
    const defeat = defeats.get(server);
    defeats.delete(server);
    // A recording may leave out votes, so a count could be too low.
    if (kit.hasRoles && !transition.recorded && isCampaigning(after)) {
      const { votes, configuration } = kit.viewOf(cluster.hosts[server - 1], cluster, transition.at);
      const sets = configuration.next === null ? [configuration.voters] : [configuration.voters, configuration.next];
      const shares = sets.map((ids) =>
        texts.share(ids.filter((id) => votes?.[id - 1] === 'granted').length, ids.length),
      );
      defeats.set(server, shares);
    }
    if (action?.type === 'wipe') return [{ kind: 'fault', text: texts.wiped }];
    if (before.status !== after.status) {
      if (after.status === 'up')
        return [{ kind: 'plain', text: before.status === 'crashed' ? texts.restarts : texts.resumes }];
      return [{ kind: 'fault', text: after.status === 'crashed' ? texts.crashes : texts.pauses }];
    }
    const notes = [
      ...roleNotes(transition, before, after, wording),
      ...(knowsLogs ? logNotes(transition, wording) : []),
    ];
    if (defeat !== undefined && (after.role === 'follower' || notes[0]?.kind === 'timeout')) {
      // Below a message from a later term, a bare count would look like the result of that term's election.
      const isLate = before.role === 'candidate' && after.role === 'follower' && after.currentTerm > before.currentTerm;
      const text = texts.loses(defeat, before.role === 'precandidate');
      notes.unshift({ kind: 'defeat', text: isLate ? texts.inTerm(text, before.currentTerm) : text });
    }
    const { votedFor } = after;
    const isNewVote = votedFor !== before.votedFor || after.currentTerm !== before.currentTerm;
    if (transition.flight === null && isNewVote && votedFor && votedFor !== server)
      notes.push({ kind: 'minor', text: texts.votes(wording.nameOf(votedFor)) });
    if (after.role !== 'leader') obstacles.delete(server);
    const obstacle = commitObstacle(transition, cluster, wording);
    if (obstacle !== null && obstacle !== obstacles.get(server)) {
      obstacles.set(server, obstacle);
      notes.push({ kind: 'stuck', text: obstacle });
    }
    return notes;
  };
}

function roleNotes(
  transition: AnyTransition,
  before: Lifeline,
  after: Lifeline,
  { kit, texts: { note } }: SequenceWording,
) {
  const notes: SequenceNote[] = [];
  const newTerm = kit.hasRoles && after.currentTerm > before.currentTerm ? after.currentTerm : null;
  const isTimer = transition.kind === 'electionTimeout' || transition.action?.type === 'expireTimer';
  const reacts = transition.events.length > 0 || before.role !== after.role || newTerm !== null;
  if (change.leaderSteppedDown(transition)) notes.push({ kind: 'plain', text: note.stepsDown(newTerm) });
  else if (isTimer && before.role !== 'leader' && reacts) notes.push({ kind: 'timeout', text: note.timesOut });
  else if ('ballot' in before && 'ballot' in after && Number(after.ballot) > Number(before.ballot))
    notes.push({ kind: 'ballot', text: note.ballot(Number(after.ballot)) });
  else if (newTerm !== null && transition.flight === null && after.role !== 'leader') {
    // A recording may have no message that explains the new term.
    const stands = after.role === 'candidate';
    notes.push(stands ? { kind: 'plain', text: note.stands(newTerm) } : { kind: 'minor', text: note.adopts(newTerm) });
  }
  if (change.wonElection(transition))
    notes.push({ kind: 'leader', text: note.wins(kit.hasRoles ? after.currentTerm : null) });
  return notes;
}

function logNotes(transition: AnyTransition, wording: SequenceWording): SequenceNote[] {
  const { before, after, events } = transition;
  const texts = wording.texts.note;
  const notes: SequenceNote[] = [];
  const deleted = change.truncatedEntriesOf(transition)?.lost ?? wording.kit.deletedIn?.(transition) ?? [];
  if (deleted.length > 0) {
    const [{ term, command }] = deleted;
    // Only its term tells a no-op from the one that replaces it.
    const needsTerm = wording.kit.hasRoles && command.type === 'noop' && deleted.at(-1)?.term === term;
    notes.push({ kind: 'fault', text: texts.deletes(entriesLabel(deleted, wording), needsTerm ? term : null) });
  }
  // A recording may have no message that brings an entry.
  const added = transition.recorded && transition.flight === null ? change.appendedIndexRange(transition) : null;
  const appended = added && after?.log ? entriesBetween(after.log, added.from, added.to) : [];
  if (appended.length > 0) notes.push({ kind: 'minor', text: texts.appends(entriesLabel(appended, wording)) });

  // A leader that removes itself steps down in the same transition that commits the change.
  const isLeader = after?.role === 'leader' || (before?.role === 'leader' && before.currentTerm === after?.currentTerm);
  if (isLeader && after?.log !== undefined) {
    const { log } = after;
    const advance = change.commitIndexAdvance(transition);
    if (advance !== null) {
      const count = advance.to - advance.from;
      const entries = entriesBetween(log, advance.from + 1, Math.min(advance.to, log.index));
      const label =
        entries.length === count ? entriesLabel(entries, wording) : indexRangeLabel(advance.from + 1, advance.to);
      notes.push({
        kind: 'commit',
        text: texts.commits(label),
        count,
        isNoop: entries.at(-1)?.command.type === 'noop',
      });
    }
    if (added === null && log !== before?.log && log.command.type === 'configuration')
      notes.push({ kind: 'plain', text: texts.appends(entriesLabel([log], wording)) });
  }

  const decided = events.filter((event) => event.type === 'decide').map(({ value }) => value);
  if (decided.length > 0) {
    const label = valuesLabel(decided, wording);
    const { refusal } = wording.kit;
    const isAborted = decided.some((value) => value === refusal);
    const isDecider = change.reachedQuorumDecision(transition);
    // A participant may abort a transaction on its own, so its note doesn't say that it learned the outcome.
    const text =
      refusal === undefined
        ? texts[isDecider ? 'decides' : 'learns'](label)
        : wording.texts.parts(decided.map((value) => (value === refusal ? texts.aborts : texts.commitsTransaction)));
    notes.push({ kind: isAborted ? 'fault' : isDecider ? 'commit' : 'minor', text, count: decided.length });
  }
  for (const event of events) {
    if (event.type === 'restore') notes.push({ kind: 'plain', text: texts.installs(event.snapshot.last.index) });
    if (event.type === 'takeSnapshot')
      notes.push({
        kind: transition.action === null ? 'minor' : 'plain',
        text: texts.saves(event.snapshot.last.index),
      });
  }
  return notes;
}

/** Why a leader can't commit, if it has heard from a majority or from every server that it can reach. */
function commitObstacle(transition: AnyTransition, cluster: AnyCluster, wording: SequenceWording): string | null {
  const { server, after, rules } = transition;
  if (server === null || transition.recorded || after?.role !== 'leader') return null;
  const { log, configuration, commitIndex } = after;
  if (log === undefined || configuration === undefined || commitIndex === log.index) return null;
  const { hosts, network } = cluster;
  const matches = () => wording.kit.viewOf(hosts[server - 1], cluster, transition.at).matchIndex ?? [];
  if (transition.kind === 'deliver' && rules.includes('holdBackOldTerm')) {
    const entry = entryAt(log, highestValueOnQuorum(configuration, matches()));
    const isOld = entry !== null && entry.index > (commitIndex ?? 0) && entry.term < after.currentTerm;
    // An earlier leader may have committed the entry without this leader knowing.
    const isOpen =
      isOld && hosts.every((host) => wording.kit.viewOf(host, cluster, transition.at).commitIndex < entry.index);
    return isOpen ? wording.texts.note.heldBack(entriesLabel([entry], wording), entry.term) : null;
  }
  const { voters, next } = configuration;
  const reachable = voters.filter(
    (id) =>
      id === server ||
      (hosts[id - 1]?.status === 'up' && !isLinkCut(network, server, id) && !isLinkCut(network, id, server)),
  );
  if (next !== null || log.term !== after.currentTerm || isQuorum(configuration, reachable)) return null;
  const matchIndex = matches();
  const acks = voters.filter((id) => id === server || matchIndex[id] >= log.index);
  if (isQuorum(configuration, acks) || reachable.some((id) => !acks.includes(id))) return null;
  // A leader that's alone gets no replies, so its note follows the request instead.
  const isDue = acks.some((id) => id !== server)
    ? transition.kind === 'deliver'
    : transition.events.some(
        (event) => event.type === 'send' && lastIndexIn(event.flight.packet, wording) === log.index,
      );
  if (!isDue) return null;
  return wording.texts.note.stuck(entriesLabel([log], wording), acks.length, voters.length);
}
