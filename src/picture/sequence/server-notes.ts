import { entriesBetween } from '../../engine/cluster-model';
import { type AnyServerSummary, type AnyTransition, isLinkCut } from '../../engine/sim';
import * as change from '../../engine/trace/explain/detect-server-changes';
import type { Commit } from './commit-history';
import { commitObstacle, type NoteContext, readObstacle } from './leader-obstacles';
import { entriesLabel, indexRangeLabel, operationLabel, valuesLabel } from './message-labels';
import type { Lifeline, SequenceNote, SequenceWording } from './sequence-types';

const isCampaigning = ({ role }: Lifeline) => role === 'candidate' || role === 'precandidate';

/**
 * Returns a function that says what a transition did to its server. Call it for each transition of the context's cluster.
 *
 * @param knowsLogs false if the entries were guessed from text logs, in which case the notes don't mention them
 */
export function createNoteTaker(context: NoteContext, knowsLogs: boolean) {
  const { kit, cluster, history, nameOf } = context;
  const texts = context.texts.note;
  /** Each candidate's share of the votes so far. The transition that ends an election also erases its votes. */
  const defeats = new Map<number, readonly string[]>();
  /** The candidates whose current election already has its tally. */
  const conceded = new Set<number>();
  const obstacles = new Map<number, string>();
  /** What each crashed server knew when it crashed. */
  const memories = new Map<number, AnyServerSummary>();

  return (transition: AnyTransition): SequenceNote[] => {
    const { server, before, after, action, recorded, rules } = transition;
    if (server === null || before === null || after === null) return [];
    const commit = history.read(transition);
    const defeat = defeats.get(server);
    defeats.delete(server);
    let earlyDefeat: string | undefined;
    if (!isCampaigning(after) || after.currentTerm !== before.currentTerm) conceded.delete(server);
    // A recording may leave out votes, so a count could be too low.
    if (kit.hasRoles && !recorded && isCampaigning(after) && !(after.role === 'candidate' && conceded.has(server))) {
      const { votes, configuration } = kit.viewOf(cluster.hosts[server - 1], cluster, transition.at);
      const sets = configuration.next === null ? [configuration.voters] : [configuration.voters, configuration.next];
      const shares = sets.map((ids) =>
        texts.share(ids.filter((id) => votes?.[id - 1] === 'granted').length, ids.length),
      );
      const isDenied = (id: number) => votes?.[id - 1] === 'refused';
      const isSettled = (id: number) =>
        isDenied(id) ||
        votes?.[id - 1] === 'granted' ||
        cluster.hosts[id - 1]?.status !== 'up' ||
        isLinkCut(cluster.network, id, server);
      // The election is over once the denials rule out a majority and everyone who can answer has answered.
      const isLost =
        after.role === 'candidate' &&
        transition.flight?.packet.type === 'RequestVoteResponse' &&
        sets.some((ids) => 2 * ids.filter(isDenied).length >= ids.length) &&
        sets.flat().every(isSettled);
      if (isLost) {
        conceded.add(server);
        earlyDefeat = texts.loses(shares, false);
      } else defeats.set(server, shares);
    }
    if (action?.type === 'wipe') {
      memories.delete(server);
      return [{ kind: 'fault', text: texts.wiped }];
    }
    if (before.status !== after.status) {
      if (after.status === 'crashed' && kit.hasRoles && !recorded) memories.set(server, before);
      if (after.status !== 'up')
        return [{ kind: 'fault', text: after.status === 'crashed' ? texts.crashes : texts.pauses }];
      if (before.status !== 'crashed') return [{ kind: 'plain', text: texts.resumes }];
      return [restartNote(server, memories.get(server) ?? after, after, context)];
    }
    const notes = [
      ...roleNotes(transition, before, after, context),
      ...(knowsLogs ? logNotes(transition, commit, context) : []),
    ];
    if (defeat !== undefined && (after.role === 'follower' || notes[0]?.kind === 'timeout')) {
      // Below a message from a later term, a bare count would look like the result of that term's election.
      const isLate = before.role === 'candidate' && after.role === 'follower' && after.currentTerm > before.currentTerm;
      const text = texts.loses(defeat, before.role === 'precandidate');
      notes.unshift({ kind: 'defeat', text: isLate ? texts.inTerm(text, before.currentTerm) : text });
    }
    if (earlyDefeat !== undefined) notes.push({ kind: 'defeat', text: earlyDefeat });
    const { votedFor } = after;
    const isSameTerm = after.currentTerm === before.currentTerm;
    if (transition.flight === null && (votedFor !== before.votedFor || !isSameTerm) && votedFor && votedFor !== server)
      notes.push({ kind: 'minor', text: texts.votes(nameOf(votedFor)) });
    if (kit.hasRoles && !recorded && isSameTerm && before.votedFor && !votedFor)
      notes.push({ kind: 'fault', text: texts.clears(voteLabel(server, before.votedFor, context)) });
    if (rules.includes('ignoreWhileLed')) notes.push({ kind: 'minor', text: texts.ignoresVoteRequest });
    if (rules.includes('cancelCatchUp')) notes.push({ kind: 'plain', text: texts.cancelsChange });
    if (rules.includes('readByLease')) notes.push({ kind: 'reason', text: texts.usesLease });
    if (rules.includes('serveRead')) notes.push({ kind: 'reason', text: texts.confirmsRead });
    if (after.role !== 'leader') obstacles.delete(server);
    const obstacle = commitObstacle(transition, context);
    if (obstacle !== null && obstacle !== obstacles.get(server)) {
      obstacles.set(server, obstacle);
      notes.push({ kind: 'stuck', text: obstacle, followsSends: true });
    }
    const wait = readObstacle(transition, context);
    if (wait !== null) notes.push({ kind: 'stuck', text: wait, followsSends: true });
    return notes;
  };
}

