/** Facts from the states before and after a transition. */
import {
  type Configuration,
  type Entry,
  entriesBetween,
  isMember,
  membersOf,
  type ServerId,
  termAt,
} from '../../cluster-model';
import { isRuleDisabled, isUpToDate, type RaftOptions } from '../../raft';
import type { Microseconds, ServerSummary, Transition } from '../../sim';
import { appendedIndexRange, commitIndexAdvance, truncatedEntriesOf } from './detect-server-changes';
import {
  type DisabledRuleEffect,
  type PartialTransitionFacts,
  type RuleReason,
  voterFactsOf,
} from './transition-fact-types';
import type { ExplanationTopic } from './transition-topics';

/** What changed in the server, limited to the topic. */
export function serverChangeFacts(
  transition: Transition,
  topic: ExplanationTopic,
  options: RaftOptions,
): PartialTransitionFacts {
  const { before, after } = transition;
  if (before === null || after === null) return {};
  return logFacts(transition, topic, before, after, options) ?? otherFacts(transition, topic, before, after, options);
}

/** The facts for topics about logs, commits, and snapshots. Returns null for other topics. */
function logFacts(
  transition: Transition,
  topic: ExplanationTopic,
  before: ServerSummary,
  after: ServerSummary,
  options: RaftOptions,
): PartialTransitionFacts | null {
  const { flight } = transition;
  switch (topic) {
    case 'sawAppend':
    case 'acceptCommand':
    case 'appendNoop':
      return grownFacts(transition);
    case 'appendEntries':
      return { ...grownFacts(transition), broken: uncheckedAppend(transition, before) };
    case 'sawTruncate':
    case 'truncateConflict': {
      const lost = truncatedEntriesOf(transition);
      const broken = isRuleDisabled(options, 'overTruncate') ? 'overTruncate' : '';
      return lost === null ? {} : { from: lost.kept + 1, count: lost.lost.length, broken };
    }
    case 'sawCommit':
    case 'commitByCounting':
    case 'commitEarlier':
    case 'followCommit': {
      const committed = commitIndexAdvance(transition);
      return committed === null ? {} : { from: committed.from + 1, index: committed.to };
    }
    case 'applyCommitted':
      return { from: before.lastApplied + 1, index: after.lastApplied };
    case 'initLeader':
      return { index: before.log.index + 1 };
    case 'heartbeat':
      return { heartbeat: !transition.events.some(bringsEntries) };
    case 'crash': {
      const isForgotten = before.votedFor !== after.votedFor && isRuleDisabled(options, 'noPersistVote');
      return { votedFor: before.votedFor ?? 0, broken: isForgotten ? 'noPersistVote' : '' };
    }
    case 'restartFromDisk':
      return { ownIndex: after.log.index, ownTerm: after.log.term };
    case 'failConsistencyCheck': {
      if (flight?.packet.type !== 'AppendEntries') return {};
      const { prevLogIndex, prevLogTerm } = flight.packet;
      return { index: prevLogIndex, otherTerm: prevLogTerm, ownTerm: termAt(before.log, prevLogIndex) };
    }
    case 'respondAfterApply': {
      const applied = transition.events.find((event) => event.type === 'apply');
      return applied === undefined ? {} : { index: applied.entry.index };
    }
    case 'takeSnapshot':
      return { from: (before.snapshot?.last.index ?? 0) + 1, index: after.snapshot?.last.index ?? 0 };
    case 'installSnapshot':
    case 'keepAfterSnapshot':
    case 'ignoreOldSnapshot':
      return { from: before.commitIndex, ...snapshotFacts(transition, topic, before) };
    default:
      return null;
  }
}

const bringsEntries = (event: Transition['events'][number]): boolean =>
  event.type === 'send' && event.flight.packet.type === 'AppendEntries' && event.flight.packet.entries.length > 0;

function grownFacts(transition: Transition): PartialTransitionFacts {
  const grown = appendedIndexRange(transition);
  return grown === null ? {} : { from: grown.from, index: grown.to, count: grown.to - grown.from + 1 };
}

/** Blames the disabled consistency check if entries were accepted although the preceding entry doesn't match. */
function uncheckedAppend({ flight }: Transition, before: ServerSummary): DisabledRuleEffect {
  if (flight?.packet.type !== 'AppendEntries') return '';
  const { prevLogIndex, prevLogTerm } = flight.packet;
  if (prevLogIndex < (before.snapshot?.last.index ?? 0)) return '';
  return termAt(before.log, prevLogIndex) === prevLogTerm ? '' : 'noConsistencyCheck';
}

function snapshotFacts({ flight }: Transition, topic: ExplanationTopic, before: ServerSummary): PartialTransitionFacts {
  if (flight?.packet.type !== 'InstallSnapshot') return {};
  const { lastIncludedIndex: index, lastIncludedTerm } = flight.packet;
  const isWrong =
    topic === 'keepAfterSnapshot' ? termAt(before.log, index) !== lastIncludedTerm : index <= before.commitIndex;
  const otherTerm = lastIncludedTerm;
  return { index, otherTerm, broken: isWrong && topic !== 'ignoreOldSnapshot' ? 'snapshotRules' : '' };
}