const voteLabel = (server: number, candidate: number, { texts, nameOf }: SequenceWording) =>
  texts.note.voteFor(candidate === server ? null : nameOf(candidate));

function restartNote(
  server: number,
  knew: AnyServerSummary,
  knows: AnyServerSummary,
  wording: SequenceWording,
): SequenceNote {
  const { note, message } = wording.texts;
  const entries = knew.log && knows.log ? entriesBetween(knew.log, knows.log.index + 1, knew.log.index) : [];
  const lost = [
    knows.currentTerm < knew.currentTerm ? message.term(knew.currentTerm) : [],
    knew.votedFor && knew.votedFor !== knows.votedFor ? voteLabel(server, knew.votedFor, wording) : [],
    entries.length > 0 ? entriesLabel(entries, wording) : [],
  ].flat();
  if (lost.length === 0) return { kind: 'plain', text: note.restarts };
  return { kind: 'fault', text: note.forgets(lost, lost.length > 1 || entries.length > 1) };
}

function roleNotes(
  transition: AnyTransition,
  before: Lifeline,
  after: Lifeline,
  { kit, texts: { note } }: SequenceWording,
) {
  const { rules } = transition;
  const notes: SequenceNote[] = [];
  const newTerm = kit.hasRoles && after.currentTerm > before.currentTerm ? after.currentTerm : null;
  const isTimer = transition.kind === 'electionTimeout' || transition.action?.type === 'expireTimer';
  const reacts = transition.events.length > 0 || before.role !== after.role || newTerm !== null;
  if (change.leaderSteppedDown(transition)) {
    // A leader that steps down in its own term finishes its work first.
    const reason = rules.includes('leaveCluster')
      ? note.leaves
      : rules.includes('quorumLost')
        ? note.losesQuorum
        : null;
    notes.push({
      kind: 'stepDown',
      text: reason ?? note.stepsDown(newTerm),
      followsSends: kit.hasRoles && newTerm === null,
    });
  } else if (isTimer && before.role !== 'leader' && reacts) notes.push({ kind: 'timeout', text: note.timesOut });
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

function commitNotes({ from, to, entries, retries }: Commit, context: NoteContext): SequenceNote[] {
  const texts = context.texts.note;
  const label = entries.length > 0 ? entriesLabel(entries, context) : indexRangeLabel(from, to);
  const isNoop = entries.at(-1)?.command.type === 'noop';
  const repeats = context.cluster.options.off.includes('noDedup');
  return [
    { kind: 'commit', text: texts.commits(label), count: to - from + 1, isNoop },
    ...retries.flatMap(({ entry: { command, index }, first }): SequenceNote | [] => {
      if (command.type !== 'client' || command.operation.type === 'get') return [];
      const text = texts[repeats ? 'appliesAgain' : 'appliesOnce'](
        operationLabel(command.operation, context),
        index,
        first,
      );
      return { kind: repeats ? 'fault' : 'reason', text };
    }),
  ];
}

function logNotes(transition: AnyTransition, commit: Commit | null, wording: NoteContext): SequenceNote[] {
  const { before, after, events } = transition;
  const texts = wording.texts.note;
  const notes: SequenceNote[] = [];
  const deleted = change.truncatedEntriesOf(transition)?.lost ?? wording.kit.deletedIn?.(transition) ?? [];
  if (deleted.length > 0) {
    const [{ index, term, command }] = deleted;
    // Only its term tells a no-op from the one that replaces it.
    const needsTerm = wording.kit.hasRoles && command.type === 'noop' && deleted.at(-1)?.term === term;
    const text = texts.deletes(entriesLabel(deleted, wording), needsTerm ? term : null);
    const log = wording.kit.hasRoles && transition.flight?.packet.type === 'AppendEntries' ? after?.log : undefined;
    const stored = log && log.index >= index ? entriesBetween(log, index, log.index) : [];
    notes.push({ kind: 'fault', text: stored.length > 0 ? texts.replaces(text, entriesLabel(stored, wording)) : text });
  }
  // A recording may have no message that brings an entry.
  const added = transition.recorded && transition.flight === null ? change.appendedIndexRange(transition) : null;
  const appended = added && after?.log ? entriesBetween(after.log, added.from, added.to) : [];
  if (appended.length > 0) notes.push({ kind: 'minor', text: texts.appends(entriesLabel(appended, wording)) });

  // A recording doesn't say how its state machine treats a retry.
  if (commit !== null) notes.push(...commitNotes(transition.recorded ? { ...commit, retries: [] } : commit, wording));
  const isLeader = change.actsAsLeader(transition);
  if (isLeader && added === null && after?.log !== before?.log && after?.log?.command.type === 'configuration')
    notes.push({ kind: 'plain', text: texts.appends(entriesLabel([after.log], wording)) });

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