function otherFacts(
  transition: Transition,
  topic: ExplanationTopic,
  before: ServerSummary,
  after: ServerSummary,
  options: RaftOptions,
): PartialTransitionFacts {
  const { action, rules, server } = transition;
  const members = membersOf(before.configuration);
  switch (topic) {
    case 'askPreVote':
    case 'beginElection':
    case 'electAgain':
    case 'electAtOnce':
      return { others: members.filter((id) => id !== server), because: electionReason(transition) };
    case 'stayQuiet': {
      const isVoter = isMember(before.configuration, server ?? 0);
      return { members, because: isVoter ? 'priority' : 'member' };
    }
    case 'grantVote':
      return { broken: wrongVote(transition, before, options) };
    case 'grantPreVote':
      return { broken: isStale(transition, before) ? 'noElectionRestriction' : '' };
    case 'catchUp':
      return action?.type === 'changeMembers'
        ? { newcomers: action.voters.filter((id) => !members.includes(id)), index: before.log.index }
        : {};
    case 'caughtUp':
      return { ...voterFactsOf(after.configuration), newcomers: without(membersOf(after.configuration), members) };
    case 'changeMember':
    case 'beginJoint':
    case 'leaveJoint':
      return {
        ...grownFacts(transition),
        ...voterFactsOf(after.configuration),
        broken: topic === 'leaveJoint' ? '' : wrongChange(before, after.configuration, topic),
      };
    case 'adoptConfiguration':
    case 'rollBackConfiguration':
      return { ...voterFactsOf(after.configuration), index: entryOfChange(transition) };
    case 'leaveCluster': {
      const index = lastConfiguration(entriesBetween(after.log, after.snapshot?.last.index ?? 1, after.log.index));
      const isEarly = index > after.commitIndex;
      return { ...voterFactsOf(after.configuration), index, broken: isEarly ? 'removeSelfEarly' : '' };
    }
    case 'slowWrite':
    case 'heartbeatsWait':
      return { count: Math.round(diskWriteDuration(transition) / 1000) };
    case 'beginRead':
    case 'noteReadIndex':
      return { index: after.commitIndex };
    case 'serveRead':
    case 'followerRead':
    case 'readByLease':
    case 'readStale':
    case 'answersUnchecked':
      return { index: after.lastApplied };
    case 'beginTransfer':
      return { because: rules.includes('yieldToPriority') ? 'priority' : '' };
    default:
      return {};
  }
}

/** The duration of the disk write that began in a transition, or 0 if none did. */
export function diskWriteDuration({ at, events }: Transition): Microseconds {
  const write = events.find((event) => event.type === 'write');
  return write === undefined ? 0 : write.doneAt - at;
}

function electionReason({ kind, rules }: Transition): RuleReason {
  if (kind === 'electionTimeout') return 'timer';
  return rules.includes('electAtOnce') ? 'leader' : 'preVotes';
}

/** Whether the sender's log is less up to date than the server's own. */
function isStale({ flight }: Transition, { log }: ServerSummary): boolean {
  const packet = flight?.packet;
  if (packet?.type !== 'RequestVote' && packet?.type !== 'PreVote') return false;
  return !isUpToDate(packet.lastLogTerm, packet.lastLogIndex, log);
}

/** The disabled rule that would have prevented a vote, because it was already cast or the candidate's log is behind. */
function wrongVote(transition: Transition, before: ServerSummary, options: RaftOptions): DisabledRuleEffect {
  const packet = transition.flight?.packet;
  if (packet?.type !== 'RequestVote') return '';
  const { votedFor, currentTerm } = before;
  if (currentTerm === packet.term && votedFor !== null && votedFor !== packet.from) return 'voteTwice';
  if (!isStale(transition, before)) return '';
  if (isRuleDisabled(options, 'noElectionRestriction')) return 'noElectionRestriction';
  return isRuleDisabled(options, 'lengthOnly') ? 'lengthOnly' : 'lastTermOnly';
}

/** The disabled rule that would have prevented the membership change. */
function wrongChange(before: ServerSummary, { voters }: Configuration, topic: ExplanationTopic): DisabledRuleEffect {
  const old = before.configuration.voters;
  const size = without(voters, old).length + without(old, voters).length;
  if (topic === 'changeMember' && size !== 1) return 'configJump';
  const { log, commitIndex, currentTerm } = before;
  if (lastConfiguration(entriesBetween(log, commitIndex + 1, log.index)) > 0) return 'configOverlap';
  return termAt(log, commitIndex) === currentTerm ? '' : 'configBeforeNoop';
}

/** The index of the configuration entry that this transition appended or deleted. */
function entryOfChange(transition: Transition): number {
  const { after } = transition;
  const grown = appendedIndexRange(transition);
  const added = after === null || grown === null ? [] : entriesBetween(after.log, grown.from, grown.to);
  return lastConfiguration(added) || lastConfiguration(truncatedEntriesOf(transition)?.lost ?? []);
}

/** The index of the last configuration entry, or 0 if there's none. */
function lastConfiguration(entries: readonly Entry[]): number {
  return entries.findLast(({ command }) => command.type === 'configuration')?.index ?? 0;
}

const without = (ids: readonly ServerId[], others: readonly ServerId[]): readonly ServerId[] =>
  ids.filter((id) => !others.includes(id));
